/**
 * Bugs to plant in Zab (docs/adr/0010): those that ZooKeeper had, and those that its specification
 * was found to allow.
 */
const plant = (name, says, file, ...edits) => ({
  name,
  area: 'zab',
  says,
  file: `src/consensus/zab/${file}`,
  edits,
});

const logsWhateverComes = [
  'if (!isNext(last, entry.zxid)) return false;',
  'if (isNext(last, last)) return false;',
];

/**
 * @type {readonly { name: string, area: string, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const zabPlants = [
  plant(
    'votes-by-memory',
    'a server tells what it has applied, not what is on its disk (ZOOKEEPER-2845)',
    'follower.ts',
    [
      'const { acceptedEpoch, standing } = server.history;',
      [
        'const { acceptedEpoch, currentEpoch } = server.history;',
        'const standing = { currentEpoch, last: server.history.zxidAt(server.delivered) };',
      ].join('\n    '),
    ],
    ['isSame(message.zxid, history.last)', 'history.indexOf(message.zxid) !== undefined'],
  ),
  plant(
    'acknowledges-before-logging',
    'a follower acknowledges the new leader, and logs what it was sent when it is up to date (ZOOKEEPER-3911)',
    'follower.ts',
    [
      'const entries = this.#held;\n    this.#held = [];\n    this.#isJoined',
      'const entries: Entry[] = [];\n    this.#isJoined',
    ],
  ),
  plant(
    'forwards-after-acknowledgement',
    'what is proposed goes only to those who acknowledged the new leader',
    'leader.ts',
    ['    this.#forwarding.add(follower);\n', ''],
    [
      '    this.#joined.set(from, true);\n',
      '    this.#joined.set(from, true);\n    this.#forwarding.add(from);\n',
    ],
    [...logsWhateverComes, 'src/consensus/zab/follower.ts'],
  ),
  plant(
    'logs-twice',
    'a proposal that comes twice while a follower joins is logged twice',
    'leader.ts',
    [
      "server.send(follower, { type: 'new-leader', epoch: this.#epoch });",
      [
        "server.send(follower, { type: 'new-leader', epoch: this.#epoch });",
        'const outstanding = history.at(history.lastIndex);',
        'if (outstanding !== undefined && history.lastIndex > committed)',
        "  server.send(follower, { type: 'proposal', entry: outstanding });",
      ].join('\n    '),
    ],
    [...logsWhateverComes, 'src/consensus/zab/follower.ts'],
  ),
  plant(
    'commits-what-was-acknowledged',
    "a commit names the entry that was acknowledged last, not the leader's last committed one",
    'leader.ts',
    [
      "if (this.#server.phase === 'broadcast') this.#commit();",
      "if (this.#server.phase === 'broadcast') this.#commit(zxid);",
    ],
    ['#commit(): void {', '#commit(zxid: Zxid): void {'],
    ['    const zxid = history.zxidAt(server.committed);\n', ''],
  ),
  plant('epoch-before-disk', 'an epoch is accepted before that is on disk', 'follower.ts', [
    "server.promise(server.leaderId, { type: 'ack-epoch', epoch, isNew, ...standing });",
    "server.send(server.leaderId, { type: 'ack-epoch', epoch, isNew, ...standing });",
  ]),
  plant(
    'epoch-used-again',
    'a leader opens the epoch after its own, not after all accepted ones',
    'leader.ts',
    ['Math.max(...this.#connected.values()) + 1', 'this.#standing.currentEpoch + 1'],
  ),
  plant('keeps-own-tail', "a follower keeps what its leader's log does not have", 'follower.ts', [
    'server.change({ cutTo: index });',
    'server.change({});',
  ]),
  plant('shorter-log-leads', 'of two servers of one epoch the one with the shorter log may lead', 'zxid.ts', [
    '(one.currentEpoch === other.currentEpoch && isBefore(one.last, other.last))',
    '(one.currentEpoch === other.currentEpoch && isBefore(other.last, one.last))',
  ]),
  plant('old-members-forgotten', 'a change of members counts as soon as it is proposed', 'members.ts', [
    "majorityVote(voters, has) === 'won' && (next === undefined || majorityVote(next.voters, has) === 'won')",
    "majorityVote(next?.voters ?? voters, has) === 'won'",
  ]),
  plant('read-without-asking', 'a leader answers reads without hearing whether it leads', 'peer.ts', [
    'id === this.id ? reads.round : reads.answeredBy(id)',
    'id === this.id ? reads.round : reads.round + 0 * (reads.answeredBy(id) ?? 0)',
  ]),
];

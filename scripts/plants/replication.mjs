/** Bugs to plant in src/toolkit/replication (docs/adr/0010), by the scenario that must find them. */
const plantIn =
  folder =>
  (name, says, file, ...edits) => ({
    name,
    area: 'replication',
    says,
    file: `src/toolkit/replication/${folder}${file}`,
    edits,
  });
const [shared, group, quorum] = ['', 'primary-backup/', 'quorum/'].map(plantIn);

const chain = [
  group('nothing-resent', 'when the middle of a chain fails, nothing is sent again', 'links.ts', [
    'this.stored = this.#sent = host.state.committed;',
    'this.stored = this.#sent = host.state.last;',
  ]),
  group('old-tail-answers', 'a tail that was removed goes on answering reads', 'service.ts', [
    'role.reader !== settings.id || !isServing(host)',
    'role.reader !== settings.id',
  ]),
  group('ack-never-repeated', 'a lost acknowledgement removes a healthy replica', 'links.ts', [
    'stored === this.#acknowledged && !evenIfUnchanged',
    'stored === this.#acknowledged',
  ]),
  group('write-resent-to-new-head', 'a write is carried out twice after the head has failed', 'requests.ts', [
    'if (role.head === undefined) return;',
    'if (role.head === undefined) return;\n    if (open.sent?.head !== role.head) delete open.sent;',
  ]),
  group('serves-before-caught-up', 'a returning replica serves before it has everything', 'catch-up.ts', [
    'return this.#host.state.last >= this.#needed;',
    'return true;',
  ]),
  group('deleted-key-kept', 'a returning replica keeps a key that was deleted meanwhile', 'catch-up.ts', [
    "there === undefined ? 'nothing' : 'remove'",
    "'nothing'",
  ]),
];

const craq = [
  group('dirty-read', 'CRAQ returns an uncommitted version without asking the tail', 'requests.ts', [
    'isApportioned && isClean;',
    'isApportioned;',
  ]),
  group('lease-sleeps', 'a lease does not run out while its device sleeps', 'lease.ts', [
    'Math.max(elapsedMs, Math.abs(this.#clock.wallMs() - this.#since.wallMs))',
    'elapsedMs',
  ]),
];

const sync = [
  group('first-backup-suffices', 'the primary commits when any one backup has a write', 'primary-backup.ts', [
    '...this.#downstream.map(({ stored }) => stored)',
    '...this.#downstream.map(({ stored }) => stored).sort((a, b) => b - a).slice(0, 1)',
  ]),
  group('old-entries-kept', "a backup keeps a former primary's entry in place of the new one", 'links.ts', [
    'if (own?.view === entry.view) continue;',
    'if (own !== undefined) continue;',
  ]),
];

const strict = [
  quorum('read-quorum-one-short', 'a read waits for one reply too few, so R + W = N', 'coordinator.ts', [
    'written === undefined ? r : w',
    'written === undefined ? r - 1 : w',
  ]),
  shared('stored-before-disk', 'messages leave before the disk has what they promise', 'outbox.ts', [
    'this.#writing?.held.push(release);',
    'release();',
  ]),
  quorum(
    'tombstone-dropped',
    'a home forgets a deletion, so repair brings the value back',
    'quorum-store.ts',
    [
      "this.#host.change({ type: 'record', key, versions });",
      "this.#host.change({ type: 'record', key, versions: versions.filter(({ value }) => value !== undefined) });",
    ],
  ),
  quorum('siblings-travel-alone', 'a write is sent without its siblings', 'quorum-store.ts', [
    'this.#coordinator.begin(request, key, siblings);',
    'this.#coordinator.begin(request, key, [version]);',
  ]),
];

const sloppy = [
  quorum('hint-dropped-when-sent', 'a stand-in drops its copy when it has sent it', 'hints.ts', [
    'inFlight.add(key);',
    "this.#host.change({ type: 'hint', home, key, versions: [] });",
  ]),
  quorum('one-device-two-copies', 'one stand-in counts as a copy for every silent home', 'coordinator.ts', [
    'const [replied, answers] = [count(() => true), count(isAnswer)];',
    'const replied = count(() => true);\n    const answers = [...replies.keys()].every(id => homes.includes(id)) ? replied : n;',
  ]),
];

export const replicationPlants = {
  'replication-chain': chain,
  'replication-craq': craq,
  'replication-sync': sync,
  'quorum-3-2-2': strict,
  'quorum-sloppy': sloppy,
};

/** Whole members in one process. Under random faults and with twins: src/sim/consensus. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toHex, utf8 } from '../../base/bytes.ts';
import { signatureOf } from '../../sim/signer.ts';
import { hash, keyOf, SigningMembers, type MembersOptions } from '../bft/members.testing.ts';
import { encodeItem, encodeValue } from '../bft/value.ts';
import type { Sent } from '../driver/drivers.testing.ts';
import { encodeEntry } from '../machine/entries-codec.ts';
import { pbft, type PbftDriver } from './driver.ts';
import type { PbftChange, PbftLog } from './log.ts';
import {
  decodePbftMessage,
  encodePbftMessage,
  voteBytes,
  type PbftMessage,
  type PrePrepare,
} from './messages.ts';

const four = [1, 2, 3, 4];
const backups = [2, 3, 4];

/** All have a session, nothing is on its way, and member 1 is primary. */
class Group extends SigningMembers<PbftChange, PbftLog, PbftDriver, PbftMessage> {
  constructor(options: MembersOptions = {}, voters = four) {
    super(pbft(hash, voters), { encode: encodePbftMessage, decode: decodePbftMessage }, voters, options);
    for (const id of this.all.keys()) this.ask(id, `first of ${id}`);
    this.pass(3000);
  }
  of<T extends PbftMessage['type']>(type: T) {
    return this.messages().flatMap(({ from, message }) =>
      message.type === type ? [{ from, ...(message as PbftMessage & { type: T }) }] : [],
    );
  }
  have(key: string): readonly number[] {
    return [...this.all.keys()].filter(id => this.get(id).machine.get(key) !== undefined);
  }
  views(ids = backups): readonly number[] {
    return ids.map(id => (this.get(id).isChangingView ? -1 : this.get(id).view));
  }
  restart(id: number): void {
    this.run(id, this.diskOf(id), 1);
    this.do(id, this.get(id).pass(this.nowMs));
  }
}
const typeOf = ({ bytes }: Sent): string => {
  const decoded = decodePbftMessage(bytes.subarray(2));
  return decoded.ok ? decoded.value.type : 'piece';
};
function prePrepare(by: number, view: number, sequence: number, data: Uint8Array): PrePrepare {
  const value = encodeValue([encodeItem({ type: 'command', data })]);
  const signature = signatureOf(
    keyOf(by),
    voteBytes('prepare', { view, sequence, digest: toHex(hash(value)) }),
  );
  return { type: 'pre-prepare', view, sequence, value, signature };
}

test(
  '[PBFT1] [PBFT12] a decision takes three message delays after the request, and 3 + 9 + 12 messages',
  { tags: 'rest' },
  () => {
    const group = new Group();
    group.ask(2, 'quick');
    const phases = [];
    for (let delays = 0; delays <= 3; delays++) {
      expect(group.have('quick')).toEqual([]);
      const types = group.sent.map(typeOf);
      phases.push(`${types.length} ${[...new Set(types)].join()}`);
      group.step();
    }
    expect(phases).toEqual(['3 pending', '3 pre-prepare', '9 prepare', '12 commit']);
    expect(group.have('quick')).toEqual(four);
    group.pass(30_000);
    expect(group.views()).toEqual([0, 0, 0]);
  },
);

test('[PBFT2] a backup accepts one batch for a sequence number, also across a restart, and only from the primary', () => {
  const group = new Group();
  const { height } = group.get(2);
  group.say(3, [2], prePrepare(3, 0, height, utf8('c')));
  group.say(1, [2], prePrepare(1, 0, height, utf8('a')));
  group.say(1, [2], prePrepare(1, 0, height, utf8('b')));
  group.step();
  const [first] = group.of('prepare');
  expect(group.told.filter(({ type }) => type === 'refused')).toMatchObject([{ from: 3 }]);
  expect(group.caught).toMatchObject([{ by: 1 }]);
  group.sent = [];
  group.say(1, [2], prePrepare(1, 0, height, utf8('b')));
  group.restart(2);
  const again = group.of('prepare');
  group.step();
  expect(again).toEqual([first, first, first]);
  expect(group.of('prepare')).toEqual([]);
});

test('[PBFT3] no vote leaves before the disk has it', () => {
  const group = new Group();
  group.slow.add(2);
  group.ask(1, 'slow');
  group.step();
  const fromTwo = () => group.sent.filter(({ from }) => from === 2).map(typeOf);
  expect(fromTwo()).toEqual([]);
  group.step();
  group.write(2);
  expect(new Set(fromTwo())).toEqual(new Set(['prepare']));
  group.write(2);
  expect(fromTwo()).toContain('commit');
});

test.each([
  { size: 4, away: 1, decides: true },
  { size: 4, away: 2, decides: false },
  { size: 6, away: 2, decides: false },
  { size: 7, away: 2, decides: true },
  { size: 1, away: 0, decides: true },
])('[PBFT4] with $away of $size away, deciding is $decides', ({ size, away, decides }) => {
  const group = new Group(
    {},
    Array.from({ length: size }, (_, at) => at + 1),
  );
  for (let n = 0; n < away; n++) group.cut.add(size - n);
  group.ask(1, 'key');
  group.pass(5000);
  expect(group.have('key').length).toBe(decides ? size - away : 0);
});

test(
  '[PBFT5] [PBFT6] ordering stops at the high watermark until a checkpoint is stable',
  { tags: 'rest' },
  () => {
    const group = new Group({ snapshotEveryEntries: 8 });
    const { high } = group.get(1).watermarks;
    group.say(1, [2], prePrepare(1, 0, high + 1, utf8('far')));
    group.step();
    expect(group.sent).toEqual([]);
    for (let n = 0; n < 30; n++) {
      group.ask(1, `key ${n}`);
      group.deliver(sent => typeOf(sent) === 'checkpoint');
    }
    expect(group.get(1).height).toBe(high + 1);
    group.pass(500);
    expect(group.have('key 29')).toEqual(four);
    const { low } = group.get(2).watermarks;
    expect(low).toBeGreaterThanOrEqual(high);
    expect([...group.diskOf(2).slots.keys()].filter(sequence => sequence <= low)).toEqual([]);
  },
);

test(
  '[PBFT7] backups replace a silent primary, and a second one after twice as long',
  { tags: 'rest' },
  () => {
    const group = new Group({}, [1, 2, 3, 4, 5, 6, 7]);
    group.cut.add(1).add(2);
    group.ask(5, 'key');
    group.pass(3000);
    expect([group.get(5).view, group.get(5).isChangingView, group.get(5).timeoutTicks]).toEqual([
      1,
      true,
      20,
    ]);
    group.pass(1000);
    expect([group.get(5).primary, group.have('key')]).toEqual([3, [3, 4, 5, 6, 7]]);
    group.cut.clear();
    group.pass(3000);
    expect([group.views([1, 2]), group.have('key').length]).toEqual([[2, 2], 7]);
  },
);

test('[PBFT7] a primary that serves everybody but one is replaced', () => {
  const group = new Group();
  const request = group.ask(3, 'ignored');
  const isIgnored = (sent: Sent): boolean => sent.to === 1 && typeOf(sent) === 'pending';
  for (let n = 0; n < 15; n++) {
    group.ask(1, `favoured ${n}`);
    group.pass(100, isIgnored);
  }
  expect([group.isAnswered(3, request), group.views()]).toEqual([true, [1, 1, 1]]);
});

test('[PBFT8] a new view keeps a prepared batch that its primary never saw, and fills the gap before it', () => {
  const group = new Group();
  const { height } = group.get(1);
  group.ask(1, 'lost');
  group.sent = [];
  group.ask(1, 'prepared');
  const [{ value }] = group.of('pre-prepare') as [PrePrepare & { from: number }];
  group.deliver(sent => sent.to === 2 || typeOf(sent) === 'pending' || typeOf(sent) === 'commit');
  group.cut.add(1);
  group.ask(4, 'later');
  group.pass(3000);
  expect(group.get(2).decision(height + 1)).toMatchObject({ round: 1, value });
  expect(['lost', 'prepared', 'later'].map(key => group.have(key))).toEqual([[], backups, backups]);
});

test('[PBFT9] a new view is refused without a genuine quorum, and binds its primary', () => {
  const group = new Group();
  const { height } = group.get(1);
  group.ask(1, 'prepared');
  group.deliver(sent => typeOf(sent) === 'commit');
  group.cut.add(1);
  let genuine: PbftMessage | undefined;
  group.pass(1500, sent => {
    const decoded = decodePbftMessage(sent.bytes.subarray(2));
    if (decoded.ok && decoded.value.type === 'new-view') genuine = decoded.value;
    return typeOf(sent) === 'commit' || (sent.from === 2 && typeOf(sent) !== 'view-change');
  });
  if (genuine?.type !== 'new-view') throw new Error('no new view');
  const { changes } = genuine;
  const [first, ...rest] = changes;
  for (const forged of [rest, [first!, first!, first!], changes.map(change => ({ ...change, prepared: [] }))])
    group.say(2, [3], { ...genuine, changes: forged });
  group.say(4, [3], genuine);
  group.step();
  expect([group.told.filter(({ type }) => type === 'refused').length, group.views([3])]).toEqual([4, [-1]]);
  group.say(2, [3], genuine);
  group.say(2, [3], prePrepare(2, 1, height, utf8('another')));
  group.step();
  expect([group.views([3]), group.of('prepare')]).toEqual([[1], []]);
});

test('[PBFT10] one replica alone changes no view, and still learns the decisions', () => {
  const group = new Group();
  group.cut.add(4);
  const request = group.ask(4, 'late');
  group.pass(9000);
  expect([group.get(4).view, group.views([1, 2, 3, 4])]).toEqual([1, [0, 0, 0, -1]]);
  group.restart(4);
  expect(group.of('view-change')).toMatchObject([{ view: 1 }, { view: 1 }, { view: 1 }]);
  group.cut.clear();
  group.ask(2, 'key');
  group.pass(500);
  expect([group.isAnswered(4, request), group.have('key')]).toEqual([false, four]);
  // Now its vote is needed, so the others follow it.
  group.cut.add(3);
  group.ask(2, 'needed');
  group.pass(6000);
  expect(group.have('needed')).toEqual([1, 2, 4]);
});

test('[PBFT11] a replica behind the stable checkpoint gets a snapshot, and so does a member without a vote', () => {
  const group = new Group({ snapshotEveryEntries: 8, joining: [5] });
  group.cut.add(4).add(5);
  for (let n = 0; n < 40; n++) {
    group.ask(1, `key ${n}`);
    group.deliver();
  }
  group.cut.clear();
  group.pass(3000);
  expect([group.have('key 39'), group.have('first of 5')]).toEqual([
    [...four, 5],
    [...four, 5],
  ]);
  expect(group.get(4).metrics().snapshotsRestored).toBe(1);
  group.cut.add(3);
  group.ask(1, 'needed');
  group.deliver();
  expect(group.have('needed')).toEqual([1, 2, 4]);
});

test('[PBFT11] a replica that alone has decided keeps its decisions until a checkpoint is stable', () => {
  const group = new Group({ snapshotEveryEntries: 4 });
  for (let n = 0; n < 8; n++) {
    group.ask(1, `key ${n}`);
    group.deliver(sent => sent.to !== 1 && typeOf(sent) === 'commit');
  }
  expect(group.have('key 7')).toEqual([1]);
  group.cut.add(4);
  group.pass(1000);
  expect(group.have('key 7')).toEqual([1, 2, 3]);
});

test('[PBFT13] a backup does not prepare more time than it has measured', () => {
  const group = new Group();
  group.say(
    1,
    backups,
    prePrepare(1, 0, group.get(1).height, encodeEntry({ type: 'advance', byMs: 10_000 })),
  );
  group.step();
  expect(group.sent).toEqual([]);
});

test(
  '[PBFT14] messages have one encoding, and damaged ones throw nothing and decide nothing',
  { tags: 'rest' },
  async () => {
    const group = new Group({ snapshotEveryEntries: 4 });
    const samples = new Map<string, Uint8Array>();
    group.cut.add(1);
    for (let n = 0; n < 8; n++) group.ask(2, `key ${n}`);
    group.pass(3000, sent => samples.set(typeOf(sent), sent.bytes).size === 0);
    expect([...samples.keys()]).toEqual(expect.arrayContaining(['new-view', 'checkpoint', 'commit']));
    const { height } = group.get(3);
    await fc.assert(
      fc.property(fc.constantFrom(...samples.values()), fc.nat(), fc.nat(255), (good, at, byte) => {
        const bytes = good.with(2 + (at % (good.length - 2)), byte);
        const decoded = decodePbftMessage(bytes.subarray(2));
        if (decoded.ok) expect(toHex(encodePbftMessage(decoded.value))).toBe(toHex(bytes.subarray(2)));
        group.do(3, group.get(3).receive(2, bytes));
      }),
      { numRuns: 1000 },
    );
    expect(group.get(3).height).toBe(height);
  },
);

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { openBank, type BankDevice, type BankOptions } from '../../sim/commit/bank.ts';
import { epochMs } from '../../sim/device-clock.ts';
import { calmPlan } from '../../sim/generic/plan.ts';
import { AtomicCommit } from './atomic-commit.ts';
import type { CommitEffect } from './journal.ts';
import { decodeCommitMessage, encodeCommitMessage, type CommitMessage } from './messages.ts';

/** Member 1 coordinates; 2 pays 3 and 4. A message takes 10 ms, and the timeout is 100 ms. */
class Story {
  readonly bank;
  readonly effects: (CommitEffect & { by: number; atMs: number; says: string })[] = [];
  /** The sender crashes just before the first of each of these, such as "1 decision 3". */
  readonly crashBefore = new Set<string>();

  constructor(options: Partial<BankOptions> = {}, ...crashBefore: readonly string[]) {
    for (const one of crashBefore) this.crashBefore.add(one);
    this.bank = openBank(calmPlan(4), {
      coordinators: 1,
      timeoutMs: 100,
      ...options,
      effect: (device, effect) => {
        const message = effect.type === 'send' ? decodeCommitMessage(effect.bytes) : undefined;
        const what =
          effect.type === 'send' && message?.ok ? `${message.value.type} ${effect.to}` : effect.type;
        const says = `${device.member} ${what}`;
        if (this.crashBefore.delete(says)) this.bank.crash(device);
        else this.effects.push({ ...effect, by: device.member, atMs: this.bank.nowMs, says });
      },
    });
    this.bank.run(0);
  }
  at(member: number): BankDevice {
    return this.bank.devices[member - 1] as BankDevice;
  }
  transfer(amount = 10): this {
    this.bank.ask(
      this.at(1),
      new Map([
        [2, -2 * amount],
        [3, amount],
        [4, amount],
      ]),
      () => undefined,
    );
    return this;
  }
  wait(ms = 2000): this {
    this.bank.run(this.bank.nowMs + ms);
    return this;
  }
  restart(...members: readonly number[]): this {
    for (const member of members) {
      this.bank.crash(this.at(member));
      this.bank.start(this.at(member));
    }
    return this.wait();
  }
  get balances(): readonly number[] {
    return [2, 3, 4].map(member => this.at(member).disk.balance);
  }
  of<T extends CommitEffect['type']>(type: T) {
    return this.effects.filter((effect): effect is typeof effect & { type: T } => effect.type === type);
  }
}
const [committed, untouched] = [
  [80, 110, 110],
  [100, 100, 100],
];

test.each([2, 3] as const)('[COMMIT1] with %i phases all commit, and one no aborts all', phases => {
  const story = new Story({ phases }).transfer().wait();
  expect(story.balances).toEqual(committed);
  expect(story.of('send')).toHaveLength(3 * 2 * phases);
  expect(story.transfer(50).wait().balances).toEqual(committed);
  expect(story.of('decided').map(({ outcome }) => outcome)).toEqual(['commit', 'abort']);
  expect(story.bank.devices.map(({ process }) => process?.nextTickMs)).toEqual(Array(4).fill(Infinity));
});

test('[COMMIT2] [COMMIT8] participants name the dead coordinator, and keep their locks across a restart', () => {
  const story = new Story({}, '1 decision 2').transfer().wait();
  expect(story.of('blocked').sort((a, b) => a.by - b.by)).toMatchObject(
    [2, 3, 4].map(by => ({ by, id: '1.1', waitingFor: [1] })),
  );
  expect(story.restart(2).at(2).process?.lockedAmount).toBe(20);
  expect(story.at(2).process?.commit.status('1.1')).toEqual({ state: 'prepared', waitingFor: [1] });
  expect(story.balances).toEqual(untouched);
  expect(story.restart(1).balances).toEqual(committed);
});

test('[COMMIT3] [COMMIT4] a coordinator that lost its decision presumes abort, and uses a new id', () => {
  const story = new Story().transfer().wait(15).restart(1);
  expect(story.of('finish').map(({ outcome }) => outcome)).toEqual(['abort', 'abort', 'abort']);
  expect(story.transfer().wait().of('decided')).toMatchObject([{ id: '1.1025', outcome: 'commit' }]);
});

test('[COMMIT3] [COMMIT7] a commit is kept for the participant that has not acknowledged it', () => {
  const story = new Story({}, '4 ack 1').transfer().wait(30);
  story.bank.crash(story.at(3));
  expect(story.wait().at(1).process?.commit.status('1.1')).toEqual({
    state: 'committed',
    waitingFor: [3, 4],
  });
  expect(story.restart(1, 3, 4).balances).toEqual(committed);
  expect([...story.at(1).disk.records.keys()]).toEqual(['sequence']);
});

test('[COMMIT4] finished transactions are forgotten, and their prepare is not run again', () => {
  const story = new Story();
  for (let n = 0; n < 20; n++) story.transfer(1).wait(200);
  expect(story.at(2).disk.records.size).toBe(2);
  const late = story.of('send')[0]?.bytes ?? Uint8Array.of();
  expect(story.restart(2).at(2).process?.receive(1, late)).toEqual([]);
});

test('[COMMIT5] finish is repeated until the application has carried it out', () => {
  const story = new Story({}, '3 finish').transfer().wait();
  expect(story.balances).toEqual([80, 100, 110]);
  expect(story.restart(3).restart(3).balances).toEqual(committed);
  expect(story.of('finish').filter(({ by }) => by === 3)).toHaveLength(1);
});

test(
  '[COMMIT6] malformed messages and outsiders are refused, and bad arguments name their cause',
  { tags: 'rest' },
  async () => {
    const story = new Story().transfer().wait(15);
    const member = story.at(2).process?.commit as AtomicCommit;
    const order: CommitMessage = { type: 'decision', id: '1.1', outcome: 'commit', timestampMs: undefined };
    expect(member.receive(9, encodeCommitMessage(order))).toMatchObject([{ type: 'refused', from: 9 }]);
    const header = fc.nat(9).map(type => [1, type, 1, 1]);
    await fc.assert(
      fc.property(header, fc.array(fc.nat(4), { maxLength: 7 }), (head, rest) => {
        const bytes = Uint8Array.of(...head, ...rest);
        const decoded = decodeCommitMessage(bytes);
        if (decoded.ok) expect(encodeCommitMessage(decoded.value)).toEqual(bytes);
        expect(member.receive(9, bytes)).toMatchObject([{ type: 'refused' }]);
      }),
      { numRuns: 2000 },
    );
    const config = { id: 1, timeoutMs: 1, clock: { monotonicMs: () => 0 } };
    expect(() => new AtomicCommit({ ...config, timeoutMs: NaN })).toThrow('timeoutMs must be above 0');
    expect(() => new AtomicCommit({ ...config, commitWait: true })).toThrow('needs an IntervalClock');
    expect(() => member.begin(new Map())).toThrow('1 to 64 participants');
    expect(() => member.begin(new Map([[2, Uint8Array.of()]]))).toThrow('its own transaction');
    expect(() => member.persisted(99)).toThrow('token 99');
  },
);

test.each([
  { crashes: ['1 precommit 2'], balances: untouched },
  { crashes: ['1 precommit 3'], balances: committed },
  { crashes: ['1 decision 2'], balances: committed },
  { crashes: ['1 precommit 3', '2 precommit 3'], balances: untouched },
  { crashes: ['1 precommit 3', '2 decision 1'], balances: committed },
])(
  '[COMMIT9] [COMMIT10] [COMMIT11] survivors decide after crashes before $crashes',
  ({ crashes, balances }) => {
    const story = new Story({ phases: 3 }, ...crashes).transfer().wait();
    expect(story.of('blocked')).toEqual([]);
    expect([3, 4].map(member => story.at(member).process?.locks.size)).toEqual([0, 0]);
    expect(story.restart(1, 2).balances).toEqual(balances);
    expect([...story.at(1).disk.records.keys()]).toEqual(['sequence']);
  },
);

test('[COMMIT11] after a total failure nobody decides until all are back', () => {
  const story = new Story({ phases: 3 }, '1 precommit 3').transfer().wait(50);
  for (const device of story.bank.devices) story.bank.crash(device);
  expect(story.restart(1, 2, 3).of('finish')).toEqual([]);
  expect(story.at(2).process?.commit.status('1.1')?.waitingFor).toEqual([4]);
  expect(story.restart(4).of('finish')).toMatchObject(Array(3).fill({ outcome: 'abort' }));
});

test('[COMMIT12] a partition splits the decision, which is reported when it heals', () => {
  const story = new Story({ phases: 3 }).transfer().wait(30);
  story.bank.inflict({ type: 'cut', atMs: 30, side: [2, 3], forMs: 1000, way: 'both' });
  expect(story.wait().balances).toEqual([80, 100, 100]);
  expect(
    story
      .of('split')
      .map(({ says }) => says)
      .sort(),
  ).toEqual(['3 split', '4 split']);
});

const time = (uncertaintyMs: number, delayMs = 0) => ({
  sources: [{ errorMs: 0, uncertaintyMs }],
  driftPpm: 0,
  delayMs: () => delayMs,
});

test.each([2, 3] as const)(
  '[COMMIT13] with %i phases nothing is sent until the timestamp has passed',
  phases => {
    const toldAfterMs = (commitWait: boolean): number => {
      const story = new Story({ phases, commitWait, time: time(400) }).transfer().wait();
      const stamps = new Set(
        [...story.of('finish'), ...story.of('decided')].map(({ timestampMs }) => timestampMs),
      );
      expect(stamps.size).toBe(1);
      const told = story.effects.find(({ says }) => /^1 (precommit|decision)/.test(says));
      return epochMs + (told?.atMs ?? NaN) - ([...stamps][0] ?? NaN);
    };
    expect(toldAfterMs(true)).toBeGreaterThan(0);
    expect(toldAfterMs(false)).toBeLessThan(0);
  },
);

test('[COMMIT14] a coordinator that does not know the time aborts', () => {
  const story = new Story({ time: time(1, Infinity) }).transfer().wait();
  expect(story.of('decided')).toMatchObject([{ outcome: 'abort' }]);
});

test('[COMMIT15] an interval of an hour aborts the transaction and frees its locks', () => {
  const story = new Story({ time: time(1_800_000) }).transfer().wait();
  expect(story.of('finish')).toMatchObject(Array(3).fill({ outcome: 'abort' }));
});

test('[COMMIT15] commit wait ends when the sources fall out after the timestamp was taken', () => {
  const sources = [0, 0, 0].map(errorMs => ({ errorMs, uncertaintyMs: 1500 }));
  const story = new Story({ time: { ...time(0), sources } }).transfer().wait(100);
  for (const [at, source] of sources.entries()) source.errorMs = -at * 3_600_000;
  expect(story.wait(6000).of('finish')).toMatchObject(Array(3).fill({ outcome: 'abort' }));
});

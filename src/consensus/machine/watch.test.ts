/**
 * The judge of etcd's watches judges ours. And a test of the judge itself: it has to see whatever a
 * watch might do wrong.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runsFactor } from '../../../scripts/commit.mjs';
import { toHex } from '../../base/bytes.ts';
import { command } from './arbitraries.testing.ts';
import type { Command, KeyRange, Version } from './commands.ts';
import { encodeEntry } from './entries-codec.ts';
import { Machine } from './machine.ts';
import { ObviousMachine } from './machine.model.ts';
import {
  brokenPromise,
  watchPromises,
  type Response,
  type Told,
  type Watched,
  type WatchPromise,
  type Written,
} from './watch-promises.testing.ts';
import { Watch } from './watch.ts';

interface World {
  /** The changes, by the obvious machine. */
  readonly written: readonly Written[];
  /** If a watch's history was compacted, another watch follows it. */
  readonly watches: readonly Watched[];
}
interface Plan {
  readonly commands: readonly Command[];
  readonly range: KeyRange;
  readonly atLeast: number;
  /** The watcher looks again after this many commands. */
  readonly pace: number;
  /** After this command the machine is restored from its snapshot. */
  readonly cut: number;
}
const plan: fc.Arbitrary<Plan> = fc.record({
  commands: fc.array(command, { minLength: 1, maxLength: 60, size: 'max' }),
  range: fc.constantFrom({ from: '' }, { from: 'b' }, { from: 'a', to: 'c' }),
  atLeast: fc.integer({ min: 1, max: 5 }),
  pace: fc.integer({ min: 1, max: 30 }),
  cut: fc.nat(60),
});

function play({ commands, range, atLeast, pace, cut }: Plan): World {
  let machine = new Machine();
  const obvious = new ObviousMachine();
  machine.apply(1, encodeEntry({ type: 'open-session', member: 1, nonce: 1 }));
  const written: Written[] = [];
  const matches = (key: string) => key >= range.from && (range.to === undefined || key < range.to);
  const begin = (from: number) => ({ watch: new Watch(range, from), matches, from, got: [] as Response[] });
  let watching = begin(1);
  const watches = [watching];
  const look = () => {
    const { watch, got } = watching;
    const told = machine.take(watch, atLeast);
    if (told.ok) got.push({ events: told.changes.map(toldOf), progress: watch.toldUpTo });
    else watches.push((watching = begin(told.compactedRevision + 1)));
  };
  for (const [at, made] of commands.entries()) {
    const [index, sequence] = [at + 2, at + 1];
    const request = {
      type: 'request',
      session: 1,
      sequence,
      unansweredFrom: sequence,
      command: made,
    } as const;
    machine.apply(index, encodeEntry(request));
    written.push(...writtenBy(obvious, index, made));
    if (at === cut) {
      const restored = Machine.restore(machine.snapshot());
      if (!restored.ok) throw new Error(restored.reason);
      machine = restored.value;
    }
    if (at % pace === 0) look();
  }
  // Each look tells at least one revision, or begins again after the compacted ones. So in the end
  // the watcher knows everything.
  for (let left = commands.length + 1; left > 0; left--) look();
  watching.got.push({ events: [], progress: obvious.past.length - 1 });
  return { written, watches };
}
function writtenBy(obvious: ObviousMachine, index: number, made: Command): readonly Written[] {
  const revision = obvious.past.length;
  const result = obvious.request(index, String(index), made);
  const [before, after] = [obvious.past[revision - 1], obvious.past[revision]];
  if (made.type !== 'transaction' || result.type !== 'transacted' || after === undefined) return [];
  return (result.succeeded ? made.operations : made.otherwise)
    .filter(({ type, key }) => type === 'put' || (type === 'delete' && before?.has(key) === true))
    .map(({ key }) => ({ key, value: hexOf(after.get(key)?.value), revision }));
}
function toldOf({ key, value, revision, createdRevision }: Version): Told {
  const created = value !== undefined && createdRevision === revision;
  return { key, value: hexOf(value), revision, created, before: undefined };
}
const hexOf = (value: Uint8Array | undefined): string | undefined => value && toHex(value);

test(
  '[MACH12] a watch breaks none of its promises, whatever is written, compacted and restored',
  { tags: 'rest' },
  async () => {
    let compactions = 0;
    await fc.assert(
      fc.property(plan, planned => {
        const { written, watches } = play(planned);
        expect(brokenPromise(written, watches)).toBeUndefined();
        compactions += watches.length - 1;
      }),
      { numRuns: 500 },
    );
    expect(compactions).toBeGreaterThan(10);
  },
);

const at = (events: readonly Told[], progress?: number): Response => ({ events, progress });
const lastOf = (events: readonly Told[]): Told => events.at(-1) as Told;

/** What a faulty watch would tell of the same changes. */
const faults: Record<WatchPromise, (events: readonly Told[]) => readonly Response[]> = {
  Filter: events => [at([...events, { ...lastOf(events), key: 'A' }])],
  Ordered: events => [at(events.toReversed())],
  Unique: events => [at([...events, lastOf(events)])],
  Atomic: events => events.map(event => at([event])),
  Bookmarkable: events => [at([], lastOf(events).revision), at(events)],
  Resumable: events => [at(events.slice(1))],
  Reliable: events => [at(events.slice(0, -1), lastOf(events).revision)],
  PrevKV: events => [
    at([...events.slice(0, -1), { ...lastOf(events), before: { value: '', revision: 1, version: 99 } }]),
  ],
  IsCreate: events => [at([...events.slice(0, -1), { ...lastOf(events), created: !lastOf(events).created }])],
};

test.each(watchPromises)('the checker detects a watch that breaks %s', async promise => {
  let broken = 0;
  await fc.assert(
    fc.property(plan, planned => {
      const { written, watches } = play({ ...planned, range: { from: 'a' } });
      const watched = watches[0] as Watched;
      const events = watched.got.flatMap(response => response.events);
      const revisions = new Set(events.map(({ revision }) => revision));
      fc.pre(revisions.size > 1 && (promise !== 'Atomic' || revisions.size < events.length));
      expect(brokenPromise(written, [{ ...watched, got: faults[promise](events) }])).toBe(promise);
      broken++;
    }),
    { numRuns: 50 },
  );
  expect(broken).toBe(50 * runsFactor());
});

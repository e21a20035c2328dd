import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import { clocksOf, knows, windowOf, type Checkpoint } from './concurrent-batches.ts';

/** Authors who write, and now and then learn all that another knows. */
class Authors {
  readonly log: Batch[] = [];
  /** Each batch, with all that it builds on. */
  readonly pasts = new Map<BatchId, ReadonlySet<Batch>>();
  readonly #known = [0, 1, 2, 3].map(() => new Set<Batch>());

  write(author: number, type = 'operations'): void {
    const known = this.#known[author]!;
    const own = this.log.filter(({ replicaId }) => replicaId === String(author));
    const previous = own.at(-1)?.id;
    const batch = {
      id: String(this.log.length),
      replicaId: String(author),
      sequence: own.length,
      previous,
      dependencies: frontierOf([...known]).filter(id => id !== previous),
      body: { type },
    } as unknown as Batch;
    this.log.push(batch);
    this.pasts.set(batch.id, new Set(known.add(batch)));
  }
  learn(author: number, from: number): void {
    for (const batch of this.#known[from]!) this.#known[author]!.add(batch);
  }
}

function frontierOf(batches: readonly Batch[]): BatchId[] {
  const parents = new Set(batches.flatMap(({ previous, dependencies }) => [previous, ...dependencies]));
  return batches.map(({ id }) => id).filter(id => !parents.has(id));
}
const checkpointOf = (batches: readonly Batch[]): Checkpoint => ({
  clock: new Map(batches.map(({ replicaId, sequence }): [ReplicaId, number] => [replicaId, sequence + 1])),
  frontier: frontierOf(batches),
});

test(
  'the window has the new batches and exactly those that a new edit did not know, with true clocks',
  { tags: 'rest' },
  async () => {
    const author = fc.nat(3);
    const step = fc.tuple(
      fc.constantFrom('operations', 'operations', 'record', 'learn', 'learn'),
      author,
      author,
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40, size: 'max' }), fc.nat(), (steps, cut) => {
        const authors = new Authors();
        for (const [type, a, b] of steps)
          if (type === 'learn') authors.learn(a, b);
          else authors.write(a, type);
        const { log, pasts } = authors;
        const [old, fresh] = [log.slice(0, cut % (log.length + 1)), log.slice(cut % (log.length + 1))];
        const edits = fresh.filter(({ body }) => body.type === 'operations');
        const unknown = old.filter(batch => edits.some(({ id }) => !pasts.get(id)!.has(batch)));
        const window = windowOf(log, checkpointOf(log).clock, checkpointOf(old))!;
        expect(window).toEqual([...unknown, ...fresh]);
        const clocks = clocksOf(window);
        for (const [at, later] of window.entries())
          for (const [n, earlier] of window.entries())
            if (later.body.type === 'operations' && earlier.body.type === 'operations')
              expect(knows(clocks[at]!, clocks[n]!)).toBe(pasts.get(later.id)!.has(earlier));
      }),
      { numRuns: 300 },
    );
  },
);

test('people who take turns, return after a long pause or join need none of the older batches', () => {
  const authors = new Authors();
  const turn = (author: number, after: number, type?: string): void => {
    authors.learn(author, after);
    authors.write(author, type);
  };
  turn(2, 2);
  turn(0, 2);
  for (let n = 1; n <= 20; n++) turn(n % 2, (n + 1) % 2);
  const searched = [...authors.log];
  authors.write(3, 'certificate');
  turn(2, 0);
  turn(3, 2);
  const inMemory = authors.log.map((batch, at) => (at < searched.length ? undefined : batch));
  expect(windowOf(inMemory, checkpointOf(authors.log).clock, checkpointOf(searched))).toHaveLength(3);
});

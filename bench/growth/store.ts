/** What a watched commit and a saga cost as the store grows: a real space on disk, in processor time. */
import process from 'node:process';
import { assert } from '../../src/base/assert.ts';
import type { Store } from '../../src/space/store/store.ts';
import { TestNetwork } from '../../src/space/testing.ts';
import { rowOf, type Row } from '../report.ts';

export const storeMeasures = { keys: 'a watched commit, processor', sagas: 'a saga, processor' };
const runs = 7;

/** Fills the store, and returns the operation to measure. */
type Workload = (store: Store, size: number) => Promise<() => Promise<void>>;

const watchedCommit: Workload = async (store, size) => {
  for (let from = 0; from < size; from += 100)
    await store.transact(tx => {
      for (let n = from; n < from + 100; n++) tx.put(`account/${n}`, { balance: n });
    });
  let [written, heard]: [number, unknown] = [0, undefined];
  store.watchChanges('account/', ({ changes }) => (heard = changes.at(-1)?.value));
  return async () => {
    written++;
    await store.transact(tx => tx.put('account/1', written));
    assert(heard === written, 'the watch reports the commit');
  };
};

const saga: Workload = async (store, size) => {
  const orders = store.saga(
    'order',
    ['pay', 'ship'].map(name => ({ name, run: () => name })),
  );
  let count = 0;
  const run = async (): Promise<void> => {
    const id = String(count++);
    await orders.start(id, null);
    assert((await orders.result(id))?.status === 'completed', 'the saga completes');
  };
  for (let n = 0; n < size; n++) await run();
  // The oldest is forgotten, so that the size stays.
  return async () => {
    await orders.forget(String(count - size));
    await run();
  };
};

/** The sizes take turns, after a round that warms up. */
async function measure(
  kind: keyof typeof storeMeasures,
  workload: Workload,
  sizes: readonly number[],
  operations: number,
): Promise<Row[]> {
  const subjects = [];
  for (const size of sizes) {
    const network = new TestNetwork();
    const space = await network.open('ana', { store: true });
    subjects.push({ size, network, operate: await workload(space.store, size), times: [] as number[] });
  }
  for (let run = 0; run <= runs; run++)
    for (const { operate, times } of subjects) {
      const before = process.cpuUsage();
      for (let n = 0; n < operations; n++) await operate();
      const { user, system } = process.cpuUsage(before);
      if (run > 0) times.push((user + system) / 1000 / operations);
    }
  for (const { network } of subjects) await network.close();
  return subjects.map(({ size, times }) =>
    rowOf(
      { subject: `${size} ${kind}`, measure: storeMeasures[kind], library: 'peerloom', unit: 'ms' },
      times,
      undefined,
    ),
  );
}

export async function store(sizes: Record<keyof typeof storeMeasures, readonly number[]>): Promise<Row[]> {
  return [
    ...(await measure('keys', watchedCommit, sizes.keys, 300)),
    ...(await measure('sagas', saga, sizes.sagas, 40)),
  ];
}

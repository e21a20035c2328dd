/** Reads what a key rotation needs of the history: each writer's certificate, and its last batches. */
import type { DeviceId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Branch } from '../../sync/branches.ts';
import { span } from '../../sync/numbers.ts';
import { LogReader, detached } from '../reading/log-reader.ts';
import type { Watched } from '../until.ts';

/**
 * Reads them from the disk. The returned function lists them in delivery order, with whatever has arrived by
 * the time of its call. Rejects with `UnreadableLog`.
 */
export async function readLogEnds(
  driver: Watched,
  replica: Replica,
  lastBatches: number,
): Promise<() => Batch[]> {
  const reader = await LogReader.open(driver, replica);
  const { log } = reader;
  const found = new Map<number, Batch>();
  const wanted = (): number[] => {
    const devices = new Map<DeviceId | undefined, { first: number[]; last: number[] }>();
    for (const name of log.clock.keys()) {
      const { author, logIndexes } = log.branchNamed(name) as Branch;
      const key = replica.keyOf(author);
      if (key === undefined || replica.gate?.mayWrite(key) === false) continue;
      const ends = devices.get(replica.deviceOf(name)) ?? { first: [], last: [] };
      devices.set(replica.deviceOf(name), ends);
      ends.first.push(logIndexes.at(0) as number);
      ends.last.push(
        ...span(Math.max(0, logIndexes.length - lastBatches), logIndexes.length).map(
          at => logIndexes.at(at) as number,
        ),
      );
    }
    const all = [...devices.values()].flatMap(({ first, last }) => [
      ...first,
      ...last.sort(ascending).slice(-lastBatches),
    ]);
    return [...new Set(all)].sort(ascending);
  };
  for await (const some of reader.read(wanted()))
    for (const { logIndex, batch } of some) found.set(logIndex, detached(batch));
  return () => wanted().flatMap(logIndex => found.get(logIndex) ?? log.delivered.at(logIndex) ?? []);
}

const ascending = (a: number, b: number): number => a - b;

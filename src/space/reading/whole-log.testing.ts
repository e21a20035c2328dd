/** Every stored batch, for tests with short histories. */
import type { Batch } from '../../sync/batch.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { LogReader } from './log-reader.ts';

export async function storedBatches({
  driver,
  replica,
}: Pick<SpaceRuntime, 'driver' | 'replica'>): Promise<Batch[]> {
  const reader = await LogReader.open(driver, replica);
  const batches: Batch[] = [];
  for await (const some of reader.stream(0, reader.log.firstBeyond(replica.durableClock)))
    batches.push(...some.map(({ batch }) => batch));
  return batches;
}

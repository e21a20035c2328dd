/**
 * Stores a space again after the browser has cleared its storage under an open tab (DISK20). That tab may have
 * the last copy, in its memory: all documents, and of a long log the latest batches. Older ones count as lost,
 * and are fetched from peers and the mailbox like damaged ones.
 */
import { rowsOfTab } from '../../replica/raft-group/tab-rows.ts';
import type { Replica } from '../../replica/replica.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { isSigned } from '../../sync/batch.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { ClearableDisk } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';

/** `changed`: with false once the loss is noticed, and with true once a reload would show the same documents. */
export function refillWhenCleared(runtime: SpaceRuntime, changed?: (isRefilled: boolean) => void): void {
  const { clearable } = runtime.platform.disk;
  let isRefilling = false;
  const setRefilling = (is: boolean): void => {
    isRefilling = is;
    runtime.driver.step({ type: 'disk-cleared', isCleared: is });
    changed?.(!is);
  };
  if (clearable === undefined) return;
  runtime.use({
    tick: () => {
      if (clearable.isCleared && !isRefilling) setRefilling(true);
      if (!isRefilling) return;
      runtime.jobs.poll('storing the space again', async signal => {
        if (await refill(runtime, clearable, signal)) setRefilling(false);
      });
    },
  });
}

/** False if the disk was cleared again meanwhile, or the replica is gone. */
async function refill(runtime: SpaceRuntime, disk: ClearableDisk, signal: AbortSignal): Promise<boolean> {
  const { driver, memberStorage, profile, replica } = runtime;
  const isWhole = replica.batchLog.delivered.isWhole && replica.verification.type === 'verified';
  if (disk.isCleared) {
    const { tabIndex, stored } = memberStorage;
    const member = replica.group?.rows() ?? { tabIndex, agreement: rowsOfTab(stored, tabIndex) };
    const log = logInMemory(replica);
    await disk.refill(profile, log, member);
    for (const journal of driver.journals) journal.push(log);
  }
  await replica.history?.refill();
  if (isWhole) return !disk.isCleared;
  // Only a checkpoint has the documents of batches that have left memory.
  const journal: StoreTransaction[] = [];
  driver.journals.add(journal);
  const hasCheckpoint = (): boolean => journal.splice(0).some(({ snapshot }) => snapshot);
  const hasEnded = await until(driver, () => disk.isCleared || hasCheckpoint(), signal);
  driver.journals.delete(journal);
  if (!hasEnded) throw new TransientFailure('the space is closed');
  return !disk.isCleared;
}

/** What the disk had confirmed, as far as memory has it. The write queue still has the rest. */
function logInMemory(replica: Replica): StoreTransaction {
  const { devices } = replica.historyPort;
  const batches = [...replica.storedBeyond(new Map())];
  const ownLogs = new Set(devices.ownReplicas);
  // The stored end of our log precedes the batches that wait for the disk, and may have left memory.
  const waiting = replica.inspect(({ ownLog, writeQueue }) =>
    writeQueue.unstored.find(batch => ownLog.has(batch)),
  );
  const endId = waiting ? waiting.previous : replica.ownEnd;
  const end = endId && replica.batchLog.find(endId);
  return {
    batches: batches
      .filter(isSigned)
      .map(({ replicaId, sequence, id, bytes }) => ({ replicaId, sequence, batchId: id, bytes })),
    packs: [...new Set(batches.flatMap(batch => (isSigned(batch) ? [] : (batch.pack ?? []))))],
    heads: end ? [{ replicaId: end.replicaId, sequence: end.sequence, batchId: end.id }] : [],
    outbox: batches
      .filter(
        ({ replicaId, sequence }) =>
          ownLogs.has(replicaId) && sequence >= Math.max(1, devices.settled.get(replicaId) ?? 0),
      )
      .map(({ replicaId, sequence }) => ({ replicaId, sequence })),
    durability: 'strict',
  };
}

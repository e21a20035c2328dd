/**
 * Repairs a disk on which version 1.0 has stranded edits (ERASE12). An erasure begins a new **generation** of
 * logs, and a device **moves** by carrying its operations there and deleting the old logs.
 *
 * That version could store a checkpoint (a saved state) of the old generation just after the move. Batches
 * written from it depend on erased ones, so peers never deliver them. They cannot be carried, since their log
 * belongs to the current generation (ERASE11). So the device signs them again, without those dependencies.
 * This is no fork, because only a device that still knew the erased logs can have delivered the originals:
 * one with the same fault, or one that had not moved yet. An id does not cover its signature, so such a
 * device computes the same new ids for its own dependencies.
 */
import { assert } from '../../base/assert.ts';
import { equalBytes } from '../../base/bytes.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import {
  encodeUnsigned,
  fillSignature,
  isSigned,
  recordKinds,
  signedMessage,
  unsignedBatch,
  type Batch,
} from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { generationOf } from '../../sync/generation.ts';
import { encodeList } from '../../sync/access/carried.ts';
import { runsIn } from '../../sync/packs/pack.ts';
import type { Platform } from '../runtime/platform.ts';
import { isDamaged, keyOf, readLog, replacePacks, type DiskLog } from './disk-log.ts';

/**
 * An empty record beside the packs. Repaired batches of this disk wait for those of another device, so a
 * missing dependency alone is no sign of the fault.
 */
const repairedKey = '03';

const parentsOf = ({ previous, dependencies }: Batch): BatchId[] => [previous ?? [], dependencies].flat();
const positionOf = (replicaId: ReplicaId, sequence: number): string => `${replicaId} ${String(sequence)}`;

/** `checkpoint`: the clock of the one that was stored. Resolves with whether the disk has changed. */
export async function repairStranded(
  platform: Platform,
  keys: SpaceKeys,
  generation: number,
  checkpoint: ReadonlyVectorClock | undefined,
): Promise<boolean> {
  const disk = await readLog(platform, keys);
  const { stored, all } = disk;
  // Peers can bring back a dependency that has rotted. The repair waits for that.
  if (isDamaged(disk)) return false;
  const isOld = (batch: Batch): boolean => generationOf(batch) < generation;
  const stranded = strandedAmong(all, isOld);
  const own = writtenHere(disk, stranded, platform.device.deviceKey);
  const isStale = all.some(batch => isOld(batch) && (checkpoint?.get(batch.replicaId) ?? 0) > 1);
  // A later access list has replaced the checkpoint, or an open tab of that version has written on.
  const isUnacknowledged = ({ replicaId, sequence }: Batch): boolean =>
    stored.outbox.some(row => row.replicaId === replicaId && row.sequence <= Math.max(1, sequence));
  const edits = [...own].filter(({ sequence }) => sequence > 0);
  const isSuspect = edits.length > 0 && edits.every(isUnacknowledged) && !stored.packs?.includes(repairedKey);
  const sound = all.filter(batch => !stranded.has(batch.id) && (!isOld(batch) || batch.sequence === 0));
  const rewritten = rewrite(stranded.values(), sound);
  // The author of some has repaired them, and has sent the new form.
  const newIds = new Set([...rewritten.values()].map(({ id }) => id));
  const isSuperseded = sound.some(({ id }) => newIds.has(id));
  if (!isStale && !isSuspect && !isSuperseded) return false;
  if ([...own].some(({ id }) => !rewritten.has(id))) return false;
  const transaction = await transactionOf(platform, disk, stranded, own, rewritten);
  const { result } = await platform.disk.commit({
    transaction,
    sign: undefined,
    linkIds: [],
    frame: undefined,
  });
  return result.ok;
}

/** The batches of the current generation with an ancestor that is missing or erased, in causal order. */
function strandedAmong(all: readonly Batch[], isOld: (batch: Batch) => boolean): Map<BatchId, Batch> {
  const sound = new Set(all.filter(batch => isOld(batch) && batch.sequence === 0).map(({ id }) => id));
  const unvisited = new Map(all.filter(batch => !isOld(batch)).map(batch => [batch.id, batch]));
  const stranded = new Map<BatchId, Batch>();
  // Depth first, without recursion: a log can have a million batches.
  for (const start of unvisited.values()) {
    const stack = [start];
    for (let batch = stack.pop(); batch !== undefined; batch = stack.pop()) {
      const parents = parentsOf(batch);
      const [next] = parents.flatMap(id => unvisited.get(id) ?? []);
      if (next !== undefined) {
        stack.push(batch, next);
        continue;
      }
      unvisited.delete(batch.id);
      if (parents.every(id => sound.has(id))) sound.add(batch.id);
      else stranded.set(batch.id, batch);
    }
  }
  return stranded;
}

/** Of a log with a head, only the branch that leads there: a copy of the profile may have written another. */
function writtenHere(
  { stored }: DiskLog,
  stranded: ReadonlyMap<BatchId, Batch>,
  deviceKey: Uint8Array,
): Set<Batch> {
  // A carrier, the log that a move writes, has no stored head.
  const carriers = new Set<ReplicaId>();
  for (const { replicaId, body } of stranded.values())
    if (body.type === 'certificate' && equalBytes(body.deviceKey, deviceKey)) carriers.add(replicaId);
  for (const { replicaId } of stored.heads) carriers.delete(replicaId);
  const own = new Set([...stranded.values()].filter(({ replicaId }) => carriers.has(replicaId)));
  for (const { batchId } of stored.heads)
    for (let batch = stranded.get(batchId); batch; batch = batch.previous && stranded.get(batch.previous))
      own.add(batch);
  return own;
}

/** The new batches, unsigned, by the ids of the old ones. It leaves out what follows a gap in a log. */
function rewrite(stranded: Iterable<Batch>, sound: readonly Batch[]): Map<BatchId, Batch> {
  const soundIds = new Set(sound.map(({ id }) => id));
  const byPosition = new Map(
    sound.map(({ replicaId, sequence, id }) => [positionOf(replicaId, sequence), id]),
  );
  const rewritten = new Map<BatchId, Batch>();
  const renamed = (id: BatchId | undefined) => id && (soundIds.has(id) ? id : rewritten.get(id)?.id);
  for (const batch of stranded) {
    const { spaceId, replicaId, incarnation, sequence, stamp } = batch;
    // An earlier repair may have replaced the predecessor.
    const previous = renamed(batch.previous) ?? byPosition.get(positionOf(replicaId, sequence - 1));
    if ((sequence > 0 && previous === undefined) || batch.body.type === 'unknown') continue;
    const dependencies = batch.dependencies.flatMap(id => renamed(id) ?? []).sort();
    const header = { spaceId, replicaId, incarnation, sequence, previous, dependencies, stamp };
    const body = bodyOf(batch, renamed);
    const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
    rewritten.set(batch.id, unsignedBatch(id, header, body, unsigned));
  }
  return rewritten;
}

function bodyOf({ body, bytes }: Batch, renamed: (id: BatchId | undefined) => BatchId | undefined) {
  assert(body.type !== 'unknown', 'only known kinds of batches are rewritten');
  // Keyrings name an access list by the id of its batch.
  if (body.type === 'record' && body.kind === recordKinds.lock) return encodeList('carried', [bytes]);
  if (body.type !== 'certificate') return body;
  const { closes, ...certificate } = body;
  const closed = renamed(closes);
  return closed === undefined ? certificate : { ...certificate, closes: closed };
}

/** Deletes every stranded batch, and stores the new form of our own. Other devices send theirs. */
async function transactionOf(
  { device }: Platform,
  { stored, packs, loose }: DiskLog,
  stranded: ReadonlyMap<BatchId, Batch>,
  own: ReadonlySet<Batch>,
  rewritten: ReadonlyMap<BatchId, Batch>,
): Promise<StoreTransaction> {
  const sign = async ({ id, bytes }: Batch) => fillSignature(bytes, await device.sign(signedMessage(id)));
  const repaired = [...own].flatMap(({ id }) => rewritten.get(id) ?? []);
  for (const batch of repaired) await sign(batch);

  const ownLogs = new Set(stored.heads.map(({ replicaId }) => replicaId));
  const rests = new Map<string, Batch[]>();
  for (const [key, batches] of packs) {
    const rest = batches.filter(({ id }) => !stranded.has(id));
    if (rest.length === batches.length) continue;
    // A run must end with a signature (PACK2).
    for (const batch of rest) if (!isSigned(batch) && ownLogs.has(batch.replicaId)) await sign(batch);
    const proven = new Set(runsIn(rest).flatMap(run => run.slice(0, run.findLastIndex(isSigned) + 1)));
    rests.set(
      key,
      rest.filter(batch => proven.has(batch)),
    );
  }
  const replaced = replacePacks(rests);
  const marker =
    own.size > 0 && stranded.size > own.size ? [{ key: repairedKey, bytes: new Uint8Array() }] : [];
  return {
    batches: [...replaced.batches, ...repaired].map(batch => ({ ...keyOf(batch), bytes: batch.bytes })),
    heads: stored.heads.flatMap(({ batchId }) => rewritten.get(batchId) ?? []).map(keyOf),
    outbox: repaired.flatMap(({ replicaId, sequence }) => (sequence > 0 ? { replicaId, sequence } : [])),
    packs: [...replaced.packs, ...marker],
    packed: loose.filter(({ id }) => stranded.has(id)).map(keyOf),
    droppedPacks: replaced.droppedPacks,
    snapshot: null,
    durability: 'strict',
  };
}

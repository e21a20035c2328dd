/**
 * Checks the packs (compressed runs of batches) that peers and files bring, and hands their batches to the
 * log (PACK1, PACK3).
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { packBatchesMax } from '../../base/limits.ts';
import { checkpointMessage } from '../../replica/history/history.ts';
import { namedBy, type Batch } from '../../sync/batch.ts';
import { certificateHolds } from '../../sync/certificate.ts';
import { decodePack, encodePack, proofsIn } from '../../sync/packs/pack.ts';
import { within } from '../until.ts';
import type { Context } from './context.ts';
import { suffixesFrom, type IngestedPack } from '../../sync/packs/items.ts';

/**
 * A certificate (a log's first batch, with its device's key) that came just before a pack may still be
 * waiting for its own signature check.
 */
const certificateWithinMs = 1000;
/** A full disk only slows the intake. */
const diskWithinMs = 200;

/** Ingests the oldest pack of the inbox. False if there is none. */
export async function ingestNextPack(context: Context): Promise<boolean> {
  const { port } = context.state;
  const [next] = port.inbox.packs;
  if (next === undefined) return false;
  await ingestPack(context, next.bytes, next.from).finally(() => port.finishPack());
  context.flush();
  return true;
}

/** Undefined if it is refused, or belongs to a joiner's checkpoint. */
export async function ingestPack(
  context: Context,
  bytes: Uint8Array,
  from: ReplicaId,
): Promise<IngestedPack | undefined> {
  if (bytes[0] === checkpointMessage) return context.state.ingestPiece(bytes, from).then(() => undefined);
  if ((await context.state.unverified?.ingestPack(context, bytes)) === true) return undefined;
  const ingested = await ingest(context, bytes, from);
  if (typeof ingested !== 'string') return ingested;
  context.state.port.refuse(`pack: ${ingested}`, from);
  return undefined;
}

async function ingest(context: Context, bytes: Uint8Array, from: ReplicaId): Promise<IngestedPack | string> {
  const { port } = context.state;
  const { config, log, devices, writeQueue, inbox } = port;
  const { crypto, keys, gate } = config;
  const { platform, driver } = context.runtime;
  // Unpacking must not run ahead of the disk: memory would fill, and the page would get no turn.
  await within(platform, diskWithinMs, driver, () => writeQueue.unstoredCount <= packBatchesMax);
  context.state.trimMemory();
  const decoded = decodePack(crypto, bytes);
  if (!decoded.ok) return decoded.reason;
  const all = decoded.value;
  if (all[0]?.spaceId !== keys.spaceId) return 'another space';

  const certified = new Map<ReplicaId, Uint8Array>();
  for (const batch of all) {
    if (batch.body.type !== 'certificate') continue;
    if (!certificateHolds(crypto, keys, batch, gate !== undefined)) return 'certificate';
    certified.set(batch.replicaId, batch.body.deviceKey);
  }
  const keyOf = ({ replicaId }: Batch) =>
    certified.get(replicaId) ?? devices.keyOf(replicaId) ?? gate?.keyOf(replicaId);
  const proofs = proofsIn(all);
  // Records prove themselves. They say who may write, and a floor has the keys of a reader's logs.
  port.ingestRecords(proofs.flatMap(proof => (proof.body.type === 'record' ? [proof.bytes] : [])));
  await within(platform, certificateWithinMs, driver, () => inbox.isIdle || proofs.every(keyOf));
  // A log without a certificate may be that of a removed device. The rest is good without it.
  const checked = proofs.filter(keyOf);
  // Or its certificate builds on this very pack, and a file would not bring the pack again.
  const uncertified = new Set(proofs.filter(proof => !keyOf(proof)).map(({ replicaId }) => replicaId));
  if (uncertified.size > 0) inbox.deferPack({ bytes: bytes.slice(), from }, uncertified);
  const holds = await Promise.all(checked.map(proof => context.verify(keyOf(proof) as Uint8Array, proof)));
  if (holds.includes(false)) return 'signature';
  await context.state.lookUp(all);
  await context.state.search(namedOutside(all.filter(batch => !log.has(batch.id, batch))));
  if (!context.isOpen) return 'closed';

  const proven = new Set(checked.map(({ replicaId }) => replicaId));
  const isLost = (batch: Batch): boolean => context.state.isLost(batch);
  const isNew = (batch: Batch): boolean =>
    proven.has(batch.replicaId) && (!log.has(batch.id, batch) || isLost(batch));
  const batches = suffixesFrom(all, isNew);
  // What is stored is trusted at the next opening, so it must hold nothing unproven.
  const pack = batches.length > 0 && batches.length < all.length ? encodePack(crypto, batches) : undefined;
  for (const batch of batches) {
    if (pack !== undefined) batch.pack = pack;
    if (isLost(batch)) port.rewrite(batch);
    else port.admit(batch, from);
  }
  return { proven: all.filter(({ replicaId }) => proven.has(replicaId)), count: all.length };
}

/** What the batches of a pack build on outside it. */
function namedOutside(batches: readonly Batch[]): BatchId[] {
  const inside = new Set(batches.map(({ id }) => id));
  return batches.flatMap(namedBy).filter(id => !inside.has(id));
}

/**
 * Moves a disk to a new **generation**, the logs that follow an erasure (ERASE5): writes a **carrier**, a log
 * with the old operations but no deleted content, and deletes the old logs. The erasing admin's carrier is
 * the **base**. Everything here is read from the disk, which tabs share.
 */
import { keys as storedKeys } from '../../base/stored-keys.ts';
import { assert } from '../../base/assert.ts';
import { equalBytes, utf8 } from '../../base/bytes.ts';
import { catalogueIdOf, replicaIdOf, type BatchId } from '../../base/ids.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import type { ErasurePort } from '../../replica/erasure-port.ts';
import { unverifiedKey } from '../../replica/history/history.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { CommitResult, StoreTransaction } from '../../storage/store.ts';
import {
  decodeBatch,
  encodeUnsigned,
  signedMessage,
  type Batch,
  type Certificate,
  type Operations,
  type RecordBody,
  withSignature,
} from '../../sync/batch.ts';
import { certificateFor } from '../../sync/certificate.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { pickedIncarnation, generationOf } from '../../sync/generation.ts';
import { decodeList, encodeCarried, encodeList } from '../../sync/access/carried.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { inSlices } from '../runtime/in-slices.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { carriedRecords, inGroups, latestNames } from './carried-records.ts';
import { Conversion } from './conversion.ts';
import { type Digest, readDigest } from './digest.ts';
import { isDamaged, keyOf, readLog, replacePacks, type DiskLog } from './disk-log.ts';
import { changesIn } from './operations.ts';
import { Described } from './described.ts';
import { erasedFile, tidy } from './tidy.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { isObsoleteKey } from '../../sync/packs/key.ts';

/** These load with this module. */
export { Publisher } from '../readers/publisher.ts';
export { repairStranded } from './stranded.ts';

/** In the catalogue, by device: its latest request to erase. */
const requestsMap = storedKeys.erasures;

type Body = Certificate | Operations | RecordBody;
type Disk = Awaited<ReturnType<typeof judge>>;
type Progress = (share: number) => void;

/** Reads the disk, and computes the carrier into `generation`. */
async function convertDisk(runtime: SpaceRuntime, generation: number, progress: Progress) {
  const streamed = await readDigest(runtime, generation, progress);
  // A digest (digest.ts) leaves out refused edits, which a joiner of a false checkpoint must keep.
  if (streamed !== undefined && streamed.rest.stored.packs?.includes(unverifiedKey) !== true) {
    const disk = await judge(runtime, streamed.rest, streamed.digest);
    const converted = await convert(runtime, disk, generation);
    // Otherwise the disk has a fork.
    if (!converted.conversion.log.isHoldingBack && converted.conversion.log.forked.size === 0)
      return { disk, ...converted };
  }
  const disk = await judge(runtime, await readLog(runtime.platform, runtime.keys));
  return { disk, ...(await convert(runtime, disk, generation)) };
}

async function judge({ platform, replica, credentials }: SpaceRuntime, log: DiskLog, digest?: Digest) {
  // Until the device has moved, its gate lets old batches of the disk pass.
  const keyring = credentials.keyring && { ...credentials.keyring, generation: 0 };
  const gate = (await platform.load.access()).gateOf({ ...credentials, keyring }, platform.device.deviceKey);
  gate?.receive(replica.gate?.records.map(({ batch }) => batch.bytes) ?? []);
  const { records = [], storedIndex } = digest ?? {};
  for (const record of records) gate?.note(record);
  const rest = log.all.filter(batch => storedIndex?.logIndexOf(batch.id, batch) === undefined);
  return { ...log, gate, digest, counting: records.concat(gate?.open(rest) ?? rest) };
}

async function convert(
  { platform, spaceId }: SpaceRuntime,
  { counting, digest, stored }: Disk,
  generation: number,
) {
  const {
    device: { deviceKey },
    disk,
    clock,
    randomBytes,
  } = platform;
  const incarnation = pickedIncarnation(
    generation,
    randomBytes(4).reduce((sum, byte) => 256 * sum + byte),
  );
  const replicaId = replicaIdOf(nobleCrypto, deviceKey, spaceId, disk.tabIndex, incarnation);
  const steps = Conversion.of(
    {
      spaceId,
      generation,
      deviceKey,
      replicaId,
      wallMs: clock.wallMs(),
      isUnverified: stored.packs?.includes(unverifiedKey) === true,
    },
    counting,
    digest,
  );
  return { conversion: await inSlices(platform, steps), writer: { spaceId, replicaId, incarnation } };
}

/** A dry run (ERASE1). */
export async function check(
  runtime: SpaceRuntime,
  progress: Progress,
): Promise<'damaged' | 'unknown-kind' | undefined> {
  const { disk, conversion } = await convertDisk(
    runtime,
    (runtime.replica.gate?.generation ?? 0) + 1,
    progress,
  );
  if (
    isDamaged(disk) &&
    conversion.log.waitingCount + conversion.log.countLacked(runtime.replica.durableClock) > 0
  )
    return 'damaged';
  return conversion.isBlanked && disk.counting.every(({ body }) => body.type !== 'unknown')
    ? undefined
    : 'unknown-kind';
}

/** Tidies, once for each request. A base that knows the request knows these edits too. */
export function prepare({ documents: sessions, replica, spaceId }: SpaceRuntime, request: string): void {
  const catalogue = sessions.valuesOf(catalogueIdOf(nobleCrypto, spaceId));
  if (catalogue.document.map(requestsMap).get(replica.deviceId) === request) return;
  const { documents } = replica.erasurePort;
  tidy({
    space: new Described(documents, spaceId),
    transact: (id, edit) => sessions.valuesOf(id).transact(edit),
    clearText: id => {
      const { length } = documents.contentsOf(id) ?? '';
      if (length > 0) sessions.textOf(id).write([{ from: 0, to: length, insert: '' }]);
    },
  });
  catalogue.transact(document => void document.map(requestsMap).set(replica.deviceId, request));
}

/** Resolves with the ids of what it has read. If it rejects, the old log is as it was. */
export async function move(runtime: SpaceRuntime, progress: Progress): Promise<ReadonlySet<BatchId>> {
  const { keys, platform, spaceId } = runtime;
  if (runtime.replica.gate?.isAboveFloor === true) {
    // A reader's documents begin anew at the floor, so it has nothing to carry.
    await store(runtime, transactionOf(await readLog(platform, keys), runtime.replica.gate, []));
    return new Set();
  }
  const { disk, conversion, writer } = await convertDisk(
    runtime,
    runtime.replica.gate?.generation ?? 0,
    progress,
  );
  const { gate, counting } = disk;
  assert(gate !== undefined, 'only a lock starts a generation');
  assert(gate.generation === generationOf(writer), 'the disk has the locks that the replica follows');
  const { log, merged, stamps } = conversion;
  const hasBase = gate.bases.some(({ id }) => log.has(id));
  if (!hasBase && !gate.owesBase) throw new TransientFailure('the disk has no base yet');

  const bodies: Body[] = recordsOf(gate, counting);
  for (const ofDocument of conversion.carried)
    for (const some of inGroups(
      ofDocument,
      ({ operations, forebears }) => operations.length + 32 + 16 * forebears.length,
    ))
      bodies.push({ type: 'operations', firstCounter: 0, sections: [encodeCarried(some)] });
  bodies.push(...conversion.deletions);
  while (merged.hasPending) bodies.push(merged.drainPending());
  const requests = merged.document(catalogueIdOf(nobleCrypto, spaceId)).map(requestsMap);
  if (!hasBase)
    bodies.push(
      encodeList(
        'base',
        requests
          .keys()
          .map(key => requests.get(key))
          .filter(one => typeof one === 'string')
          .map(utf8),
      ),
    );

  // Depending on every batch that stays makes it count under any later access list.
  const staying = counting.filter(batch => !gate.isErased(batch) && log.has(batch.id));
  const frontier = new Set(staying.map(({ id }) => id));
  for (const batch of staying)
    if (!gate.isRoot(batch))
      for (const id of [batch.previous ?? [], batch.dependencies].flat()) frontier.delete(id);
  const carrier: Batch[] = [];
  const certificate = certificateFor(
    nobleCrypto,
    keys,
    writer.replicaId,
    platform.device,
    platform.disk.tabIndex,
  );
  const isNeeded = !gate.isReader && (bodies.length > 0 || runtime.replica.gate?.isBehind === true);
  for (const body of isNeeded ? [certificate, ...bodies] : []) {
    const header = {
      ...writer,
      sequence: carrier.length,
      previous: carrier.at(-1)?.id,
      dependencies: carrier.length === 0 ? [...frontier].sort() : [],
      stamp: stamps.stampOver(undefined, platform.clock.wallMs()),
    };
    const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
    const batch = withSignature(id, header, body, unsigned, await platform.device.sign(signedMessage(id)));
    assert(decodeBatch(nobleCrypto, batch.bytes).ok, 'a carrier can be read back');
    carrier.push(batch);
  }

  await deleteErasedFiles(runtime, merged);
  await store(runtime, transactionOf(disk, gate, carrier));
  return new Set(disk.all.map(({ id }) => id));
}

async function store({ driver }: SpaceRuntime, transaction: StoreTransaction): Promise<void> {
  if (driver.isClosed) throw new TransientFailure('the space is closed');
  const result = await new Promise<CommitResult>(resolve => driver.store(transaction, resolve));
  if (!result.ok)
    throw new TransientFailure(`the disk refuses the move: ${result.reason}`, { cause: result.cause });
}

/** The access lists and the latest names that the new generation lacks. */
function recordsOf(gate: Gate, counting: readonly Batch[]): RecordBody[] {
  const known = counting.flatMap(batch => (gate.isErased(batch) ? [] : (decodeList('carried', batch) ?? [])));
  const accessLists = gate.records.flatMap(({ type, batch }) => (type === 'lock' ? batch : []));
  return carriedRecords(
    [...accessLists, ...latestNames(gate, counting)].filter(
      batch => gate.isErased(batch) && !known.some(bytes => equalBytes(bytes, batch.bytes)),
    ),
  );
}

function transactionOf(
  { stored, packs, skipped, loose, all }: DiskLog,
  gate: Gate,
  carrier: readonly Batch[],
): StoreTransaction {
  const stays = (batch: Batch): boolean => !gate.isErased(batch);
  const dropped = [...packs].filter(([, batches]) => batches.length === 0 || !batches.every(stays));
  const rests = new Map(dropped.map(([key, batches]) => [key, batches.filter(stays)]));
  for (const key of skipped) rests.set(key, []);
  const replaced = replacePacks(rests);
  const kept = new Set([loose.filter(stays), ...rests.values()].flat().map(({ id }) => id));
  const oldLogs = new Set(
    [...all.filter(batch => !stays(batch)), ...skipped.flatMap(rangesOf)].map(({ replicaId }) => replicaId),
  );
  return {
    batches: [...replaced.batches, ...carrier].map(batch => ({
      ...keyOf(batch),
      bytes: batch.bytes,
    })),
    packs: replaced.packs,
    outbox: carrier.slice(1).map(({ replicaId, sequence }) => ({ replicaId, sequence })),
    packed: [...stored.batches, ...stored.damaged.filter(record => record.kind === 'batch')]
      .filter(({ batchId }) => !kept.has(batchId))
      .map(({ replicaId, sequence, batchId }) => ({ replicaId, sequence, batchId })),
    droppedPacks: [...replaced.droppedPacks, ...(stored.packs ?? []).filter(isObsoleteKey)],
    settled: stored.outbox.filter(({ replicaId }) => oldLogs.has(replicaId)),
    snapshot: null,
    purges: true,
    durability: 'strict',
  };
}

/** A deleted file would otherwise stay for some weeks. */
async function deleteErasedFiles({ platform, spaceId }: SpaceRuntime, documents: Documents): Promise<void> {
  const list = documents.document(fileListIdOf(spaceId));
  const deleted = list.map(storedKeys.deleted);
  const ids = deleted
    .keys()
    .filter(id => deleted.get(id) === erasedFile && !list.map(storedKeys.files).has(id));
  if (ids.length === 0) return;
  const store = await (await platform.load.files(spaceId)).openStore();
  try {
    for (const id of ids) {
      const marked = await store.update(id, { type: 'deletion', deletion: { stamp: erasedFile, seenMs: 0 } });
      const expired = await store.update(id, { type: 'expire', seenMs: 0 });
      if (!('record' in marked && 'record' in expired))
        throw new TransientFailure('an erased file cannot be deleted');
    }
  } finally {
    await store.close();
  }
}

/**
 * Edits continue while a disk moves. The new replica adopts those as they are, before anybody reads its
 * documents.
 */
export function carryLate(port: ErasurePort, batches: readonly Batch[]): void {
  for (const batch of batches)
    for (const { carried } of changesIn(batch)) port.carry(carried, encodeCarried([carried]));
}

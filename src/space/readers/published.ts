/** Writes a state log, and reads back what was first published for a floor (READER11). */
import { replicaIdOf, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { tabIndexMax, transferBytesTarget } from '../../base/limits.ts';
import { firstPublicationIn, hasStates, inPieces } from '../../replica/access/floor-states.ts';
import { withKeptStates } from '../../replica/access/state-logs.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Floor } from '../../sync/access/floor.ts';
import {
  encodeUnsigned,
  fillSignature,
  signedMessage,
  statesSection,
  unsignedBatch,
  type Batch,
} from '../../sync/batch.ts';
import { certificateFor } from '../../sync/certificate.ts';
import { feedBatches } from '../backup/ingest-backup.ts';
import { LogReader } from '../reading/log-reader.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';

/** Resolves with its name, once the disk has it. No tab has its tab index. */
export async function writeStateLog(runtime: SpaceRuntime, content: Uint8Array): Promise<ReplicaId> {
  const { driver, jobs, keys, platform, replica, spaceId } = runtime;
  const { crypto, gate } = replica.historyPort.config;
  const { device, clock, random } = platform;
  const incarnation = gate?.pick(random.below(2 ** 30)) ?? 0;
  const replicaId = replicaIdOf(crypto, device.deviceKey, spaceId, tabIndexMax, incarnation);
  // Each fills a mailbox part, which then has no batch that a later floor covers.
  const pieceBytes = Math.ceil(
    content.length / Math.max(1, Math.floor(content.length / transferBytesTarget)),
  );
  const bodies = inPieces(content, pieceBytes).map(operations => {
    const section = {
      documentId: replicaId as string as DocumentId,
      kind: statesSection,
      counters: 0,
      operations,
    };
    return { type: 'operations', firstCounter: 0, sections: [section] } as const;
  });
  const stamp = { wallMs: Math.floor(clock.wallMs()), logical: 0 };
  const batches: Batch[] = [];
  for (const [sequence, body] of [
    certificateFor(crypto, keys, replicaId, device, tabIndexMax),
    ...bodies,
  ].entries()) {
    const header = {
      spaceId,
      replicaId,
      incarnation,
      sequence,
      previous: batches.at(-1)?.id,
      dependencies: [],
      stamp,
    };
    const { id, unsigned } = encodeUnsigned(crypto, header, body);
    const batch = unsignedBatch(id, header, body, unsigned);
    fillSignature(batch.bytes, await device.sign(signedMessage(id)));
    batches.push(batch);
  }
  jobs.signal.throwIfAborted();
  await feedBatches(
    { replica, driver, run: effects => driver.run(effects) },
    batches.map(({ bytes }) => bytes),
  );
  await until(driver, () => replica.durableClock.get(replicaId) === batches.length, jobs.signal);
  return replicaId;
}

/** Undefined unless the log has all of it. */
export async function firstPublicationOf(replica: Replica, floor: Floor) {
  const { batchLog: log } = replica;
  const pieces: Batch[] = [];
  for await (const some of new LogReader(replica).stream(
    log.firstBeyond(floor.editsFrom),
    log.delivered.length,
  )) {
    pieces.push(...some.flatMap(({ batch }) => (hasStates(batch, floor) ? batch : [])));
    const publication = firstPublicationIn(pieces, floor);
    if (publication !== undefined) return publication;
  }
  return undefined;
}

/** Those from which readers begin. */
export async function firstStatesOf(replica: Replica, floor: Floor) {
  const { states, kept = [] } = (await firstPublicationOf(replica, floor)) ?? {};
  const { batchLog: log } = replica;
  const batches: Batch[] = [];
  for (const { name } of kept) {
    const [from, last] = [0, (log.clock.get(name) ?? 1) - 1].map(at => log.logIndexIn(name, at)) as [
      number,
      number,
    ];
    for await (const some of new LogReader(replica).stream(from, Math.min(last + 1, log.delivered.length)))
      batches.push(...some.flatMap(({ batch }) => (batch.replicaId === name ? batch : [])));
  }
  return (
    states && withKeptStates(states, kept, name => batches.filter(({ replicaId }) => replicaId === name))
  );
}

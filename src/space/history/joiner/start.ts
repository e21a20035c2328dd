/**
 * Fast start: a writer signs a checkpoint (the state of the space) for a joiner, which starts from it before
 * it has the history (START1).
 */
import { concatBytes } from '../../../base/bytes.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { CheckpointExtras } from '../../../replica/history/checkpoint.ts';
import {
  type SharedCheckpoint,
  checkpointDigest,
  clockOfShared,
  decodeShared,
  encodeShared,
  inPieces,
  signerOf,
} from '../../../replica/history/shared-checkpoint.ts';
import { signatureBytes } from '../../../sync/batch.ts';
import { within } from '../../until.ts';
import type { Context } from '../context.ts';
import { UnverifiedHistory } from './unverified-history.ts';
import { noteRecordOf } from './unverified-note.ts';

/** Both sides wait this long for their disks. After that the joiner gets the history in the usual way. */
const storedWithinMs = 2000;

/** As `History.share`. */
export async function signCheckpoint(
  context: Context,
  extras: CheckpointExtras,
  accepts?: (clock: ReadonlyVectorClock) => boolean,
): Promise<Uint8Array[]> {
  const { platform, driver, replica, spaceId } = context.runtime;
  const { port } = context.state;
  const { gate, crypto, device } = port.config;
  await within(platform, storedWithinMs, driver, () => replica.status().keeping.type === 'kept');
  const isSound = context.isOpen && replica.verification.type === 'verified' && replica.status().lost === 0;
  if (
    !isSound ||
    gate?.isBehind === true ||
    replica.isReader ||
    gate?.mayWrite(device.deviceKey) === false ||
    accepts?.(port.log.clock) === false
  )
    return [];
  const shared = port.shareCheckpoint(extras);
  const unsigned = shared && encodeShared(shared);
  if (unsigned === undefined) return [];
  return inPieces(
    concatBytes(unsigned, await platform.device.sign(checkpointDigest(crypto, spaceId, unsigned))),
  );
}

/** Resolves with the reason if it is refused. `adopted` is called in the turn in which the log has grown. */
export async function startFrom(
  context: Context,
  extras: CheckpointExtras,
  signed: Uint8Array,
  adopted: (unverified: UnverifiedHistory) => void,
): Promise<string | undefined> {
  const { platform, driver, replica, spaceId } = context.runtime;
  const { port } = context.state;
  const decoded = decodeShared(port.config.crypto, spaceId, signed);
  if (!decoded.ok) return decoded.reason;
  const shared = decoded.value;
  const refusal = await judge(context, shared, signed);
  if (refusal !== undefined) return refusal;

  // First on the disk, since the next own batch builds on it.
  await context.commit({
    snapshot: { clock: clockOfShared(shared), state: signed },
    packs: [noteRecordOf(port.config, shared, false)],
  });
  const isAtRest = (): boolean => context.isOpen && port.writeQueue.isAtRest && !replica.isBatching;
  await within(platform, storedWithinMs, driver, isAtRest);
  const adopt = isAtRest() ? port.planAdoption(shared, extras) : 'the disk is busy';
  if (typeof adopt === 'string') {
    await context.commit({ snapshot: null });
    return adopt;
  }
  adopted(new UnverifiedHistory(port, extras.index, shared, signed, adopt()));
  port.adopted();
  return undefined;
}

async function judge(
  context: Context,
  shared: SharedCheckpoint,
  signed: Uint8Array,
): Promise<string | undefined> {
  const { port } = context.state;
  const { gate, crypto, keys } = port.config;
  const { state, records, incarnations } = shared;
  if (!port.isOfThisKey(state)) return 'another key';
  const deviceKeys = new Map(state.logs.map(({ replicaId, deviceKey }) => [replicaId, deviceKey]));
  const digest = checkpointDigest(crypto, keys.spaceId, signed.subarray(0, -signatureBytes));
  const holds = await Promise.all([
    context.verifyMessage(signerOf(shared), digest, signed.slice(-signatureBytes)),
    ...records.map(record => context.verify(deviceKeys.get(record.replicaId) as Uint8Array, record)),
  ]);
  if (holds.includes(false)) return 'signature';
  if (gate === undefined) return undefined;
  port.ingestRecords(records.map(({ bytes }) => bytes));
  if (!gate.mayWrite(signerOf(shared))) return 'its signer may not write';
  const isErased = state.logs.some(({ count }, at) =>
    gate.isErased({ incarnation: incarnations[at] as number, sequence: count - 1 }),
  );
  if (gate.isBehind || isErased) return 'another generation';
  // A certificate alone shows nothing, and after an erasure nobody need build on it.
  const isCutOff = state.logs.some(
    ({ id, count, deviceKey }) => count > 1 && state.frontier.includes(id) && !gate.mayWrite(deviceKey),
  );
  return isCutOff ? 'it has changes that do not count' : undefined;
}

/**
 * Compacting a space: its founder signs a record, and every device then drops its inner signatures: those of
 * packed batches, which the last signature of their hash chain proves anyway (PACK9).
 */
import { equalBytes, toHex } from '../../base/bytes.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import { recordKinds, type Batch } from '../../sync/batch.ts';
import { signaturesKeyOf } from '../../sync/packs/key.ts';
import { until } from '../until.ts';
import type { Context } from './context.ts';
import { TransientFailure } from '../runtime/failures.ts';

export const isRecordOf = ({ body }: Batch, kind: keyof typeof recordKinds): boolean =>
  body.type === 'record' && body.kind === recordKinds[kind];

/**
 * A device that has signed an access list that counts or, without an access list, the one that made the
 * secret.
 */
export function isFounder({ runtime, state }: Context, deviceKey: Uint8Array | undefined): boolean {
  const { gate, crypto } = state.port.config;
  const { secret } = runtime.credentials;
  if (deviceKey === undefined) return false;
  if (gate !== undefined)
    return gate.records.some(({ type, signer }) => type === 'lock' && signer === toHex(deviceKey));
  return secret !== undefined && isFounderOf(crypto, secret, deviceKey);
}

/**
 * A key rotation has replaced a founder who had compacted. The signatures are gone, so the successor must
 * compact again. `records`: in delivery order.
 */
export function hasFormerFounderCompacted({ runtime, state }: Context, records: readonly Batch[]): boolean {
  const { config, devices } = state.port;
  const { secret } = runtime.credentials;
  const lastAccessList = records.findLastIndex(record => isRecordOf(record, 'lock'));
  const signersOf = (kind: keyof typeof recordKinds): Uint8Array[] =>
    records
      .filter((record, at) => at < lastAccessList && isRecordOf(record, kind))
      .flatMap(({ replicaId }) => devices.keyOf(replicaId) ?? []);
  const wasFounder = (key: Uint8Array): boolean =>
    (secret !== undefined && isFounderOf(config.crypto, secret, key)) ||
    [...signersOf('lock'), ...signersOf('base')].some(signer => equalBytes(signer, key));
  return signersOf('compaction').some(wasFounder);
}

/** Resolves once the record is stored, and this device's signatures are gone. */
export async function compact(context: Context): Promise<void> {
  const { runtime, state } = context;
  const { driver } = runtime;
  if (!context.isOpen) throw new TransientFailure('the space is closed');
  if (!isFounder(context, runtime.platform.device.deviceKey))
    throw new Error('only the device that founded a space can compact it');
  if (!state.isCompacted) {
    driver.record({ type: 'record', kind: recordKinds.compaction, bytes: new Uint8Array() });
    await until(driver, () => state.isCompacted || driver.failure !== undefined || !context.isOpen);
  }
  if (!state.isCompacted)
    throw new TransientFailure('the decision to compact is not stored yet', { cause: driver.failure?.cause });
  await dropSignatures(context).catch((error: unknown) => {
    // After a fork or a key rotation, the replica that replaces this one drops them.
    if (context.isOpen || driver.isClosed) throw error;
  });
}

export async function dropSignatures(context: Context): Promise<boolean> {
  const { log } = context.state;
  await log.refresh();
  const keys = [...log.directory.packs.keys()];
  await context.commit({ droppedPacks: keys.map(signaturesKeyOf) });
  for (const key of keys) log.directory.setSigned(key, false);
  return false;
}

/** A replica's certificate: who may begin a log, and how another replica checks it. */
import { equalBytes, fromHex, utf8, concatBytes } from '../base/bytes.ts';
import { replicaIdOf, type ReplicaId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';
import type { SpaceKeys } from '../base/space-keys.ts';
import { isWeakKey, isWeakEncryptionKey } from '../base/weak-keys.ts';
import type { Batch, Certificate } from './batch.ts';

function proofOf(
  crypto: Crypto,
  keys: SpaceKeys,
  replicaId: ReplicaId,
  deviceKey: Uint8Array,
  sealingKey: Uint8Array,
): Uint8Array {
  const message = concatBytes(utf8('peerloom/certificate/v1'), fromHex(replicaId), deviceKey, sealingKey);
  return crypto.hmacSha256(keys.membership, message);
}

export function certificateFor(
  crypto: Crypto,
  keys: SpaceKeys,
  replicaId: ReplicaId,
  device: { readonly deviceKey: Uint8Array; readonly sealingKey: Uint8Array },
  tabIndex: number,
): Certificate {
  const proof = proofOf(crypto, keys, replicaId, device.deviceKey, device.sealingKey);
  return { type: 'certificate', deviceKey: device.deviceKey, sealingKey: device.sealingKey, tabIndex, proof };
}

/**
 * Whether the first batch of a log is a valid certificate. The replica id must be the hash of the
 * certificate's fields, its keys must be safe for signatures and encryption, and its writer must have known
 * the space's secret. The signature itself is checked as for every other batch.
 *
 * In a restricted space the secret is not asked for: newcomers lack the earlier ones, and readers have it.
 */
export function certificateHolds(
  crypto: Crypto,
  keys: SpaceKeys,
  batch: Batch,
  isRestricted = false,
): boolean {
  if (batch.body.type !== 'certificate') return false;
  const { deviceKey, sealingKey, tabIndex, proof } = batch.body;
  if (isWeakKey(deviceKey) || isWeakEncryptionKey(sealingKey)) return false;
  const named = replicaIdOf(crypto, deviceKey, batch.spaceId, tabIndex, batch.incarnation);
  return (
    named === batch.replicaId &&
    (isRestricted || equalBytes(proof, proofOf(crypto, keys, batch.replicaId, deviceKey, sealingKey)))
  );
}

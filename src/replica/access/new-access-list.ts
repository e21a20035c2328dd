/** Builds the access list of a key rotation from the devices in a replica's log. */
import { textUpTo, toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { accessListNameBytesMax, olderKeysMax } from '../../base/limits.ts';
import type { RecordBody, Batch } from '../../sync/batch.ts';
import { idsOf, inForce, type AccessChain } from '../../sync/access/access.ts';
import { rotateKey, type Ciphers } from '../../sync/access/key-rotation.ts';
import type { Grant } from '../../sync/access/grants.ts';
import { encodeRecord, type PublicKey } from '../../sync/access/records.ts';
import type { Replica } from '../replica.ts';

export interface Writer {
  readonly deviceKey: PublicKey;
  /** From its certificate, never from a hello. */
  readonly sealingKey: Uint8Array;
  /** The stamps of its first and its last batch. */
  readonly firstMs: number;
  readonly lastMs: number;
}

/** The devices that have a log and may write. `delivered` needs only the first and the last batch of each log. */
export function writersIn({
  delivered,
  gate,
}: Pick<Replica, 'gate'> & { readonly delivered: Iterable<Batch | undefined> }): Writer[] {
  const authors = new Map<ReplicaId, PublicKey>();
  const writers = new Map<PublicKey, Writer>();
  for (const batch of delivered) {
    if (batch === undefined) continue;
    const { replicaId, body, stamp } = batch;
    if (body.type === 'certificate' && gate?.mayWrite(body.deviceKey) !== false) {
      const deviceKey = toHex(body.deviceKey);
      authors.set(replicaId, deviceKey);
      const times = { firstMs: stamp.wallMs, lastMs: stamp.wallMs };
      if (!writers.has(deviceKey))
        writers.set(deviceKey, { deviceKey, sealingKey: body.sealingKey, ...times });
    }
    const writer = writers.get(authors.get(replicaId) ?? '');
    if (writer !== undefined && stamp.wallMs > writer.lastMs)
      writers.set(writer.deviceKey, { ...writer, lastMs: stamp.wallMs });
  }
  return [...writers.values()];
}

export interface RotationRequest {
  readonly own: { readonly deviceKey: Uint8Array; readonly sealingKey: Uint8Array };
  readonly name: string;
  /** The other devices that stay. */
  readonly stay: readonly Writer[];
  /**
   * The access lists that the device works under. Unless it signed the first of them or has `grants`
   * (delegated admin rights), this starts a new chain.
   */
  readonly line: AccessChain;
  /** Set for an admin; empty if the access lists name it as one. */
  readonly grants?: readonly Grant[] | undefined;
  readonly admins?: readonly PublicKey[];
  readonly generation?: number;
  /** Every storage key that the device knows, the present one last. */
  readonly storageKeys: readonly Uint8Array[];
  /** As `RotationPlan` has it. */
  readonly keptSecret?: Uint8Array | undefined;
}

/** `chance`: `rotationRandomBytes` random bytes. */
export function newAccessList(ciphers: Ciphers, request: RotationRequest, chance: Uint8Array): RecordBody {
  const { own, line, grants, admins } = request;
  const signer = toHex(own.deviceKey);
  const before = line[0]?.signer === signer || grants !== undefined ? idsOf(inForce(line)) : [];
  const older = new Map(request.storageKeys.map(key => [toHex(key), key]));
  const plan = {
    signer,
    name: textUpTo(request.name, accessListNameBytesMax),
    before,
    admins,
    devices: [
      { deviceKey: signer, sealingKey: own.sealingKey },
      ...request.stay.filter(one => one.deviceKey !== signer),
    ],
    older: [...older.values()].slice(-olderKeysMax),
    keptSecret: before.length === 0 ? request.keptSecret : undefined,
  };
  return encodeRecord({
    ...rotateKey(ciphers, plan, chance),
    grants: grants ?? [],
    generation: request.generation ?? 0,
  });
}

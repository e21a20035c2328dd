/**
 * What a space knows of its vault: one value in the root of its catalogue (VAULT10 to VAULT12 in SPEC.md).
 * Every writer can write there, so the device that set the vault up signs the value. Otherwise a member could
 * name itself as the vault, and be given its next key after being removed.
 */
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { idBytes, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import { vaultFormerKeysMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import { keyBytes, type KeepLink } from './link.ts';

const version = 1;
const signatureBytes = 64;

export interface Entry extends KeepLink {
  /** The name that the vault proved at the first connection. */
  readonly host: ReplicaId;
  /** The mark of the storage key under which `key` was generated. */
  readonly mark: string;
  /** A key rotation has replaced the key with which the vault was set up. */
  readonly isRekeyed: boolean;
  /** Keys that the vault may still have, the oldest first. None once it was reached under `key`. */
  readonly former: readonly Uint8Array[];
}

/** Distinguishes two storage keys without revealing either. */
export function markOf(crypto: Crypto, storageKey: Uint8Array): string {
  return toHex(crypto.hashParts('peerloom/vault-mark', [storageKey]).subarray(0, idBytes));
}

/** After a key rotation. A vault that was off all the time has the oldest key, so that one always stays. */
export function rekeyed(entry: Entry, key: Uint8Array, mark: string): Entry {
  const former = [...entry.former, entry.key];
  if (former.length > vaultFormerKeysMax) former.splice(1, 1);
  return { ...entry, key, mark, isRekeyed: true, former };
}

/** Without the signature, which follows it. */
export function encodeEntry({ key, owner, host, mark, isRekeyed, former }: Entry): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version).bytes(key).bytes(owner).id(host).id(mark);
  writer.byte(Number(isRekeyed)).varUint(former.length);
  for (const one of former) writer.bytes(one);
  return writer.finish();
}

/** What the owner's device key signs. */
export function signedPartOf(spaceId: SpaceId, entry: Entry): Uint8Array {
  return concatBytes(utf8('peerloom/vault-entry/v1'), fromHex(spaceId), encodeEntry(entry));
}

/** The signature is not checked here. */
export function decodeEntry(bytes: Uint8Array): Decoded<{ entry: Entry; signature: Uint8Array }> {
  return decode(bytes, (reader: Reader) => {
    if (reader.byte() !== version) reader.fail('another version');
    const entry: Entry = {
      key: reader.bytes(keyBytes),
      owner: reader.bytes(keyBytes),
      host: reader.id(idBytes) as ReplicaId,
      mark: reader.id(idBytes),
      isRekeyed: reader.varUint(1) === 1,
      former: Array.from({ length: reader.varUint(vaultFormerKeysMax) }, () => reader.bytes(keyBytes)),
    };
    if (isWeakKey(entry.owner)) reader.fail('weak key');
    return { entry, signature: reader.bytes(signatureBytes) };
  });
}

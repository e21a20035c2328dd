/** JSON that only the holder of an X25519 key can read: an ephemeral public key, then AES-GCM. It names no sender. */
import { concatBytes, utf8 } from '../../base/bytes.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import type { Device, System } from '../runtime/platform.ts';

export type BoxCipher = Ciphers & Pick<MailboxAdapter, 'cipher'> & Pick<System, 'randomBytes'>;

const label = 'peerloom/sealed-box';

/** Pinned: sent by field name. */
export type BoxContent =
  /** For a recovery code: a space that it opens. */
  | { readonly spaceId: string }
  /** For a recovery code: the way into a space. */
  | {
      readonly version: number;
      readonly link: string;
      readonly name: string;
      readonly anchor: string;
      readonly locks: readonly string[];
    }
  | { readonly version: number; readonly link: string; readonly generation: number }
  /** For another device of the person: their record. */
  | { readonly copy: string }
  /** For a new device. */
  | { readonly links: readonly string[]; readonly settings: object }
  /** For another writer: the key that publishes a guest link. */
  | { readonly key: string };

export async function encryptBox(
  tools: BoxCipher,
  sealingKey: Uint8Array,
  value: BoxContent,
): Promise<Uint8Array> {
  const { crypto, curves } = tools;
  const secret = tools.randomBytes(32);
  const ephemeral = curves.encryptionKeyOf(secret);
  const key = crypto.hashParts(label, [curves.agree(secret, sealingKey), ephemeral, sealingKey]);
  return concatBytes(ephemeral, await tools.cipher('encrypt', key, utf8(JSON.stringify(value))));
}

/** Empty unless it decrypts. */
export async function openBox(
  tools: BoxCipher,
  { agree, sealingKey }: Device,
  box: Uint8Array,
): Promise<Record<string, unknown>> {
  try {
    const ephemeral = box.slice(0, 32);
    const key = tools.crypto.hashParts(label, [await agree(ephemeral), ephemeral, sealingKey]);
    return {
      ...(JSON.parse(new TextDecoder().decode(await tools.cipher('decrypt', key, box.slice(32)))) as object),
    };
  } catch {
    return {};
  }
}

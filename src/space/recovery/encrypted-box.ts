/** JSON that only the holder of an X25519 key can read: an ephemeral public key, then AES-GCM. It names no sender. */
import { concatBytes, utf8 } from '../../base/bytes.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import type { Device, System } from '../runtime/platform.ts';

export type BoxCipher = Ciphers & Pick<MailboxAdapter, 'cipher'> & Pick<System, 'randomBytes'>;

const label = 'peerloom/sealed-box';

export async function encryptBox(
  tools: BoxCipher,
  sealingKey: Uint8Array,
  value: object,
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

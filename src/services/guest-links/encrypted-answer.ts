/**
 * Encrypts and signs a guest's answer for the inbox, the server's mailbox from which members fetch answers
 * (GUEST2, GUEST4). Its key is agreed between the inbox and the guest, so the guest's other devices can read
 * it too. The signature is inside, because a fetch returns none.
 */
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { guestIdPrefix, type DeviceId } from '../../base/ids.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import { parseAnswer, type GuestAnswer } from './answer.ts';
import { derive, keyBytes, encrypt, signatureBytes, decrypt, type LinkKeys, type Tools } from './keys.ts';
import { guestLimits } from './limits.ts';

export interface SignedAnswer {
  readonly id: DeviceId;
  readonly answer: GuestAnswer;
  /** Orders two answers of one revision. It hashes the signature, so it says nothing about the content. */
  readonly hash: string;
}

/** A guest stands where a device would in ballots and requests. */
export const guestIdOf = (signingKey: Uint8Array): DeviceId =>
  (guestIdPrefix + toHex(derive('id', signingKey))).slice(0, 32) as DeviceId;

export const encryptionSecretOf = (seed: Uint8Array, { publisher }: LinkKeys): Uint8Array =>
  derive('sealing', seed, publisher);

/** Two keys, the ciphertext's version, salt and tag, and the signature. */
const envelopeBytes = 3 * keyBytes + 1 + 16 + signatureBytes;
/** Writers do not download a larger one. */
export const fitsInbox = (answer: GuestAnswer): boolean =>
  utf8(JSON.stringify(answer)).length + envelopeBytes <= guestLimits.answerBytes;

export async function encryptAnswer(
  tools: Tools,
  link: LinkKeys,
  seed: Uint8Array,
  inboxKey: Uint8Array,
  answer: GuestAnswer,
): Promise<Uint8Array> {
  const { curves } = tools;
  const json = utf8(JSON.stringify(answer));
  const signed = concatBytes(
    curves.signingKeyOf(seed),
    curves.sign(seed, derive('answer', link.publisher, json)),
    json,
  );
  const secret = encryptionSecretOf(seed, link);
  return concatBytes(
    curves.encryptionKeyOf(secret),
    await encrypt(tools, curves.agree(secret, inboxKey), signed),
  );
}

/** `agree`: returns the shared key, given the guest's public one. Undefined for anything that is no answer. */
export async function openAnswer(
  tools: Tools,
  { publisher }: LinkKeys,
  bytes: Uint8Array,
  agree: (sealingKey: Uint8Array) => Uint8Array,
): Promise<SignedAnswer | undefined> {
  try {
    const signed = await decrypt(tools, agree(bytes.slice(0, keyBytes)), bytes.subarray(keyBytes));
    const key = signed.slice(0, keyBytes);
    const signature = signed.slice(keyBytes, keyBytes + signatureBytes);
    const json = signed.subarray(keyBytes + signatureBytes);
    if (isWeakKey(key) || !tools.curves.verify(key, derive('answer', publisher, json), signature))
      return undefined;
    const answer = parseAnswer(new TextDecoder().decode(json));
    return answer && { id: guestIdOf(key), answer, hash: toHex(derive('hash', signature)).slice(0, 16) };
  } catch {
    return undefined;
  }
}

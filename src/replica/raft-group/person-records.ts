/**
 * The signed statements about persons in the Raft group's store: *this device is mine too*, *that one is no
 * longer mine*, and who has released another device's booking. Any member can write anything there. So a
 * statement counts only for the devices whose signatures on it are valid.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { deviceIdOf, idBytes, type DeviceId, type SpaceId } from '../../base/ids.ts';
import { counterMax, nameLengthMax, storeKeyBytesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { isWeakKey } from '../../base/weak-keys.ts';

const version = 1;
const deviceKeyBytes = 32;
const signatureBytes = 64;
const signaturesMax = 2;
/** Pairings (threads) of one person: one a device, and those of removed devices. */
const endedMax = 256;
const nameBytesMax = 4 * nameLengthMax;

export type Statement =
  /** `asker` and `asked` are the same person's. `nonce`, in hex, makes a repeated statement a new one. */
  | { readonly type: 'same'; readonly asker: DeviceId; readonly asked: DeviceId; readonly nonce: string }
  /** `device` is no longer its person's. `ended`: the ids of the threads that connected that person. */
  | { readonly type: 'apart'; readonly device: DeviceId; readonly ended: readonly string[] }
  /** `who` has cancelled another device's booking. `wish` is the request id; the name is stored. */
  | { readonly type: 'released'; readonly wish: string; readonly who: string; readonly wallMs: number };
const types = ['same', 'apart', 'released'] as const;

/** A *same* whose nonce begins with this ties a device, its asker, to a recovery code. */
export const codeNoncePrefix = 'c0dec0de';
export const codeIn = (statement: Statement): DeviceId | undefined =>
  statement.type === 'same' && statement.nonce.startsWith(codeNoncePrefix) ? statement.asked : undefined;

export interface Signature {
  readonly deviceKey: Uint8Array;
  readonly signature: Uint8Array;
}
export interface PersonRecord {
  readonly statement: Statement;
  readonly signatures: readonly Signature[];
}
export interface Signed extends Signature {
  readonly message: Uint8Array;
}

function encodeStatement(statement: Statement): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(types.indexOf(statement.type));
  if (statement.type === 'same') writer.id(statement.asker).id(statement.asked).id(statement.nonce);
  else if (statement.type === 'apart') {
    writer.id(statement.device).varUint(statement.ended.length);
    for (const id of statement.ended) writer.id(id);
  } else writer.varString(statement.wish).varString(statement.who).varUint(statement.wallMs);
  return writer.finish();
}
function readStatement(reader: Reader): Statement {
  const type = types[reader.byte()] ?? reader.fail('unknown statement');
  const id = (): string => reader.id(idBytes);
  if (type === 'same') return { type, asker: id() as DeviceId, asked: id() as DeviceId, nonce: id() };
  if (type === 'apart')
    return { type, device: id() as DeviceId, ended: Array.from({ length: reader.varUint(endedMax) }, id) };
  const [requestId, who] = [reader.varString(storeKeyBytesMax), reader.varString(nameBytesMax)];
  return { type, wish: requestId, who, wallMs: reader.varUint(counterMax) };
}

export function encodePersonRecord({ statement, signatures }: PersonRecord): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version).varBytes(encodeStatement(statement)).varUint(signatures.length);
  for (const { deviceKey, signature } of signatures) writer.bytes(deviceKey).bytes(signature);
  return writer.finish();
}
export function decodePersonRecord(bytes: Uint8Array): Decoded<PersonRecord> {
  return decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a statement');
    const part = reader.part();
    const statement = readStatement(part);
    part.end();
    const signatures = Array.from({ length: reader.varUint(signaturesMax) }, () => ({
      deviceKey: reader.bytes(deviceKeyBytes).slice(),
      signature: reader.bytes(signatureBytes).slice(),
    }));
    return { statement, signatures };
  });
}

/** What is signed. The space is part of it, so that a statement of one counts in no other. */
export function messageOf(crypto: Crypto, spaceId: SpaceId, statement: Statement): Uint8Array {
  return crypto.hashParts('peerloom/person', [fromHex(spaceId), encodeStatement(statement)]);
}
/** Names a statement, whatever key it stands under. */
export const statementIdOf = (message: Uint8Array): string => toHex(message.subarray(0, idBytes));

/** The devices whose signatures hold. */
export function signersOf(
  crypto: Crypto,
  message: Uint8Array,
  signatures: readonly Signature[],
  holds: (signed: Signed) => boolean,
): ReadonlySet<DeviceId> {
  const theirs = signatures.filter(one => !isWeakKey(one.deviceKey) && holds({ ...one, message }));
  return new Set(theirs.map(({ deviceKey }) => deviceIdOf(crypto, deviceKey)));
}

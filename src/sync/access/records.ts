/**
 * Access records: the batches that decide who may write. They are access lists, editing links, entries by
 * such a link, receipts for a new key, and the floor above which readers read.
 * docs/protocols/locks.md has the bytes.
 *
 * Each record names its signer, so it can be judged alone, without its log's certificate and without what it
 * builds on. A joiner needs that: it must know who may write before the history arrives. A batch of these
 * kinds that does not decode or verify is still a batch, but no record.
 */
import { concatBytes, fromHex, utf8 } from '../../base/bytes.ts';
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import {
  accessListDevicesMax,
  accessListNameBytesMax,
  concurrentAccessListsMax,
  olderKeysMax,
} from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { isWeakEncryptionKey } from '../../base/weak-keys.ts';
import {
  decodeBatch,
  recordKinds,
  signatureBytes,
  signedMessage,
  type Batch,
  type RecordBody,
} from '../batch.ts';
import type { Curves } from './curves.ts';
import {
  grantBytes,
  grantMessage,
  keyBytes,
  readGrants,
  readKey,
  writeGrants,
  type Grant,
} from './grants.ts';
import { generationMax } from '../generation.ts';

/** An Ed25519 public key in hex: of a device, or of a link. */
export type PublicKey = string;
/** An access list's key, its hash, a root and a link's seed all have this length. */
export const accessKeyBytes = 16;

/** `founder`: the access list's signer. `owner`: another admin. */
const roles = ['founder', 'owner', 'writer'] as const;

export interface Listed {
  readonly deviceKey: PublicKey;
  readonly role: (typeof roles)[number];
  /** The access list's key, encrypted to this device. */
  readonly encrypted: Uint8Array;
}

export interface AccessListFields {
  readonly type: 'lock';
  readonly signer: PublicKey;
  /** The access lists in force when it was made, ascending; none for a first access list. */
  readonly before: readonly BatchId[];
  /** What the signer is called. */
  readonly name: string;
  readonly keyHash: Uint8Array;
  /** X25519: the public half of the pair that encrypted the key to the devices. */
  readonly ephemeral: Uint8Array;
  readonly devices: readonly Listed[];
  /** The storage keys of earlier secrets, encrypted with this access list's key. */
  readonly older: readonly Uint8Array[];
  /** The link from before a first access list stays good: its public half, and the key encrypted to it. */
  readonly keptLink: { readonly link: PublicKey; readonly encrypted: Uint8Array } | undefined;
  /** Only if the signer has become an admin since the access lists before. */
  readonly grants?: readonly Grant[];
  /** How often history has been erased. Undefined for never. */
  readonly generation?: number;
}
/** An editing link that a writer has made. */
interface LinkFields {
  readonly type: 'link';
  readonly signer: PublicKey;
  readonly under: readonly BatchId[];
  readonly link: PublicKey;
}
/** A device comes in by a link. */
interface EntryFields {
  readonly type: 'entry';
  readonly signer: PublicKey;
  readonly link: PublicKey;
  /** The link's signature over `entryMessage`. */
  readonly proof: Uint8Array;
}
/** A device on the list has got the key. It gives no right. */
interface ReceiptFields {
  readonly type: 'receipt';
  readonly signer: PublicKey;
  readonly under: readonly BatchId[];
}
/** A piece of a floor (floor.ts). */
interface FloorPieceFields {
  readonly type: 'floor';
  readonly signer: PublicKey;
  readonly under: readonly BatchId[];
  /** The hash of all pieces. */
  readonly floor: DocumentId;
  readonly piece: number;
  readonly pieces: number;
  readonly bytes: Uint8Array;
}
/** These batches lie below that floor, and a late batch builds on them. */
interface BelowFields {
  readonly type: 'below';
  readonly signer: PublicKey;
  readonly under: readonly BatchId[];
  readonly floor: DocumentId;
  readonly ids: readonly BatchId[];
}
export type RecordFields =
  | AccessListFields
  | LinkFields
  | EntryFields
  | ReceiptFields
  | FloorPieceFields
  | BelowFields;

type Signed<Fields> = Fields & { readonly batch: Batch };
export type AccessList = Signed<AccessListFields>;
export type Link = Signed<LinkFields>;
export type Entry = Signed<EntryFields>;
export type Receipt = Signed<ReceiptFields>;
export type AccessRecord = Signed<RecordFields>;

export function encodeRecord(fields: RecordFields): RecordBody {
  const writer = new Writer().id(fields.signer);
  if (fields.type === 'entry') writer.id(fields.link).bytes(fields.proof);
  else if (fields.type === 'lock') writeAccessList(writer, fields);
  else writeIds(writer, fields.under);
  if (fields.type === 'link') writer.id(fields.link);
  if (fields.type === 'floor')
    writer.id(fields.floor).varUint(fields.piece).varUint(fields.pieces).bytes(fields.bytes);
  if (fields.type === 'below') writeIds(writer.id(fields.floor), fields.ids);
  return { type: 'record', kind: recordKinds[fields.type], bytes: writer.finish() };
}

function writeAccessList(writer: Writer, accessList: AccessListFields): void {
  writeIds(writer, accessList.before);
  writer
    .varString(accessList.name)
    .bytes(accessList.keyHash)
    .bytes(accessList.ephemeral)
    .varUint(accessList.devices.length);
  for (const { deviceKey, role, encrypted } of accessList.devices)
    writer.id(deviceKey).byte(roles.indexOf(role)).bytes(encrypted);
  writer.varUint(accessList.older.length);
  for (const key of accessList.older) writer.bytes(key);
  if (accessList.generation) writer.byte(accessList.generation >> 8).byte(accessList.generation & 0xff);
  if (accessList.keptLink !== undefined)
    writer.id(accessList.keptLink.link).bytes(accessList.keptLink.encrypted);
  writeGrants(writer, accessList.grants ?? []);
}

export function writeIds(writer: Writer, ids: readonly BatchId[]): void {
  writer.varUint(ids.length);
  for (const id of ids) writer.id(id);
}

/** Decodes a batch as a record. Nothing is verified. */
export function readRecord(batch: Batch): AccessRecord | undefined {
  const { body } = batch;
  if (body.type !== 'record' || (body.kind >= recordKinds.name && body.kind < recordKinds.floor))
    return undefined;
  const read = decode(body.bytes, reader => readFields(body.kind, reader));
  return read.ok ? { ...read.value, batch } : undefined;
}

/** The same from bytes, which must be a batch of this space. */
export function decodeRecord(crypto: Crypto, spaceId: SpaceId, bytes: Uint8Array): AccessRecord | undefined {
  // A record outlives this call, and its bytes may lie in a frame's buffer.
  const batch = decodeBatch(crypto, bytes.slice());
  return batch.ok && batch.value.spaceId === spaceId ? readRecord(batch.value) : undefined;
}

function readFields(kind: number, reader: Reader): RecordFields {
  const signer = readKey(reader);
  switch (kind) {
    case recordKinds.lock:
      return readAccessList(signer, reader);
    case recordKinds.link:
      return { type: 'link', signer, under: readIds(reader), link: readKey(reader) };
    case recordKinds.entry:
      return { type: 'entry', signer, link: readKey(reader), proof: reader.bytes(signatureBytes) };
    case recordKinds.floor:
      return {
        type: 'floor',
        signer,
        under: readIds(reader),
        floor: reader.id(idBytes) as DocumentId,
        piece: reader.varUint(),
        pieces: reader.varUint(),
        bytes: reader.bytes(reader.left),
      };
    case recordKinds.below:
      return {
        type: 'below',
        signer,
        under: readIds(reader),
        floor: reader.id(idBytes) as DocumentId,
        ids: readSome(reader, reader.left, () => reader.id(batchIdBytes) as BatchId),
      };
    default:
      return { type: 'receipt', signer, under: readIds(reader) };
  }
}

function readAccessList(signer: PublicKey, reader: Reader): AccessListFields {
  const [before, name] = [readIds(reader), reader.varString(accessListNameBytesMax)];
  const [keyHash, ephemeral] = [reader.bytes(accessKeyBytes), reader.bytes(keyBytes)];
  if (isWeakEncryptionKey(ephemeral)) reader.fail('weak key');
  const devices = readSome(reader, accessListDevicesMax, () => ({
    deviceKey: readKey(reader),
    role: roles[reader.byte()] ?? reader.fail('unknown place'),
    encrypted: reader.bytes(accessKeyBytes),
  }));
  const older = readSome(reader, olderKeysMax, () => reader.bytes(keyBytes));
  // All that may follow is a multiple of 16 bytes long.
  const erased = reader.left % accessKeyBytes === 2 && { generation: 256 * reader.byte() + reader.byte() };
  if (erased && (erased.generation === 0 || erased.generation > generationMax))
    reader.fail('generation out of range');
  const keepsLink = before.length === 0 && reader.left % grantBytes > 0;
  const keptLink = keepsLink ? { link: readKey(reader), encrypted: reader.bytes(accessKeyBytes) } : undefined;
  const grants = reader.left > 0 && { grants: readGrants(reader) };
  return {
    type: 'lock',
    signer,
    before,
    name,
    keyHash,
    ephemeral,
    devices,
    older,
    keptLink,
    ...grants,
    ...erased,
  };
}

export function readIds(reader: Reader): BatchId[] {
  const ids = readSome(reader, concurrentAccessListsMax, () => reader.id(batchIdBytes) as BatchId);
  return ids.every((id, at) => id > (ids[at - 1] ?? '')) ? ids : reader.fail('ids not sorted');
}

/** What a link signs to let a device in. */
export function entryMessage(spaceId: SpaceId, deviceKey: PublicKey): Uint8Array {
  return concatBytes(utf8('peerloom/entry/v1'), fromHex(spaceId), fromHex(deviceKey));
}

export function areGrantsSigned(
  curves: Curves,
  spaceId: SpaceId,
  { grants = [], before, signer }: Pick<AccessListFields, 'grants' | 'before' | 'signer'>,
): boolean {
  return grants.every(({ issuer, signature }, at) =>
    curves.verify(
      fromHex(issuer),
      grantMessage(spaceId, before, grants[at + 1]?.issuer ?? signer),
      signature,
    ),
  );
}

/**
 * Whether its signer has signed it, and so have an entry's link and the issuers of an access list's grants.
 */
export function isSigned(curves: Curves, record: AccessRecord): boolean {
  const { batch, signer } = record;
  if (!curves.verify(fromHex(signer), signedMessage(batch.id), batch.signature)) return false;
  if (record.type === 'lock') return areGrantsSigned(curves, batch.spaceId, record);
  if (record.type !== 'entry') return true;
  return curves.verify(fromHex(record.link), entryMessage(batch.spaceId, signer), record.proof);
}

/** A record, or other signed bytes that travel with access lists. */
export interface Evidence {
  readonly batch: { readonly id: string; readonly bytes: Uint8Array };
}

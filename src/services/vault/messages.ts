/**
 * What a device asks of a vault, and what the vault answers: one answer for each request, and one
 * request at a time. Bytes: docs/protocols/vault.md.
 */
import { assertNever } from '../../base/assert.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import {
  vaultFileBytesMax,
  vaultFilesMax,
  vaultPieceBytesMax,
  vaultSegmentsListedMax,
} from '../../base/limits.ts';
import { keyBytes } from './link.ts';

const version = 1;
const nameBytes = 32;

export interface VaultFile {
  /** SHA-256 of the encrypted file, in hex. So it reveals nothing about what is inside. */
  readonly name: string;
  /** A whole space. Any other file holds what came since the file before it. */
  readonly isWhole: boolean;
  readonly bytes: number;
  /** Only a segment of an attached file has one. It belongs to no chain, and devices find it by this keyed hash. */
  readonly label?: string;
}

export type Segment = Required<VaultFile>;

export interface ListedFile extends VaultFile {
  /** Since the vault stored it, by the vault's clock. */
  readonly ageMs: number;
  /** What the vault's disk holds under this name has another hash. */
  readonly isDamaged: boolean;
}

export interface Listing {
  /** In the order in which the vault stored them. */
  readonly files: readonly ListedFile[];
  /** How much the vault's host lets it store. */
  readonly bytesMax: number;
}

export type Request =
  | { readonly type: 'list' }
  | { readonly type: 'get'; readonly name: string; readonly offset: number }
  /** The last piece is answered once the file is on the disk. */
  | { readonly type: 'put'; readonly file: VaultFile; readonly offset: number; readonly piece: Uint8Array }
  /** Drops every file that is older than this whole one. */
  | { readonly type: 'drop'; readonly before: string }
  | { readonly type: 'rekey'; readonly key: Uint8Array }
  /** The intact segments in the order of their labels, after skipping some. An empty answer is the end. */
  | { readonly type: 'list-segments'; readonly skip: number }
  | { readonly type: 'drop-segment'; readonly label: string };

/** The index of each is its code. */
const refusals = [
  /** Not a request of this version. */
  'unknown',
  'not-owner',
  'no-such-file',
  /** A piece that does not continue where the last one ended, or a file that fits no other. */
  'out-of-turn',
  /** The file's hash is not its name. */
  'wrong-name',
  /** The host's limit is reached. */
  'quota',
  'disk-full',
  'disk-failed',
] as const;
export type Refusal = (typeof refusals)[number];

export type Answer =
  | ({ readonly type: 'listing' } & Listing)
  | { readonly type: 'segments'; readonly segments: readonly Segment[] }
  | { readonly type: 'piece'; readonly piece: Uint8Array }
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly reason: Refusal };

const codes = {
  list: 1,
  get: 2,
  put: 3,
  drop: 4,
  rekey: 5,
  listing: 6,
  piece: 7,
  done: 8,
  refused: 9,
  'list-segments': 10,
  'drop-segment': 11,
  segments: 12,
};
const kinds = { part: 0, whole: 1, segment: 2 };

export function encodeMessage(message: Request | Answer): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version).byte(codes[message.type]);
  switch (message.type) {
    case 'list':
    case 'done':
      break;
    case 'get':
      writer.id(message.name).varUint(message.offset);
      break;
    case 'put':
      writeFile(writer, message.file).varUint(message.offset).varBytes(message.piece);
      break;
    case 'drop':
      writer.id(message.before);
      break;
    case 'rekey':
      writer.bytes(message.key);
      break;
    case 'list-segments':
      writer.varUint(message.skip);
      break;
    case 'drop-segment':
      writer.id(message.label);
      break;
    case 'segments':
      writer.varUint(message.segments.length);
      for (const segment of message.segments) writeFile(writer, segment);
      break;
    case 'listing':
      writer.varUint(message.bytesMax).varUint(message.files.length);
      for (const file of message.files)
        writeFile(writer, file).varUint(file.ageMs).byte(Number(file.isDamaged));
      break;
    case 'piece':
      writer.varBytes(message.piece);
      break;
    case 'refused':
      writer.byte(refusals.indexOf(message.reason));
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

/** Pieces are views into `bytes`. */
export function decodeRequest(bytes: Uint8Array): Decoded<Request> {
  return decode(bytes, (reader: Reader): Request => {
    switch (readCode(reader)) {
      case codes.list:
        return { type: 'list' };
      case codes.get:
        return { type: 'get', name: reader.id(nameBytes), offset: reader.varUint(vaultFileBytesMax) };
      case codes.put: {
        const file = readFile(reader);
        const offset = reader.varUint(file.bytes);
        const piece = readPiece(reader);
        if (offset + piece.length > file.bytes) reader.fail('beyond the end');
        return { type: 'put', file, offset, piece };
      }
      case codes.drop:
        return { type: 'drop', before: reader.id(nameBytes) };
      case codes.rekey:
        return { type: 'rekey', key: reader.bytes(keyBytes).slice() };
      case codes['list-segments']:
        return { type: 'list-segments', skip: reader.varUint() };
      case codes['drop-segment']:
        return { type: 'drop-segment', label: reader.id(nameBytes) };
      default:
        return reader.fail('not a request');
    }
  });
}

export function decodeAnswer(bytes: Uint8Array): Decoded<Answer> {
  return decode(bytes, (reader: Reader): Answer => {
    switch (readCode(reader)) {
      case codes.listing: {
        const bytesMax = reader.varUint();
        const files = Array.from({ length: reader.varUint(vaultFilesMax) }, () => ({
          ...readFile(reader),
          ageMs: reader.varUint(),
          isDamaged: reader.varUint(1) === 1,
        }));
        return { type: 'listing', files, bytesMax };
      }
      case codes.segments: {
        const segments = Array.from({ length: reader.varUint(vaultSegmentsListedMax) }, () => {
          const { label = reader.fail('not a segment'), ...file } = readFile(reader);
          return { ...file, label };
        });
        return { type: 'segments', segments };
      }
      case codes.piece:
        return { type: 'piece', piece: readPiece(reader) };
      case codes.done:
        return { type: 'done' };
      case codes.refused:
        return { type: 'refused', reason: refusals[reader.byte()] ?? 'unknown' };
      default:
        return reader.fail('not an answer');
    }
  });
}

function readCode(reader: Reader): number {
  if (reader.byte() !== version) reader.fail('another version');
  return reader.byte();
}

function writeFile(writer: Writer, { name, isWhole, bytes, label }: VaultFile): Writer {
  if (label !== undefined) return writer.id(name).byte(kinds.segment).varUint(bytes).id(label);
  return writer
    .id(name)
    .byte(isWhole ? kinds.whole : kinds.part)
    .varUint(bytes);
}
function readFile(reader: Reader): VaultFile {
  const name = reader.id(nameBytes);
  const kind = reader.varUint(kinds.segment);
  const file = { name, isWhole: kind === kinds.whole, bytes: reader.varUint(vaultFileBytesMax) };
  return kind === kinds.segment ? { ...file, label: reader.id(nameBytes) } : file;
}

/** Never empty, so every piece brings a file nearer to its end. */
function readPiece(reader: Reader): Uint8Array {
  const piece = reader.varBytes(vaultPieceBytesMax);
  return piece.length > 0 ? piece : reader.fail('empty piece');
}

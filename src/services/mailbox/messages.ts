/**
 * What a device asks of a mailbox, and what the host answers. Each is the body of one HTTP POST, so the token
 * never appears in an access log. Bytes: docs/protocols/mailbox.md. A mailbox is a list of **parts**:
 * encrypted uploads, each of which only its owner can replace.
 */
import { assertNever } from '../../base/assert.ts';
import { toHex } from '../../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { mailboxPageBytesMax, mailboxPartBytesMax, mailboxPartsMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { protocolVersion } from '../../base/protocol-version.ts';

/** Where requests go, below the server's address. The host refuses another protocol version. */
export const mailboxPath = `mailbox?protocol=${String(protocolVersion)}`;
/** A body begins with its version: 2 if it has a delta, a label or a digest, and otherwise 1. */
const bodyVersionMax = 2;
export const digestBytes = 16;
/** Room for the runs of some seventy logs. */
export const labelBytesMax = 4096;
const keyBytes = 32;
const partIdBytes = 16;
const signatureBytes = 64;
/** Each uploader may have an access part beside the others. */
const listedMax = 2 * mailboxPartsMax;

export const requestBytesMax = mailboxPartBytesMax + listedMax * partIdBytes + labelBytesMax + 256;
export const answerBytesMax = mailboxPageBytesMax + listedMax * 64;

/** The HTTP header with the host's limit for one attached file, in bytes. */
export const fileLimitHeader = 'peerloom-file-limit';
/** The host's limit for one mailbox, in bytes. */
export const limitHeader = 'peerloom-mailbox-limit';
/** For how many days after the last visit the host keeps a mailbox at least. */
export const keptDaysHeader = 'peerloom-mailbox-days';
/** `fixed`: it then deletes the mailbox. `when-full`: only if it needs the room. */
export const expiryHeader = 'peerloom-mailbox-expiry';
/** The host's `protocolVersion`, with which it refuses another. */
export const versionHeader = 'peerloom-protocol';

/** A part as the host lists it. */
export interface Part {
  /** `partIdOf`, in hex. */
  readonly id: string;
  /** The upload key that signed it, in hex. No other key can replace it. */
  readonly owner: string;
  /** An access part: it lies in its owner's reserved room, and every other uploader must have seen it. */
  readonly isLock: boolean;
  readonly size: number;
}

interface Marking {
  /** The mailbox holds a recovery code's pointer, so a full host deletes it last. */
  readonly isPointer?: true;
}

export interface Fetch extends Marking {
  readonly type: 'fetch';
  readonly token: Uint8Array;
  /** False: only a poll, after which the mailbox is as idle as before. */
  readonly isVisit: boolean;
  /** False: list the parts, and send none. */
  readonly wantsBytes: boolean;
  /** Parts that need not be sent. */
  readonly known: readonly string[];
  /** Version 2, in place of the last two: asks for a delta (list-delta.ts), with the bytes of `wanted`. */
  readonly delta?: { readonly anchors: readonly string[]; readonly wanted: readonly string[] };
  /** The caller fetches again until it has all that it wants, so an answer may be short or broken. It is not sent. */
  readonly isPaged?: true;
  /** The bytes of parts that the answer should have at most. Of `resume`, it leaves out those before `from`. */
  readonly page?: {
    readonly bytesMax: number;
    readonly resume: { readonly id: string; readonly from: number } | undefined;
  };
}

/**
 * Asks for the access parts alone, except `known`. The answer has as many as fit into a message on a signaling socket,
 * and lists the next one without its bytes.
 */
export interface AccessFetch {
  readonly type: 'access';
  readonly token: Uint8Array;
  readonly known: readonly string[];
}

/** Bytes of the part `id`, which the host holds until a put ends them. */
interface Piece {
  readonly type: 'piece';
  readonly token: Uint8Array;
  readonly id: string;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

export interface Put extends Marking {
  readonly type: 'put';
  readonly token: Uint8Array;
  readonly owner: string;
  /** It is an access part. */
  readonly isLock: boolean;
  /** Parts of the same owner that are deleted once this one is stored. */
  readonly replaces: readonly string[];
  /** The access parts that the device has read. */
  readonly seenLocks: readonly string[];
  readonly bytes: Uint8Array;
  /** By `owner`, over `signedPut`. */
  readonly signature: Uint8Array;
  /** Version 2: for the announcement of this part (label.ts). */
  readonly label?: Uint8Array | undefined;
  /** `bytes` begin at this offset, and pieces have brought those before. */
  readonly staged?: Pick<Piece, 'id' | 'offset'>;
}

export type Request = Fetch | AccessFetch | Put | Piece;

/** The second byte of a request. */
const requestCodes = { fetch: 0, put: 1, access: 2, piece: 3, stagedPut: 4, pagedFetch: 5 } as const;

/** The position of each is its code on the wire. */
const refusals = [
  'malformed',
  'signature',
  'not-owner',
  'unseen-lock',
  'too-large',
  'mailbox-full',
  'address-full',
  'host-full',
  'rate',
  'disk',
  'blocked',
] as const;
export type Refusal = (typeof refusals)[number];

export type Answer =
  /** Every part, oldest first; some with their bytes. A mailbox that does not exist has none. */
  | {
      readonly type: 'parts';
      readonly parts: readonly (Part & { readonly bytes?: Uint8Array })[];
      /** Version 2: `parts` is a delta, and this is the digest of the whole list. */
      readonly digest?: string;
    }
  /** The part is on the host's disk. */
  | { readonly type: 'stored' }
  /** To a piece, and to a put whose pieces are missing: the host holds this many bytes of the part. */
  | { readonly type: 'staged'; readonly length: number }
  | { readonly type: 'refused'; readonly reason: Refusal };

/** What has arrived of a part's bytes. */
export interface PartPrefix {
  readonly id: string;
  readonly bytes: Uint8Array;
}

type Hashing = Pick<Crypto, 'sha256'>;

/** It covers the owner, so a copy of a part under another key is another part. */
export function partIdOf(crypto: Hashing, owner: string, bytes: Uint8Array): string {
  const named = new Writer().ascii('peerloom/mailbox-part/v1').id(owner).bytes(crypto.sha256(bytes));
  return toHex(crypto.sha256(named.finish()).subarray(0, partIdBytes));
}

/** What an upload key signs. `id`: of the part. */
export function signedPut(put: Pick<Put, 'token' | 'isLock' | 'replaces'>, id: string): Uint8Array {
  const writer = new Writer().ascii('peerloom/mailbox-put/v1').bytes(put.token).id(id);
  return writeIds(writer.byte(Number(put.isLock)), put.replaces).finish();
}

function writeIds(writer: Writer, ids: readonly string[]): Writer {
  writer.varUint(ids.length);
  for (const id of ids) writer.id(id);
  return writer;
}
const readIds = (reader: Reader): string[] =>
  Array.from({ length: reader.varUint(listedMax) }, () => reader.id(partIdBytes));
const readFlag = (reader: Reader): boolean => reader.varUint(1) === 1;
/** A request's first flag shares its byte with `isPointer`. */
const markedFlag = (flag: boolean, { isPointer }: Marking): number => Number(flag) + (isPointer ? 2 : 0);
function readMarkedFlag(reader: Reader): [flag: boolean, Marking] {
  const bits = reader.varUint(3);
  return [bits % 2 === 1, bits >= 2 ? { isPointer: true } : {}];
}

function readVersion(reader: Reader): number {
  const version = reader.byte();
  return version >= 1 && version <= bodyVersionMax ? version : reader.fail('another version');
}

export function encodeRequest(request: Request): Uint8Array<ArrayBuffer> {
  const begin = (version: number, code: number) => new Writer().byte(version).byte(code).bytes(request.token);
  switch (request.type) {
    case 'fetch': {
      const { delta, page } = request;
      const writer = begin(delta ? 2 : 1, page ? requestCodes.pagedFetch : requestCodes.fetch);
      writer.byte(markedFlag(request.isVisit, request));
      if (delta) writeIds(writeIds(writer, delta.anchors), delta.wanted);
      else writeIds(writer.byte(Number(request.wantsBytes)), request.known);
      if (page) writer.varUint(page.bytesMax).byte(Number(page.resume !== undefined));
      if (page?.resume) writer.id(page.resume.id).varUint(page.resume.from);
      return writer.finish();
    }
    case 'access':
      return writeIds(begin(1, requestCodes.access), request.known).finish();
    case 'piece':
      return begin(1, requestCodes.piece)
        .id(request.id)
        .varUint(request.offset)
        .varBytes(request.bytes)
        .finish();
    case 'put': {
      const { label, staged } = request;
      const writer = begin(label ? 2 : 1, staged ? requestCodes.stagedPut : requestCodes.put);
      writer.id(request.owner).byte(markedFlag(request.isLock, request));
      writeIds(writeIds(writer, request.replaces), request.seenLocks);
      writer.varBytes(request.bytes).bytes(request.signature);
      if (label) writer.varBytes(label);
      if (staged) writer.id(staged.id).varUint(staged.offset);
      return writer.finish();
    }
    default:
      return assertNever(request);
  }
}

export function decodeRequest(bytes: Uint8Array): Decoded<Request> {
  return decode(bytes, (reader: Reader): Request => {
    const [version, code, token] = [readVersion(reader), reader.byte(), reader.bytes(keyBytes)];
    const readPosition = () => ({ id: reader.id(partIdBytes), offset: reader.varUint(mailboxPartBytesMax) });
    switch (code) {
      case requestCodes.fetch:
        return readFetch(reader, version, token);
      case requestCodes.pagedFetch:
        return { ...readFetch(reader, version, token), page: readPage(reader) };
      case requestCodes.access:
        return { type: 'access', token, known: readIds(reader) };
      case requestCodes.piece:
        return { type: 'piece', token, ...readPosition(), bytes: reader.varBytes(mailboxPartBytesMax) };
      case requestCodes.put:
        return readPut(reader, version, token);
      case requestCodes.stagedPut:
        return { ...readPut(reader, version, token), staged: readPosition() };
      default:
        return reader.fail('unknown request');
    }
  });
}

function readFetch(reader: Reader, version: number, token: Uint8Array): Fetch {
  const [isVisit, marking] = readMarkedFlag(reader);
  const fetch = { type: 'fetch', token, isVisit, ...marking } as const;
  if (version === 1) return { ...fetch, wantsBytes: readFlag(reader), known: readIds(reader) };
  return {
    ...fetch,
    wantsBytes: false,
    known: [],
    delta: { anchors: readIds(reader), wanted: readIds(reader) },
  };
}

const readPage = (reader: Reader): NonNullable<Fetch['page']> => ({
  bytesMax: reader.varUint(mailboxPageBytesMax),
  resume: readFlag(reader)
    ? { id: reader.id(partIdBytes), from: reader.varUint(mailboxPartBytesMax) }
    : undefined,
});

function readPut(reader: Reader, version: number, token: Uint8Array): Put {
  const owner = reader.id(keyBytes);
  const [isLock, marking] = readMarkedFlag(reader);
  return {
    type: 'put',
    token,
    owner,
    isLock,
    ...marking,
    replaces: readIds(reader),
    seenLocks: readIds(reader),
    bytes: reader.varBytes(requestBytesMax),
    signature: reader.bytes(signatureBytes),
    ...(version > 1 && { label: reader.varBytes(labelBytesMax) }),
  };
}

export function encodeAnswer(answer: Answer): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte('digest' in answer ? 2 : 1);
  switch (answer.type) {
    case 'parts':
      writer.byte(0).varUint(answer.parts.length);
      for (const { id, owner, isLock, size, bytes } of answer.parts)
        writer
          .id(id)
          .id(owner)
          .byte(Number(isLock))
          .varUint(size)
          .byte(Number(bytes !== undefined));
      if (answer.digest !== undefined) writer.id(answer.digest);
      // They follow the list, so that an answer which breaks off is still of use.
      for (const { bytes } of answer.parts) if (bytes !== undefined) writer.varBytes(bytes);
      return writer.finish();
    case 'stored':
      return writer.byte(1).finish();
    case 'refused':
      return writer.byte(2).byte(refusals.indexOf(answer.reason)).finish();
    case 'staged':
      return writer.byte(3).varUint(answer.length).finish();
    default:
      return assertNever(answer);
  }
}

/** `readBytes`: is called for each part whose bytes follow the list. */
function readAnswer(reader: Reader, readBytes: (id: string) => Uint8Array | undefined): Answer {
  const version = readVersion(reader);
  const type = reader.varUint(3);
  if (type === 1) return { type: 'stored' };
  if (type === 2) return { type: 'refused', reason: refusals[reader.byte()] ?? 'malformed' };
  if (type === 3) return { type: 'staged', length: reader.varUint(mailboxPartBytesMax) };
  const listed = Array.from({ length: reader.varUint(listedMax) }, () => ({
    id: reader.id(partIdBytes),
    owner: reader.id(keyBytes),
    isLock: readFlag(reader),
    size: reader.varUint(mailboxPartBytesMax),
    hasBytes: readFlag(reader),
  }));
  const digest = version > 1 && { digest: reader.id(digestBytes) };
  const parts = listed.map(({ hasBytes, ...part }) => {
    const bytes = hasBytes ? readBytes(part.id) : undefined;
    return bytes === undefined ? part : { ...part, bytes };
  });
  return { type: 'parts', parts, ...digest };
}

/** The parts are views into `bytes`. */
export const decodeAnswer = (bytes: Uint8Array): Decoded<Answer> =>
  decode(bytes, reader => readAnswer(reader, () => reader.varBytes(mailboxPartBytesMax)));

/** The beginning of an answer, with the parts that are whole. There is no answer unless the list is. */
export function decodeBrokenAnswer(bytes: Uint8Array): { answer?: Answer; unfinished?: PartPrefix } {
  const broken: ReturnType<typeof decodeBrokenAnswer> = {};
  const decoded = decode(bytes, reader => {
    const answer = readAnswer(reader, id => {
      // It may have broken off within the length, which has up to three bytes.
      if (reader.left <= 3) return undefined;
      const length = reader.varUint(mailboxPartBytesMax);
      if (length <= reader.left) return reader.bytes(length);
      broken.unfinished = { id, bytes: reader.bytes(reader.left) };
      return undefined;
    });
    reader.bytes(reader.left);
    return answer;
  });
  return decoded.ok ? { ...broken, answer: decoded.value } : {};
}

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
}

export type Request = Fetch | Put;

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
  | { readonly type: 'refused'; readonly reason: Refusal };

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
  const writer = new Writer();
  if (request.type === 'fetch') {
    const { delta } = request;
    writer
      .byte(delta ? 2 : 1)
      .byte(0)
      .bytes(request.token)
      .byte(markedFlag(request.isVisit, request));
    if (delta) return writeIds(writeIds(writer, delta.anchors), delta.wanted).finish();
    return writeIds(writer.byte(Number(request.wantsBytes)), request.known).finish();
  }
  writer
    .byte(request.label ? 2 : 1)
    .byte(1)
    .bytes(request.token)
    .id(request.owner)
    .byte(markedFlag(request.isLock, request));
  writeIds(writeIds(writer, request.replaces), request.seenLocks);
  writer.varBytes(request.bytes).bytes(request.signature);
  if (request.label) writer.varBytes(request.label);
  return writer.finish();
}

export function decodeRequest(bytes: Uint8Array): Decoded<Request> {
  return decode(bytes, (reader: Reader): Request => {
    const version = readVersion(reader);
    const isPut = readFlag(reader);
    const token = reader.bytes(keyBytes);
    if (!isPut) {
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
  });
}

export function encodeAnswer(answer: Answer): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte('digest' in answer ? 2 : 1);
  switch (answer.type) {
    case 'parts':
      writer.byte(0).varUint(answer.parts.length);
      for (const { id, owner, isLock, size, bytes } of answer.parts) {
        writer.id(id).id(owner).byte(Number(isLock)).varUint(size);
        writer.byte(Number(bytes !== undefined));
        if (bytes !== undefined) writer.varBytes(bytes);
      }
      if (answer.digest !== undefined) writer.id(answer.digest);
      return writer.finish();
    case 'stored':
      return writer.byte(1).finish();
    case 'refused':
      return writer.byte(2).byte(refusals.indexOf(answer.reason)).finish();
    default:
      return assertNever(answer);
  }
}

/** The parts are views into `bytes`. */
export function decodeAnswer(bytes: Uint8Array): Decoded<Answer> {
  return decode(bytes, (reader: Reader): Answer => {
    const version = readVersion(reader);
    const type = reader.varUint(2);
    if (type === 1) return { type: 'stored' };
    if (type === 2) return { type: 'refused', reason: refusals[reader.byte()] ?? 'malformed' };
    const parts = Array.from({ length: reader.varUint(listedMax) }, () => ({
      id: reader.id(partIdBytes),
      owner: reader.id(keyBytes),
      isLock: readFlag(reader),
      size: reader.varUint(mailboxPartBytesMax),
      ...(readFlag(reader) && { bytes: reader.varBytes(mailboxPartBytesMax) }),
    }));
    return { type: 'parts', parts, ...(version > 1 && { digest: reader.id(digestBytes) }) };
  });
}

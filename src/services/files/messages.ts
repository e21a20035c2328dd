/** The messages of the file protocol, on the data lane. See docs/protocols/files.md. */
import { assertNever } from '../../base/assert.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import type { FileId } from '../../storage/file-store.ts';

/** `protected`: yes, and the browser has promised not to evict the copy. */
const verdicts = ['no', 'checking', 'yes', 'protected'] as const;
export type Verdict = (typeof verdicts)[number];

interface OfPiece {
  readonly id: FileId;
  readonly index: number;
}

export type FileMessage =
  | { readonly type: 'hello'; readonly isReply: boolean }
  | ({ readonly type: 'want'; readonly first: number; readonly count: number } & OfPiece)
  | ({ readonly type: 'slice'; readonly slice: number; readonly bytes: Uint8Array } & OfPiece)
  /** `pending`: the sender is fetching the piece itself, and sends `ready` when it has it. */
  | ({ readonly type: 'lacks' | 'pending' | 'ready' } & OfPiece)
  | { readonly type: 'confirm'; readonly id: FileId; readonly nonce: string }
  | { readonly type: 'verdict'; readonly id: FileId; readonly nonce: string; readonly verdict: Verdict };

const types = ['hello', 'want', 'slice', 'lacks', 'pending', 'ready', 'confirm', 'verdict'] as const;
const firstTag = 0xe0;
const idBytes = 32;
export const nonceBytes = 16;
/** One request asks for about 1 MiB at most. */
export const slicesMax = 68;

export function encodeFileMessage(message: FileMessage): Uint8Array {
  const writer = new Writer().byte(firstTag + types.indexOf(message.type));
  if (message.type === 'hello') return writer.byte(Number(message.isReply)).finish();
  writer.id(message.id);
  switch (message.type) {
    case 'want':
      return writer.varUint(message.index).varUint(message.first).varUint(message.count).finish();
    case 'slice':
      return writer.varUint(message.index).varUint(message.slice).bytes(message.bytes).finish();
    case 'lacks':
    case 'pending':
    case 'ready':
      return writer.varUint(message.index).finish();
    case 'confirm':
      return writer.id(message.nonce).finish();
    case 'verdict':
      return writer.id(message.nonce).byte(verdicts.indexOf(message.verdict)).finish();
    default:
      return assertNever(message);
  }
}

function read(reader: Reader): FileMessage {
  const type = types[reader.byte() - firstTag] ?? reader.fail('unknown message');
  if (type === 'hello') return { type, isReply: reader.byte() === 1 };
  const id = reader.id(idBytes);
  if (type === 'confirm') return { type, id, nonce: reader.id(nonceBytes) };
  if (type === 'verdict') {
    const nonce = reader.id(nonceBytes);
    return { type, id, nonce, verdict: verdicts[reader.byte()] ?? reader.fail('unknown verdict') };
  }
  const number = (): number => reader.varUint(2 ** 24);
  const index = number();
  if (type === 'want') return { type, id, index, first: number(), count: reader.varUint(slicesMax) };
  if (type === 'slice') return { type, id, index, slice: number(), bytes: reader.bytes(reader.left) };
  return { type, id, index };
}

export const decodeFileMessage = (bytes: Uint8Array): Decoded<FileMessage> => decode(bytes, read);

/**
 * Messages as frames of at most 16 KiB.
 *
 * Frames solve three problems. A data channel's own limit on a message differs between browsers. A
 * large message blocks the small ones behind it. And a receiver that lets the sender choose the
 * size has handed over its memory.
 *
 *     frame       = header [messageId index] payload       messageId, index: varint
 *     header      = version << 4 | flags                   flags: 1 first, 2 last; 4 and 8 are zero
 *     single      = header with first and last, no id, no index: costs one byte
 *     every frame of a longer message but its last is exactly `frameBytesMax` long
 *
 * The last rule bounds memory. Without it a peer could make us keep a million one-byte pieces, each
 * with an array object around it, in a message of allowed size. docs/protocols/frames.md has the
 * bytes.
 *
 * `reassembler.ts` puts them together at the other end.
 */
import { assert } from '../base/assert.ts';
import { Writer } from '../base/codec.ts';
import { counterMax, frameBytesMax, messageBytesMax } from '../base/limits.ts';

export const frameVersion = 1;

export const FIRST = 1;
export const LAST = 2;
export const SINGLE = FIRST | LAST;

/** How much fits into one frame, beside the header of a single frame. */
export const singlePayloadBytesMax = frameBytesMax - 1;

function headerByte(flags: number): number {
  return (frameVersion << 4) | flags;
}

/** The first byte of the message, if `frame` has all of it. */
export const kindOfSingle = (frame: Uint8Array): number | undefined =>
  frame[0] === headerByte(SINGLE) ? frame[1] : undefined;

/**
 * `message` as a single frame, which is the same for every link and counter; undefined if it needs
 * several frames.
 */
export function singleFrame(message: Uint8Array): Uint8Array<ArrayBuffer> | undefined {
  return message.length <= singlePayloadBytesMax ? encodeFrames(message, 0)[0] : undefined;
}

/**
 * `messageId`: a counter below 2^48. Each value is used once in this direction of the link, by
 * either lane. A message that fits in one frame does not carry it. The frames are copies, so
 * `message` may be reused afterwards.
 */
export function encodeFrames(message: Uint8Array, messageId: number): Uint8Array<ArrayBuffer>[] {
  assert(message.length <= messageBytesMax, 'message too long for the link');
  assert(Number.isSafeInteger(messageId) && messageId >= 0 && messageId < counterMax, 'bad message id');
  if (message.length <= singlePayloadBytesMax) {
    const frame = new Uint8Array(1 + message.length);
    frame[0] = headerByte(SINGLE);
    frame.set(message, 1);
    return [frame];
  }
  const frames: Uint8Array<ArrayBuffer>[] = [];
  for (let at = 0; at < message.length;) {
    const index = new Writer().varUint(messageId).varUint(frames.length).finish();
    const payload = message.subarray(at, at + frameBytesMax - 1 - index.length);
    at += payload.length;
    const frame = new Uint8Array(1 + index.length + payload.length);
    frame[0] = headerByte((frames.length === 0 ? FIRST : 0) | (at === message.length ? LAST : 0));
    frame.set(index, 1);
    frame.set(payload, 1 + index.length);
    frames.push(frame);
  }
  return frames;
}

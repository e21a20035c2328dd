/**
 * Puts frames together again: see `frames.ts`, whose rules bound what is held here.
 *
 * One reassembler serves a lane of a link, or both, since the lanes share ids. A message's frames
 * must arrive in order and without gaps. A gap loses the message, and the layer above asks again.
 * So what travels on the unordered lane should fit in one frame.
 */
import { decode } from '../base/codec.ts';
import {
  counterMax,
  frameBytesMax,
  messageBytesMax,
  openReassembliesMax,
  reassemblyTimeoutMs,
} from '../base/limits.ts';
import { FIRST, frameVersion, LAST, SINGLE } from './frames.ts';

const FLAGS = 15;

/**
 * Reasons that an honest peer never gives, whatever the network does: the other side has a bug, or
 * attacks.
 */
export type MalformedFrame =
  | 'empty'
  | 'frame-too-long'
  | 'unknown-version'
  | 'unknown-flags'
  | 'bad-header'
  /**
   * A frame that is not full although it is not its message's last one, or a frame without payload.
   */
  | 'not-full'
  /** Marked as first with an index above 0, or the reverse. */
  | 'bad-index'
  | 'message-too-long';

/** Reasons that may also come from loss, duplication, reordering or our own limits. */
export type UnusableFrame =
  /** A frame before this one is missing, so the whole message is given up. */
  | 'gap'
  /** This frame was here already; the message goes on. */
  | 'duplicate'
  /**
   * Its message has no first frame here: it was given up, timed out or completed, or its beginning
   * was lost.
   */
  | 'unknown-message';

export type Reassembled =
  /** `message` is absent while more of its frames must come. It may be a view into the frame. */
  | { readonly ok: true; readonly message?: Uint8Array }
  | { readonly ok: false; readonly reason: MalformedFrame; readonly malformed: true }
  | { readonly ok: false; readonly reason: UnusableFrame; readonly malformed: false };

interface Open {
  readonly payloads: Uint8Array[];
  bytes: number;
  /** When its last frame came. */
  touchedMs: number;
}

interface Piece {
  readonly messageId: number;
  readonly index: number;
  readonly payload: Uint8Array;
}

/**
 * Puts the frames of one link together. It holds at most `openReassembliesMax` messages of
 * `messageBytesMax`, made of bytes that really arrived. No length is claimed, so none is allocated
 * in advance.
 */
export class Reassembler {
  /** Longest untouched first: a message that advances goes to the end. */
  readonly #open = new Map<number, Open>();
  readonly #broken: ((prefix: Uint8Array, nowMs: number) => void) | undefined;
  #abandoned = 0;

  /** `broken`: gets what has arrived of a message whose link has fallen silent or ended. */
  constructor(broken?: (prefix: Uint8Array, nowMs: number) => void) {
    this.#broken = broken;
  }

  /** The first payload of the message that has advanced last. */
  get latestBeginning(): Uint8Array | undefined {
    return [...this.#open.values()].at(-1)?.payloads[0];
  }
  get openMessages(): number {
    return this.#open.size;
  }
  /** Payload bytes held for unfinished messages. */
  get heldBytes(): number {
    let bytes = 0;
    for (const open of this.#open.values()) bytes += open.bytes;
    return bytes;
  }
  /**
   * How many messages were given up so far, because of a gap, their length, a timeout, or newer
   * ones.
   */
  get abandoned(): number {
    return this.#abandoned;
  }

  /** Keeps frames by reference until their message is complete. */
  push(frame: Uint8Array, nowMs: number): Reassembled {
    this.expire(nowMs);
    const header = frame[0];
    if (header === undefined) return malformed('empty');
    if (frame.length > frameBytesMax) return malformed('frame-too-long');
    if (header >> 4 !== frameVersion) return malformed('unknown-version');
    const flags = header & FLAGS;
    if (flags > SINGLE) return malformed('unknown-flags');
    if (flags === SINGLE) return { ok: true, message: frame.subarray(1) };

    const decoded = decode<Piece>(frame.subarray(1), reader => ({
      messageId: reader.varUint(counterMax - 1),
      index: reader.varUint(messageBytesMax),
      payload: reader.bytes(reader.left),
    }));
    if (!decoded.ok) return malformed('bad-header');
    const piece = decoded.value;
    const last = flags === LAST;
    if (piece.payload.length === 0 || (!last && frame.length < frameBytesMax)) return malformed('not-full');
    if ((piece.index === 0) !== (flags === FIRST)) return malformed('bad-index');
    return this.#add(piece, last, nowMs);
  }

  /**
   * Gives up messages that have waited too long for their next frame. `push` does this too; call it
   * when a link is quiet.
   */
  expire(nowMs: number): void {
    for (const [messageId, open] of this.#open) {
      if (nowMs - open.touchedMs < reassemblyTimeoutMs) return;
      this.#abandon(messageId);
      this.#broken?.(joined(open), open.touchedMs);
    }
  }

  #add({ messageId, index, payload }: Piece, last: boolean, nowMs: number): Reassembled {
    const open = this.#open.get(messageId) ?? (index === 0 ? this.#begin(messageId, nowMs) : undefined);
    if (open === undefined) return unusable('unknown-message');
    if (index < open.payloads.length) return unusable('duplicate');
    if (index > open.payloads.length) {
      this.#abandon(messageId);
      return unusable('gap');
    }
    if (open.bytes + payload.length > messageBytesMax) {
      this.#abandon(messageId);
      return malformed('message-too-long');
    }
    open.payloads.push(payload);
    open.bytes += payload.length;
    open.touchedMs = nowMs;
    this.#open.delete(messageId);
    if (last) return { ok: true, message: joined(open) };
    this.#open.set(messageId, open);
    return { ok: true };
  }

  /**
   * If the table is full, the message that has waited longest goes: it most likely lost a frame. If we
   * refused the new one instead, a few lost frames on the unordered lane could stop the reliable lane for ten
   * seconds.
   */
  #begin(messageId: number, nowMs: number): Open {
    if (this.#open.size >= openReassembliesMax) {
      for (const oldest of this.#open.keys()) {
        this.#abandon(oldest);
        break;
      }
    }
    const open: Open = { payloads: [], bytes: 0, touchedMs: nowMs };
    this.#open.set(messageId, open);
    return open;
  }

  #abandon(messageId: number): void {
    this.#open.delete(messageId);
    this.#abandoned++;
  }
}

function malformed(reason: MalformedFrame): Reassembled {
  return { ok: false, reason, malformed: true };
}
function unusable(reason: UnusableFrame): Reassembled {
  return { ok: false, reason, malformed: false };
}

function joined(open: Open): Uint8Array {
  const message = new Uint8Array(open.bytes);
  let at = 0;
  for (const payload of open.payloads) {
    message.set(payload, at);
    at += payload.length;
  }
  return message;
}

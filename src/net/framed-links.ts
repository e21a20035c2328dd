/**
 * Messages over links that carry frames: splitting, the conditioner on the way out and in, and
 * reassembling, also across links (resumption.ts). The WebRTC mesh and the simulator's network both run this very code; each brings
 * its own channels below.
 *
 *     send ─► encodeFrames ─► conditioner, out ─► carrier … channel …
 *     … arrived ─► conditioner, in ─► Reassembler ─► message
 *
 * It is pure: the caller passes the time in. `deliverDue` delivers what the conditioner holds; call
 * it when `nextDueMs` says.
 */
import type { Counters } from '../base/trace.ts';
import { Conditioner } from './conditioner.ts';
import { encodeFrames } from './frames.ts';
import { Reassembler } from './reassembler.ts';
import { kindOf, Offers, Prefixes } from './resumption.ts';
import type { Lane, LinkId, SendResult } from './transport.ts';

export interface FrameCarrier {
  /**
   * Puts frames on a lane of an open link. False if its queue is full: then none of them was sent.
   */
  readonly carry: (linkId: LinkId, lane: Lane, frames: readonly Uint8Array[]) => boolean;
  /** A whole message has come in. It may be a view into a frame. */
  readonly message: (linkId: LinkId, lane: Lane, bytes: Uint8Array) => void;
  /** Parts of a long message are coming in. Called at most every `partsEveryMs`. `kind`: its first byte. */
  readonly part?: (linkId: LinkId, kind: number) => void;
  /** Counts frames that were malformed, or that lost their message. */
  readonly refusals: Counters;
}

/** Several times within the shortest silence that the app shows. */
export const partsEveryMs = 500;

/**
 * Bytes of frames since the connection began. It counts what the switches let through, not what
 * they dropped.
 */
export interface Traffic {
  readonly inBytes: number;
  readonly outBytes: number;
}

interface Framing {
  readonly reassemblers: Readonly<Record<Lane, Reassembler>>;
  readonly offers: Offers;
  nextMessageId: number;
  /** When we last reported parts. */
  partToldMs: number;
  inBytes: number;
  outBytes: number;
}

export class FramedLinks {
  readonly conditioner: Conditioner;
  readonly #carrier: FrameCarrier;
  readonly #links = new Map<LinkId, Framing>();
  readonly #prefixes = new Prefixes();

  /** `seed`: for the conditioner's draws. */
  constructor(seed: number | string, carrier: FrameCarrier) {
    this.conditioner = new Conditioner(seed);
    this.#carrier = carrier;
  }

  /** A connection under this name begins, and perhaps replaces an earlier one. */
  opened(linkId: LinkId): void {
    this.#keepUnfinished(linkId);
    const data = new Reassembler((prefix, nowMs) => this.#prefixes.add(prefix, nowMs));
    this.#links.set(linkId, {
      reassemblers: { data, control: new Reassembler() },
      offers: new Offers(),
      nextMessageId: 0,
      partToldMs: -Infinity,
      inBytes: 0,
      outBytes: 0,
    });
  }

  closed(linkId: LinkId): void {
    this.#keepUnfinished(linkId);
    this.#links.delete(linkId);
    this.conditioner.linkDown(linkId);
  }
  #keepUnfinished(linkId: LinkId): void {
    this.#links.get(linkId)?.reassemblers.data.expire(Infinity);
  }

  send(linkId: LinkId, lane: Lane, bytes: Uint8Array, nowMs: number): SendResult {
    const link = this.#links.get(linkId);
    if (link === undefined) return { ok: false, reason: 'closed' };
    if (lane === 'control') return this.#send(linkId, link, lane, bytes, nowMs);
    for (const offer of link.offers.due(this.#prefixes)) this.#send(linkId, link, lane, offer, nowMs);
    return this.#send(linkId, link, lane, link.offers.shorten(bytes), nowMs);
  }
  #send(linkId: LinkId, link: Framing, lane: Lane, bytes: Uint8Array, nowMs: number): SendResult {
    const passing: Uint8Array[] = [];
    for (const frame of encodeFrames(bytes, link.nextMessageId++)) {
      if (this.conditioner.submit(linkId, 'out', lane, frame, nowMs) === 'pass') passing.push(frame);
    }
    if (passing.length === 0 || this.#carry(linkId, link, lane, passing)) return { ok: true };
    return { ok: false, reason: 'full' };
  }

  arrived(linkId: LinkId, lane: Lane, frame: Uint8Array, nowMs: number): void {
    if (this.conditioner.submit(linkId, 'in', lane, frame, nowMs) === 'pass')
      this.#receive(linkId, lane, frame, nowMs);
  }

  /** When to call `deliverDue` next; undefined if nothing is held. */
  nextDueMs(): number | undefined {
    return this.conditioner.nextDueMs();
  }

  deliverDue(nowMs: number): void {
    for (const { linkId, direction, lane, frame } of this.conditioner.due(nowMs)) {
      const link = this.#links.get(linkId);
      if (direction === 'in') this.#receive(linkId, lane, frame, nowMs);
      else if (link !== undefined) this.#carry(linkId, link, lane, [frame]);
    }
  }

  /** Undefined if there is no connection. */
  traffic(linkId: LinkId): Traffic | undefined {
    const link = this.#links.get(linkId);
    return link && { inBytes: link.inBytes, outBytes: link.outBytes };
  }

  /** Frames of this many bytes left on the link without passing through here. */
  leftBeside(linkId: LinkId, bytes: number): void {
    const link = this.#links.get(linkId);
    if (link !== undefined) link.outBytes += bytes;
  }

  /** Gives up half messages whose next frame does not come. */
  expire(nowMs: number): void {
    this.#prefixes.expire(nowMs);
    for (const { reassemblers } of this.#links.values()) {
      reassemblers.data.expire(nowMs);
      reassemblers.control.expire(nowMs);
    }
  }

  /** Payload bytes held for unfinished messages of one link. */
  heldBytes(linkId: LinkId): number {
    const reassemblers = this.#links.get(linkId)?.reassemblers;
    return reassemblers === undefined ? 0 : reassemblers.data.heldBytes + reassemblers.control.heldBytes;
  }

  #carry(linkId: LinkId, link: Framing, lane: Lane, frames: readonly Uint8Array[]): boolean {
    if (!this.#carrier.carry(linkId, lane, frames)) return false;
    for (const { length } of frames) link.outBytes += length;
    return true;
  }

  #receive(linkId: LinkId, lane: Lane, frame: Uint8Array, nowMs: number): void {
    const link = this.#links.get(linkId);
    if (link === undefined) return;
    link.inBytes += frame.length;
    const result = link.reassemblers[lane].push(frame, nowMs);
    if (!result.ok) this.#carrier.refusals.add(`frame: ${result.reason}`);
    else if (result.message !== undefined) this.#deliver(linkId, link, lane, result.message);
    else if (nowMs - link.partToldMs >= partsEveryMs) {
      link.partToldMs = nowMs;
      this.#carrier.part?.(linkId, kindOf(link.reassemblers[lane].latestBeginning ?? frame));
    }
  }

  #deliver(linkId: LinkId, { offers }: Framing, lane: Lane, arrived: Uint8Array): void {
    if (offers.receive(arrived)) return;
    const message = this.#prefixes.complete(arrived);
    if (message === undefined) this.#carrier.refusals.add('frame: unknown-prefix');
    else this.#carrier.message(linkId, lane, message);
  }
}

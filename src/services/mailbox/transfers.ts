/**
 * Moves parts to and from one host over a line that is slow or breaks (MAIL32 to MAIL34).
 *
 * - A broken answer gives its whole parts. The next fetch asks for the rest of the part at which it broke.
 * - A long part is uploaded in pieces, which the host holds until the put that ends them.
 * - Answers and pieces are as long as the line carries in a few seconds.
 * - A request is given up after a silence of some round trips, and sent again. Every request may be repeated.
 */
import { concatBytes, toHex } from '../../base/bytes.ts';
import { deadlineMs, RoundTripEstimate, type Deadline } from '../../base/deadlines.ts';
import { mailboxPageBytesMax, mailboxPartBytesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import {
  decodeBrokenAnswer,
  partIdOf,
  type Fetch,
  type PartPrefix,
  type Put,
  type Request,
} from './messages.ts';
import { wait, type Later, type Reply, type Steps } from './ports.ts';

/** `silenceMs`: how long the request may go without a byte of its answer. It is asked again while the request runs. */
export type Send = (request: Request, silenceMs: () => number) => Later<Reply>;

export interface Line {
  nowMs(): number;
  /** As measured in another way; 0 if it is not. */
  roundTripMs(): number;
}

/** A new connection and the request take four round trips. */
const silenceDeadline: Deadline = { minMs: 3000, roundTrips: 8, maxMs: 60_000 };
/** A pool may hold several dead connections, and each attempt gets rid of one. */
const attemptsMax = 3;
/** What a drop may waste of an upload. */
const pieceMs = 2000;
/** Until its answer is whole, a device shows nothing of it and uploads nothing. */
const pageMs = 8000;
const pieceBytes = { min: 8 * 1024, first: 64 * 1024, max: mailboxPartBytesMax };
const pageBytes = { min: 64 * 1024, first: 384 * 1024, max: mailboxPageBytesMax };
/** Each answer may repeat the list, at about 70 bytes a part, and that should be a twentieth of it at most. */
const pageBytesPerListed = 1400;
/** Broken downloads, and broken uploads, that are remembered. */
const brokenMax = 4;

const unreachable: Reply = { type: 'refused', reason: 'unreachable' };

/** How many bytes the line carries in a given time. */
class Budget {
  bytes: number;
  readonly #bounds: typeof pieceBytes;
  readonly #forMs: number;

  constructor(bounds: typeof pieceBytes, forMs: number) {
    this.bytes = bounds.first;
    this.#bounds = bounds;
    this.#forMs = forMs;
  }

  /** A short transfer measures the round trip, and only shows the least that the line carries. */
  measured(bytes: number, tookMs: number, delayMs: number): void {
    const fitting = (bytes * (this.#forMs + delayMs)) / Math.max(1, tookMs);
    if (fitting > this.bytes || 2 * bytes > this.bytes) this.#set(fitting);
  }
  failed(bytes: number): void {
    if (bytes > this.#bounds.min) this.#set(Math.min(this.bytes, bytes) / 2);
  }
  #set(bytes: number): void {
    this.bytes = Math.round(Math.min(this.#bounds.max, Math.max(this.#bounds.min, bytes)));
  }
}

export class Transfers {
  readonly roundTrip = new RoundTripEstimate();
  /** Bytes of parts that have got through, in both directions. */
  movedBytes = 0;
  readonly #crypto: Pick<Crypto, 'sha256'>;
  readonly #line: Line;
  readonly #piece = new Budget(pieceBytes, pieceMs);
  readonly #page = new Budget(pageBytes, pageMs);
  /** By token. */
  readonly #prefixes = new Map<string, PartPrefix>();
  /** By part: how much of it the host is thought to hold. */
  readonly #staged = new Map<string, number>();
  #timeouts = 0;
  /** The quickest answer of late. Unlike `roundTrip`, it leaves out new connections and queues. */
  #delayMs = 0;

  constructor(crypto: Pick<Crypto, 'sha256'>, line: Line) {
    this.#crypto = crypto;
    this.#line = line;
  }

  /** The network is back, so the silences so far say nothing about the host. */
  reconnected(): void {
    this.#timeouts = 0;
  }

  *request(request: Request, send: Send): Steps<Reply> {
    if (request.type === 'put') return yield* this.#put(request, send);
    for (let attempts = 1; ; attempts++) {
      const { movedBytes } = this;
      const isPaged = request.type === 'fetch' && request.isPaged === true;
      const reply = yield* isPaged ? this.#fetchPage(request, send) : this.#send(request, send);
      if (!isBroken(reply)) return reply;
      if (this.movedBytes > movedBytes) attempts = 0;
      if (attempts === attemptsMax) return unreachable;
    }
  }

  *#fetchPage(fetch: Fetch, send: Send): Steps<Reply> {
    const token = toHex(fetch.token);
    const prefix = this.#prefixes.get(token);
    const resume = prefix && { id: prefix.id, from: prefix.bytes.length };
    const bytesMax = Math.min(
      pageBytes.max,
      Math.max(this.#page.bytes, pageBytesPerListed * fetch.known.length),
    );
    const sentMs = this.#line.nowMs();
    const reply = yield* this.#send({ ...fetch, page: { bytesMax, resume } }, send);
    const { answer, unfinished } = isBroken(reply) ? decodeBrokenAnswer(reply.arrived) : { answer: reply };
    if (answer?.type !== 'parts') return reply;

    const whole = (id: string, bytes: Uint8Array) =>
      id === prefix?.id ? concatBytes(prefix.bytes, bytes) : bytes;
    const arrived = answer.parts.filter(({ bytes }) => bytes !== undefined);
    const arrivedBytes = arrived.reduce(
      (sum, { bytes }) => sum + (bytes?.length ?? 0),
      unfinished?.bytes.length ?? 0,
    );
    this.movedBytes += arrivedBytes;
    if (arrivedBytes > 0) this.#page.measured(arrivedBytes, this.#line.nowMs() - sentMs, this.#delayMs);
    if (arrived.some(({ id }) => id === prefix?.id)) this.#prefixes.delete(token);
    if (unfinished !== undefined)
      remember(this.#prefixes, token, {
        id: unfinished.id,
        bytes: whole(unfinished.id, unfinished.bytes.slice()),
      });
    if (isBroken(reply) && arrived.length === 0) return reply;
    const parts = answer.parts.map(part =>
      part.bytes ? { ...part, bytes: whole(part.id, part.bytes) } : part,
    );
    return { ...answer, parts };
  }

  *#put(put: Put, send: Send): Steps<Reply> {
    const { token, owner, bytes } = put;
    const id = bytes.length > pieceBytes.min ? partIdOf(this.#crypto, owner, bytes) : '';
    let offset = this.#staged.get(id) ?? 0;
    // Behind a balancer, each piece may reach another process. The part then goes whole.
    for (let attempts = 0, setbacks = 0; attempts < attemptsMax;) {
      const end = setbacks < attemptsMax ? Math.min(bytes.length, offset + this.#piece.bytes) : bytes.length;
      const piece = bytes.subarray(offset, end);
      const request: Request =
        end < bytes.length
          ? { type: 'piece', token, id, offset, bytes: piece }
          : { ...put, bytes: piece, ...(offset > 0 && { staged: { id, offset } }) };
      const sentMs = this.#line.nowMs();
      const reply = yield* this.#send(request, send, piece.length);
      if (isBroken(reply)) {
        attempts++;
        this.#piece.failed(piece.length);
        continue;
      }
      if (reply.type === 'stored' || (reply.type === 'staged' && reply.length === end)) {
        attempts = 0;
        this.movedBytes += piece.length;
        this.#piece.measured(piece.length, this.#line.nowMs() - sentMs, this.#delayMs);
      }
      if (reply.type !== 'staged') {
        if (reply.type === 'stored') this.#staged.delete(id);
        return reply;
      }
      if (reply.length <= offset && ++setbacks > attemptsMax) break;
      offset = setbacks < attemptsMax && reply.length < bytes.length ? reply.length : 0;
      remember(this.#staged, id, offset);
    }
    return unreachable;
  }

  /** `uploadBytes`: a page cannot see an upload's progress, so they get three times as long as they should take. */
  *#send(request: Request, send: Send, uploadBytes = 0): Steps<Reply> {
    const uploadMs = (3 * pieceMs * uploadBytes) / this.#piece.bytes;
    const silenceMs = (): number => {
      const roundTripMs = Math.max(this.roundTrip.ms, this.#line.roundTripMs());
      // The first timeout is most often a dead connection, and doubles nothing.
      const waitMs = deadlineMs(silenceDeadline, roundTripMs || Infinity, Math.max(0, this.#timeouts - 1));
      return Math.min(silenceDeadline.maxMs, waitMs + uploadMs);
    };
    const sentMs = this.#line.nowMs();
    const reply = yield* wait(send(request, silenceMs));
    const tookMs = this.#line.nowMs() - sentMs;
    this.#timeouts = isBroken(reply) ? this.#timeouts + Number(reply.wasSilent) : 0;
    // A reply with parts would measure the bandwidth, not the latency.
    if (reply.type === 'parts' && reply.parts.every(({ bytes }) => bytes === undefined)) {
      this.#delayMs = Math.min(tookMs, 2 * this.#delayMs || Infinity);
      this.roundTrip.sample(tookMs);
    } else if (reply.type !== 'refused') this.#delayMs = Math.min(tookMs, this.#delayMs);
    return reply;
  }
}

const isBroken = (reply: Reply): reply is Extract<Reply, { arrived: Uint8Array }> => 'arrived' in reply;

/** The oldest entries go. */
function remember<Value>(map: Map<string, Value>, key: string, value: Value): void {
  map.delete(key);
  map.set(key, value);
  for (const oldest of [...map.keys()].slice(0, -brokenMax)) map.delete(oldest);
}

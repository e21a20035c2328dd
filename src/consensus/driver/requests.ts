/**
 * This member as a client of its own group. A request goes into the log under a session, again and
 * again until it is answered, and is carried out once (Ongaro's thesis, section 6.3).
 */
import { backoffMs } from '../../base/backoff.ts';
import { clientWaitingMax, clientWindowMax, commandBytesMax, counterMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import { refused, type Command } from '../machine/commands.ts';
import { decodeEntry, encodeEntry } from '../machine/entries-codec.ts';
import type { Applied } from '../machine/machine.ts';
import type { ReplyEffect } from './effects.ts';

interface Pending {
  readonly request: number;
  command: Command;
  proposedAtMs: number;
  /** How often it was proposed under this leader. */
  proposals: number;
}

/**
 * Each wait for an answer is twice the one before, up to this many doublings. If commits are slow,
 * every extra copy would slow them further.
 */
const doublingsMax = 4;

export class Requests {
  readonly #member: MemberId;
  #nonce: number;
  #session = 0;
  #openedAtMs = -Infinity;
  #nextSequence = 1;
  /** By sequence, ascending. */
  readonly #inFlight = new Map<number, Pending>();
  readonly #waiting: Pending[] = [];
  #requests = 0;

  /** `nonce`: each start draws a new one, so that no start continues another's session. */
  constructor(member: MemberId, nonce: number) {
    this.#member = member;
    this.#nonce = nonce;
  }
  /** Returns the name of the request; undefined if too many wait. */
  ask(command: Command): number | undefined {
    if (this.#waiting.length >= clientWaitingMax) return undefined;
    const request = ++this.#requests;
    this.#waiting.push({ request, command, proposedAtMs: -Infinity, proposals: 0 });
    return request;
  }
  /**
   * The answer to a command that no machine could decode. In the log it would be skipped, stay
   * unanswered, and hold the session's window shut for good.
   */
  refuse(command: Command): Extract<ReplyEffect, { type: 'answered' }> | undefined {
    const bytes = encodeEntry({
      type: 'request',
      session: counterMax,
      sequence: counterMax,
      unansweredFrom: counterMax,
      command,
    });
    if (decodeEntry(bytes).ok) return undefined;
    const result = refused(bytes.length > commandBytesMax ? 'too-large' : 'malformed');
    return { type: 'answered', request: ++this.#requests, outcome: { ok: true, result } };
  }
  /** Turns every later proposal of the unanswered requests into a no-op, which still uses up their sequence numbers. */
  stopRetrying(): void {
    for (const pending of [...this.#inFlight.values(), ...this.#waiting])
      pending.command = { type: 'nothing' };
  }
  get isIdle(): boolean {
    return this.#inFlight.size + this.#waiting.length === 0;
  }

  /** What to propose now: new requests, and those that were not answered for `retryMs`. */
  due(nowMs: number, retryMs: number): readonly Uint8Array[] {
    if (this.isIdle) return [];
    if (this.#session === 0) {
      if (nowMs - this.#openedAtMs < retryMs) return [];
      this.#openedAtMs = nowMs;
      return [encodeEntry({ type: 'open-session', member: this.#member, nonce: this.#nonce })];
    }
    const unansweredFrom = this.#unansweredFrom;
    while (this.#waiting.length > 0 && this.#nextSequence < unansweredFrom + clientWindowMax)
      this.#inFlight.set(this.#nextSequence++, this.#waiting.shift() as Pending);
    const entries: Uint8Array[] = [];
    for (const [sequence, pending] of this.#inFlight) {
      const waitMs = backoffMs(
        { firstMs: retryMs, maxMs: retryMs * 2 ** doublingsMax },
        Math.max(0, pending.proposals - 1),
      );
      if (nowMs - pending.proposedAtMs < waitMs) continue;
      pending.proposedAtMs = nowMs;
      pending.proposals++;
      const { command } = pending;
      entries.push(
        encodeEntry({
          type: 'request',
          session: this.#session,
          sequence,
          unansweredFrom: this.#unansweredFrom,
          command,
        }),
      );
    }
    return entries;
  }
  /** There is a new leader: what the last one took may be lost with it. */
  hurry(): void {
    this.#openedAtMs = -Infinity;
    for (const pending of this.#inFlight.values()) {
      pending.proposedAtMs = -Infinity;
      pending.proposals = 0;
    }
  }
  get #unansweredFrom(): number {
    for (const sequence of this.#inFlight.keys()) return sequence;
    return this.#nextSequence;
  }

  onApplied(applied: Applied): readonly ReplyEffect[] {
    if (applied.type === 'opened') {
      if (applied.member === this.#member && applied.nonce === this.#nonce && this.#session === 0)
        this.#session = applied.session;
      return [];
    }
    if (applied.type !== 'request' || applied.session !== this.#session) return [];
    const { sequence, answer } = applied;
    if (answer.type === 'session-expired') return this.#startOver();
    const pending = this.#inFlight.get(sequence);
    // We have this answer already, or the request was never carried out because we had not asked
    // for it yet.
    if (pending === undefined || answer.type !== 'answered') return [];
    this.#inFlight.delete(sequence);
    return [{ type: 'answered', request: pending.request, outcome: { ok: true, result: answer.result } }];
  }
  /**
   * A snapshot has replaced entries, and their answers with them. Those requests are answered when
   * they are proposed again, so only time is lost.
   */
  onRestored(): void {
    this.hurry();
  }
  #startOver(): readonly ReplyEffect[] {
    const doubtful = [...this.#inFlight.values()];
    this.#inFlight.clear();
    this.#session = 0;
    this.#nonce++;
    this.#nextSequence = 1;
    this.#openedAtMs = -Infinity;
    return doubtful.map(({ request }) => ({
      type: 'answered',
      request,
      outcome: { ok: false, reason: 'in-doubt' },
    }));
  }
}

/**
 * Registers that members agree on without a leader and without a log: CASPaxos (Rystsov 2018). Each
 * member accepts for all and proposes for itself. While nobody asks, nothing is sent or written.
 *
 * Inputs in, effects out, as a driver: no timer, no promise. After each input `pass` is due at
 * `nextTickMs`. SPEC.md numbers the rules.
 */
import { checkBytes, checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import { backoffMs } from '../../base/backoff.ts';
import { utf8 } from '../../base/bytes.ts';
import type { Random } from '../../base/ports.ts';
import type { MemberId } from '../member.ts';
import { accept, nothingAccepted, prepare, type Acceptance } from './acceptor.ts';
import { Asking, type Asked, type RegisterAsk, type RegisterOutcome } from './asking.ts';
import {
  decodeMessage,
  encodeMessage,
  keyBytesMax,
  type Question,
  type RegisterMessage,
} from './messages.ts';
import type { ProposerMode, ProposerStep } from './proposer.ts';
import { decodeRegister, registerBytesMax } from './register-state.ts';
import type { RegisterChange, StoredRegisters } from './storage.ts';

/** The configuration of `Registers`. */
export interface RegistersConfig {
  readonly id: MemberId;
  /** All who accept, this one included. */
  readonly members: readonly MemberId[];
  readonly random: Random;
  readonly mode?: ProposerMode;
  /** Answers are waited for so long before a higher ballot is tried. */
  readonly patienceMs?: number;
  /** After this time the request fails. */
  readonly giveUpMs?: number;
}
const patienceMsDefault = 1000;
const giveUpMsDefault = 10_000;
/** Competing proposers back off for a random time, twice as long each time. */
const backoff = { firstMs: 20, maxMs: 1280 };
/** Numbers reserved by one write. */
const reservedAtOnce = 1000;
/** Registers that others may make us hold. */
export const registersMax = 4096;

/** What `Registers` asks its host to do. */
export type RegistersEffect =
  /** One transaction, one at a time; `persisted(token)` comes back when it has reached the disk. */
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly RegisterChange[] }
  | { readonly type: 'send'; readonly to: MemberId; readonly bytes: Uint8Array }
  | { readonly type: 'answered'; readonly request: number; readonly outcome: RegisterOutcome }
  /** No honest member sends this. It changed nothing. */
  | { readonly type: 'refused'; readonly from: MemberId; readonly reason: string };

interface Addressed {
  readonly to: MemberId;
  readonly message: RegisterMessage;
}

/** One member of a leaderless key-value store on CASPaxos. */
export class Registers {
  readonly id: MemberId;
  readonly #config: RegistersConfig;
  readonly #registers: Map<string, Acceptance>;
  readonly #askings = new Map<string, Asking>();
  readonly #reservedBefore: number;
  #reserved: number;
  /** The last number that this member has used, for a question to the acceptors or for a change. */
  #number: number;
  readonly #unwritten = new Set<string>();
  #isReserving = false;
  /** Leaves once the disk has all that was changed before it. */
  #outbox: Addressed[] = [];
  #writing: { readonly token: number; readonly outbox: readonly Addressed[] } | undefined;
  #token = 0;
  #effects: RegistersEffect[] = [];

  constructor(config: RegistersConfig, stored: StoredRegisters) {
    assert(config.members.includes(config.id), 'a member is among the members');
    this.id = config.id;
    this.#config = config;
    this.#registers = new Map(stored.registers);
    this.#reserved = this.#reservedBefore = this.#number = stored.reserved;
  }

  /** On the monotonic clock; infinite while nobody here waits for an answer. */
  get nextTickMs(): number {
    let due = Infinity;
    for (const { dueMs } of this.#askings.values()) due = Math.min(due, dueMs);
    return due;
  }

  ask(request: number, ask: RegisterAsk): readonly RegistersEffect[] {
    assert(['read', 'write'].includes(ask.type), `a request is read or write; got ${ask.type}`);
    checkType('a key', ask.key, 'string');
    if (ask.type === 'write') checkBytes('a value', ask.value);
    assert(utf8(ask.key).length <= keyBytesMax, 'the name of a register is short');
    assert(ask.type === 'read' || ask.value.length <= registerBytesMax, 'a register holds little');
    const asking = this.#askings.get(ask.key) ?? this.#newAsking(ask.key);
    asking.add({ request, ask, change: this.#newNumber() });
    this.#next(asking);
    return this.#work();
  }

  pass(nowMs: number): readonly RegistersEffect[] {
    const { patienceMs = patienceMsDefault, giveUpMs = giveUpMsDefault } = this.#config;
    for (const asking of this.#askings.values()) {
      const { late, given } = asking.pass(nowMs, patienceMs, giveUpMs);
      if (late !== undefined) this.#go(asking, late);
      if (given !== undefined) this.#answer(asking, given);
    }
    return this.#work();
  }

  receive(from: MemberId, bytes: Uint8Array): readonly RegistersEffect[] {
    const decoded = decodeMessage(bytes);
    const reason = this.#objection(from, decoded.ok ? decoded.value : decoded.reason);
    if (reason !== undefined) this.#effects.push({ type: 'refused', from, reason });
    else if (decoded.ok) this.#take(from, decoded.value);
    return this.#work();
  }

  persisted(token: number): readonly RegistersEffect[] {
    const writing = this.#writing;
    assert(writing?.token === token, 'one write at a time');
    this.#writing = undefined;
    for (const addressed of writing.outbox) this.#send(addressed);
    return this.#work();
  }

  // ── What others say ───────────────────────────────────────────────────────────────────────────────────────

  /** The reason to refuse the message, if there is one. */
  #objection(from: MemberId, message: RegisterMessage | string): string | undefined {
    if (typeof message === 'string') return message;
    if (!this.#config.members.includes(from)) return 'from no member';
    const { key, body } = message;
    const value = 'value' in body ? body.value : undefined;
    const state = value === undefined ? undefined : decodeRegister(value);
    if (state?.ok === false) return state.reason;
    const isQuestion = body.type === 'prepare' || body.type === 'accept';
    if (!isQuestion) return undefined;
    if (body.ballot.proposer !== 0 && body.ballot.proposer !== from) return 'a ballot of another member';
    return this.#registers.has(key) || this.#registers.size < registersMax ? undefined : 'too many registers';
  }
  #take(from: MemberId, { key, question, body }: RegisterMessage): void {
    if (body.type === 'prepare' || body.type === 'accept') {
      const state = this.#registers.get(key) ?? nothingAccepted;
      const step =
        body.type === 'prepare'
          ? prepare(state, body.ballot)
          : accept(state, body.ballot, body.value, body.next);
      if (step.state !== state) {
        this.#registers.set(key, step.state);
        this.#unwritten.add(key);
      }
      this.#outbox.push({ to: from, message: { key, question, body: step.answer } });
      return;
    }
    const asking = this.#askings.get(key);
    const step = asking?.answered(from, question, body);
    if (asking === undefined || step === undefined) return;
    // Backs off: a higher ballot at once would interrupt the proposer that has just interrupted ours.
    if (step.type === 'prepare') asking.hold(step, doubles => this.#backoff(doubles));
    else this.#go(asking, step);
  }
  #backoff(doubles: number): number {
    return this.#config.random.below(backoffMs(backoff, doubles));
  }

  // ── What is asked here ────────────────────────────────────────────────────────────────────────────────────

  #newAsking(key: string): Asking {
    const { id, members, mode = 'leader' } = this.#config;
    const asking = new Asking(key, id, members.length, mode, this.#reservedBefore);
    this.#askings.set(key, asking);
    return asking;
  }
  #next(asking: Asking): void {
    const step = asking.next();
    if (step !== undefined) this.#go(asking, step);
  }
  #go(asking: Asking, step: ProposerStep): void {
    if (step.type === 'committed') {
      this.#answer(asking, asking.committed());
      return;
    }
    const question = this.#newNumber();
    const { round } = (step.type === 'accept' ? step.next : undefined) ?? step.ballot;
    this.#reserve(round);
    asking.asks(question);
    const body: Question = step;
    for (const to of this.#config.members)
      this.#outbox.push({ to, message: { key: asking.key, question, body } });
  }
  #answer(asking: Asking, { asked, outcome }: { asked: Asked; outcome: RegisterOutcome }): void {
    this.#effects.push({ type: 'answered', request: asked.request, outcome });
    this.#next(asking);
  }

  // ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────

  #newNumber(): number {
    this.#reserve(++this.#number);
    return this.#number;
  }
  #reserve(number: number): void {
    if (number <= this.#reserved) return;
    this.#reserved = number + reservedAtOnce;
    this.#isReserving = true;
  }

  #send({ to, message }: Addressed): void {
    if (to === this.id) this.#take(this.id, message);
    else this.#effects.push({ type: 'send', to, bytes: encodeMessage(message) });
  }
  #work(): readonly RegistersEffect[] {
    while (this.#writing === undefined && !this.#write() && this.#outbox.length > 0)
      for (const addressed of this.#outbox.splice(0)) this.#send(addressed);
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
  /** False: the disk has everything. */
  #write(): boolean {
    if (this.#unwritten.size === 0 && !this.#isReserving) return false;
    const changes: RegisterChange[] = [];
    if (this.#isReserving) changes.push({ type: 'reserved', upTo: this.#reserved });
    for (const key of this.#unwritten)
      changes.push({ type: 'register', key, state: this.#registers.get(key) ?? nothingAccepted });
    this.#isReserving = false;
    this.#unwritten.clear();
    const token = ++this.#token;
    this.#writing = { token, outbox: this.#outbox };
    this.#outbox = [];
    this.#effects.push({ type: 'persist', token, changes });
    return true;
  }
}

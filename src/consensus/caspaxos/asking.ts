/** The queue of this member's client requests for one register. They run one after the other. */
import { assert } from '../../base/assert.ts';
import type { MemberId } from '../member.ts';
import type { AcceptorAnswer } from './acceptor.ts';
import { Proposer, type ProposerMode, type ProposerStep } from './proposer.ts';
import { decodeRegister, emptyRegister, encodeRegister, type RegisterState } from './register-state.ts';

/** A read or a possibly conditional write of a CASPaxos register. */
export type RegisterAsk =
  | { readonly type: 'read'; readonly key: string }
  | {
      readonly type: 'write';
      readonly key: string;
      readonly value: Uint8Array;
      /** Written only if this is the version; 0: only if there is nothing. */
      readonly ifVersion?: number;
    };

/** The answer to a `RegisterAsk`. */
export type RegisterOutcome =
  | {
      readonly ok: true;
      /** False for a read, and if the register had another version. */
      readonly written: boolean;
      readonly version: number;
      readonly value: Uint8Array | undefined;
    }
  /** `in-doubt`: it may have been written, or may yet be. `no-quorum`: it was not, and will not be. */
  | { readonly ok: false; readonly reason: 'in-doubt' | 'no-quorum' };

export interface Asked {
  readonly request: number;
  readonly ask: RegisterAsk;
  /** The number of the change, for the register to remember. */
  readonly change: number;
}

interface Running {
  readonly asked: Asked;
  outcome: Extract<RegisterOutcome, { ok: true }> | undefined;
  /** An acceptor may have been asked to accept the change. */
  wasProposed: boolean;
  question: number;
  /** When the present wait began; undefined until the next tick. */
  sinceMs: number | undefined;
  beganMs: number | undefined;
  held: { readonly step: ProposerStep; readonly forMs: number } | undefined;
  conflicts: number;
}

export class Asking {
  readonly key: string;
  readonly #id: MemberId;
  readonly #proposer: Proposer;
  readonly #waiting: Asked[] = [];
  #running: Running | undefined;
  #patienceMs = 0;

  constructor(key: string, id: MemberId, acceptors: number, mode: ProposerMode, from: number) {
    this.key = key;
    this.#id = id;
    this.#proposer = new Proposer(id, acceptors, mode, from);
  }

  get dueMs(): number {
    if (this.#running === undefined) return Infinity;
    const { sinceMs, held } = this.#running;
    return sinceMs === undefined ? -Infinity : sinceMs + (held?.forMs ?? this.#patienceMs);
  }

  add(asked: Asked): void {
    this.#waiting.push(asked);
  }
  /** Starts the next request. Undefined if one is running, or none waits. */
  next(): ProposerStep | undefined {
    if (this.#running !== undefined) return undefined;
    const asked = this.#waiting.shift();
    if (asked === undefined) return undefined;
    const running: Running = {
      asked,
      outcome: undefined,
      wasProposed: false,
      question: 0,
      sinceMs: undefined,
      beganMs: undefined,
      held: undefined,
      conflicts: 0,
    };
    this.#running = running;
    return this.#proposer.propose(value => this.#made(running, value), asked.ask.type === 'read');
  }

  /** Computes the register's new value, each time that the change is proposed. */
  #made(running: Running, value: Uint8Array | undefined): Uint8Array {
    const { ask, change } = running.asked;
    const read = value === undefined ? undefined : decodeRegister(value);
    assert(read?.ok !== false, 'what cannot be read is refused when it comes');
    const state: RegisterState = read?.value ?? emptyRegister;
    const made = state.made.get(this.#id);
    const isMade = made?.change === change;
    if (ask.type === 'read' || isMade || (ask.ifVersion ?? state.version) !== state.version) {
      running.outcome = {
        ok: true,
        written: isMade,
        version: isMade ? made.version : state.version,
        value: isMade && ask.type === 'write' ? ask.value : state.value,
      };
      return value ?? encodeRegister(emptyRegister);
    }
    const version = state.version + 1;
    running.outcome = { ok: true, written: true, version, value: ask.value };
    running.wasProposed = true;
    const all = new Map(state.made).set(this.#id, { change, version });
    return encodeRegister({ version, value: ask.value, made: all });
  }

  /** Records the number under which all acceptors are asked. */
  asks(question: number): void {
    const running = this.#under();
    running.question = question;
    running.sinceMs = undefined;
    running.held = undefined;
  }
  answered(by: MemberId, question: number, answer: AcceptorAnswer): ProposerStep | undefined {
    if (this.#running?.question !== question || this.#running.held !== undefined) return undefined;
    return this.#proposer.answered(by, answer);
  }
  /** Backs off before this step, since another proposer was quicker. */
  hold(step: ProposerStep, forMs: (doubles: number) => number): void {
    const running = this.#under();
    running.held = { step, forMs: forMs(running.conflicts++) };
    running.sinceMs = undefined;
  }
  committed(): { asked: Asked; outcome: RegisterOutcome } {
    const { asked, outcome } = this.#under();
    assert(outcome !== undefined, 'what is committed was proposed');
    this.#running = undefined;
    return { asked, outcome };
  }

  /** Advances time. `late`: steps that are now due to be sent. `given`: requests that have timed out. */
  pass(
    nowMs: number,
    patienceMs: number,
    giveUpMs: number,
  ): { late?: ProposerStep | undefined; given?: { asked: Asked; outcome: RegisterOutcome } } {
    const running = this.#running;
    this.#patienceMs = patienceMs;
    if (running === undefined) return {};
    running.sinceMs ??= nowMs;
    running.beganMs ??= nowMs;
    if (nowMs < this.dueMs) return {};
    if (nowMs - running.beganMs >= giveUpMs) {
      this.#proposer.giveUp();
      this.#running = undefined;
      const reason = running.wasProposed ? 'in-doubt' : 'no-quorum';
      return { given: { asked: running.asked, outcome: { ok: false, reason } } };
    }
    return { late: running.held?.step ?? this.#proposer.again() };
  }

  #under(): Running {
    assert(this.#running !== undefined, 'something is under way');
    return this.#running;
  }
}

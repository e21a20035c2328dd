/**
 * A Byzantine engine's asynchronous requests to its host (write, sign, verify), and the callbacks that wait
 * for them. Each answer is an input of its own, which may come later or never.
 */
import { assert } from '../../base/assert.ts';
import { toHex } from '../../base/bytes.ts';
import type { EngineHost, Write } from '../engine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { DecisionChange } from './decisions.ts';
import type { LogMessage } from './messages.ts';
import type { ValueId } from './value.ts';

/** Whose signature it is, and of what. */
export interface Claim {
  readonly by: MemberId;
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
}

/** What a Byzantine engine asks of the world besides sending and writing. */
export type Signing<Vote = unknown> =
  /** With this member's key; `signed(token, signature)` answers. */
  | { readonly type: 'sign'; readonly token: number; readonly bytes: Uint8Array }
  /** Whether all of these are genuine; `verified(token, areGenuine)` answers. */
  | { readonly type: 'verify'; readonly token: number; readonly claims: readonly Claim[] }
  /** Evidence, for people to inspect: this member has signed both votes, so it lies or runs twice. */
  | {
      readonly type: 'voted-twice';
      readonly by: MemberId;
      readonly votes: readonly [Vote, Vote];
    };

interface PendingWrite<Change> extends Write<Change> {
  readonly then: (() => void) | undefined;
}

/** An engine's own `Change` and `Message` include the shared ones. */
export class Outside<Change extends DecisionChange = DecisionChange, Message = LogMessage, Vote = never> {
  readonly id: MemberId;
  /** The sender of the message that is being handled. */
  from: MemberId = nobody;
  readonly #hash: (bytes: Uint8Array) => Uint8Array;
  readonly #host: EngineHost<Change, Signing<Vote>>;
  readonly #encode: (message: Message | LogMessage) => Uint8Array;
  readonly #writes: PendingWrite<Change>[] = [];
  readonly #signing = new Map<number, (signature: Uint8Array) => void>();
  readonly #verifying = new Map<number, { readonly from: MemberId; readonly then: () => void }>();
  #tokens = 0;

  constructor(
    { id, hash }: { readonly id: MemberId; readonly hash: (bytes: Uint8Array) => Uint8Array },
    host: EngineHost<Change, Signing<Vote>>,
    encode: (message: Message | LogMessage) => Uint8Array,
  ) {
    this.id = id;
    this.#hash = hash;
    this.#host = host;
    this.#encode = encode;
  }

  hash(bytes: Uint8Array): ValueId {
    return toHex(this.#hash(bytes));
  }
  /** One message that goes to several is encoded once. */
  send(to: readonly MemberId[], message: Message | LogMessage): void {
    if (to.length === 0) return;
    const bytes = this.#encode(message);
    for (const member of to) this.#host.send(member, bytes);
  }
  /** This member has signed two different votes for the same thing. */
  caught(by: MemberId, votes: readonly [Vote, Vote]): void {
    this.#host.ask({ type: 'voted-twice', by, votes });
  }

  /** Calls `then` once `change`, and all that was written before, is on disk. */
  write(change: Change, then?: () => void): void {
    const write = { change, entries: change.decided === undefined ? 0 : 1, then };
    this.#writes.push(write);
    this.#host.write(write);
  }
  written(write: Write<Change>): void {
    const done = this.#writes.shift();
    assert(done === write, 'the disk writes in order');
    done.then?.();
  }

  sign(bytes: Uint8Array, then: (signature: Uint8Array) => void): void {
    this.#signing.set(++this.#tokens, then);
    this.#host.ask({ type: 'sign', token: this.#tokens, bytes });
  }
  signed(token: number, signature: Uint8Array): void {
    const then = this.#signing.get(token);
    this.#signing.delete(token);
    then?.(signature);
  }
  /** Signs `bytes` while the disk writes `change`. `then`: both are done, so the vote may leave. */
  writeAndSign(change: Change, bytes: Uint8Array, then: (signature: Uint8Array) => void): void {
    let signature: Uint8Array | undefined;
    let isStored = false;
    const release = (): void => {
      if (isStored && signature !== undefined) then(signature);
    };
    this.write(change, () => {
      isStored = true;
      release();
    });
    this.sign(bytes, signed => {
      signature = signed;
      release();
    });
  }
  /** Calls `then` if all signatures are genuine. If not, `from` is reported. */
  verify(claims: readonly Claim[], then: () => void, from = this.from): void {
    this.#verifying.set(++this.#tokens, { from, then });
    this.#host.ask({ type: 'verify', token: this.#tokens, claims });
  }
  verified(token: number, areGenuine: boolean): void {
    const asked = this.#verifying.get(token);
    this.#verifying.delete(token);
    if (asked === undefined) return;
    this.from = asked.from;
    if (areGenuine) asked.then();
    else this.#host.misread(asked.from, 'misnamed', 'a signature that is not genuine');
  }
}

/**
 * Persist before send. Messages and answers wait here until every change made before them is on
 * disk, so nothing that leaves a member can be contradicted by its crash. Changes made during one
 * write are batched into the next (group commit).
 */
import { assert } from '../../base/assert.ts';
import type { MemberId } from '../../consensus/member.ts';

/** What a replication core asks its host to do. */
export type Effect<Change, Outcome> =
  /** Write the changes in one transaction, then call `persisted(token)`. One at a time. */
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly Change[] }
  /** The network may lose, repeat, delay and reorder messages. */
  | { readonly type: 'send'; readonly to: MemberId; readonly bytes: Uint8Array }
  | { readonly type: 'answered'; readonly request: number; readonly outcome: Outcome }
  /** The message was malformed, or no correct member would send it. It changed nothing. */
  | { readonly type: 'refused'; readonly from: MemberId; readonly reason: string };

export class Outbox<Change, Message, Outcome> {
  readonly #id: MemberId;
  readonly #encode: (message: Message) => Uint8Array;
  readonly #deliverToSelf: (message: Message) => void;
  #changes: Change[] = [];
  #mustWrite = false;
  /** Waiting for `#changes`. */
  #held: (() => void)[] = [];
  #writing: { readonly token: number; readonly held: (() => void)[] } | undefined;
  #token = 0;
  #effects: Effect<Change, Outcome>[] = [];

  constructor(
    id: MemberId,
    encode: (message: Message) => Uint8Array,
    deliverToSelf: (message: Message) => void,
  ) {
    this.#id = id;
    this.#encode = encode;
    this.#deliverToSelf = deliverToSelf;
  }

  write(change: Change): void {
    this.#changes.push(change);
    this.#mustWrite = true;
  }
  /** For a change that is safe to lose: it goes with the next write, and nothing waits for it. */
  writeLazily(change: Change): void {
    this.#changes.push(change);
  }
  /** Writes the lazy changes now, if there are any. */
  checkpoint(): void {
    this.#mustWrite ||= this.#changes.length > 0;
  }
  send(to: MemberId, message: Message): void {
    this.#held.push(() => {
      if (to === this.#id) this.#deliverToSelf(message);
      else this.#effects.push({ type: 'send', to, bytes: this.#encode(message) });
    });
  }
  answer(request: number, outcome: Outcome): void {
    this.#held.push(() => this.#effects.push({ type: 'answered', request, outcome }));
  }
  /** A failure claims nothing about the disk, so it is reported even while the disk is stuck. */
  fail(request: number, outcome: Outcome): void {
    this.#effects.push({ type: 'answered', request, outcome });
  }
  refuse(from: MemberId, reason: string): void {
    this.#effects.push({ type: 'refused', from, reason });
  }

  persisted(token: number): readonly Effect<Change, Outcome>[] {
    const writing = this.#writing;
    assert(writing?.token === token, `persisted(${token}) does not answer the write in progress`);
    this.#writing = undefined;
    for (const release of writing.held) release();
    return this.flush();
  }

  /** Ends an input: returns what is to be done now. */
  flush(): readonly Effect<Change, Outcome>[] {
    while (this.#writing === undefined && !this.#mustWrite && this.#held.length > 0)
      for (const release of this.#held.splice(0)) release();
    if (this.#writing === undefined && this.#mustWrite) {
      this.#writing = { token: ++this.#token, held: [] };
      this.#effects.push({ type: 'persist', token: this.#token, changes: this.#changes });
      this.#changes = [];
      this.#mustWrite = false;
    }
    if (!this.#mustWrite) for (const release of this.#held.splice(0)) this.#writing?.held.push(release);
    return this.#effects.splice(0);
  }
}

/**
 * Catches up a member that is behind. It learns the others' heights (positions in the sequence of decisions),
 * and asks one of them. It accepts a decision by the votes that come with it, no matter who sends it. Where
 * decisions are compacted there is a snapshot, which it accepts once more than a third of the voters that it
 * knows vouch for its hash: at least one of them is honest.
 */
import { raftEntriesMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import type { Decision, DecisionLog } from './decisions.ts';
import type { LogMessage } from './messages.ts';
import type { Outside } from './outside.ts';
import { isThird, isTwoThirds } from './quorum.ts';
import type { ValueId } from './value.ts';

/** Where this member is. */
export interface Progress {
  /** The height to be decided next. */
  readonly next: number;
  /** Who votes on it. */
  readonly voters: readonly MemberId[];
  /** The hash of the last snapshot. */
  readonly snapshotHash: ValueId | undefined;
  /** What each signature of a decision signs. */
  decidedBytes(height: number, round: number, value: ValueId): Uint8Array;
}
type CatchUpMessage = Extract<LogMessage, { type: 'ask' | 'decisions' | 'vouch' }>;
type Port = Pick<Outside, 'id' | 'hash' | 'send' | 'verify'>;

export class CatchUp {
  readonly #chain: DecisionLog;
  readonly #outside: Port;
  readonly #progress: Progress;
  readonly #bytesMax: number;
  readonly #decide: (decision: Decision) => void;
  /** The members that claim to be further, and were not asked since. */
  readonly #ahead = new Map<MemberId, number>();
  /** The member that was asked last, and the height that it claimed. */
  #asked = { whom: 0, height: 0 };
  #hasAsked = false;
  #hasAskedAll = false;
  readonly #answered = new Set<MemberId>();
  #learning: readonly Decision[] = [];
  /** Who sent `#learning`. */
  #source: MemberId = 0;
  #verifying = 0;
  readonly #vouched = new Map<MemberId, ValueId>();

  constructor(
    chain: DecisionLog,
    progress: Progress,
    bytesMax: number,
    outside: Port,
    decide: (decision: Decision) => void,
  ) {
    this.#chain = chain;
    this.#progress = progress;
    this.#bytesMax = bytesMax;
    this.#outside = outside;
    this.#decide = decide;
  }

  tick(): void {
    this.#hasAsked = this.#hasAskedAll = false;
    this.#answered.clear();
    this.#verifying = 0;
    for (const [whom, height] of this.#ahead) {
      if (height > this.#progress.next) {
        this.#ask(whom, height);
        return;
      }
      this.#ahead.delete(whom);
    }
  }
  /** `from` is about to decide this height. */
  heard(from: MemberId, height: number, round: number | undefined): void {
    const { next } = this.#progress;
    if (height > next) {
      this.#ahead.set(from, height);
      // A member that only votes on the next height has decided this one a moment ago, as we shall.
      if (round !== undefined && !this.#hasAsked) this.#ask(from, height);
    } else if (height < next && round !== undefined && !this.#answered.has(from)) {
      this.#answered.add(from);
      this.#outside.send([from], { type: 'status', height: next, round: 0 });
    }
  }
  #ask(whom: MemberId, height: number): void {
    this.#hasAsked = true;
    this.#ahead.delete(whom);
    this.#asked = { whom, height };
    this.#outside.send([whom], { type: 'ask', height: this.#progress.next });
  }

  step(from: MemberId, message: CatchUpMessage): void {
    if (message.type === 'ask') this.#answer(from, message.height);
    else if (message.type === 'vouch') this.#onVouch(from, message);
    else {
      this.#learning = message.decisions;
      this.#source = from;
      this.learn();
    }
  }
  #answer(to: MemberId, height: number): void {
    const { snapshot } = this.#chain;
    const { snapshotHash: hash, next } = this.#progress;
    const decisions: Decision[] = [];
    for (let at = height, bytes = 0; at < next && decisions.length < raftEntriesMax; at++) {
      const decision = this.#chain.at(at);
      bytes += decision?.value.length ?? 0;
      if (decision === undefined || (decisions.length > 0 && bytes > this.#bytesMax)) break;
      decisions.push(decision);
    }
    if (decisions.length > 0) this.#outside.send([to], { type: 'decisions', decisions });
    else if (height < next && snapshot !== undefined && hash !== undefined)
      this.#outside.send([to], { type: 'vouch', height: snapshot.height, hash });
  }

  /** Verifies decisions one after the other: each may change who votes on the next. */
  learn(): void {
    const { next, voters } = this.#progress;
    const decision = this.#learning.find(({ height }) => height === next);
    if (this.#verifying === next) return;
    if (decision === undefined) {
      // All decisions of the last message are applied.
      const { whom, height } = this.#asked;
      const isMore = this.#learning.length > 0 && height > next;
      this.#learning = [];
      if (isMore) this.#ask(whom, height);
      return;
    }
    const { round, value, signatures } = decision;
    const isKnown = signatures.every(({ by }) => voters.includes(by));
    if (!isKnown || !isTwoThirds(signatures.length, voters.length)) {
      this.#learning = [];
      return;
    }
    this.#verifying = next;
    const bytes = this.#progress.decidedBytes(next, round, this.#outside.hash(value));
    this.#outside.verify(
      signatures.map(one => ({ ...one, bytes })),
      () => {
        this.#verifying = 0;
        if (this.#progress.next === next) this.#decide(decision);
      },
      this.#source,
    );
  }

  #onVouch(from: MemberId, { height, hash }: Extract<LogMessage, { type: 'vouch' }>): void {
    const { next, voters } = this.#progress;
    if (height < next || !voters.includes(from)) return;
    this.#vouched.set(from, hash);
    if (this.believes(hash)) this.#outside.send([from], { type: 'fetch', hash });
    else if (!this.#hasAskedAll) {
      this.#hasAskedAll = true;
      const others = voters.filter(voter => voter !== from && voter !== this.#outside.id);
      this.#outside.send(others, { type: 'ask', height: next });
    }
  }
  /** Whether enough voters have vouched for a snapshot with this hash. */
  believes(hash: ValueId): boolean {
    const { voters } = this.#progress;
    const vouching = voters.filter(voter => this.#vouched.get(voter) === hash).length;
    return isThird(vouching, voters.length);
  }
  restored(): void {
    this.#vouched.clear();
  }
}

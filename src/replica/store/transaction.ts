/** What a program's function sees of a transaction. */
import { checkArgumentCount } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import type { Random } from '../../base/ports.ts';
import { prefixRange, type ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Storable, Value } from '../../crdt/value.ts';
import {
  barrierPhases,
  passBarrier,
  type BarrierPhase,
  type BarrierResult,
  type BarrierState,
} from './barrier.ts';
import {
  appEntries,
  appKey,
  appRange,
  checkedId,
  checkedName,
  decodeStored,
  encodeStored,
  systemPrefix,
} from './keys.ts';
import { earlierPositionOf, positionOf, type MessagePosition, type StoredMessage } from './message-id.ts';

/** What publishing a message, starting a saga or undoing its step needs. */
interface Origin {
  readonly epochId: string;
  readonly random: Random;
  /** The undo that is under way for the step from whose key `id` is made. */
  readonly undoOf?: ((id: string) => UndoAttempt | undefined) | undefined;
  /** The calls of steps that may have begun the transaction. */
  readonly callers?: readonly StepCaller[] | undefined;
}

/** The call of a saga's step that has begun a transaction. */
export interface StepCaller {
  readonly key: string;
  /** Undefined in its `run`. */
  readonly undo: UndoAttempt | undefined;
}

/** A call of a saga step's `undo`. */
export interface UndoAttempt {
  readonly key: string;
  readonly onceKey: string;
  /** It has given `once` an id that its `run` does not use. */
  hasOwnId: boolean;
}

/**
 * `once` would have skipped an undo because its `run` has used the id. No retry can help.
 * @internal
 */
export class UndoWithoutOwnId extends TypeError {
  constructor() {
    super(
      'an undo gave tx.once() only the id of its run; write tx.once(onceKey) && !tx.once(key), which is true if the run had its effect',
    );
  }
}

/** Stored for an id that is made from a step's key, if the undo has used it first. */
const undoMark = 1;
/** A mark is stored for good, so it names only the latest of very many runs that are under way. */
const markedRunsMax = 16;

/** The reads and buffered writes of one attempt at a transaction. */
export class StoreTransaction {
  readonly #origin: Origin | undefined;
  #open: ClientTransaction | undefined;
  #writes = 0;
  #published = 0;
  readonly #askedForRunOf = new Set<UndoAttempt>();

  private constructor(transaction: ClientTransaction, origin: Origin | undefined) {
    this.#open = transaction;
    this.#origin = origin;
  }
  /** @internal */
  static run<T>(transaction: ClientTransaction, run: (tx: StoreTransaction) => T, origin?: Origin): T {
    const tx = new StoreTransaction(transaction, origin);
    try {
      const value = run(tx);
      if (
        typeof value === 'object' &&
        value !== null &&
        'then' in value &&
        typeof value.then === 'function'
      ) {
        // Its next use of `tx` throws, and the error below already reports the cause.
        (value as PromiseLike<unknown>).then(undefined, () => undefined);
        throw new TypeError('the function of a transaction must be synchronous; it returned a promise');
      }
      if (tx.#askedForRunOf.values().some(undo => !undo.hasOwnId)) throw new UndoWithoutOwnId();
      return value;
    } finally {
      tx.#open = undefined;
    }
  }
  get #transaction(): ClientTransaction {
    if (this.#open === undefined)
      throw new TypeError('the transaction is over; use it only inside its function');
    return this.#open;
  }
  get #requiredOrigin(): Origin {
    assert(this.#origin !== undefined, 'a transaction that needs ids has an origin');
    return this.#origin;
  }

  /** `T` is not checked at run time. */
  get<T = Value>(key: string): NoInfer<T> | undefined {
    checkArgumentCount('tx.get(key)', arguments, 1);
    return decodeStored(this.#transaction.get(appKey(key))) as T | undefined;
  }
  /** The entries whose keys begin with `prefix`, ascending by key. */
  list<T = Value>(prefix = ''): Map<string, NoInfer<T>> {
    checkArgumentCount('tx.list(prefix)', arguments, 1);
    return appEntries(this.#transaction.range(appRange(prefix))) as Map<string, T>;
  }
  put<T = Value>(key: string, value: Storable<T>): void {
    checkArgumentCount('tx.put(key, value)', arguments, 2);
    this.#write(appKey(key), encodeStored(value));
  }
  delete(key: string): void {
    checkArgumentCount('tx.delete(key)', arguments, 1);
    this.#write(appKey(key), undefined);
  }
  #write(key: string, bytes: Uint8Array | undefined): void {
    this.#transaction.write(key, bytes);
    this.#writes++;
  }

  /** Puts a message into the outbox of `topic`, if and only if the transaction commits. */
  publish<T = Value>(topic: string, body: Storable<T>): void {
    checkArgumentCount('tx.publish(topic, body)', arguments, 2);
    const key = systemPrefix('outbox', checkedId(topic, 'a topic')) + this.uniqueId();
    const { epochId } = this.#requiredOrigin;
    const message: StoredMessage = {
      epochId,
      index: this.#published,
      body,
      isTerminated: true,
      isChained: true,
    };
    this.putSystem(key, message);
    this.#published++;
  }
  /**
   * True in the first committed transaction that asks with this id, and false ever after. The ids
   * of an outbox's messages may come in any order, and take room only while earlier ones are missing.
   */
  once(id: string): boolean {
    checkArgumentCount('tx.once(id)', arguments, 1);
    const position = positionOf(checkedName(id, 'an id'));
    if (position !== undefined) return this.#onceInStream(position);
    if (this.#wasMarkedEarlier(id)) return false;
    const undo = this.#origin?.undoOf?.(id);
    return undo === undefined ? this.#onceAlone(id) : this.#onceInUndo(id, undo);
  }
  /** A gap is the sequence numbers `(after, last]` below the mark, of which no message has been seen. */
  #onceInStream({ stream, sequence, previous }: MessagePosition): boolean {
    const gaps = `store/once-gap/${stream}`;
    const keyOf = (last: number): string => gaps + String(last).padStart(15, '0');
    const putGap = (after: number, last: number): void => {
      if (last > after) this.putSystem(keyOf(last), after);
    };
    const mark = Number(this.#getGuarded(`store/once/${stream}`) ?? 0);
    if (this.#raiseMark(stream, sequence)) {
      putGap(mark, previous ?? mark);
      return true;
    }
    const [key, stored] = this.#transaction.range({ ...prefixRange(gaps), from: keyOf(sequence) })[0] ?? [];
    const after = Number(decodeStored(stored) ?? Infinity);
    if (key === undefined || after >= sequence) return false;
    this.putSystem(key, undefined);
    putGap(after, previous ?? sequence - 1);
    putGap(sequence, Number(key.slice(gaps.length)));
    return true;
  }
  /** The mark of an id that a step's run may have used names that step's key, so that its undo can tell. */
  #onceAlone(id: string): boolean {
    const callers = this.#origin?.callers ?? [];
    const mark = this.#getGuarded(`store/once/${id}`);
    for (const { key, undo } of callers)
      if (undo !== undefined && [mark].flat().includes(key)) this.#askedForRunOf.add(undo);
      else if (undo !== undefined) undo.hasOwnId = true;
    if (mark !== undefined) return false;
    const runs = callers.flatMap(({ key, undo }) => (undo === undefined ? key : [])).slice(-markedRunsMax);
    this.putSystem(`store/once/${id}`, runs.length > 1 ? runs : (runs[0] ?? 0));
    return true;
  }
  /** What the high-water marks of earlier versions cover stays seen. They are never raised again. */
  #wasMarkedEarlier(id: string): boolean {
    const position = earlierPositionOf(id);
    if (position === undefined) return false;
    const mark = this.#getGuarded(`store/once/${position.stream}`);
    const floor = typeof mark === 'number' ? mark : this.getSystem(`store/once-floor/${position.stream}`);
    return position.sequence <= Number(floor ?? -1);
  }
  /** An undo may ask for its run's id to learn whether that ran, but needs an id of its own as well. */
  #onceInUndo(id: string, undo: UndoAttempt): boolean {
    const mark = this.#getGuarded(`store/once/${id}`);
    const isOwn = id.includes(undo.onceKey) || mark === undoMark || (mark === undefined && id !== undo.key);
    if (isOwn) undo.hasOwnId = true;
    else this.#askedForRunOf.add(undo);
    return mark === undefined && this.#raiseMark(id, isOwn ? undoMark : 0);
  }
  #raiseMark(stream: string, sequence: number): boolean {
    const key = `store/once/${stream}`;
    if (Number(this.#getGuarded(key) ?? -1) >= sequence) return false;
    this.putSystem(key, sequence);
    return true;
  }
  /** Records a call of try-confirm-cancel, and says whether to carry it out. */
  barrier(id: string, phase: BarrierPhase): BarrierResult {
    if (!barrierPhases.includes(phase))
      throw new TypeError(`a phase is one of ${barrierPhases.join(', ')}; got ${JSON.stringify(phase)}`);
    return this.passBarrier(`store/barrier/${checkedName(id, 'an id')}`, phase);
  }
  /** @internal */
  passBarrier(key: string, phase: BarrierPhase): BarrierResult {
    const before = (this.#getGuarded(key) ?? 'unknown') as BarrierState;
    const result = passBarrier(before, phase);
    if (result.state !== before) this.putSystem(key, result.state);
    return result;
  }
  #getGuarded(key: string): Value | undefined {
    if (this.#transaction.isolation === 'read-committed')
      throw new TypeError('once() and barrier() need serializable or snapshot isolation');
    return this.getSystem(key);
  }

  /** @internal */
  getSystem(key: string): Value | undefined {
    return decodeStored(this.#transaction.get(key));
  }
  /** @internal */
  putSystem(key: string, value: Value | undefined): void {
    this.#write(key, value === undefined ? undefined : encodeStored(value));
  }
  /** @internal */
  uniqueId(): string {
    const { random } = this.#requiredOrigin;
    return [0, 1, 2]
      .map(() =>
        random
          .below(2 ** 32)
          .toString(16)
          .padStart(8, '0'),
      )
      .join('');
  }
  /** @internal */
  get logTimeMs(): number {
    return this.#transaction.nowMs;
  }
  /** @internal */
  get writes(): number {
    return this.#writes;
  }
}

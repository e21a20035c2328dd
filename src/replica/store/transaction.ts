/** What a program's function sees of a transaction. */
import { assert } from '../../base/assert.ts';
import type { Random } from '../../base/ports.ts';
import type { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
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
import { positionOf, type MessagePosition, type StoredMessage } from './message-id.ts';

/** What publishing a message or starting a saga needs. */
interface Origin {
  readonly epochId: string;
  readonly random: Random;
}

/** The reads and buffered writes of one attempt at a transaction. */
export class StoreTransaction {
  readonly #origin: Origin | undefined;
  #open: ClientTransaction | undefined;
  #writes = 0;
  #published = 0;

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
    return decodeStored(this.#transaction.get(appKey(key))) as T | undefined;
  }
  /** The entries whose keys begin with `prefix`, ascending by key. */
  list<T = Value>(prefix = ''): Map<string, NoInfer<T>> {
    return appEntries(this.#transaction.range(appRange(prefix))) as Map<string, T>;
  }
  put<T = Value>(key: string, value: Storable<T>): void {
    this.#write(appKey(key), encodeStored(value));
  }
  delete(key: string): void {
    this.#write(appKey(key), undefined);
  }
  #write(key: string, bytes: Uint8Array | undefined): void {
    this.#transaction.write(key, bytes);
    this.#writes++;
  }

  /** Puts a message into the outbox of `topic`, if and only if the transaction commits. */
  publish<T = Value>(topic: string, body: Storable<T>): void {
    const key = systemPrefix('outbox', checkedId(topic, 'a topic')) + this.uniqueId();
    const { epochId } = this.#requiredOrigin;
    const message: StoredMessage = { epochId, index: this.#published, body };
    this.putSystem(key, message);
    this.#published++;
  }
  /**
   * True in the first committed transaction that asks with this id, and false ever after. The ids
   * of an outbox's messages must come in their order, and then take no room one by one.
   */
  once(id: string): boolean {
    const position = positionOf(checkedName(id, 'an id'));
    return position.isDerived
      ? this.#onceDerived(id, position)
      : this.#raiseMark(position.stream, position.sequence);
  }
  /**
   * Earlier versions keep one high-water mark for ids that differ only in their last number. What
   * they have marked stays seen. We raise that mark for them too, as a string, which they read alike.
   */
  #onceDerived(id: string, { stream, sequence }: MessagePosition): boolean {
    const [sharedKey, floorKey] = [`store/once/${stream}`, `store/once-floor/${stream}`];
    const shared = this.#getGuarded(sharedKey);
    const floor = typeof shared === 'number' ? shared : Number(this.getSystem(floorKey) ?? -1);
    if (sequence <= floor || !this.#raiseMark(id, 0)) return false;
    if (typeof shared === 'number') this.putSystem(floorKey, floor);
    if (sequence > Number(shared ?? -1)) this.putSystem(sharedKey, String(sequence));
    return true;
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

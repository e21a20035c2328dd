/** What a program's function sees of a transaction. */
import type { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import { appEntries, appKey, appRange, decodeStored, encodeStored } from './keys.ts';

export class StoreTransaction {
  #open: ClientTransaction | undefined;

  private constructor(transaction: ClientTransaction) {
    this.#open = transaction;
  }
  /** @internal */
  static run<T>(transaction: ClientTransaction, run: (tx: StoreTransaction) => T): T {
    const tx = new StoreTransaction(transaction);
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

  get(key: string): Value | undefined {
    return decodeStored(this.#transaction.get(appKey(key)));
  }
  /** The entries whose keys begin with `prefix`, ascending by key. */
  list(prefix = ''): Map<string, Value> {
    return appEntries(this.#transaction.range(appRange(prefix)));
  }
  put(key: string, value: Value): void {
    this.#transaction.write(appKey(key), encodeStored(value));
  }
  delete(key: string): void {
    this.#transaction.write(appKey(key), undefined);
  }
}

/** Concurrency control on one machine, over lists that transactions read and append to. Rules: README.md. */

/** An operation that must `wait` has had no effect, and is tried again later. */
export type Scheduled =
  | { readonly type: 'done'; readonly list?: readonly number[] }
  | { readonly type: 'wait'; readonly holders: readonly string[] }
  | {
      readonly type: 'abort';
      readonly reason: 'deadlock' | 'write-conflict' | 'dangerous-structure';
      /** The other transactions that caused it. */
      readonly others: readonly string[];
    };

/** A transaction begins with its first operation, and ends with `commit` or when it is aborted. */
export interface Scheduler {
  read(transaction: string, key: string): Scheduled;
  append(transaction: string, key: string, element: number): Scheduled;
  commit(transaction: string): Scheduled;
}

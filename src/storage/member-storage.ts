/** What a platform gives a cluster member: a `Store` that nobody else has open. */
import type { Store } from './store.ts';

export interface MemberStorage {
  /** For error messages. */
  readonly location: string;
  readonly store: Pick<Store, 'load' | 'commit'>;
  /**
   * Counts commits outside a database that can lose its latest ones without an error. The count is
   * never ahead of what the database has made durable.
   */
  readonly witness?: {
    /** When the storage was opened. */
    readonly commits: number;
    write(commits: number): Promise<void>;
  };
  /** The structured clones that version 1.0 stored in the same database. */
  readonly legacy: {
    /** In the order of the keys. */
    read(): Promise<[key: string, value: unknown][]>;
    clear(): Promise<void>;
  };
  close(): Promise<void>;
}

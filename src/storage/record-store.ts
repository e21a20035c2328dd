/** The port for the durable state of a cluster member: structured-cloneable values by key, with one owner. */
export interface RecordStore {
  /** What it held when it was opened, in the order of the keys. */
  readonly initial: Map<string, unknown>;
  /** One atomic transaction. Resolves once it would survive a power cut. */
  write(key: string, value: unknown, deleted?: readonly string[]): Promise<void>;
  close(): Promise<void>;
}

/** What a member must not forget: what it accepted, and which numbers it may have used. */
import type { Acceptance } from './acceptor.ts';

/** One write to a CASPaxos member's storage. Pinned: stored by field name. */
export type RegisterChange =
  | { readonly type: 'register'; readonly key: string; readonly state: Acceptance }
  /** No round and no question above this has a number that was ever used. */
  | { readonly type: 'reserved'; readonly upTo: number };

/** What a CASPaxos member reads from its storage when it starts. Pinned: stored by field name. */
export interface StoredRegisters {
  readonly registers: ReadonlyMap<string, Acceptance>;
  readonly reserved: number;
}

/** Registers in memory: a disk for tests, and for those who keep nothing. */
export class MemoryRegisters implements StoredRegisters {
  readonly registers = new Map<string, Acceptance>();
  reserved = 0;

  change(change: RegisterChange): void {
    if (change.type === 'reserved') this.reserved = change.upTo;
    else this.registers.set(change.key, change.state);
  }
}

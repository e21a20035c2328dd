/**
 * The port behind which mailboxes are stored: in a folder (folder.ts) or in PostgreSQL (postgres.ts). A store
 * knows no rule of the protocol. It runs the caller's decision on a mailbox's list of parts, as one step.
 */
import { createHash, createHmac } from 'node:crypto';
import { chargesOf } from '../../src/services/mailbox/admission.ts';
import { partIdOf, type Part, type Refusal } from '../../src/services/mailbox/messages.ts';
import type { StoreSettings } from '../server.ts';
import type { RoomNeeded } from './eviction.ts';

export const hashing = { sha256: (bytes: Uint8Array) => createHash('sha256').update(bytes).digest() };

/** Both stores hold these fields, as docs/protocols/mailbox.md describes. */
export interface StoredPart extends Part {
  /** Its index in the order of arrival. */
  readonly number: number;
  /** A keyed hash of the address that it came from, for that address's quota. */
  readonly payer: string;
}
export type ListedPart = StoredPart & { readonly bytes?: Uint8Array };
export type WholePart = StoredPart & { readonly bytes: Uint8Array };

/** What a put is judged by. Bytes are as the limits count them. */
export interface PutContext {
  /** Oldest first. */
  readonly parts: readonly StoredPart[];
  readonly payer: string;
  readonly payerBytes: number;
  readonly hostBytes: number;
}
export interface Change {
  /** It may be listed already, and is then written again. */
  readonly add: WholePart;
  /** Elements of `PutContext.parts`. */
  readonly drops: readonly StoredPart[];
  /** The payer's quota. If another process has used its room meanwhile, the change is decided again. */
  readonly payerBytesMax?: number;
}
/** Pure: a store may call it more than once. */
export type Decide = (context: PutContext) => Change | Refusal;
/** Returns those of `parts` whose bytes are wanted. */
export type Choose = (parts: readonly StoredPart[]) => readonly StoredPart[] | Refusal;
/** Receives the error of a mailbox that is skipped. */
export type OnUnreadable = (error: unknown) => void;

export interface SweepRule {
  /** A mailbox that was last visited before this is idle. */
  readonly idleBeforeMs: number;
  /** All idle mailboxes are deleted. Otherwise only those without parts are. */
  readonly expires: boolean;
}

/** What serving requests needs. A method rejects if the disk or the database fails. */
export interface MailboxStore {
  /** The size of all mailboxes, as the limits count it. Other processes' changes show with a delay. */
  readonly usedBytes: number;
  /** Runs in turn with the mailbox's other changes. The change is durable when it resolves with undefined. */
  change(name: string, address: string, decide: Decide): Promise<Refusal | undefined>;
  /** All parts, oldest first. A damaged one is deleted. `visitMs`: it counts as a visit at that time. */
  read(name: string, choose: Choose, visitMs?: number): Promise<readonly ListedPart[] | Refusal>;
  /** Notes that the mailbox holds a recovery code's pointer, if it exists. */
  markPointer(name: string): Promise<void>;
  /**
   * Deletes the mailboxes that `chooseEvicted` names. Resolves with how many, or with undefined if they cannot make
   * the room. After any number, 0 too, the put is worth another try.
   */
  evict(needed: RoomNeeded): Promise<number | undefined>;
  /** Deletes what the rule says, and counts the quotas again. Blocks stay. */
  sweep(rule: SweepRule, onUnreadable: OnUnreadable): Promise<void>;
  /** Rejects if a part could not be stored now. */
  probe(): Promise<void>;
  close(): Promise<void>;
}

export interface MailboxEntry<P extends StoredPart = StoredPart> {
  readonly name: string;
  readonly visitedMs: number;
  /** It then has no parts. */
  readonly isBlocked: boolean;
  readonly isPointer: boolean;
  readonly parts: readonly P[];
}

/** A step in the copy of a mailbox. `parts` follow those of its earlier pages, of which `drops` are deleted. */
export interface MailboxPage extends MailboxEntry<WholePart> {
  readonly drops: readonly StoredPart[];
}

/** All that a store holds beside its mailboxes. In a folder each is a file. */
export const settingKeys = ['salt', 'push-keys.json'] as const;
export type SettingKey = (typeof settingKeys)[number];

/** A store with what the other processes, push and `peerloom mailboxes` need. */
export interface DurableStore extends MailboxStore, StoreSettings {
  /** Markers show processes whether they share this store (nats/folder-check.ts). They expire after an hour. */
  leaveMarker(id: string): Promise<void>;
  hasMarker(id: string): Promise<boolean>;
  setting(key: SettingKey): Promise<Uint8Array | undefined>;
  /** Every mailbox and block, in any order. */
  scan(onUnreadable: OnUnreadable): AsyncIterable<MailboxEntry>;
  /** Deletes the mailbox, and refuses its name from now on. Resolves with the parts that it had. */
  block(name: string): Promise<readonly StoredPart[]>;
  /** Fills a store that has no mailbox. No server can open the result of a call that has not finished. */
  fill(settings: ReadonlyMap<SettingKey, Uint8Array>, pages: AsyncIterable<MailboxPage>): Promise<void>;
}

/** The database has refused a statement, or cannot be reached. `code`: an SQLSTATE, the system's, or a few words. */
export class DatabaseFailure extends Error {
  override readonly name = 'DatabaseFailure';
  readonly code: string;

  constructor(message: string, code: string, cause?: unknown) {
    super(message, { cause });
    this.code = code;
  }
}

export const notEmptyMessage = 'it has mailboxes already. Name a new folder, or an empty database.';

export const payerOf = (salt: Uint8Array, address: string): string =>
  createHmac('sha256', salt).update(address).digest('hex').slice(0, 12);

export const isIntact = ({ id, owner }: Part, bytes: Uint8Array): boolean =>
  partIdOf(hashing, owner, bytes) === id;

export function partsAfter(parts: readonly StoredPart[], { add, drops }: Change): StoredPart[] {
  const kept = parts.filter(part => !drops.includes(part));
  return kept.some(({ id }) => id === add.id) ? kept : [...kept, add];
}

/** Bytes as the limits count them, by payer. */
export class Charges {
  readonly byPayer = new Map<string, number>();
  total = 0;

  /** Counts the change of one mailbox's list. */
  move(before: readonly StoredPart[], after: readonly StoredPart[]): this {
    for (const [{ payer }, bytes] of chargesOf(before)) this.#add(payer, -bytes);
    for (const [{ payer }, bytes] of chargesOf(after)) this.#add(payer, bytes);
    return this;
  }
  of(payer: string): number {
    return this.byPayer.get(payer) ?? 0;
  }
  #add(payer: string, bytes: number): void {
    const sum = this.of(payer) + bytes;
    if (sum === 0) this.byPayer.delete(payer);
    else this.byPayer.set(payer, sum);
    this.total += bytes;
  }
}

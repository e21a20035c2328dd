/**
 * A store on a medium without transactions: a folder, or the simulator's memory. It orders a mailbox's puts
 * within this process only, and counts the quotas in memory.
 */
import type { Refusal } from '../../src/services/mailbox/messages.ts';
import {
  Charges,
  partsAfter,
  payerOf,
  type Choose,
  type Decide,
  type ListedPart,
  type MailboxStore,
  type OnUnreadable,
  type StoredPart,
} from './store.ts';
import { Turns } from './turns.ts';

/** How often a read lists the mailbox again because a part has gone while it was being read. */
const relistsMax = 3;

export abstract class SerialStore implements MailboxStore {
  protected abstract readonly salt: Uint8Array;
  /** By mailbox. */
  readonly #turns = new Turns();
  /** As of the last sweep, with this process's puts since. */
  #used = new Charges();
  /** Puts wait for it, since the quotas are unknown until then. It never rejects. */
  #firstSweep: Promise<unknown> | undefined;
  #isClosed = false;

  /** Oldest first. */
  abstract list(name: string): Promise<StoredPart[] | 'blocked'>;
  /** Undefined if the part is gone. */
  abstract bytesOf(name: string, part: StoredPart): Promise<Uint8Array | undefined>;
  /** Resolves once the part would survive a power cut. */
  abstract add(name: string, part: StoredPart, bytes: Uint8Array): Promise<void>;
  abstract drop(name: string, parts: readonly StoredPart[]): Promise<void>;
  abstract visit(name: string, wallMs: number): Promise<void>;
  /** Deletes the mailboxes that were last visited before `expiredMs`, and lists the parts of each other. */
  protected abstract expire(
    expiredMs: number,
    onUnreadable: OnUnreadable,
  ): AsyncIterable<readonly StoredPart[]> | Iterable<readonly StoredPart[]>;
  abstract probe(): Promise<void>;

  get usedBytes(): number {
    return this.#used.total;
  }

  change(name: string, address: string, decide: Decide): Promise<Refusal | undefined> {
    return this.#turns.run(name, () => this.#put(name, address, decide));
  }

  async #put(name: string, address: string, decide: Decide): Promise<Refusal | undefined> {
    await this.#firstSweep;
    const payer = payerOf(this.salt, address);
    const parts = await this.list(name);
    if (parts === 'blocked') return parts;
    const used = this.#used;
    const change = decide({ parts, payer, payerBytes: used.of(payer), hostBytes: used.total });
    if (typeof change === 'string') return change;
    const { bytes, ...part } = change.add;
    const after = partsAfter(parts, change);
    // Counted before the disk is asked, so that puts into other mailboxes see it.
    used.move(parts, after);
    try {
      await this.add(name, part, bytes);
    } catch (error) {
      used.move(after, parts);
      throw error;
    }
    await this.drop(name, change.drops);
    return undefined;
  }

  async read(name: string, choose: Choose, visitMs?: number): Promise<readonly ListedPart[] | Refusal> {
    for (let relists = 0; ; relists++) {
      const listed = await this.list(name);
      if (listed === 'blocked') return listed;
      const chosen = choose(listed);
      if (typeof chosen === 'string') return chosen;
      const wanted = new Set(chosen);
      const parts: ListedPart[] = [];
      for (const part of listed) {
        const bytes = wanted.has(part) ? await this.bytesOf(name, part) : undefined;
        if (bytes !== undefined) parts.push({ ...part, bytes });
        else if (!wanted.has(part)) parts.push(part);
      }
      // Its replacement is missing from this list, which would look complete without those batches.
      if (parts.length < listed.length && relists < relistsMax) continue;
      if (visitMs !== undefined && listed.length > 0) await this.visit(name, visitMs);
      return parts;
    }
  }

  sweep(expiredMs: number, onUnreadable: OnUnreadable): Promise<void> {
    const count = async (): Promise<void> => {
      const used = new Charges();
      for await (const parts of this.expire(expiredMs, onUnreadable)) {
        if (this.#isClosed) return;
        used.move([], parts);
      }
      this.#used = used;
    };
    const counting = count();
    this.#firstSweep ??= Promise.allSettled([counting]);
    return counting;
  }

  /** Ends the first sweep, which would otherwise go on deleting after the server has stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#firstSweep;
  }
}

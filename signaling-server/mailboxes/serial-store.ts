/**
 * A store on a medium without transactions: a folder, or the simulator's memory. It orders a mailbox's puts
 * within this process only, and counts the quotas in memory.
 */
import type { Refusal } from '../../src/services/mailbox/messages.ts';
import { chooseEvicted, type IdleMailbox, type RoomNeeded } from './eviction.ts';
import {
  Charges,
  partsAfter,
  payerOf,
  type Choose,
  type Decide,
  type ListedPart,
  type MailboxEntry,
  type MailboxStore,
  type OnUnreadable,
  type StoredPart,
  type SweepRule,
} from './store.ts';
import { Turns } from './turns.ts';

/** How often a read lists the mailbox again because a part has gone while it was being read. */
const relistsMax = 3;

/** The turn of sweeps and evictions, which would otherwise count a deletion twice or never. */
const upkeep = 'upkeep';

interface Idle extends IdleMailbox, Pick<MailboxEntry, 'visitedMs' | 'isPointer'> {
  /** Undefined if it has several. */
  readonly payer: string | undefined;
}

function idleOf({ name, visitedMs, isPointer, parts }: MailboxEntry): Idle {
  const { total, byPayer } = new Charges().move([], parts);
  const [payer] = byPayer.keys();
  const isSole = parts.every(part => part.payer === payer);
  return { name, visitedMs, isPointer, bytes: total, payer: isSole ? payer : undefined };
}

export abstract class SerialStore implements MailboxStore {
  protected abstract readonly salt: Uint8Array;
  /** By mailbox, and `upkeep`. */
  readonly #turns = new Turns();
  /** As of the last sweep, with this process's puts since. */
  #used = new Charges();
  /** As of the last sweep, in the order of eviction. Searching the medium would take seconds for each put. */
  #idle: readonly Idle[] = [];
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
  abstract markPointer(name: string): Promise<void>;
  /** Undefined if it is gone or blocked. */
  protected abstract entryOf(name: string): Promise<MailboxEntry | undefined>;
  /** Every mailbox that is not blocked, for a sweep. */
  protected abstract entries(
    onUnreadable: OnUnreadable,
  ): AsyncIterable<MailboxEntry> | Iterable<MailboxEntry>;
  /** A part that has arrived since the entry was read stays. */
  protected abstract delete(entry: MailboxEntry): Promise<void>;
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

  evict(needed: RoomNeeded): Promise<number | undefined> {
    return this.#turns.run(upkeep, async () => {
      const used = { payerBytes: this.#used.of(needed.payer), hostBytes: this.#used.total };
      const chosen = await chooseEvicted(needed, used, payer =>
        this.#idle.filter(idle => payer === undefined || idle.payer === payer),
      );
      if (chosen === undefined) return undefined;
      for (const idle of chosen) {
        if ((await this.#unlessChanged(idle)) !== undefined) continue;
        // It was visited, or another process has made room. The next sweep reports what cannot be read.
        await this.#count({ idleBeforeMs: needed.idleBeforeMs, expires: false }, () => undefined);
        return 0;
      }
      let count = 0;
      for (const idle of chosen) if (await this.#turns.run(idle.name, () => this.#evictOne(idle))) count++;
      const gone = new Set(chosen);
      this.#idle = this.#idle.filter(idle => !gone.has(idle));
      return count;
    });
  }

  async #unlessChanged({ name, visitedMs }: Idle): Promise<MailboxEntry | undefined> {
    const entry = await this.entryOf(name);
    return entry?.visitedMs === visitedMs ? entry : undefined;
  }

  async #evictOne(idle: Idle): Promise<boolean> {
    const entry = await this.#unlessChanged(idle);
    if (entry === undefined) return false;
    await this.delete(entry);
    this.#used.move(entry.parts, []);
    return true;
  }

  sweep(rule: SweepRule, onUnreadable: OnUnreadable): Promise<void> {
    const counting = this.#turns.run(upkeep, () => this.#count(rule, onUnreadable));
    this.#firstSweep ??= Promise.allSettled([counting]);
    return counting;
  }

  async #count({ idleBeforeMs, expires }: SweepRule, onUnreadable: OnUnreadable): Promise<void> {
    const used = new Charges();
    const idle: Idle[] = [];
    for await (const entry of this.entries(onUnreadable)) {
      if (this.#isClosed) return;
      const isIdle = entry.visitedMs < idleBeforeMs;
      if (isIdle && (expires || entry.parts.length === 0)) {
        await this.delete(entry).catch(onUnreadable);
        continue;
      }
      used.move([], entry.parts);
      if (isIdle) idle.push(idleOf(entry));
    }
    this.#used = used;
    this.#idle = idle.sort((a, b) => Number(a.isPointer) - Number(b.isPointer) || a.visitedMs - b.visitedMs);
  }

  /** Ends the first sweep, which would otherwise go on deleting after the server has stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#firstSweep;
  }
}

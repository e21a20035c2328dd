/**
 * Leaves the current locks in the mailboxes of earlier keys, and withdraws this device's other parts
 * there (MAIL10). Doing that once is not enough: the host may lose a mailbox at any time, and a device
 * that lacks the lock would then fill it again, for a removed member to read.
 */
import { mailboxLockBytesMax } from '../base/limits.ts';
import { mailboxKeysOf, type MailboxKeys } from './keys.ts';
import { failureOf, isFull, openPart, putPart } from './parts.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import { FileParts } from './file-parts.ts';
import type { Part } from './messages.ts';

export interface EarlierKey {
  readonly storageKey: Uint8Array;
  /** The most needed first; those that do not fit are left out. */
  readonly records: readonly Uint8Array[];
  /** Somebody may still come with this key, so the lock is left even in an empty mailbox. */
  readonly isExpected: boolean;
  /** Another admin may have left a lock there that this device does not know (LOCK28). */
  readonly mayHaveRivals: boolean;
}

/** Set once this device's changes may leave the earlier mailboxes (MAIL20). */
export interface Withdrawal {
  /** The parts of attached files that the new mailbox still lacks. */
  readonly keptFiles: ReadonlySet<string>;
}

/** What a lock part needs beside its batches, with room for their clocks. */
const lockOverheadBytes = 4096;

export class Handover {
  /** `refused`: a mailbox has no room for the lock. */
  state: 'pending' | 'done' | 'refused' = 'pending';
  readonly #ports: MailboxPorts;
  /** The mailboxes into which this opening has put the lock, which also postpones their expiry. */
  readonly #refreshed = new Set<string>();
  /** The mailboxes that hold changes which only their absent uploaders can withdraw. */
  readonly #withLeftovers = new Set<string>();
  /** The mailboxes in which this device still has changes or files. */
  readonly #withOwn = new Set<string>();
  /** The mailboxes that are known to hold no file of this device. */
  readonly #withoutFiles = new Set<string>();
  readonly #readLocks = new Set<string>();
  /** Each mailbox has been searched for files that an earlier opening had to keep. */
  #hasWithdrawn = false;

  constructor(ports: MailboxPorts) {
    this.#ports = ports;
  }

  get isFinished(): boolean {
    return this.state === 'done' && this.#hasWithdrawn && !this.keepsOwn;
  }

  get keepsOwn(): boolean {
    return this.#withOwn.size > 0;
  }

  get hasLeftovers(): boolean {
    return this.#withLeftovers.size > 0;
  }

  /**
   * `earlier`: the latest first. Unless `checksAll`, one mailbox stands for all once they have the lock:
   * a host that loses its folder loses them together.
   */
  *run(earlier: readonly EarlierKey[], checksAll: boolean, withdrawal?: Withdrawal): Steps<void> {
    if (this.state === 'done' && !checksAll && (withdrawal === undefined || this.isFinished)) {
      const sample = earlier.find(({ isExpected }) => isExpected);
      if (sample === undefined || (yield* this.#leaveIn(sample, withdrawal)) === 'unchanged') return;
    }
    let isRefused = false;
    for (const key of earlier) {
      const outcome = yield* this.#leaveIn(key, withdrawal);
      if (outcome === 'unchanged' || outcome === 'stored') continue;
      isRefused = isFull(outcome) || outcome === 'too-large';
      this.state = isRefused ? 'refused' : 'pending';
      if (!isRefused) return;
    }
    if (!isRefused) this.state = 'done';
    this.#hasWithdrawn ||= withdrawal !== undefined;
  }

  *#hearLocks(keys: MailboxKeys, parts: readonly Part[]): Steps<void> {
    const known = parts.flatMap(({ id, isLock }) => (isLock && !this.#readLocks.has(id) ? [] : id));
    if (known.length === parts.length) return;
    const reply = yield* wait(
      this.#ports.request({ type: 'fetch', token: keys.token, isVisit: false, wantsBytes: true, known }),
    );
    const records: Uint8Array[] = [];
    for (const { id, owner, isLock, bytes } of reply.type === 'parts' ? reply.parts : []) {
      if (bytes === undefined || !isLock) continue;
      this.#readLocks.add(id);
      records.push(...(yield* openPart(this.#ports, keys, owner, bytes)).batches);
    }
    if (records.length > 0) yield* wait(this.#ports.hearLocks(records));
  }

  *#leaveIn(
    { storageKey, records, isExpected, mayHaveRivals }: EarlierKey,
    withdrawal: Withdrawal | undefined,
  ): Steps<MailboxFailure | 'unchanged' | 'stored'> {
    const ports = this.#ports;
    const keys = mailboxKeysOf(ports.crypto, storageKey);
    const { name, token } = keys;
    const reply = yield* wait(
      ports.request({ type: 'fetch', token, isVisit: false, wantsBytes: false, known: [] }),
    );
    if (reply.type !== 'parts') return failureOf(reply);
    if (mayHaveRivals) yield* this.#hearLocks(keys, reply.parts);
    const data = reply.parts.filter(({ isLock }) => !isLock);
    this.#withLeftovers.delete(name);
    if (data.length === 0 && !isExpected && !this.#withOwn.has(name)) return 'unchanged';
    const { owner } = yield* wait(ports.uploadKey(name));
    if (data.some(part => part.owner !== owner)) this.#withLeftovers.add(name);
    const own = reply.parts.filter(part => part.owner === owner);
    const hasChanges = own.some(({ isLock }) => !isLock);
    if (hasChanges) this.#withOwn.add(name);
    const hasLock =
      own.some(({ isLock }) => isLock) && (this.#refreshed.has(name) || !(isExpected || hasChanges));
    const isDue = !hasLock || (hasChanges && withdrawal !== undefined);
    const replaces = withdrawal === undefined ? [] : own.map(({ id }) => id);
    // Files go first: the changes that are left show a later opening that this mailbox is not finished.
    const failure =
      (withdrawal && (yield* this.#withdrawFiles(keys, withdrawal))) ??
      (isDue ? yield* this.#putLock(keys, records, replaces) : undefined);
    if (failure !== undefined) return failure;
    if (withdrawal !== undefined && this.#withoutFiles.has(name)) this.#withOwn.delete(name);
    return isDue ? 'stored' : 'unchanged';
  }

  *#withdrawFiles(keys: MailboxKeys, { keptFiles }: Withdrawal): Steps<MailboxFailure | undefined> {
    if (this.#withoutFiles.has(keys.name)) return undefined;
    const files = new FileParts(this.#ports, keys);
    const failure = yield* files.withdraw(keptFiles);
    if (failure !== undefined || [...keptFiles].some(id => files.listed.has(id)))
      this.#withOwn.add(keys.name);
    else this.#withoutFiles.add(keys.name);
    return failure;
  }

  *#putLock(
    keys: MailboxKeys,
    records: readonly Uint8Array[],
    replaces: readonly string[],
  ): Steps<MailboxFailure | undefined> {
    let left = mailboxLockBytesMax - lockOverheadBytes;
    const fitting = records.filter(({ length }) => (left -= length) >= 0).map(bytes => ({ bytes, runs: [] }));
    const put = yield* putPart(this.#ports, keys, fitting, { isLock: true, replaces, seenLocks: [] });
    if (typeof put === 'string') return put;
    this.#refreshed.add(keys.name);
    this.#readLocks.add(put.id);
    return undefined;
  }
}

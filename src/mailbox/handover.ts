/**
 * Leaves the current locks in the mailboxes of earlier keys, and withdraws this device's other parts
 * there (MAIL10). Doing that once is not enough: the host may lose a mailbox at any time, and a device
 * that lacks the lock would then fill it again, for a removed member to read.
 */
import { mailboxLockBytesMax } from '../base/limits.ts';
import type { Batch } from '../sync/batch.ts';
import { mailboxKeysOf, type MailboxKeys } from './keys.ts';
import { failureOf, isFull, openPart, putPart } from './parts.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import { FileParts } from './file-parts.ts';
import type { Part } from './messages.ts';

export interface EarlierKey {
  readonly storageKey: Uint8Array;
  /** The most needed first; those that do not fit are left out. */
  readonly records: readonly Batch[];
  /** Somebody may still come with this key, so the lock is left even in an empty mailbox. */
  readonly isExpected: boolean;
  /** Another admin may have left a lock there that this device does not know (LOCK28). */
  readonly mayHaveRivals: boolean;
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
  readonly #readLocks = new Set<string>();

  constructor(ports: MailboxPorts) {
    this.#ports = ports;
  }

  get hasLeftovers(): boolean {
    return this.#withLeftovers.size > 0;
  }

  /**
   * `earlier`: the latest first. Unless `checksAll`, one mailbox stands for all once they have the lock:
   * a host that loses its folder loses them together.
   */
  *run(earlier: readonly EarlierKey[], checksAll: boolean): Steps<void> {
    if (this.state === 'done' && !checksAll) {
      const sample = earlier.find(({ isExpected }) => isExpected);
      if (sample === undefined || (yield* this.#leaveIn(sample)) === 'unchanged') return;
    }
    let isRefused = false;
    for (const key of earlier) {
      const outcome = yield* this.#leaveIn(key);
      if (outcome === 'unchanged' || outcome === 'stored') continue;
      isRefused = isFull(outcome) || outcome === 'too-large';
      this.state = isRefused ? 'refused' : 'pending';
      if (!isRefused) return;
    }
    if (!isRefused) this.state = 'done';
  }

  *#hearLocks(keys: MailboxKeys, parts: readonly Part[]): Steps<void> {
    const known = parts.flatMap(({ id, isLock }) => (isLock && !this.#readLocks.has(id) ? [] : id));
    if (known.length === parts.length) return;
    const reply = yield* wait(
      this.#ports.request({ type: 'fetch', token: keys.token, isVisit: false, wantsBytes: true, known }),
    );
    for (const { id, owner, isLock, bytes } of reply.type === 'parts' ? reply.parts : []) {
      if (bytes === undefined || !isLock) continue;
      this.#readLocks.add(id);
      yield* wait(this.#ports.hearLocks((yield* openPart(this.#ports, keys, owner, bytes)).batches));
    }
  }

  *#leaveIn({
    storageKey,
    records,
    isExpected,
    mayHaveRivals,
  }: EarlierKey): Steps<MailboxFailure | 'unchanged' | 'stored'> {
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
    if (data.length === 0 && !isExpected) return 'unchanged';
    const { owner } = yield* wait(ports.uploadKey(name));
    if (data.some(part => part.owner !== owner)) this.#withLeftovers.add(name);
    const own = reply.parts.filter(part => part.owner === owner);
    const isThere = own.length > 0 && own.every(({ isLock }) => isLock);
    if (isThere && (this.#refreshed.has(name) || !isExpected)) return 'unchanged';
    const failure = isThere ? undefined : yield* new FileParts(ports, keys).withdraw();
    if (failure !== undefined) return failure;
    let left = mailboxLockBytesMax - lockOverheadBytes;
    const fitting = records.filter(({ bytes }) => (left -= bytes.length) >= 0);
    const put = yield* putPart(ports, keys, fitting, {
      isLock: true,
      replaces: own.map(({ id }) => id),
      seenLocks: [],
    });
    if (typeof put === 'string') return put;
    this.#refreshed.add(name);
    this.#readLocks.add(put.id);
    return 'stored';
  }
}

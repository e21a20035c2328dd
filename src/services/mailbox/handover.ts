/**
 * Uploads the current access lists to the mailboxes of earlier keys, and deletes their other parts (MAIL10,
 * MAIL30). Each key of a space has its own mailbox, so that is where an absent member looks
 * after a key rotation. Doing that once is not enough: the host may lose a mailbox at any time, and a device
 * that lacks the access list would then fill it again, for a removed member to read.
 *
 * Doing it at each opening costs a request and an upload for every key rotation ever made. So the device
 * records where it has finished, renews each of those in time, and otherwise checks a sample: a host loses
 * its mailboxes together.
 */
import { mailboxAccessBytesMax } from '../../base/limits.ts';
import { deleteParts } from './emptying.ts';
import { mailboxKeysOf, type MailboxKeys } from './keys.ts';
import { failureOf, isFull, openPart, putPart } from './parts.ts';
import { wait, type Later, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import { FileParts } from './file-parts.ts';
import type { Part } from './messages.ts';
import type { Clock, Random } from '../../base/ports.ts';
import { toHex, utf8 } from '../../base/bytes.ts';

export interface EarlierKey {
  readonly storageKey: Uint8Array;
  /** The most needed first; those that do not fit are left out. */
  readonly records: readonly Uint8Array[];
  /** Somebody may still come with this key, so the access list is uploaded even to an empty mailbox. */
  readonly isExpected: boolean;
  /** Another admin may have uploaded an access list there that this device does not know (LOCK28). */
  readonly mayHaveRivals: boolean;
}

/** Set once this device's changes may be deleted from the earlier mailboxes (MAIL20). */
export interface Withdrawal {
  /** The parts of attached files that the new mailbox still lacks. */
  readonly keptFiles: ReadonlySet<string>;
  /**
   * Reads others' parts of an earlier mailbox, and returns the ids of those that may go. Undefined while the new
   * mailbox lacks some of what they brought.
   */
  secure(keys: MailboxKeys): Later<readonly string[] | undefined>;
}

/** What a device knows of one earlier mailbox. */
export interface EarlierMailbox {
  /** The digest of the records that it has uploaded there, or would have. */
  readonly digest: string;
  /** When it last uploaded or renewed the access list, or found that none is needed. By the wall clock. */
  readonly refreshedMs: number;
  /** `needless`: nobody is expected, and the mailbox holds no changes or has an earlier access list. */
  readonly lock: 'left' | 'needless';
  /**
   * The state of this device's changes and files. `unchecked`: it has no changes there, and has not checked
   * for files.
   */
  readonly own: 'kept' | 'unchecked' | 'withdrawn';
  /** It holds changes that this device could not read, or has no right to delete. */
  readonly hasLeftovers: boolean;
}

export interface HandoverPorts extends MailboxPorts {
  readonly clock: Clock;
  readonly random: Random;
  keptDays(): number;
  /** By the mailbox's name. */
  readonly notes: {
    earlierMailboxes(): Later<[string, EarlierMailbox][]>;
    storeEarlierMailboxes(mailboxes: [string, EarlierMailbox][]): Later<unknown>;
  };
}

/** `isForReaders`: it holds only copies, and its files are those of the writers' mailbox. */
type Target = EarlierKey & { readonly keys: MailboxKeys; readonly isForReaders?: true };

/** What an access part needs beside its batches, with room for their clocks. */
const accessOverheadBytes = 4096;
/** An access list is renewed after this share of the time for which the host keeps it. */
const renewedAtShare = 0.1;
const dayMs = 24 * 3_600_000;

export class Handover {
  /** `refused`: a mailbox has no room for the access list. */
  state: 'pending' | 'done' | 'refused' = 'pending';
  readonly #ports: HandoverPorts;
  /** By name. A mailbox without an entry is not known to have the access list. */
  readonly #known = new Map<string, EarlierMailbox>();
  readonly #readAccessParts = new Set<string>();
  /** The digest of the records, as of the last run. */
  #digest: string | undefined;

  constructor(ports: HandoverPorts) {
    this.#ports = ports;
  }

  get isFinished(): boolean {
    return this.state === 'done' && [...this.#known.values()].every(({ own }) => own === 'withdrawn');
  }
  get keepsOwn(): boolean {
    return [...this.#known.values()].some(({ own }) => own === 'kept');
  }
  get hasLeftovers(): boolean {
    return [...this.#known.values()].some(({ hasLeftovers }) => hasLeftovers);
  }

  /** `earlier`: the latest first, all with the same records in some order. `isInDoubt`: takes a larger sample. */
  *run(earlier: readonly EarlierKey[], isInDoubt: boolean, withdrawal?: Withdrawal): Steps<void> {
    if (earlier[0] === undefined) {
      this.state = 'done';
      return;
    }
    const { crypto, notes } = this.#ports;
    const writers = earlier.map(key => ({ ...key, keys: mailboxKeysOf(crypto, key.storageKey) }));
    const targets = writers.flatMap((target): Target[] => {
      const keys = target.keys.readers;
      return keys
        ? [target, { ...target, keys, isExpected: false, mayHaveRivals: false, isForReaders: true }]
        : [target];
    });
    yield* this.#recall(targets, earlier[0].records);
    const sample = this.#sampleOf(writers, isInDoubt);
    const due = targets.filter(target => sample.includes(target) || this.#isDue(target, withdrawal));
    let state: Handover['state'] = 'done';
    for (const target of due) {
      const failure = yield* this.#visit(target, withdrawal);
      if (failure === 'lost') {
        yield* this.#forgetAll();
        yield* this.run(earlier, isInDoubt, withdrawal);
        return;
      }
      if (failure === undefined) continue;
      state = isFull(failure) || failure === 'too-large' ? 'refused' : 'pending';
      if (state === 'pending') break;
    }
    this.state = state;
    yield* wait(notes.storeEarlierMailboxes([...this.#known].filter(([, { own }]) => own === 'withdrawn')));
  }

  /**
   * Loads the notes that are about these records. Records that arrive later are uploaded at the next opening.
   */
  *#recall(targets: readonly Target[], records: readonly Uint8Array[]): Steps<void> {
    const { crypto, notes } = this.#ports;
    const hashes = records.map(record => toHex(crypto.sha256(record))).sort();
    const digest = toHex(crypto.sha256(utf8(hashes.join())));
    const noted = new Map(this.#digest === undefined ? yield* wait(notes.earlierMailboxes()) : []);
    this.#digest = digest;
    for (const { keys } of targets) {
      const mailbox = noted.get(keys.name);
      if (mailbox?.digest === digest) this.#known.set(keys.name, mailbox);
    }
  }

  /** The oldest mailbox is where another admin uploads an access list, however long it was away (LOCK28). */
  #sampleOf(targets: readonly Target[], isInDoubt: boolean): (Target | undefined)[] {
    const expected = targets.find(({ isExpected }) => isExpected);
    if (!isInDoubt) return [expected];
    return [expected, targets[0], targets.at(-1), targets[this.#ports.random.below(targets.length)]];
  }

  #isDue({ keys, isExpected }: Target, withdrawal: Withdrawal | undefined): boolean {
    const known = this.#known.get(keys.name);
    if (known === undefined || this.#isStale(known) || (isExpected && known.lock !== 'left')) return true;
    return withdrawal !== undefined && known.own !== 'withdrawn';
  }
  /** Also if the clock has been set back. */
  #isStale({ refreshedMs }: EarlierMailbox): boolean {
    const ageMs = this.#ports.clock.wallMs() - refreshedMs;
    return !(ageMs >= 0 && ageMs < renewedAtShare * this.#ports.keptDays() * dayMs);
  }

  *#receiveAccessRecords(keys: MailboxKeys, parts: readonly Part[]): Steps<void> {
    const known = parts.flatMap(({ id, isLock }) => (isLock && !this.#readAccessParts.has(id) ? [] : id));
    if (known.length === parts.length) return;
    const reply = yield* wait(
      this.#ports.request({ type: 'fetch', token: keys.token, isVisit: false, wantsBytes: true, known }),
    );
    const records: Uint8Array[] = [];
    for (const { id, owner, isLock, bytes } of reply.type === 'parts' ? reply.parts : []) {
      if (bytes === undefined || !isLock) continue;
      this.#readAccessParts.add(id);
      records.push(...(yield* openPart(this.#ports, keys, owner, bytes)).batches);
    }
    if (records.length > 0) yield* wait(this.#ports.receiveAccessRecords(records));
  }

  /** `lost`: it needs an access list, contrary to the notes. */
  *#visit(
    { keys, records, isExpected, mayHaveRivals, isForReaders }: Target,
    withdrawal: Withdrawal | undefined,
  ): Steps<MailboxFailure | 'lost' | undefined> {
    const ports = this.#ports;
    const { name, token } = keys;
    const known = this.#known.get(name);
    // A visit postpones the expiry, so renewing an access list needs no upload.
    const isRenewal = known !== undefined && this.#isStale(known);
    const reply = yield* wait(
      ports.request({ type: 'fetch', token, isVisit: isRenewal && isExpected, wantsBytes: false, known: [] }),
    );
    // The host has deleted it for good, so nothing is left to withdraw, and no earlier link opens it (MAIL28).
    if (reply.type === 'refused' && reply.reason === 'blocked') {
      const settled = { lock: 'left', own: 'withdrawn', hasLeftovers: false } as const;
      this.#known.set(name, { digest: this.#digest ?? '', refreshedMs: ports.clock.wallMs(), ...settled });
      return undefined;
    }
    if (reply.type !== 'parts') return failureOf(reply);
    if (mayHaveRivals) yield* this.#receiveAccessRecords(keys, reply.parts);

    const data = reply.parts.filter(({ isLock }) => !isLock);
    const isNeeded = isExpected || data.length > 0 || known?.own === 'kept';
    const owner = isNeeded ? (yield* wait(ports.uploadKey(name))).owner : undefined;
    const own = reply.parts.filter(part => part.owner === owner);
    const hasChanges = own.some(({ isLock }) => !isLock);
    const others = data.flatMap(part => (part.owner === owner ? [] : part.id));
    const hasAccessPart = own.some(({ isLock }) => isLock);
    if (isNeeded && !hasAccessPart && known !== undefined) return 'lost';
    const isLeft = known?.lock === 'left' && hasAccessPart;
    // Any access list keeps a joiner out. Only a member needs the latest.
    const needsLatest = isExpected || hasChanges || (isNeeded && !hasAccessPart);
    const isPutDue = (needsLatest && !isLeft) || (hasChanges && withdrawal !== undefined);

    let held: EarlierMailbox['own'] = hasChanges ? 'kept' : (known?.own ?? 'unchecked');
    if (!isNeeded) held = 'withdrawn';
    // Others' parts may have come since, and then all is checked again.
    if (held === 'withdrawn' && others.length > 0 && known?.hasLeftovers !== true) held = 'unchecked';
    let going: readonly string[] | undefined = [];
    // Files go first: the changes that are left show a later opening that this mailbox is not finished.
    if (withdrawal !== undefined && held !== 'withdrawn') {
      going = isForReaders || others.length === 0 ? others : yield* wait(withdrawal.secure(keys));
      const files = new FileParts(ports, keys);
      // A change that is not read may name any part.
      const knowsAll = others.every(id => going?.includes(id));
      const { keptFiles } = withdrawal;
      const failure = isForReaders
        ? undefined
        : yield* knowsAll ? files.empty(keptFiles) : files.withdraw(keptFiles);
      if (failure !== undefined) return failure;
      held = going === undefined || [...keptFiles].some(id => files.listed.has(id)) ? 'kept' : 'withdrawn';
    }
    if (isPutDue) {
      const failure = yield* this.#putAccessRecords(
        keys,
        records,
        withdrawal === undefined ? [] : own.map(({ id }) => id),
      );
      if (failure !== undefined) return failure;
    }
    const gone = others.filter(id => going?.includes(id));
    const refusal = gone.length === 0 ? undefined : yield* deleteParts(ports, keys, gone);
    if (refusal !== undefined && refusal !== 'not-owner') return refusal;
    const unchanged = isPutDue ? undefined : known;
    this.#known.set(name, {
      digest: unchanged?.digest ?? this.#digest ?? '',
      refreshedMs: unchanged === undefined || isRenewal ? ports.clock.wallMs() : unchanged.refreshedMs,
      lock: needsLatest ? 'left' : 'needless',
      own: held,
      hasLeftovers: held === 'withdrawn' && (refusal !== undefined || gone.length < others.length),
    });
    return undefined;
  }

  /**
   * The notes are deleted before any access list is uploaded again. Otherwise a crash would leave a sample
   * that hides the other losses.
   */
  *#forgetAll(): Steps<void> {
    this.state = 'pending';
    this.#known.clear();
    yield* wait(this.#ports.notes.storeEarlierMailboxes([]));
  }

  *#putAccessRecords(
    keys: MailboxKeys,
    records: readonly Uint8Array[],
    replaces: readonly string[],
  ): Steps<MailboxFailure | undefined> {
    let left = mailboxAccessBytesMax - accessOverheadBytes;
    const fitting = records.filter(({ length }) => (left -= length) >= 0).map(bytes => ({ bytes, runs: [] }));
    const put = yield* putPart(this.#ports, keys, fitting, { isLock: true, replaces, seenLocks: [] });
    if (typeof put === 'string') return put;
    this.#readAccessParts.add(put.id);
    return undefined;
  }
}

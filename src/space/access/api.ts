/**
 * Who may read and write in a space, as screens and programs see it and change it. The rules are in
 * src/sync/access/SPEC.md.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';

/** Who signed a lock, by the name that they gave themselves, and when by their clock. */
export interface LockSigner {
  readonly deviceId: DeviceId;
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly wallMs: number;
}

/** The lock under which this device works. */
export interface LockInForce extends LockSigner {
  /** The devices that may write, ours among them if it does. `hasLock`: it has the new key. */
  readonly devices: readonly { readonly deviceId: DeviceId; readonly hasLock: boolean }[];
  /** The link from before the first lock still lets people in. */
  readonly keepsLink: boolean;
  /** The founder signed two locks at once. No link can be made before the next lock. */
  readonly isSeveral: boolean;
  /** Set if it goes back to an offer, which each device had to accept: when that was made. */
  readonly offeredMs?: number | undefined;
  /** Set once history has been erased. */
  readonly erasure?: {
    /** This lock has erased it, and not an earlier one. */
    readonly isNew: boolean;
    /** The devices that may still hold it, perhaps this one. */
    readonly unmoved: readonly DeviceId[];
  };
}

/** An editing link that is still valid. Reading links leave no trace, so nobody can list them. */
export interface EditingLink {
  /** The device that made it; undefined for the link from before the first lock. */
  readonly deviceId: DeviceId | undefined;
  readonly wallMs: number;
  /** The devices that came in by it. */
  readonly entered: readonly DeviceId[];
}

/** A first lock that nobody follows unasked: nothing proves that its signer made the space. */
export interface Offer extends LockSigner {
  /** The devices on its list. */
  readonly devices: readonly DeviceId[];
  /** An admin has signed it. Until it is answered, this device sends no changes. */
  readonly isByAdmin?: boolean;
  /** Its signer started the space, and has since been replaced as its admin. */
  readonly isByFounder?: boolean;
  /** What its signer's device is: `phone`, `computer` or `device`. */
  readonly kind?: string;
  /** The devices that its signer reports as lost. `isOwn`: it was the signer's person's. */
  readonly lost?: readonly { readonly deviceId: DeviceId; readonly kind: string; readonly isOwn: boolean }[];
}

/** An offer that does not list this device. */
export interface LeftBehind extends LockSigner {
  /**
   * Another writer that has gone along. From then on this device confirms no bookings, until it opens
   * a new link or `goOnSeparately` is called.
   */
  readonly acceptedBy: DeviceId | undefined;
}

/** Who may read and write the space, as this device knows it. */
export interface LockState {
  /**
   * `entering`: it came by an editing link that no member has confirmed yet. It writes, and that
   * counts once the link is known.
   */
  readonly role: 'writer' | 'entering' | 'reader';
  /** This device makes locks, and the others follow unasked. A lock by no admin is an offer. */
  readonly isFounder: boolean;
  /** The device that does; undefined in an old space without a lock, or if it is not known yet. */
  readonly founder: DeviceId | undefined;
  /** The devices that make locks, the founder among them. Undefined unless there is a second one. */
  readonly admins?: readonly DeviceId[];
  /** Undefined if the space has no lock, or a newcomer has not got it yet. */
  readonly lock: LockInForce | undefined;
  readonly links: readonly EditingLink[];
  /** A later lock does not list this device: it was removed, or its link is an old one. */
  readonly leftOut: LockSigner | undefined;
  readonly leftBehind: LeftBehind | undefined;
  /** This device has gone on alone, and so has another copy. Nothing reaches that one. */
  readonly split?: LockSigner;
  readonly offer: Offer | undefined;
  /** An offer that was declined here. `canAccept` is false while accepting it would undo a removal. */
  readonly declined?: Offer & { readonly canAccept: boolean };
  /** Members ask the admins to remove these devices. */
  readonly reportedLost?: readonly {
    readonly deviceId: DeviceId;
    readonly kind: string;
    readonly by: DeviceId;
  }[];
  /** The other devices that once wrote here, and no longer may. */
  readonly removed: readonly DeviceId[];
  /** False if `link('edit')` would have to make a link first. */
  readonly hasEditLink: boolean;
  /** A newer link was opened on this copy, and nobody has answered under it yet. */
  readonly isInvited: boolean;
  /** It has a new key, has ended its links, and opens again once everything is kept. */
  readonly isMoving: boolean;
}

/** A device that a new lock can list. */
export interface Candidate {
  readonly deviceId: DeviceId;
  /** The stamps of its first and last batch, in milliseconds since 1970. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** The device by whose link it came, if it came since the last lock. */
  readonly invitedBy: DeviceId | undefined;
  /** The link by which it last came, and its maker; undefined for the space's first link. */
  readonly link: { readonly deviceId: DeviceId; readonly wallMs: number } | undefined;
  /** Somebody chose to keep it when the lock in force was made. */
  readonly wasKept: boolean;
  /** Its last edit. `text`: the end of what it typed there, if that is a page. */
  readonly lastEdit:
    | { readonly documentId: DocumentId; readonly wallMs: number; readonly text: string }
    | undefined;
}

/** The devices that a change of access keeps, and its terms. */
export interface NewLock {
  /** Who stays, of the candidates. This device always does. */
  readonly stay: readonly DeviceId[];
  /** Who does not. If this is given, a candidate in neither list makes the lock fail with `new-device`. */
  readonly leave?: readonly DeviceId[];
  /** What this device's person is called. Those who open an old link are told to ask them. */
  readonly name: string;
  /** For a first lock that only makes reading links possible: the link so far stays good. */
  readonly keepsLink?: boolean;
  /** Those that do not stay because they were lost. Members are told so. */
  readonly lost?: readonly DeviceId[];
  /**
   * The fingerprints of recovery codes that stay although none of their devices does, or although a removed device has
   * ended them. By default, those that an earlier lock has kept.
   */
  readonly keepCodes?: readonly string[];
  /** Empties the earlier mailbox at once, and not when the new one has everything. */
  readonly withdrawsAtOnce?: boolean;
}

/** A refusal without `isSigned` has signed nothing. `not-kept`: the disk refuses. `too-many`: more devices than a lock can list. */
export type LockRefusal = 'reader' | 'moving' | 'not-kept' | 'too-many' | 'new-device';

/**
 * `unknown-kind`: the space holds something that a newer version has made. `damaged`: this device's copy is.
 * `unfinished`: it has begun, and resumes automatically once it can. After any other reason nothing has changed.
 */
export type ErasureOutcome =
  | { readonly ok: true }
  | {
      readonly ok: false;
      readonly reason: 'not-admin' | 'unknown-kind' | 'damaged' | 'moving' | 'not-kept' | 'unfinished';
    };

/** `space.locks`: makes links, removes devices and erases history. */
export interface Locks {
  /** The same object until something in it changes. */
  readonly state: LockState;
  subscribe(notify: () => void): () => void;
  /**
   * The whole link; the first call under a lock makes the editing link. Undefined if this device cannot give one: an editing link as a reader, a reading
   * link in a space without a lock, any link while `isSeveral`.
   */
  link(kind: 'edit' | 'read'): string | undefined;
  /** The other devices that may write now. Reads the whole log. */
  candidates(): Promise<readonly Candidate[]>;
  /**
   * Signs a new lock, which ends every link made before. If this device is no admin, or removes one
   * and is not the founder, it is an offer to the others. Afterwards the space opens again under the new key (`isMoving`).
   * `isSigned`: the lock is in the log, but this device has not followed it within half a minute. It still may.
   */
  lock(
    lock: NewLock,
  ): Promise<
    { readonly ok: true } | { readonly ok: false; readonly reason: LockRefusal; readonly isSigned?: true }
  >;
  /** Lets a device make locks too, until it is removed. False unless this one is an admin and that one may write. */
  addAdmin(deviceId: DeviceId): Promise<boolean>;
  /**
   * Continues the space with only its present contents, under a new lock (docs/access.md). Resolves once this
   * device's old log is deleted. `name`: as in `NewLock`.
   */
  eraseHistory(name: string): Promise<ErasureOutcome>;
  /** Answers `state.offer`. Without one, `true` accepts `state.declined`. */
  answer(goesAlong: boolean): void;
  /** Answers `state.leftBehind`: this device stays apart from them, and confirms bookings again. */
  goOnSeparately(): void;
}

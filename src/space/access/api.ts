/**
 * The public API of access control: who may read and write in a space. In its names, a "lock" is a signed
 * access list with a new key. The rules are in src/sync/access/SPEC.md. A device **follows** a list by
 * switching to its key. An **offer** is a list that each member must accept first.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';

/** Who signed an access list: the name that they gave themselves, and the time by their clock. */
export interface LockSigner {
  readonly deviceId: DeviceId;
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly wallMs: number;
}

/** The access list under which this device works. */
export interface LockInForce extends LockSigner {
  /** The devices that may write, including this one if it may. `hasLock`: the device has the new key. */
  readonly devices: readonly { readonly deviceId: DeviceId; readonly hasLock: boolean }[];
  /** The link from before the first access list still admits people. */
  readonly keepsLink: boolean;
  /** The founder signed two access lists concurrently. No link can be made before the next key rotation. */
  readonly isSeveral: boolean;
  /** Set if the access list descends from an offer, which each device had to accept: when that was made. */
  readonly offeredMs?: number | undefined;
  /** A version up to 1.5 made it, so its reading links open the whole history. A key rotation ends that. */
  readonly showsHistory?: true;
  /** Set once history has been erased. */
  readonly erasure?: {
    /** This access list erased it, and not an earlier one. */
    readonly isNew: boolean;
    /** The devices that may still hold it, perhaps this one. */
    readonly unmoved: readonly DeviceId[];
  };
}

/** An editing link that is still valid. Reading links leave no trace, so nobody can list them. */
export interface EditingLink {
  /** The device that made it; undefined for the link from before the first access list. */
  readonly deviceId: DeviceId | undefined;
  readonly wallMs: number;
  /** The devices that joined by it. */
  readonly entered: readonly DeviceId[];
}

/**
 * The first access list of a new chain. Nobody follows it unasked, since nothing proves that its signer made
 * the space.
 */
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
   * Another writer that has accepted the offer. From then on this device confirms no bookings, until it opens
   * a new link or `goOnSeparately` is called.
   */
  readonly acceptedBy: DeviceId | undefined;
}

/**
 * Who may read and write the space, as this device knows it. A "lock" is a signed access list with a new key.
 */
export interface LockState {
  /**
   * `entering`: this device joined by an editing link that no member has confirmed yet. It can write, and its
   * edits count once the link is known.
   */
  readonly role: 'writer' | 'entering' | 'reader';
  /**
   * This device can rotate the key, and the others follow unasked. An access list that no admin signed is an
   * offer.
   */
  readonly isFounder: boolean;
  /** The founder's device. Undefined in an old space without an access list, or if it is not known yet. */
  readonly founder: DeviceId | undefined;
  /** The devices that can rotate the key, including the founder. Undefined unless there are at least two. */
  readonly admins?: readonly DeviceId[];
  /** The access list in force. Undefined if the space has none, or a new device has not received it yet. */
  readonly lock: LockInForce | undefined;
  readonly links: readonly EditingLink[];
  /** A later access list omits this device: it was removed, or its link is an old one. */
  readonly leftOut: LockSigner | undefined;
  readonly leftBehind: LeftBehind | undefined;
  /** This device has continued the space on its own, and so has another copy. No changes reach that copy. */
  readonly split?: LockSigner;
  readonly offer: Offer | undefined;
  /** An offer that was declined here. `canAccept` is false while accepting it would undo a removal. */
  readonly declined?: Offer & { readonly canAccept: boolean };
  /** The devices whose person has replaced a recovery code. It opens the space until the next key rotation. */
  readonly replacedCodes?: readonly DeviceId[];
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
  /** A newer link was opened on this copy, and no peer has answered under its key yet. */
  readonly isInvited: boolean;
  /** This device has a new key, has closed its connections, and reopens once everything is stored. */
  readonly isMoving: boolean;
}

/** A device that a new access list can include. */
export interface Candidate {
  readonly deviceId: DeviceId;
  /** The timestamps of its first and last batch, in milliseconds since 1970. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** The device by whose link it joined, if it joined since the last key rotation. */
  readonly invitedBy: DeviceId | undefined;
  /** The link by which it last joined, and its maker; undefined for the space's first link. */
  readonly link: { readonly deviceId: DeviceId; readonly wallMs: number } | undefined;
  /** Somebody chose to keep it when the access list in force was made. */
  readonly wasKept: boolean;
  /** Its last edit. `text`: the end of what it typed there, if that is a page. */
  readonly lastEdit:
    | { readonly documentId: DocumentId; readonly wallMs: number; readonly text: string }
    | undefined;
}

/** The options of a key rotation: the devices on the new access list, and its terms. */
export interface NewLock {
  /** The candidates that stay. This device always does. */
  readonly stay: readonly DeviceId[];
  /**
   * The candidates that are removed. If this is given, a candidate in neither list makes the rotation fail
   * with `new-device`.
   */
  readonly leave?: readonly DeviceId[];
  /** The name of this device's user. People who open an old link are told to ask them. */
  readonly name: string;
  /** For a first access list that only enables reading links: the existing link stays valid. */
  readonly keepsLink?: boolean;
  /** The devices that are removed because they were lost. Members are told so. */
  readonly lost?: readonly DeviceId[];
  /**
   * The fingerprints of recovery codes that stay although none of their devices does, or although a removed
   * device has ended them. By default, those that an earlier access list has kept.
   */
  readonly keepCodes?: readonly string[];
  /** Empties the earlier mailbox at once, and not when the new one has everything. */
  readonly withdrawsAtOnce?: boolean;
}

/**
 * Why a key rotation was refused. Without `isSigned`, nothing was signed. `not-kept`: the disk refuses the
 * write. `too-many`: more devices than an access list can hold.
 */
export type LockRefusal = 'reader' | 'moving' | 'not-kept' | 'too-many' | 'new-device';

/**
 * The result of `eraseHistory`. `unknown-kind`: the space holds something that a newer version has made.
 * `damaged`: this device's copy is damaged. `unfinished`: the erasure has begun, and resumes automatically
 * once it can. After any other reason nothing has changed.
 */
export type ErasureOutcome =
  | { readonly ok: true }
  | {
      readonly ok: false;
      readonly reason: 'not-admin' | 'unknown-kind' | 'damaged' | 'moving' | 'not-kept' | 'unfinished';
    };

/**
 * `space.locks`: makes links, removes devices and erases history. A "lock" is a signed access list with a new
 * key.
 */
export interface Locks {
  /** The same object until something in it changes. */
  readonly state: LockState;
  subscribe(notify: () => void): () => void;
  /**
   * The whole link; the first call under an access list creates the editing link. Undefined if this device
   * cannot give one: an editing link as a reader, a reading link in a space without an access list or while
   * `showsHistory`, any link while `isSeveral`. Each call for a reading link closes the past: later readers get nothing
   * that was deleted before it. So call it when you hand the link out, and not at each render.
   */
  link(kind: 'edit' | 'read'): string | undefined;
  /** The other devices that may write now. Reads the whole log. */
  candidates(): Promise<readonly Candidate[]>;
  /**
   * Rotates the key: signs a new access list, which invalidates every earlier link. If this device is no
   * admin, or removes one and is not the founder, the list is an offer to the others. Afterwards the space
   * reopens under the new key (`isMoving`). `isSigned`: the list is in the log, but this device has not
   * followed it within half a minute. It still may.
   */
  lock(
    lock: NewLock,
  ): Promise<
    { readonly ok: true } | { readonly ok: false; readonly reason: LockRefusal; readonly isSigned?: true }
  >;
  /**
   * Makes a device an admin, which can rotate the key, until it is removed. False unless this device is an
   * admin and that one may write.
   */
  addAdmin(deviceId: DeviceId): Promise<boolean>;
  /**
   * Continues the space with only its present contents, under a new access list (docs/access.md). Resolves
   * once this device's old log is deleted. `name`: as in `NewLock`.
   */
  eraseHistory(name: string): Promise<ErasureOutcome>;
  /** Accepts or declines `state.offer`. Without one, `true` accepts `state.declined`. */
  answer(goesAlong: boolean): void;
  /** Answers `state.leftBehind`: this device stays apart from them, and confirms bookings again. */
  goOnSeparately(): void;
}

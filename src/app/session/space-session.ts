/**
 * What a screen sees of an open space. The components know only this interface. main.ts gives them
 * the real session (a replica over WebRTC and IndexedDB); component tests give them a small,
 * obvious one.
 */
import type { DeviceId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { Traced } from '../../base/trace.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { IdRange, RelativePosition, TextChange } from '../../crdt/text/messages.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { PastedDone, PastedText } from '../../net/pasted.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Decisions } from '../../bookings/booking-sheet.ts';
import type { GroupView, RecoveryRefusal } from '../../replica/group/view.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type { HallWord } from '../../replica/peers/hall-word.ts';
import type { DeviceNames } from '../../replica/peers/device-names.ts';
import type { Files } from '../../space/files/files.ts';
import type { LockState, Locks } from '../../space/locks/locks.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { ApartStretch } from '../../replica/documents/text-timeline.ts';
import type { Taped } from './tape.ts';
import type { MailboxSession } from './mailbox-session.ts';
import type { VaultSession } from './vault-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { BoundText } from '../../space/codemirror/bound-text.ts';

/** What a device remembers about a space, beside its log. */
export interface SpacePlace {
  readonly lastDocument: DocumentId;
  /** The name of the space, or of its first document. */
  readonly name: string;
  readonly documents: number;
  /** The one opened last comes first. */
  readonly recent: readonly RecentDocument[];
}

/** A document that was open on this device. */
export interface RecentDocument {
  readonly documentId: DocumentId;
  /** Its name at that time. */
  readonly title: string;
  readonly kind: string;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
}

/** One tab, ours included, as people see it. */
export interface Person {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  readonly self: boolean;
  /** Its page is hidden. */
  readonly away?: boolean;
  /** The tab reports that its disk is protected from eviction. */
  readonly isProtected?: boolean;
  /** Holds a lecture here. */
  readonly lectures?: boolean;
}

/** A device that any of our tabs has met in this space. */
export interface Met {
  /** As the device last reported it. */
  readonly profile: Profile;
  /** Milliseconds since 1970. */
  readonly metMs: number;
}

/** A batch that wrote on the page. */
export interface PastMoment {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  /** Written on this device. */
  readonly self: boolean;
  /** By its author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** How many devices have it, if that was asked for. */
  readonly copies?: Copies | undefined;
}

/**
 * What had been written by a moment: for each log, the first counter that had not been written yet.
 */
export type PageVersion = ReadonlyMap<ReplicaId, number>;

/** Reads the whole log when it is first asked, so ask it only when somebody looks back. */
export interface PageHistory {
  /** The past is at hand. It is read from the disk when somebody asks; until then it is empty. */
  readonly isRead: boolean;
  /** Oldest first; new moments are added at the end. */
  moments(): readonly PastMoment[];
  /** What the page said after its first `count` moments. */
  textAt(count: number): string;
  /**
   * What changed between the first `from` and the first `to` moments. The changes are in text
   * order, and each applies after the ones before it.
   */
  changes(from: number, to: number): readonly TextChange[];
  /**
   * Who wrote the character that is now at `index`; undefined for words that are just being
   * written.
   */
  authorAt(index: number): PastMoment | undefined;
  /** How many devices have the last of the first `count` moments, as far as they have said. */
  copiesAt(count: number): Copies | undefined;
  /** Names that moment on every device, in whatever order its changes arrived there. */
  versionAt(count: number): PageVersion;
  /** What the page said then; undefined while some of its changes have not arrived. */
  versionText(version: PageVersion): string | undefined;
  /** Like `restore`. */
  restoreVersion(version: PageVersion): boolean;
  /**
   * Makes the page say again what it said after its first `count` moments, as a new edit. False
   * while newly typed words are not kept yet.
   */
  restore(count: number): boolean;
}

/**
 * A stretch of text. It holds on to its first and last character, whatever is written around them.
 */
export interface TextAnchor {
  readonly start: RelativePosition;
  readonly end: RelativePosition;
}

/** Who wrote on a page. */
export interface Written {
  readonly people: number;
  /** As many as its history lists; undefined: not known yet. */
  readonly changes: number | undefined;
}

export interface PageSession extends BoundText {
  readonly history: PageHistory;
  written(): Written;
  /**
   * When this tab opened the space, nothing of it was here, and others wrote this whole page:
   * nobody here has a place in it yet.
   */
  readonly isNewHere?: boolean;
  /** What arrives now was written before this newcomer came, so it is not marked as just written. */
  readonly isFirstCopy?: boolean;
  /** Its first `length` units. */
  start(length: number): string;
  /** An edit that the editor does not show yet, but will. */
  replace(from: number, to: number, insert: string): void;
  /** The same for text that nobody typed here, which undo therefore leaves alone. */
  insertUntracked(at: number, insert: string): void;
  /**
   * Takes back what anybody did, as far as it is still in effect, and tells the listeners of
   * `subscribe`. It returns the edit that this was: taking that back restores exactly what went.
   * Undefined: nothing was still in effect. `isUndoable`: `revert` knows about it.
   */
  takeBack(edit: TextEdit, isUndoable: boolean): TextEdit | undefined;
  /** Where these characters are now, as far as they are still shown. */
  shownPlaces(ids: readonly IdRange[]): readonly { readonly from: number; readonly to: number }[];
  /** From `from` up to, but not including, `to`; at least one character. */
  anchorOf(from: number, to: number): TextAnchor;
  /**
   * Where the anchor is now: empty if nothing of it is left, undefined before its text has arrived.
   */
  placeOf(anchor: TextAnchor): { readonly from: number; readonly to: number } | undefined;
}

/** A document of named values: a board, a poll, the catalogue of a space. */
export interface ValuesSession {
  /** For reading; edit it only through `transact`. */
  readonly document: Document;
  transact(edits: (document: Document) => void): void;
  /** Called when others change something or, without an author, when this tab does. */
  subscribe(notify: (changes: readonly DocumentChange[], author: Profile | undefined) => void): () => void;
}

/** Joining without a server: people carry two texts from one to the other. */
export interface PastedTexts {
  /** A text for somebody who has the space open. Undefined if none could be made. */
  offer(): Promise<string | undefined>;
  /** A text to give back to the person who made the offer. */
  answer(offer: string): Promise<PastedText>;
  accept(answer: string): Promise<PastedDone>;
}

/** A space of this device, in a list of them. */
export interface ListedSpace {
  readonly spaceId: SpaceId;
  readonly href: string;
  /** Empty until the space has been shown once. */
  readonly name: string;
  readonly documents: number;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
  /** The space is open in this tab. */
  readonly isOpen: boolean;
  readonly recent: readonly (RecentDocument & { readonly href: string })[];
}

/** All spaces of this device. */
export interface SpaceShelf {
  /** The one opened last comes first. */
  spaces(): Promise<readonly ListedSpace[]>;
  /** Makes an empty space and goes there. */
  create(): Promise<void>;
}

/** How a link goes through the server. */
export type Relayed = 'relayed' | 'slowed';

/** A link of this tab, as its valve sees it. */
export interface LinkReading {
  /** Bytes of frames that passed since the connection began; a new connection counts from zero. */
  readonly inBytes: number;
  readonly outBytes: number;
  /** Absent on a direct link. `slowed`: the server's limits hold it up. */
  readonly relayed?: Relayed;
  /** The delay that we add in each direction. */
  readonly delayMs: number;
  /** The others to whom this peer says it has a link, as far as we have met them. */
  readonly linkedWith: readonly ReplicaId[];
}

export interface NetworkReading {
  /** 32 bytes that are the same on two screens if and only if both have the same changes. */
  readonly fingerprint: Uint8Array;
  /** How many batches of each log this tab has. */
  readonly clock: ReadonlyMap<ReplicaId, number>;
  /** The same for each peer's disk, as the peer last reported it. */
  readonly clocks: ReadonlyMap<ReplicaId, ReadonlyMap<ReplicaId, number>>;
  readonly links: ReadonlyMap<ReplicaId, LinkReading>;
}

/** A batch that left for `peer`, or came from it. */
export interface PassedBatch {
  readonly type: 'out' | 'in';
  readonly peer: ReplicaId;
  readonly author: ReplicaId;
}

/** What happened at this tab in the last minute, the oldest first. */
export interface LastMinute {
  readonly passed: readonly Taped[];
  /** What the cores said of themselves. */
  readonly traced: readonly Traced[];
  /** Who is, or was, at the other end of a link. */
  readonly ends: ReadonlyMap<LinkId, ReplicaId>;
}

export interface NetworkSession {
  /** The network as it is now. Nobody is told of changes: there are too many. */
  read(): NetworkReading;
  lastMinute(): LastMinute;
  setDelay(replicaId: ReplicaId, delayMs: number): void;
  /** The STUN and TURN servers that the meeting points have named. */
  iceServers(): readonly RTCIceServer[];
  /** The addresses of the signaling servers that answer. */
  servers(): readonly string[];
  subscribeBatches(notify: (passed: PassedBatch) => void): () => void;
}

/** What this browser keeps of all spaces, and how safely. */
export interface StorageReading {
  readonly usedBytes: number;
  readonly quotaBytes: number;
  /** The browser has promised not to clear it on its own. */
  readonly isProtected: boolean;
}

/** What became of a file. `reason`: one of those in docs/protocols/backup.md. */
export type TakenFile =
  | { readonly ok: true; readonly added: number }
  | {
      readonly ok: false;
      readonly reason:
        | 'not-a-backup'
        | 'newer-version'
        | 'another-space'
        | 'short'
        | 'seal'
        | 'form'
        | 'incomplete';
      readonly added: number;
    };

/**
 * What became of a backup of another space: the tab goes there with it, or `text` has no link of a
 * space, or not the one that opens this file. `newer-link-open`: it is the space's first link, and
 * this device has begun an empty copy under a later one.
 */
export type CarriedFile = 'on-its-way' | 'no-link' | 'other-link' | 'newer-link-open';

export interface StorageSession {
  read(): Promise<StorageReading>;
  /** Asks the browser to protect it. False if the browser refuses. */
  protect(): Promise<boolean>;
  /** The browser has lost this device's copy of the space since the last visit. */
  readonly wasCleared: boolean;
  /** Everything that this device has of the space, sealed with the space's key. */
  wholeSpace(): Promise<Blob>;
  /** The part of it that `device` is not known to have. */
  changesFor(device: DeviceId): Promise<Blob>;
  /** Merges what a file holds; nothing is ever overwritten. */
  take(file: Blob): Promise<TakenFile>;
  /** Opens the space of a backup, whose link is in `text`, and takes the file in there. */
  carry(file: Blob, text: string): Promise<CarriedFile>;
  /** Takes in the file that was carried here; undefined: none was. */
  takeCarried(): Promise<TakenFile> | undefined;
}

/**
 * Whose devices are whose, as they have signed it. What is written here is known once it is agreed
 * on.
 */
export interface PersonSession {
  /** This device, and all others of the same person's. */
  readonly ours: readonly DeviceId[];
  /** The devices of the person whose this one is: one array for all of them. */
  readonly of: (device: DeviceId) => readonly DeviceId[];
  /** A device that asks whether we are the same person's. */
  readonly asker: DeviceId | undefined;
  answer(isSame: boolean): Promise<void>;
  /** Has another device asked whether it is the same person's. */
  ask(device: DeviceId): Promise<void>;
  /** Whether this device may say that another one is not its person's any more. */
  canTakeOut(device: DeviceId): boolean;
  takeOut(device: DeviceId): Promise<void>;
  /** Returns what is to stand beside the wish in its sheet, should nobody be there to decide. */
  release(wish: string, who: string): Promise<Uint8Array>;
  /** Of those wishes, by whom they were given up in their authors' place, in words. */
  tracesOf(wishes: readonly { readonly name: string; readonly who: string }[]): readonly string[];
}

/**
 * The group that decides what must be decided once: bookings, locks, a small replicated store.
 * Undefined views: its code is still being loaded. What is asked waits until a majority can be
 * reached, for as long as that takes.
 */
export interface GroupSession extends Decisions {
  view(): GroupView | undefined;
  /** Called when the view or a decision changed. */
  subscribe(notify: () => void): () => void;
  /**
   * Whether the group can decide a wish for this thing at all: a space keeps the bookings of 1,024
   * things.
   */
  hasRoom(resource: string): boolean;
  /**
   * Calls `done` with the name for a wish that has a place already, if this device has one in hand.
   * Undefined: ask the group.
   */
  take(resource: string, done: (wish: string | undefined) => void): void;
  /** Until when, in wall time, a place is held for a wish; undefined: no place is held. */
  heldUntilMs(wish: string): number | undefined;
  /** How many voters are known to have what was decided about a wish. */
  agreed(wish: string): number;
  /** Undefined until somebody has said whose devices are whose, or it is asked for. */
  readonly persons: PersonSession | undefined;
  /** Waits until this tab has loaded the group's code. Undefined for a reader. */
  loadPersons(): Promise<PersonSession | undefined>;
  /** This device, then others of the same person's. The same array until there is another. */
  readonly ours: readonly DeviceId[];
  /** Whether this device may give up what another person's has booked. */
  canRelease(device: DeviceId | undefined): boolean;
  /** One sentence for each of these wishes that another device cancelled. */
  tracesOf(wishes: readonly { readonly name: string; readonly who: string }[]): readonly string[];
  /**
   * How many whole days ago anybody here is known to have met the voters; undefined: nobody ever
   * has.
   */
  quietDays(): number | undefined;
  /** When the decider last recorded a decision, in milliseconds since 1970 by its clock. */
  readonly decidedMs?: number | undefined;
  /** This device got the space from a backup or a vault, and has not been in its group since. */
  readonly isRestored: boolean;
  /** Why no new epoch could begin here now; undefined: one could. */
  recoverable(): RecoveryRefusal | undefined;
  /**
   * A person says that most voters are gone for good, or that there never was a group: from now on
   * this device decides.
   */
  recover(): RecoveryRefusal | undefined;
}

/** A change on either side of a stretch apart. */
export interface Bead {
  readonly self: boolean;
  readonly profile: Profile;
  readonly wallMs: number;
}

/** `merges.ts` reads it. */
export interface MergedPage {
  readonly documentId: DocumentId;
  readonly text: readonly ApartStretch[];
}

/** What this tab wrote while it reached nobody, and what the others wrote meanwhile. */
export interface Merge {
  readonly mine: number;
  readonly theirs: number;
  /** How many changes of both sides are in something other than the text of a page. */
  readonly others: number;
  /** Milliseconds since 1970. */
  readonly partedMs: number;
  readonly joinedMs: number;
  readonly beads: readonly Bead[];
}

/** What a lecture needs: network/hall/hall.ts. */
export interface HallSession {
  words(): ReadonlyMap<ReplicaId, HallWord | undefined>;
  say(word: HallWord | undefined): void;
  keepTo(company: ReadonlySet<ReplicaId> | undefined): void;
}

/** Of one document. */
export interface UnsharedWords {
  readonly title: string;
  readonly passages: readonly string[];
  /** The whole page with those passages in place; empty for other kinds of document. */
  readonly page: string;
}

export interface SpaceSession {
  readonly group: GroupSession;
  readonly hall: HallSession;
  /** The log, for what is new. Absent in a session that has none. */
  readonly replica?: Pick<Replica, 'clock' | 'delivered' | 'deviceOf' | 'past'>;
  readonly spaceId: SpaceId;
  readonly deviceId: DeviceId;
  readonly firstPage: DocumentId;
  /** The first page. */
  readonly page: PageSession;
  /** What the space holds; documents/catalogue.ts reads it. */
  readonly catalogue: ValuesSession;
  pageOf(documentId: DocumentId): PageSession;
  valuesOf(documentId: DocumentId): ValuesSession;
  /** Called when anybody changes something in a document: at once, and often. */
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void;
  readonly shelf: SpaceShelf;
  /** The document that was shown when the space was last open here. */
  readonly lastDocument: DocumentId | undefined;
  /**
   * The space is other people's, and nothing that they have of it was ever here. The value says
   * when the invitation was opened: now, or an earlier time. Undefined for any other space.
   */
  readonly awaitedSince: 'now' | 'earlier' | undefined;
  /** The documents that were open before, by their names of that time. */
  readonly recent: readonly RecentDocument[];
  /** Kept for the next time, and for the list of spaces. */
  keepPlace(place: SpacePlace): void;
  readonly network: NetworkSession;
  /** The last stretch apart in which both sides wrote; the same object until there is another. */
  merge(): Merge | undefined;
  /** The pages that both sides wrote on; none if there was no such stretch. */
  mergedPages(): readonly MergedPage[];
  status(): SyncStatus;
  /** How many changes this tab has shown before a reload and does not have now. */
  missing(): number;
  /** The browser had lost this device's copy, and nobody has taken note of it yet. */
  lostCopy(): boolean;
  /** From now on it no longer matters what is missing or lost, or what came back. */
  goOn(): void;
  /** Ourselves first, then the peers of `status().peers` in a stable order. */
  people(): readonly Person[];
  /** Who writes this log, present or not, and whether they do so on this device. */
  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean };
  /** Where a peer's caret is, if it is anywhere. */
  caretOf(replicaId: ReplicaId): { readonly documentId: DocumentId; readonly at: number } | undefined;
  /** All devices of the person who owns this one, ascending. Readers know them too. */
  devicesOfPerson(deviceId: DeviceId): readonly DeviceId[];
  /** The other devices that were ever met here. */
  met(): ReadonlyMap<DeviceId, Met>;
  /** What the log says of each device, also of those that were never met. */
  named(): Pick<DeviceNames, 'names' | 'rekeyedMs'>;
  /**
   * Whether the browser has promised not to evict this device's copy when disk space runs short.
   */
  isProtected(): boolean;
  profile(): Profile;
  /**
   * Called when the status, the people or the profile changed; changes are gathered over some tens
   * of milliseconds.
   */
  subscribe(notify: () => void): () => void;
  setProfile(profile: Profile): void;
  /** The network switch of this tab. */
  setNetwork(on: boolean): void;
  /** The switch of one link, for both directions. */
  setLink(replicaId: ReplicaId, on: boolean): void;
  /**
   * The invitation: the app's address, with the space's secret in its fragment. It lets people do
   * what this device may do.
   */
  shareLink(): string;
  /** This device came by a reading link. Edits through this session change nothing. */
  readonly isReader: boolean;
  /**
   * Undefined until a lock is heard of or `locks` is called. `subscribe` tells of changes.
   */
  lockState(): LockState | undefined;
  /** Loads their code. */
  locks(): Promise<Locks>;
  /** What this device wrote before it became a reader, and nobody else has. */
  unsharedWords(): Promise<readonly UnsharedWords[]>;
  readonly pasted: PastedTexts;
  readonly storage: StorageSession;
  /** Loads its code. Absent where there is no network to find a vault on. */
  vault?(): Promise<VaultSession>;
  /** `status`, with changes counted as History counts them, and not in batches. */
  shownStatus?(): SyncStatus;
  /** Loads their code. Absent where there is no disk and no network. */
  files?(): Promise<Files>;
  /** Undefined until `loadMailbox` has succeeded. `subscribe` tells of changes. */
  readonly mailbox?: MailboxSession | undefined;
  /** Loads its code, and looks into it. Never rejects. */
  loadMailbox?(): Promise<void>;
  close(): void;
}

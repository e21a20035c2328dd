/**
 * The UI's interface to an open space. start.ts gives the components the real session, a replica over
 * WebRTC and IndexedDB. Component tests give them a small one, which lacks the optional members.
 */
import type { Changed } from '../../space/document-sessions.ts';
import type { DeviceId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { DeviceNames } from '../../replica/peers/device-names.ts';
import type { Files } from '../../space/files/files.ts';
import type { LockState, Locks } from '../../space/access/api.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { MailboxSession } from './mailbox-session.ts';
import type { VaultSession } from './vault-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { LastPosition, RecentDocument, SpaceList } from './space-list-session.ts';
import type { PageSession, ValuesSession } from './document-session.ts';
import type { PastedTexts, NetworkSession, LectureSession } from './network-session.ts';
import type { StorageSession } from './storage-session.ts';
import type { RaftGroupSession } from './raft-group-session.ts';
import type { MergedPage, Merge } from './merge-session.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { GuestLink } from '../../services/guest-links/links.ts';
import type { GuestService } from '../../guests/members/service.ts';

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

/** A device that any of our tabs has connected to in this space. */
export interface Met {
  /** As the device last reported it. */
  readonly profile: Profile;
  /** Milliseconds since 1970. */
  readonly metMs: number;
}

/** Of one document. */
export interface UnsharedText {
  readonly title: string;
  readonly passages: readonly string[];
  /** The whole page with those passages in place; empty for other kinds of document. */
  readonly page: string;
}

export interface SpaceSession {
  readonly group: RaftGroupSession;
  readonly lecture: LectureSession;
  /** The log, for what is new. Absent in a session that has none. */
  readonly replica?: Pick<
    Replica,
    | 'clock'
    | 'delivered'
    | 'deviceOf'
    | 'readFurther'
    | 'nameOf'
    | 'baseOf'
    | 'automatically'
    | 'gate'
    | 'replicaId'
  >;
  /** When this session began, and the vector clock then. Code that loads later starts here, and misses nothing. */
  readonly opening: { readonly wallMs: number; readonly clock: ReadonlyMap<ReplicaId, number> };
  readonly spaceId: SpaceId;
  readonly deviceId: DeviceId;
  readonly firstPage: DocumentId;
  /** The first page. */
  readonly page: PageSession;
  /** The document that lists what the space holds; workspace/model/catalogue.ts reads it. */
  readonly catalogue: ValuesSession;
  pageOf(documentId: DocumentId): PageSession;
  valuesOf(documentId: DocumentId): ValuesSession;
  /** Called when anybody changes something in a document: at once, and often. */
  subscribeDocuments(notify: (documentId: DocumentId, changed?: Changed) => void): () => void;
  readonly spaceList: SpaceList;
  /** The document that was shown when the space was last open here. */
  readonly lastDocument: DocumentId | undefined;
  /**
   * The space is other people's, and none of its content has ever arrived here. The value says when the
   * invitation was opened: now, or earlier. Undefined for any other space.
   */
  readonly awaitedSince: 'now' | 'earlier' | undefined;
  /** The documents that were open before, by their names of that time. */
  readonly recent: readonly RecentDocument[];
  /** Stored for the next time, and for the list of spaces. */
  storePosition(position: LastPosition): void;
  readonly network: NetworkSession;
  /** The last disconnection in which both sides wrote; the same object until there is another. */
  merge(): Merge | undefined;
  /** The pages that both sides wrote on; none if there was no such disconnection. */
  mergedPages(): Promise<readonly MergedPage[]>;
  status(): SyncStatus;
  /** How many changes this tab has shown before a reload and does not have now. */
  missing(): number;
  /** The browser had lost this device's copy, and the user has not dismissed the notice yet. */
  lostCopy(): boolean;
  /** Dismisses the notices about missing, lost and recovered changes. */
  goOn(): void;
  /** Ourselves first, then the peers of `status().peers` in a stable order. */
  people(): readonly Person[];
  /** Who writes this log, present or not, and whether they do so on this device. */
  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean };
  /** Where a peer's caret is, if it is anywhere. */
  caretOf(replicaId: ReplicaId): { readonly documentId: DocumentId; readonly at: number } | undefined;
  /** All devices of the person who owns this one, ascending. Readers know them too. */
  devicesOfPerson(deviceId: DeviceId): readonly DeviceId[];
  /** The other devices that this device has ever connected to in this space. */
  met(): ReadonlyMap<DeviceId, Met>;
  /** What the log says of each device, also of those that never connected to this one. */
  named(): Pick<DeviceNames, 'names' | 'allNames' | 'rekeyedMs'>;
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
  /** This device joined by a reading link. Edits through this session change nothing. */
  readonly isReader: boolean;
  /** Undefined until an access list is received or `locks` is called. `subscribe` reports changes. */
  lockState(): LockState | undefined;
  /** Loads the code for access lists. */
  locks(): Promise<Locks>;
  /** What this device wrote before it became a reader, and nobody else has. */
  unsharedText(): Promise<readonly UnsharedText[]>;
  readonly pasted: PastedTexts;
  readonly storage: StorageSession;
  /** Loads its code. Absent where there is no network to find a vault on. */
  vault?(): Promise<VaultSession>;
  /** `status`, with changes counted as History counts them, and not in batches. */
  shownStatus?(): SyncStatus;
  /** Undefined until the code that finds them has loaded (people/visitors.ts). */
  readonly visitors?:
    | { among(status: SyncStatus): readonly DeviceId[]; leaveOut(status: SyncStatus): SyncStatus }
    | undefined;
  /** Loads their code. Absent where there is no disk and no network. */
  files?(): Promise<Files>;
  /** Undefined until `loadMailbox` has succeeded. `subscribe` reports changes. */
  readonly mailbox?: MailboxSession | undefined;
  /** Loads its code, and polls it. Never rejects. */
  loadMailbox?(): Promise<void>;
  /** Whether the server's limits hold up a relayed link. */
  isSlowed?(): boolean;
  /** Those that have not ended. */
  guestLinks?(): readonly GuestLink[];
  /** The mailbox and this sheet's inboxes were read after its last change. */
  hasAllRequests?(documentId: DocumentId): boolean;
  guests?(): Promise<GuestService>;
  /** For features that run services of their own. */
  readonly runtime?: SpaceRuntime;
  close(): void;
}

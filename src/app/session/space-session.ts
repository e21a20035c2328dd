/**
 * The UI's interface to an open space. `LocalSession` implements it: in the app over WebRTC and IndexedDB, and
 * in component tests on an in-memory platform. A component takes the part that it needs.
 */
import type { LogReader } from '../../space/reading/log-reader.ts';
import type { Changed } from '../../space/document-sessions.ts';
import type { DeviceId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { DeviceNames } from '../../replica/peers/device-names.ts';
import type { NearbyLinks } from '../../net/webrtc/nearby-links.ts';
import type { Files } from '../../space/files/files.ts';
import type { LockState, Locks } from '../../space/access/api.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { MailboxSession } from './mailbox-session.ts';
import type { VaultSession } from './vault-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { LastPosition, RecentDocument, SpaceList } from './space-list-session.ts';
import type { PageSession, ValuesSession } from './document-session.ts';
import type { NetworkSession, LectureSession } from './network-session.ts';
import type { StorageSession } from './storage-session.ts';
import type { RaftGroupSession } from './raft-group-session.ts';
import type { MergedPage, Merge } from './merge-session.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { AccessService } from '../../space/services/access.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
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

/** The text of one document that no other device has. */
export interface UnsharedText {
  readonly title: string;
  readonly passages: readonly string[];
  /** The whole page with those passages in place; empty for other kinds of document. */
  readonly page: string;
}

/** Which space this is, and which replica of it. */
export interface ReplicaSession {
  readonly spaceId: SpaceId;
  readonly deviceId: DeviceId;
  /** For reading the log. A key rotation replaces it. */
  readonly replica: Pick<
    Replica,
    | 'clock'
    | 'delivered'
    | 'deviceOf'
    | 'readFurther'
    | 'nameOf'
    | 'baseOf'
    | 'automatically'
    | 'erasurePort'
    | 'gate'
    | 'replicaId'
    | 'group'
  >;
  /** This device joined by a reading link. Edits through this session change nothing. */
  readonly isReader: boolean;
}

/** The documents of the space, and the log that they are built from. */
export interface DocumentsSession extends ReplicaSession {
  /** When this session began, and the vector clock then. Code that loads later starts here, and misses nothing. */
  readonly opening: { readonly wallMs: number; readonly clock: ReadonlyMap<ReplicaId, number> };
  readonly firstPage: DocumentId;
  /** The first page. */
  readonly page: PageSession;
  /** The document that lists what the space holds; workspace/model/catalogue.ts reads it. */
  readonly catalogue: ValuesSession;
  pageOf(documentId: DocumentId): PageSession;
  valuesOf(documentId: DocumentId): ValuesSession;
  /** Called when anybody changes something in a document: at once, and often. */
  subscribeDocuments(notify: (documentId: DocumentId, changed?: Changed) => void): () => void;
}

/** Who is in the space, what they are called, and what they may do. */
export interface PeopleSession extends ReplicaSession {
  status(): SyncStatus;
  /** Ourselves first, then the peers of `status().peers` in a stable order. */
  people(): readonly Person[];
  /** Who writes this log, present or not, and whether they do so on this device. */
  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean };
  /** All devices of the person who owns this one, ascending. Readers know them too. */
  devicesOfPerson(deviceId: DeviceId): readonly DeviceId[];
  /** The other devices that this device has ever connected to in this space. */
  met(): ReadonlyMap<DeviceId, Met>;
  /** What the log says of each device, also of those that never connected to this one. */
  named(): Pick<DeviceNames, 'names' | 'allNames' | 'rekeyedMs'>;
  profile(): Profile;
  /** The founder and the admins, also in an unrestricted space; and the access control code, once it is loaded. */
  readonly access: Pick<AccessService, 'state' | 'loaded'>;
  /** Undefined until an access list is received or `locks` is called. `subscribe` reports changes. */
  lockState(): LockState | undefined;
  /**
   * Called when the status, the people or the profile changed; changes are gathered over some tens
   * of milliseconds.
   */
  subscribe(notify: () => void): () => void;
}

/** For code that reads documents as people see them: with names, decided bookings and guest links. */
export interface ContentSession extends DocumentsSession, PeopleSession {
  readonly group: Decisions & Pick<RaftGroupSession, 'subscribe'>;
  /** The guest links that have not ended. */
  guestLinks(): readonly GuestLink[];
}

/** The whole session, for the frame and for screens that span several features. */
export interface SpaceSession extends ContentSession {
  readonly group: RaftGroupSession;
  readonly lecture: LectureSession;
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
  /** Waits for the log behind a snapshot. Rejects with `UnreadableLog`. */
  readLog(): Promise<LogReader>;
  /** The pages that both sides wrote on; none if there was no such disconnection. */
  mergedPages(): Promise<readonly MergedPage[]>;
  /** How many changes this tab has shown before a reload and does not have now. */
  missing(): number;
  /** The browser had lost this device's copy, and the user has not dismissed the notice yet. */
  lostCopy(): boolean;
  /** Dismisses the notices about missing, lost and recovered changes. */
  dismissLoss(): void;
  /** Where a peer's caret is, if it is anywhere. */
  caretOf(replicaId: ReplicaId): { readonly documentId: DocumentId; readonly at: number } | undefined;
  /**
   * Whether the browser has promised not to evict this device's copy when disk space runs short.
   */
  isProtected(): boolean;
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
  /** Loads the code for access lists. */
  locks(): Promise<Locks>;
  /** What this device wrote before it became a reader, and nobody else has. */
  unsharedText(): Promise<readonly UnsharedText[]>;
  /** Loads the code for links without a server. A key rotation replaces them. */
  nearby(): Promise<NearbyLinks>;
  readonly storage: StorageSession;
  /** Loads the vault's code. */
  vault(): Promise<VaultSession>;
  /** `status`, with changes counted as History counts them, and not in batches. */
  shownStatus(): SyncStatus;
  /** The same with what absent devices have acknowledged, for the status and People. No warning may rely on it. */
  knownStatus(): SyncStatus;
  /** Undefined until the code that finds them has loaded (people/visitors.ts). */
  readonly visitors:
    | { among(status: SyncStatus): readonly DeviceId[]; leaveOut(status: SyncStatus): SyncStatus }
    | undefined;
  /** Loads the code for attachments. */
  files(): Promise<Files>;
  /** Undefined until `loadMailbox` has succeeded. `subscribe` reports changes. */
  readonly mailbox: MailboxSession | undefined;
  /** Loads the code for the mailbox, and polls it. Never rejects. */
  loadMailbox(): Promise<void>;
  /** Whether the server's limits hold up a relayed link. */
  isSlowed(): boolean;
  /** The mailbox and this sheet's inboxes were read after its last change. */
  hasAllRequests(documentId: DocumentId): boolean;
  /** Loads the code for guest links, and starts serving them. */
  guests(): Promise<GuestService>;
  /** For a lazy feature that starts a service or a job of its own. Screens read state through the other members. */
  readonly runtime: SpaceRuntime;
  close(): void;
}

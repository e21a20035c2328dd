/**
 * Everything that an open space needs from the world. The runtime and its services use nothing else,
 * so the same code runs in a tab (`tab/`), in Node (`process/`) and in virtual time.
 */
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import type { Clock, Random } from '../../base/ports.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Servers } from '../../net/webrtc/old-room.ts';
import type { LinkIdentity } from '../../net/webrtc/proven-link.ts';
import type { RaftGroupConfig } from '../../replica/raft-group/config.ts';
import type { VerifierSetup } from '../../replica/history/verifier.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { PeerNetwork } from '../../replica/peers/peer-network.ts';
import type { Committed, CommitRequest, ReplicaPorts } from '../../replica/replica-driver.ts';
import type { Store, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import type { FileEngine } from '../files/file-driver.ts';
import type { VerifierPort } from '../history/joiner/verifier-port.ts';
import type { SpaceCredentials } from '../access/opening.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import type * as Locks from '../web/space-access.ts';
import type { TabLock, TabLocks } from './tab-locks.ts';
import type { RenewableMesh } from './renewable-mesh.ts';
import type { SpaceRuntime } from './space-runtime.ts';
import type { HistoryEngine } from '../history/open.ts';

export type AccessChunk = typeof Locks;

/** Time, randomness, and the error log. */
export interface System {
  readonly clock: Clock;
  readonly random: Random;
  /** Good enough for keys. */
  readonly randomBytes: (length: number) => Uint8Array;
  /** Returns a function that cancels the timer. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** Receives the bugs that background jobs hit. It must not throw. */
  readonly reportError: (error: Error) => void;
}

/** The public keys of this device, and the operations of its private ones. */
export interface Device {
  readonly deviceKey: Uint8Array;
  /** The X25519 public key, for encryption. */
  readonly sealingKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  /** X25519 with the device's encryption key. Empty if the other key is invalid. */
  readonly agree: (theirs: Uint8Array) => Promise<Uint8Array>;
}

/** Where this replica's member of the Raft group is stored. Each tab of a device has its own member state. */
export type MemberStorage = Pick<RaftGroupConfig, 'stored' | 'tabIndex' | 'isTakenOver'>;

/** Lets the tabs of one disk agree on the primary tab, which has the device's vote (AGREE35 to AGREE39). */
export interface SharedDisk {
  readonly locks: TabLocks;
  /** The lock of the tab index that this tab opened with. */
  readonly memberLock: TabLock;
  readToken(): Promise<number>;
  readMemberStates(): Promise<MemberStorage['stored']>;
  /** Raises the fencing token and reads the member states, in one transaction. */
  raiseToken(): Promise<{ readonly token: number; readonly stored: MemberStorage['stored'] }>;
}

/** A disk that can be emptied while a replica runs on it, as by a browser's "Clear browsing data" (DISK20). */
export interface ClearableDisk {
  /** It refuses every commit until `refill` has succeeded. */
  readonly isCleared: boolean;
  /** Creates it again, with this device's keys and links. `member`: the rows of this tab's Raft member. */
  refill(
    profile: Profile,
    log: StoreTransaction,
    member: Pick<MemberStorage, 'tabIndex'> & Pick<StoredSpace, 'agreement'>,
  ): Promise<void>;
}

/** Set while this device has the space from a backup (AGREE32). */
export interface RestoreMark {
  readonly isSet: boolean;
  clear(): void;
}

/** This device's copy of one space, claimed for one replica. */
export interface Disk extends Pick<Store, 'load' | 'resume' | 'scrub'> {
  /** No two open replicas of a device have the same one. */
  readonly tabIndex: number;
  /** In Node, the device's folder. */
  readonly dataDir?: string;
  /** A simulation lowers it, to get packs from a few edits. A multiple of 4. */
  readonly longLogBatches?: number;
  /** The code for long logs. In a page it is a chunk, which may fail to load. */
  loadHistory(): Promise<HistoryEngine>;
  /** Signs and stores, also before the runtime has started. Never rejects. */
  commit(commit: CommitRequest): Promise<Committed>;
  /** What the disk has now: other tabs write there too. */
  readKeyring(): Promise<Keyring | undefined>;
  /** Atomic. Resolves with the result once it is stored. */
  updateKeyring(change: (keyring: Keyring | undefined) => Keyring): Promise<Keyring>;
  /** A Raft group is known, so this device must never found one (AGREE2). */
  markFounded(): void;
  /** In Node. It stays until the Raft group decides again. */
  readonly restoreMark?: RestoreMark & { set(): Promise<void> };
  /** Calls `replaced` before a batch leaves, if another tab has stored a key other than `secret`. */
  guardKey?(secret: string | undefined, replaced: () => void): void;
  readonly shared?: SharedDisk;
  readonly clearable?: ClearableDisk;
  /** For a page that may come back. `cleanEnd`: as for `close`. `isIdle`: other tabs may have its tab index. */
  suspend?(cleanEnd: BatchId | undefined, isIdle: boolean): void;
  /** Ends `suspend`. `tabIndex` may be another afterwards. */
  restore?(): Promise<void>;
  /** `cleanEnd`: the last batch of our log, if the next opening need not ask peers about it. */
  close(cleanEnd: BatchId | undefined): Promise<void>;
}

/** What the disk held when it was opened. */
export interface InitialState {
  readonly credentials: SpaceCredentials;
  /** The checkpoint and the batches after it, or the whole log. */
  readonly stored: StoredSpace;
  /** The last run ended in order, at the batch at which the stored log ends. */
  readonly wasClosedCleanly: boolean;
  /** Above 0 if the disk is known to have lost earlier logs of this tab index. */
  readonly incarnationMin: number;
  /** This device made the space, and its Raft group is not founded yet. */
  readonly isFounder: boolean;
  /** A copy of this disk would notice that it is one. */
  readonly isOriginal?: boolean;
}

/** One replica's connection to the signaling room of one key. */
export interface Room {
  readonly keys: SpaceKeys;
  readonly session: LinkId;
  readonly replicaId: ReplicaId;
  readonly identity: Omit<LinkIdentity, 'verify'>;
  /** A session in the room announces access lists, or asks for them. */
  readonly onNote: (from: LinkId, text: string) => void;
  /** Must be called before the first event of a link. The app loads this code late. */
  readonly onNetworkReady: (Peers: typeof PeerNetwork) => void;
}

export interface Network {
  readonly mesh: RenewableMesh;
  /** False if no peer can ever be reached. */
  readonly canConnect: boolean;
  /** The mesh links this browser's tabs without a network. */
  readonly hasLocalLinks?: boolean;
  readonly servers: Servers;
  /** Fixed if the platform joins the room before the space is open. Otherwise each `Room` gets its own. */
  readonly session?: LinkId;
  /** Points `mesh` at this room. */
  enter(room: Room): void;
  readonly linkOf: (fragment: string) => string;
}

export interface Scheduler {
  /** Calls `tick` about four times a second. Returns a function that stops this. */
  startTicks(tick: () => void): () => void;
  /** Present on battery-powered platforms, where distant deadlines also wait for the next tick. */
  readonly setSlowTicks?: (isSlow: boolean) => void;
  readonly idle: (run: () => void) => void;
  /** For work that somebody waits for, on platforms where `idle` may take long. */
  readonly nextTask?: (run: () => void) => void;
  /** Lets the user's input overtake incoming data. Tasks run in order; `now` runs all that wait. */
  readonly turns?: { soon(task: () => void): void; now(): void } | undefined;
}

/**
 * `unload`: the page goes away, and nothing asynchronous will finish. `suspend`: the same, but the browser's
 * back/forward cache may bring it back with `restore`.
 */
export type HostEvent =
  | 'connectivity'
  | 'visibility'
  | 'freeze'
  | 'keyring'
  | 'unload'
  | 'suspend'
  | 'restore';

/** The tab or process. */
export interface Host {
  isOnline(): boolean;
  isVisible(): boolean;
  /** What the Raft group's leader weighs when it chooses voters. */
  traits(): Omit<RaftGroupConfig['traits'], 'isVisible' | 'isPersisted'>;
  /** Called once, before the runtime goes online. */
  opened?(runtime: SpaceRuntime): void;
  watch?(notify: (event: HostEvent) => void, signal: AbortSignal): void;
}

/** Adapters that only some spaces need. In a page each is a chunk, which may fail to load. */
export interface LazyAdapters {
  /** The access control code. */
  readonly access: () => Promise<AccessChunk>;
  readonly files: (spaceId: SpaceId) => Promise<FileEngine>;
  /** Without it, the history that a shared checkpoint covers is verified in this thread. */
  readonly verifier?: (setup: VerifierSetup) => Promise<VerifierPort>;
  /** HTTP, encryption and stored notes. */
  readonly mailbox: (spaceId: SpaceId) => Promise<MailboxAdapter>;
}

export interface Platform extends System {
  readonly device: Device;
  readonly verify: ReplicaPorts['verify'];
  readonly disk: Disk;
  readonly network: Network;
  readonly scheduler: Scheduler;
  readonly host: Host;
  readonly load: LazyAdapters;
  /** Whether the disk accepts a commit before it has answered the one before (SYNC132). */
  readonly pipelines: boolean;
}

/** `initial` is separate so that a long log is not retained for the life of the platform. */
export interface OpenedPlatform {
  readonly platform: Platform;
  readonly initial: InitialState;
}

/** What goes into a replica and what comes out of it. Nothing else crosses its boundary. */
import type { DocumentId, ReplicaId } from '../base/ids.ts';
import type { TraceEvent } from '../base/trace.ts';
import type { DocumentChange } from '../crdt/document/messages.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { Lane, LinkId, OtherVersion, SignalingState } from '../net/transport.ts';
import type { BatchKey, CommitResult, ScrubStep, StoreTransaction } from '../storage/store.ts';
import type { RaftGroupEvent } from './raft-group/config.ts';

/** Identifies one request to the outside; its answer carries the same token. */
export type Token = number;

/**
 * The signature that our own batch lacks. It is the last 64 bytes of the batch, and so of the
 * message in `push` that carries it. The signer fills it in there (`fillSignature`), in its own
 * copies.
 */
export interface Signing {
  /** What the device key signs. */
  readonly message: Uint8Array;
  /** The batch's index in the transaction. */
  readonly batch: number;
}

/** Our own batch on its way to the disk, as a message for the data lane of each of these links. */
export interface Push {
  readonly linkIds: readonly LinkId[];
  readonly message: Uint8Array | undefined;
}

export type Input =
  /**
   * Time has passed. A Worker sends this about four times a second, and the driver whenever
   * `nextDueMs` asks for it.
   */
  | { readonly type: 'tick' }
  /** Nothing more is written or received, so a checkpoint need not wait for a pause. */
  | { readonly type: 'closing' }
  /** A job has used the `HistoryPort`. The step returns the effects of that. */
  | { readonly type: 'history-progressed' }
  | { readonly type: 'verified'; readonly token: Token; readonly holds: boolean }
  /**
   * `signature`: the 64 bytes that the effect asked for; present if it asked and the result is ok.
   */
  | {
      readonly type: 'committed';
      readonly token: Token;
      readonly result: CommitResult;
      readonly signature: Uint8Array | undefined;
    }
  | { readonly type: 'scrubbed'; readonly token: Token; readonly step: ScrubStep }
  | { readonly type: 'rows-kept'; readonly token: Token; readonly result: CommitResult }
  /** Undefined if the signature could not be made. */
  | { readonly type: 'signed'; readonly token: Token; readonly signature: Uint8Array | undefined }
  /** As `TransportEvent` has it. */
  | {
      readonly type: 'link-up';
      readonly linkId: LinkId;
      readonly replicaId?: ReplicaId;
      readonly isNearby?: true;
    }
  | { readonly type: 'link-down'; readonly linkId: LinkId; readonly reason: string }
  | { readonly type: 'message'; readonly linkId: LinkId; readonly lane: Lane; readonly bytes: Uint8Array }
  | { readonly type: 'rerouted'; readonly linkId: LinkId }
  /** Part of a long message has come on this link. */
  | { readonly type: 'alive'; readonly linkId: LinkId; readonly kind: number }
  | { readonly type: 'signaling'; readonly state: SignalingState }
  /** As `TransportEvent` has it. */
  | { readonly type: 'met'; readonly session: LinkId; readonly isMet: boolean }
  /** The disk has lost everything, or has been given the space again (DISK20). */
  | { readonly type: 'disk-cleared'; readonly isCleared: boolean }
  /** As `TransportEvent` has it. */
  | { readonly type: 'copy'; readonly session: LinkId; readonly isThere: boolean }
  /** As `TransportEvent` has it. */
  | { readonly type: 'other-version'; readonly session: LinkId; readonly peer: OtherVersion | undefined }
  /** The switch of the whole tab, or the browser's own state. */
  | { readonly type: 'online'; readonly online: boolean; readonly isLocalOnly?: boolean }
  | { readonly type: 'link-switched'; readonly peer: ReplicaId; readonly on: boolean };

export type Effect =
  | {
      readonly type: 'verify';
      readonly token: Token;
      readonly deviceKey: Uint8Array;
      readonly signature: Uint8Array;
      readonly message: Uint8Array;
    }
  /**
   * To be signed with the device key: our membership record, a notice or an epoch record. If signing fails,
   * we do not ask again.
   */
  | { readonly type: 'sign'; readonly token: Token; readonly message: Uint8Array }
  /**
   * The driver signs first, then stores. Once the transaction is on the disk, and only then, `push` is sent,
   * without waiting for our next input. So a batch of our own costs one request to the outside, and not two.
   */
  | {
      readonly type: 'commit';
      readonly token: Token;
      readonly transaction: StoreTransaction;
      readonly sign: Signing | undefined;
      readonly push: Push;
      /** The commit before it is not answered yet. It fails if that one does. */
      readonly follows: boolean;
    }
  /** Reads some of what the disk holds again: `recordsMax` batches after `after`. */
  | {
      readonly type: 'scrub';
      readonly token: Token;
      readonly after: BatchKey | undefined;
      readonly recordsMax: number;
    }
  /**
   * The documents need a replay. The checkpoint is gone from the disk, and everything typed
   * here is on it: once reopened, this replica shows the log's state.
   */
  | { readonly type: 'snapshot-refuted' }
  /** Stores rows of the Raft group, independently of `commit`. The answer is `rows-kept`. */
  | { readonly type: 'keep-rows'; readonly token: Token; readonly transaction: StoreTransaction }
  | { readonly type: 'group'; readonly told: RaftGroupEvent }
  | {
      readonly type: 'send';
      readonly linkId: LinkId;
      readonly lane: Lane;
      readonly bytes: Uint8Array;
      /** The kind of a control message that may wait for the next heartbeat: `peers/bundler.ts`. */
      readonly routine?: string | undefined;
    }
  | { readonly type: 'drop-link'; readonly linkId: LinkId; readonly reason: string }
  /** Asks for a link to this session. */
  | { readonly type: 'dial'; readonly session: LinkId }
  /** Someone else's edit, already part of the document. */
  | {
      readonly type: 'text-changed';
      readonly documentId: DocumentId;
      readonly changes: readonly TextChange[];
      readonly author: ReplicaId;
    }
  /**
   * `author` had begun this text while it was empty, as others had before. Their texts now stand side by side
   * (`seams.ts`).
   */
  | { readonly type: 'beginning-came'; readonly documentId: DocumentId; readonly author: ReplicaId }
  /**
   * A copy of our profile writes the log that we write, or peers had more of that log than our disk. Nothing
   * is lost, but two replicas with one id would displace each other on every link. The disk has the proof
   * now: once reopened, this replica has another id.
   */
  | { readonly type: 'own-log-elsewhere' }
  /** Like `text-changed`, for a document of named values. */
  | {
      readonly type: 'document-changed';
      readonly documentId: DocumentId;
      readonly changes: readonly DocumentChange[];
      readonly author: ReplicaId;
    }
  /**
   * A batch that claims to be an access list has arrived, was written here or was found on the disk. Whether
   * the device follows it is not the replica's to decide (`sync/access/succession.ts`).
   */
  | { readonly type: 'lock-came'; readonly bytes: Uint8Array }
  /** The gate has another record. */
  | { readonly type: 'access-changed' }
  | { readonly type: 'presence-changed' }
  | { readonly type: 'status-changed' }
  /** Built only while the replica is traced. */
  | { readonly type: 'trace'; readonly event: TraceEvent };

/** First bytes of the Raft group's messages. `raft-group/messages.ts` defines them, but is loaded lazily. */
const raftGroupCodes = { first: 0xd1, last: 0xd4 };
export const isRaftGroupMessage = ([code = 0]: Uint8Array): boolean =>
  code >= raftGroupCodes.first && code <= raftGroupCodes.last;

/** The messages between the page and its commit Worker (commit.worker.ts). */
import type { SpaceId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Committed, CommitRequest } from '../../replica/replica-driver.ts';
import type { BatchKey, ScrubStep } from '../../storage/store.ts';

/** Something that a device claims to have signed. */
export interface Signed {
  readonly deviceKey: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

export type ToCommitWorker =
  /** The first message. It is sent again once a database that was cleared is back. */
  | { readonly type: 'open'; readonly spaceId: SpaceId; readonly signingKey: CryptoKey }
  /** The key under which the tab works, as in `isReplaced`. */
  | { readonly type: 'key'; readonly secret: string | undefined }
  /**
   * The frame leaves on the outbox lane of each link as soon as the signed transaction is on the
   * disk.
   */
  | { readonly type: 'commit'; readonly number: number; readonly commit: CommitRequest }
  | {
      readonly type: 'scrub';
      readonly number: number;
      readonly after: BatchKey | undefined;
      readonly recordsMax: number;
    }
  | { readonly type: 'verify'; readonly number: number; readonly signed: readonly Signed[] }
  /** The sending end of a link's outbox lane, transferred. */
  | { readonly type: 'adopt'; readonly linkId: LinkId; readonly channel: RTCDataChannel }
  /** These links were switched off: do not send them what still waits for the disk. */
  | { readonly type: 'recall'; readonly linkIds: readonly LinkId[] }
  | { readonly type: 'pace'; readonly isSlow: boolean }
  | { readonly type: 'close' };

export type FromCommitWorker =
  /** Sent four times a second, or twice at the slow pace, even while the tab is hidden. */
  | { readonly type: 'tick' }
  /** Another tab has replaced that key. It comes before the answer to the commit that found out. */
  | { readonly type: 'key-replaced' }
  /** The browser has deleted the database. Every commit fails until the next `open`. */
  | { readonly type: 'cleared' }
  | { readonly type: 'scrubbed'; readonly number: number; readonly step: ScrubStep }
  /** For each one, whether its signature holds. */
  | { readonly type: 'verified'; readonly number: number; readonly holds: readonly boolean[] }
  | { readonly type: 'committed'; readonly number: number; readonly committed: Committed };

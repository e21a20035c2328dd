/**
 * What `RequestSubmitter` needs from the runtime, the Lab or a test. The **decider's record** is the document
 * into which the Raft leader copies its decisions. An **epoch** is one life of the Raft group.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';

export interface SheetValues {
  readonly document: Document;
  transact(edits: (document: Document) => void): void;
  subscribe(notify: () => void): () => void;
}

/** The booking sheets of a space. */
export interface Sheets {
  /** `isShown`: it is not deleted. */
  list(): readonly { readonly documentId: DocumentId; readonly isShown: boolean }[];
  /** Notifies when the list may have changed. */
  subscribe(notify: () => void): () => void;
  valuesOf(documentId: DocumentId): SheetValues;
}

/** On the monotonic clock. */
export interface Timers {
  nowMs(): number;
  after(ms: number, run: () => void): void;
}

/** The device that submits. */
export interface Asker {
  readonly deviceId: DeviceId;
  readonly group: { view(): RaftGroupView | undefined };
  readonly holdMs: number;
  /** Whether another device is online, and so learns the Raft group's decisions directly. */
  isHere(device: DeviceId): boolean;
  /** The place that an earlier epoch confirmed for a request, by the decider's record. */
  placeBefore?(requestId: string): number | undefined;
  /**
   * A request's outcome by the decider's record, if that is ahead of this device's member. Without a record,
   * as in the Lab, no key rotation can cut a decision off, and BOOK7 does not apply.
   */
  readonly recorded?: (requestId: string) => WishState | undefined;
  /** The conflicts that the decider's record shows. */
  conflicts?(): RaftGroupView['conflicts'];
  /** The devices that a key rotation has removed, once all that they wrote before it has arrived. */
  removed?(): readonly DeviceId[];
  /**
   * Returns a function that lists all devices of a device's owner. Undefined while the statements about them are
   * being verified. Without it, as in the Lab, each device is a person, and every member submits.
   */
  persons?(): ((device: DeviceId) => readonly DeviceId[]) | undefined;
  /** Milliseconds since 1970. This device promotes nobody from the waiting list of a slot that is over. */
  wallMs?(): number;
}

export const isOnline = (asker: Asker, device: DeviceId | undefined): boolean =>
  device !== undefined && (device === asker.deviceId || asker.isHere(device));

/** The UI's interface to one document: a page with its history, or a document of named values. */
import type { ReplicaId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { IdRange, TextChange } from '../../crdt/text/messages.ts';
import type { OpId } from '../../crdt/context.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { PageChange } from '../../workspace/changes/pages/page-changes.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { Replica } from '../../replica/replica.ts';
import type { TextAnchor } from '../../workspace/model/stored-anchor.ts';
import type { BoundText } from '../../space/codemirror/bound-text.ts';

/** A batch that wrote on the page. */
export interface PastMoment {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  /** Written on this device. */
  readonly self: boolean;
  /** Set if its signer is not its author: a device's own repair, or what it carried over an erasure. */
  readonly origin?: 'automatic' | 'erased' | undefined;
  /** By its author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** How many devices have it, if that was asked for. */
  readonly copies?: Copies | undefined;
}

/** A version vector: for each log, the first counter that the version does not include. */
export type PageVersion = ReadonlyMap<ReplicaId, number>;

/** The latest moments of a page. Earlier ones are read on request. */
export interface PageHistory {
  /** False until `read` has resolved, and whenever it must be called again. The history is empty then. */
  readonly isRead: boolean;
  /** Where in the log the moments begin: 0 if there are no earlier ones. When it changes, so do their numbers. */
  readonly start: number;
  /** Rejects if the disk does not give the history back. A named version needs `all`. */
  read(extent?: 'more' | 'all'): Promise<void>;
  /** Oldest first; new moments are added at the end. */
  moments(): readonly PastMoment[];
  /** The page's text after its first `count` moments. */
  textAt(count: number): string;
  /**
   * What changed between the first `from` and the first `to` moments. The changes are in text
   * order, and each applies after the ones before it.
   */
  changes(from: number, to: number): readonly TextChange[];
  /** The same as a person sees them. `Infinity` is now. None for a version that has not arrived. */
  pageChanges(from: number, to: number | PageVersion): readonly PageChange[];
  /** Who wrote the character that is now at `index`; undefined for text that is not in a batch yet. */
  authorAt(index: number): Promise<PastMoment | undefined>;
  /** How many devices have the last of the first `count` moments, as far as they have reported. */
  copiesAt(count: number): Copies | undefined;
  /** Names that moment on every device, in whatever order its changes arrived there. */
  versionAt(count: number): Promise<PageVersion>;
  /** The page's text in that version; undefined while some of its changes have not arrived. */
  versionText(version: PageVersion): string | undefined;
  /** How its tables were drawn in a version, or after a number of moments. */
  tableOrdersAt(when: number | PageVersion): readonly TableOrder[];
  /** The characters that were deleted together with one character. */
  deletedWith(id: OpId): readonly KnownText[];
  /** Like `restore`. */
  restoreVersion(version: PageVersion): boolean;
  /**
   * Restores the page's text after its first `count` moments, as a new edit. False while newly typed text is
   * not stored yet.
   */
  restore(count: number): boolean;
}

export type { TextAnchor };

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
   * When this tab opened the space, nothing of it was here, and others wrote this whole page: the user has no
   * caret position in it yet.
   */
  readonly isNewHere?: boolean;
  /** What arrives now was written before this device joined, so it is not marked as just written. */
  readonly isFirstCopy?: boolean;
  /** The author of what is written here. */
  readonly replicaId?: ReplicaId;
  /** The log, which says who had seen what. */
  readonly delivered?: Replica['delivered'];
  /** For reading ids and marks. Its positions are not those of a preview. */
  crdt(): Text;
  /** Edits text and marks in one step. Subscribers are notified, unless the editor shows the changes itself. */
  transact(edits: (transaction: TextTransaction) => void, isShown?: boolean): readonly TextChange[];
  /** Its first `length` units. */
  start(length: number): string;
  /** An edit that the editor does not show yet, but will. */
  replace(from: number, to: number, insert: string): void;
  /** The same for text that nobody typed here, which undo therefore leaves alone. */
  insertUntracked(at: number, insert: string): void;
  /**
   * Reverts what is still in effect of anybody's edit, and notifies subscribers. Returns the
   * inverse edit, or undefined if nothing changed. `isUndoable` puts it on the undo stack.
   */
  revertEdit(edit: TextEdit, isUndoable: boolean): TextEdit | undefined;
  /** Where these characters are now, as far as they are still shown. */
  shownPositions(ids: readonly IdRange[]): readonly { readonly from: number; readonly to: number }[];
  /** From `from` up to, but not including, `to`; at least one character. */
  anchorOf(from: number, to: number): TextAnchor;
  /**
   * Where the anchor is now: empty if nothing of it is left, undefined before its text has arrived.
   */
  positionOf(anchor: TextAnchor): { readonly from: number; readonly to: number } | undefined;
}

/** A document of named values: a board, a poll, the catalogue of a space. */
export interface ValuesSession {
  /** Rises when this device has erased its history. */
  readonly generation?: number;
  /** For reading; edit it only through `transact`. */
  readonly document: Document;
  transact(edits: (document: Document) => void): void;
  /** Called when others change something or, without an author, when this tab does. */
  subscribe(notify: (changes: readonly DocumentChange[], author: Profile | undefined) => void): () => void;
}

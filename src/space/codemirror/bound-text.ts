/** What the binding needs of a text. The app's pages and the library's texts both provide it. */
import type { ReplicaId } from '../../base/ids.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Profile } from '../../replica/peers/profile.ts';

/** Somebody else's selection, at its present position in the text (UTF-16 code units). */
export interface RemoteCursor {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  readonly anchor: number;
  readonly head: number;
}

export interface BoundText {
  /** The whole text now. */
  text(): string;
  /** The latest changes came in a pack (a compressed set of old batches), and more may follow at once. */
  readonly isUnpacking?: boolean;
  /**
   * An edit that the editor already shows. Each change applies to the text after those before it. `isApart`:
   * undo reverts it alone, without what was typed just before or after it.
   */
  edit(changes: readonly TextChange[], isApart?: boolean): void;
  /**
   * Undoes our own last edits, or redoes what was undone. The caller has to show the returned
   * changes. Empty: nothing is left to undo or redo.
   */
  revert(which: 'undo' | 'redo'): readonly TextChange[];
  /** Edits by others, which the editor has to show. Never called for our own. */
  subscribe(notify: (changes: readonly TextChange[], author: Profile | undefined) => void): () => void;
  /** Where our caret is; undefined if the page has no focus. */
  select(selection: { readonly anchor: number; readonly head: number } | undefined): void;
  cursors(): readonly RemoteCursor[];
  subscribeCursors(notify: () => void): () => void;
}

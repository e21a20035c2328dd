/**
 * Tracks carets: our own, which we share in our presence, and those of others while they write.
 *
 * If a caret moved only when its owner sent it, each letter would cost a message. So everyone computes where
 * typing leaves a caret (`caretAfter`), the owner included. The owner sends only what nobody could compute.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Presence, PresenceState } from './presence.ts';
import type { Profile } from './profile.ts';

type Selection = NonNullable<PresenceState['selection']>;

/** Indexes in the current text, in UTF-16 units. */
interface Caret {
  readonly documentId: DocumentId;
  readonly anchor: number;
  readonly head: number;
}

export class Carets {
  /** Undefined until the network is attached. */
  #presence: Presence | undefined;
  readonly #textOf: (documentId: DocumentId) => Text;
  #own: PresenceState = { name: 'Someone', colour: 1 };

  constructor(textOf: (documentId: DocumentId) => Text) {
    this.#textOf = textOf;
  }

  /** Our presence, with our caret. */
  get own(): PresenceState {
    return this.#own;
  }
  /** From now on others can see it. */
  shareOn(presence: Presence): void {
    this.#presence = presence;
    presence.set(this.#own);
  }

  setProfile({ name, colour }: Profile): void {
    this.#share({ ...this.#own, name, colour });
  }

  /** Whether our page is hidden. */
  setAway(away: boolean): void {
    this.#share({ ...this.#own, away });
  }

  /** Whether the browser has promised to keep our disk. */
  setProtected(isProtected: boolean): void {
    this.#share({ ...this.#own, protected: isProtected });
  }

  /** An undefined value is left out when the state is encoded as JSON. */
  setField(name: string, value: unknown): void {
    this.#share({ ...this.#own, [name]: value });
  }

  /**
   * Our caret; undefined when it is nowhere. `typed`: it is where our edit left it, and everyone
   * who sees the edit knows that.
   */
  select(caret: Caret | undefined): 'typed' | 'moved' {
    const { selection, ...own } = this.#own;
    if (caret === undefined) this.#share(own);
    else {
      const text = this.#textOf(caret.documentId);
      const anchor = Math.min(caret.anchor, text.length);
      const head = Math.min(caret.head, text.length);
      const known =
        selection?.documentId === caret.documentId &&
        text.indexOf(selection.anchor) === anchor &&
        text.indexOf(selection.head) === head;
      if (known) return 'typed';
      this.#share({ ...own, selection: this.#selectionAt(caret) });
    }
    return 'moved';
  }

  /** Our caret, if it stands in this document. */
  ownIn(documentId: DocumentId): Caret | undefined {
    const { selection } = this.#own;
    return selection?.documentId === documentId ? this.#caretAt(selection) : undefined;
  }

  /** `changes` are ours; `caret` is where our caret stood before them. */
  ownTyped(caret: Caret, changes: readonly TextChange[]): void {
    this.#share({ ...this.#own, selection: this.#selectionAt(moved(caret, changes)) });
  }

  of(peer: ReplicaId): Caret | undefined {
    const selection = this.#presence?.of(peer)?.selection;
    return selection === undefined ? undefined : this.#caretAt(selection);
  }

  /** `changes` are the peer's; `caret` is where its caret stood before them. */
  typed(peer: ReplicaId, caret: Caret, changes: readonly TextChange[]): void {
    this.#presence?.moved(peer, this.#selectionAt(moved(caret, changes)));
  }

  #share(own: PresenceState): void {
    this.#own = own;
    this.#presence?.set(own);
  }

  /** A caret belongs to the character before it, so it moves along with what its owner types. */
  #selectionAt({ documentId, anchor, head }: Caret): Selection {
    const text = this.#textOf(documentId);
    const at = (index: number) => text.relativePosition(Math.min(index, text.length), -1);
    return { documentId, anchor: at(anchor), head: at(head) };
  }

  #caretAt({ documentId, anchor, head }: Selection): Caret | undefined {
    const text = this.#textOf(documentId);
    const [from, to] = [text.indexOf(anchor), text.indexOf(head)];
    return from === undefined || to === undefined ? undefined : { documentId, anchor: from, head: to };
  }
}

/**
 * Where a caret at `index` stands after its owner's `changes`: after the text they insert, else it moves with
 * the text around it. Everyone works it out like this, so nobody sends a caret with each letter.
 */
function caretAfter(index: number, changes: readonly TextChange[]): number {
  let at = index;
  for (const { from, to, insert } of changes) {
    if (from <= at && at <= to) at = from + insert.length;
    else if (to < at) at += insert.length - (to - from);
  }
  return at;
}

function moved(caret: Caret, changes: readonly TextChange[]): Caret {
  return {
    documentId: caret.documentId,
    anchor: caretAfter(caret.anchor, changes),
    head: caretAfter(caret.head, changes),
  };
}

/**
 * Which places of the space any text or imported note mentions. Finding the links to a place scans the whole
 * space, so a program that renames thousands of documents or cards first asks here whether there are any.
 */
import { hasCards } from '../base/document-kinds.ts';
import type { DocumentId } from '../base/ids.ts';
import { JournalCursor } from '../crdt/journal.ts';
import { NameIndex, NodeIndex } from '../crdt/views/name-index.ts';
import type { WorkspaceContext } from './context.ts';
import { aliasesOf, type Renaming } from './editing/relabel.ts';
import { boardTree } from './model/board.ts';
import { kindOf } from './model/catalogue.ts';
import { addressOfTarget } from './text/address.ts';

const addressesIn = (text: unknown): string[] =>
  typeof text === 'string' ? (text.match(/peerloom:[0-9a-f]{32}(?:#[^\s()<>]+)?/g) ?? []) : [];

/** @internal */
export class LinkIndex {
  readonly #context: WorkspaceContext;
  readonly #entriesCursor = new JournalCursor<string>();
  readonly #textsCursor = new JournalCursor<DocumentId>();
  readonly #texts = new NameIndex<DocumentId>();
  /** By board: the notes that are values of its cards. */
  readonly #importedNotes = new Map<DocumentId, NodeIndex>();

  constructor(context: WorkspaceContext) {
    this.#context = context;
  }

  /** False if no other document links to what was renamed. */
  mayBeLinked(renaming: Renaming): boolean {
    const { documentId, key = '' } = renaming;
    this.#update();
    const parts = [key, ...aliasesOf(this.#context, renaming)];
    const notes = Array.from(this.#importedNotes, ([id, index]) =>
      index.of(this.#context.valuesOf(id).document.tree(boardTree).crdt),
    );
    return [this.#texts, ...notes].some(index =>
      parts.some(part => index.find(addressOfTarget({ documentId, part })).length > 0),
    );
  }

  #update(): void {
    const { catalogue, replica, texts } = this.#context;
    const known = catalogue.document.map('documents');
    const entries = this.#entriesCursor.take(known.crdt);
    for (const id of (entries ?? known.keys()) as readonly DocumentId[])
      if (hasCards(kindOf(known.map(id).get('kind'))) && !this.#importedNotes.has(id))
        this.#importedNotes.set(id, new NodeIndex((tree, card) => addressesIn(tree.get(card, 'note'))));
    const changed = this.#textsCursor.take(texts);
    // A new replica has a new catalogue, and reports no change of the texts that nobody has opened.
    for (const id of new Set((entries && changed) ?? replica.textIds()))
      this.#texts.set(id, id, addressesIn(replica.text(id).toString()));
  }
}

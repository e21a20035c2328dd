/** A board for those who read it after every change: only the cards that have changed are read again. */
import type { DocumentId } from '../../base/ids.ts';
import { sameOr, shared } from '../../base/sharing.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import { itemsOf, TreeView, type ViewNode } from '../../crdt/views/tree-view.ts';
import { boardTree, cardReader, type Card, type Column } from './board.ts';
import { cardCommentsMap } from './card-comments.ts';
import { Note } from './notes.ts';
import type { Directory } from './people.ts';
import type { NoteSession, NoteText } from './session.ts';

/** The form in which a reader wants cards and columns. Both return new plain data, which is then frozen. */
export interface BoardShape<CardItem, ColumnItem> {
  card(card: Card, directory: Directory): CardItem;
  column(column: Omit<Column, 'cards'> & { readonly cards: readonly CardItem[] }): ColumnItem;
}

export const modelShape: BoardShape<Card, Column> = { card: card => card, column: column => column };

/** The maps of a board that have something under a card's key. */
const cardMaps = ['tags', 'people', 'notes', cardCommentsMap];

export class BoardView<CardItem, ColumnItem> {
  readonly #session: NoteSession<NoteText>;
  readonly #documentId: DocumentId;
  readonly #shape: BoardShape<CardItem, ColumnItem>;
  readonly #view = new TreeView<CardItem | ColumnItem>();
  readonly #maps = cardMaps.map(name => ({ name, cursor: new JournalCursor<string>() }));
  readonly #catalogueCursor = new JournalCursor<string>();
  /** For each note that was read as a text, the key of its card. */
  readonly #notes = new Map<DocumentId, string>();
  #directory: Directory | undefined;
  #columns: readonly ColumnItem[] | undefined;

  constructor(
    session: NoteSession<NoteText>,
    documentId: DocumentId,
    shape: BoardShape<CardItem, ColumnItem>,
  ) {
    this.#session = session;
    this.#documentId = documentId;
    this.#shape = shape;
  }

  /** Notes are texts of their own, whose changes the caller reports. Undefined: any may have changed. */
  textsChanged(textIds: readonly DocumentId[] | undefined): void {
    for (const textId of textIds ?? this.#notes.keys()) {
      const key = this.#notes.get(textId);
      if (key !== undefined) this.#view.invalidate(key);
    }
  }

  /** For a shape that depends on something else, such as the board's fields. */
  invalidate(): void {
    this.#view.invalidateAll();
  }

  /** Frozen. Cards and columns that have not changed are the same objects. */
  read(directory: Directory): readonly ColumnItem[] {
    const { document } = this.#session.valuesOf(this.#documentId);
    if (this.#directory?.equals(directory) === false) this.#view.invalidateAll();
    this.#directory = directory;
    for (const { name, cursor } of this.#maps) {
      const keys = cursor.take(document.map(name).crdt);
      if (keys === undefined) this.#view.invalidateAll();
      for (const key of keys ?? []) this.#view.invalidate(key);
    }
    // A note shows the competing versions that Review holds.
    const listed = this.#catalogueCursor.take(this.#session.catalogue.document.root.crdt);
    if (listed?.some(key => key === 'review' || key === 'reviewed') !== false) this.textsChanged(undefined);
    const tree = document.tree(boardTree).crdt;
    const cardOf = cardReader(document, { directory, noteOf: card => this.#noteOf(card) });
    const columnOf = ({ id, key, children }: ViewNode<CardItem | ColumnItem>): ColumnItem => {
      const cards = Object.freeze(itemsOf(nodesIn(children)) as CardItem[]);
      return this.#shape.column({ id, key, title: cleanTitle(tree.get(id, 'title')), cards });
    };
    const columns = this.#view.update(tree, node =>
      shared(node.item, node.isTop ? columnOf(node) : this.#shape.card(cardOf(node.id), directory)),
    );
    if (columns !== undefined) this.#columns = sameOr(this.#columns, itemsOf(columns) as ColumnItem[]);
    return this.#columns ?? [];
  }

  #noteOf(card: OpId): string {
    const note = new Note(this.#session, this.#documentId, boardTree, card);
    this.#notes.set(note.id, keyOf(card));
    return note.read();
  }
}

/** No screen puts a card inside a card. If it happens, it counts as a card of the column. */
function nodesIn<Item>(children: readonly ViewNode<Item>[]): readonly ViewNode<Item>[] {
  if (children.every(child => child.children.length === 0)) return children;
  const nodes: ViewNode<Item>[] = [];
  const open = children.toReversed();
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    nodes.push(node);
    for (const child of node.children.toReversed()) open.push(child);
  }
  return nodes;
}

/** The public handle of a board, and its snapshots. */
import { assert } from '../../base/assert.ts';
import type { OpId } from '../../crdt/context.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import type { TreeChange } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { isEqual, isObject, shared } from '../../base/sharing.ts';
import type { DocumentId } from '../../base/ids.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import {
  checkKeys,
  checkOneOf,
  checkText,
  checkTexts,
  checkWhole,
  comparableTitle,
  isCalendarDay,
  pick,
} from '../arguments.ts';
import { boardAsMarkdown, boardTables } from '../export/board-export.ts';
import { csvOf } from '../export/csv.ts';
import {
  addCard,
  addColumn,
  assign,
  boardTree,
  cardReader,
  changeTags,
  fillCard,
  moveCard,
  moveColumn,
  ownCellsOf,
  readWholeBoard,
  setCardValue,
  tagsLengthMax,
  type WholeBoard,
  type Card,
} from '../model/board.ts';
import { BoardView } from '../model/board-view.ts';
import { addComment, cardCommentLengthMax, readComments } from '../model/card-comments.ts';
import { cardValues, isDay, mapCardValues, readCardValues, type CardValueKey } from '../model/card-values.ts';
import { Note, noteLengthMax } from '../model/notes.ts';
import type { Directory, StoredPerson } from '../model/people.ts';
import {
  addField,
  changeField,
  fieldsTree,
  isBuiltIn,
  moveField,
  newFieldId,
  readFields,
  storedNameOf,
  type Field,
} from '../model/board-fields.ts';
import { cellAs, decodeCell, encodeCell } from '../model/cells.ts';
import { trashNode } from '../model/edits.ts';
import {
  fieldValueOf,
  parseFieldOptions,
  parseFieldValue,
  snapshotOfField,
  type FieldOptions,
  type FieldSnapshot,
  type FieldValue,
} from './board-fields.ts';
import { DocumentHandle, type Item } from './document.ts';

/** The fields of a card that a program can write. */
export interface CardFields {
  readonly title: string;
  readonly note: string;
  readonly tags: readonly string[];
  /** Names. One that exactly one member has is linked to that member. */
  readonly people: readonly string[];
  /** A day, such as `2027-01-02`. */
  readonly due: string | null;
  /** The card is finished, so its due date no longer warns. Snapshots always have it. */
  readonly done?: boolean;
  readonly archived: boolean;
  /** For the board's own fields, by a field's id or name. Null clears one, and those that are left out stay. */
  readonly values?: Readonly<Record<string, FieldValue | null>>;
}
/** A card with its comments, as plain data. */
export interface CardSnapshot extends CardFields {
  readonly id: string;
  /** By the id of a field. Empty cells are left out. After a change of type, a value that does not fit is text. */
  readonly values: Readonly<Record<string, FieldValue>>;
  /** `at` is in ISO 8601, by the author's clock. */
  readonly comments: readonly { readonly name: string; readonly at: string; readonly text: string }[];
}
/** A board's column with its cards, as plain data. */
export interface ColumnSnapshot {
  readonly id: string;
  readonly title: string;
  readonly cards: readonly CardSnapshot[];
}
/** A board's contents, as plain data. */
export interface BoardSnapshot {
  readonly columns: readonly ColumnSnapshot[];
  /** Its own fields, in their order. */
  readonly fields: readonly FieldSnapshot[];
}

/** Columns of cards. Methods take a column, a card or a field by its id, or by its title if that is unique. */
export class BoardHandle extends DocumentHandle<BoardSnapshot> {
  readonly kind = 'board';
  readonly #view = new BoardView<CardSnapshot, ColumnSnapshot>(this.context, this.documentId, {
    card: (card, directory) => this.#snapshotOf(card, directory),
    column: ({ key, title, cards }) => ({ id: key, title, cards }),
  });
  readonly #textsCursor = new JournalCursor<DocumentId>();
  readonly #fieldsCursor = new JournalCursor<TreeChange>();
  #fields: readonly Field[] = [];
  #fieldSnapshots: readonly FieldSnapshot[] | undefined;

  /** Adds it on the right, and returns its id. */
  addColumn(title: string): string {
    checkText('title', title);
    return keyOf(this.transact(document => addColumn(document, title)));
  }
  renameColumn(column: string, title: string): void {
    this.renameItem(boardTree, this.#column(column), title);
  }
  moveColumn(column: string, index: number): void {
    checkWhole('index', index, 0);
    this.transact(moveColumn(this.#column(column).id, index));
  }
  /** With its cards. People can restore it in the app. */
  deleteColumn(column: string): void {
    this.deleteItem(boardTree, this.#column(column));
  }

  /** Adds a field that every card can have a value for, after the others. Returns its id. */
  addField(name: string, options: FieldOptions = {}): string {
    checkText('name', name);
    const field = { type: 'text', ...parseFieldOptions(options), id: newFieldId(), name } as const;
    this.transact(document => addField(document, field));
    return field.id;
  }
  /** A change of type keeps every value. `title`, `due`, `done` and `archived` can be renamed, and keep their types. */
  updateField(field: string, changes: FieldOptions & { readonly name?: string }): void {
    // `id` is ignored, so that a changed snapshot can be passed back.
    const parsed = parseFieldOptions(changes, ['name', 'id']);
    const found = this.#field(field);
    if (isBuiltIn(found) && (parsed.type ?? found.type) !== found.type)
      throw new RangeError(`"${storedNameOf(found)}" is built in, and its type stays ${found.type}`);
    this.transact(changeField(found.id, parsed));
  }
  /** `index`: its position among the board's own fields. */
  moveField(field: string, index: number): void {
    checkWhole('index', index, 0);
    const { id } = this.#ownField(field, 'moveField() takes');
    const others = this.#readFields().filter(one => !isBuiltIn(one) && one.id !== id);
    this.transact(moveField(id, others[index]?.id));
  }
  /** With its values. People can restore it in the app. */
  deleteField(field: string): void {
    const { nodes } = this.#ownField(field, 'deleteField() takes');
    this.transact(document => {
      for (const node of nodes) trashNode(document.tree(fieldsTree), node, this.context.self);
    });
  }

  /** Adds it at the end of the column, and returns its id. */
  addCard(column: string, fields: Partial<CardFields> & { readonly title: string }): string {
    checkCard(fields);
    const { title, note = '', tags = [], people = [] } = fields;
    checkText('title', title);
    const parent = this.#column(column).id;
    const content = {
      note,
      tags,
      people: people.map(name => this.#person(name)),
      ...readCardValues(key => fields[key]),
    };
    const cells = this.#parseValues(fields.values);
    return this.transact(document => {
      const id = addCard(document, parent, title);
      assert(id !== undefined, 'the column exists');
      fillCard(document, id, content);
      for (const [key, value] of cells) setCardValue(id, key, value)(document);
      return keyOf(id);
    });
  }

  /** Writes only what differs, so concurrent changes of other fields, tags and words are kept. */
  updateCard(card: string, fields: Partial<CardFields>): void {
    checkCard(fields);
    const { title, note, tags, people } = fields;
    const { id, title: storedTitle } = this.#card(card);
    const cells = this.#parseValues(fields.values, id);
    this.run(() => {
      this.transact(document => {
        if (title !== undefined && cleanTitle(title) !== storedTitle)
          document.tree(boardTree).set(id, 'title', cleanTitle(title));
        if (tags !== undefined) changeTags(id, cardReader(document)(id).tags, tags)(document);
        for (const { key } of cardValues) {
          const value = fields[key];
          if (value !== undefined) setCardValue(id, key, value === false ? null : value)(document);
        }
        for (const [key, value] of cells) setCardValue(id, key, value)(document);
        if (people !== undefined) this.#assign(id, people.map(cleanTitle));
      });
      if (note !== undefined) this.#setNote(id, note);
      const after = cleanTitle(title ?? storedTitle);
      this.context.renamed({ documentId: this.documentId, key: keyOf(id), before: storedTitle, after });
    });
  }

  /** As they are stored, without those that `card` shows already. */
  #parseValues(values: CardFields['values'], card?: OpId): (readonly [key: string, value: Value])[] {
    if (values === undefined) return [];
    if (!isObject(values) || Array.isArray(values))
      throw new TypeError(`values must be an object; got ${JSON.stringify(values)}`);
    const [tree, directory] = [this.document.tree(boardTree), this.context.directory()];
    return Object.entries(values).flatMap(([reference, value]) => {
      const field = this.#ownField(reference, 'values are for');
      const cell = card && cellAs(field.type, decodeCell(tree.get(card, field.key), directory));
      if (cell !== undefined && isEqual(fieldValueOf(cell), value)) return [];
      return [[field.key, encodeCell(parseFieldValue(field, value, name => this.#person(name)))] as const];
    });
  }

  #setNote(card: OpId, text: string): void {
    const note = this.#note(card);
    if (text === note.read()) return;
    // So that snapshots show the draft.
    if (this.context.space.edits.transactions.isOpen) note.markAsText();
    this.context.textOf(note.id).setAround(text, write => {
      note.settle();
      write();
      note.settle();
    });
  }

  #assign(card: OpId, names: readonly string[]): void {
    const { document } = this;
    const directory = this.context.directory();
    const { people } = cardReader(document, { directory, noteOf: () => '' })(card);
    for (const person of people)
      if (!names.includes(person.name)) assign(card, person, false, directory)(document);
    for (const name of names)
      if (!people.some(person => person.name === name))
        assign(card, this.#person(name), true, directory)(document);
  }

  /** By default to the end of the column. */
  moveCard(card: string, column: string, index?: number): void {
    if (index !== undefined) checkWhole('index', index, 0);
    this.transact(moveCard(this.#card(card).id, this.#column(column).id, index ?? Infinity));
  }
  /** People can restore it in the app. */
  deleteCard(card: string): void {
    this.deleteItem(boardTree, this.#card(card));
  }
  addComment(card: string, text: string): void {
    checkText('text', text, cardCommentLengthMax);
    const { self: by, wallMs } = this.context;
    this.transact(addComment(this.#card(card).id, { by, wallMs, text }));
  }

  toMarkdown(): string {
    return boardAsMarkdown(this.title, this.#board());
  }
  /** One row for each card. */
  toCSV(): string {
    return csvOf(boardTables(this.#board())[0]);
  }

  /** @internal */
  protected read(): BoardSnapshot {
    this.#view.textsChanged(this.#textsCursor.take(this.context.texts));
    const own = this.#readFields().filter(field => !isBuiltIn(field));
    this.#fieldSnapshots = shared(this.#fieldSnapshots, own.map(snapshotOfField));
    return { columns: this.#view.read(this.context.directory()), fields: this.#fieldSnapshots };
  }
  #readFields(): readonly Field[] {
    if (this.#fieldsCursor.hasChanged(this.document.tree(fieldsTree).crdt)) {
      const typesOf = (fields: readonly Field[]): string[] => fields.map(({ id, type }) => id + type).sort();
      const fields = readFields(this.document);
      if (!isEqual(typesOf(fields), typesOf(this.#fields))) this.#view.invalidate();
      this.#fields = fields;
    }
    return this.#fields;
  }
  #snapshotOf(card: Card, directory: Directory): CardSnapshot {
    const { id, key, title, note, tags, people } = card;
    return {
      id: key,
      title,
      note,
      tags,
      people: people.map(({ name }) => name),
      ...(mapCardValues(
        'key',
        ({ property, type }) => card[property] ?? (type === 'date' ? null : false),
      ) as Pick<CardFields, CardValueKey>),
      values: Object.fromEntries(
        ownCellsOf(card, this.#fields).map(([field, cell]) => [field.id, fieldValueOf(cell)]),
      ),
      comments:
        card.commentCount === undefined
          ? []
          : readComments(this.document, id, directory).map(({ by, wallMs, text }) => ({
              name: by.name,
              at: new Date(wallMs).toISOString(),
              text,
            })),
    };
  }

  #board(): WholeBoard {
    return readWholeBoard(this.document, {
      directory: this.context.directory(),
      noteOf: card => this.#note(card).read(),
    });
  }
  #note(card: OpId): Note {
    return new Note(this.context, this.documentId, boardTree, card);
  }
  #person(name: string): StoredPerson {
    const wanted = comparableTitle(name);
    const [member, namesake] = this.context
      .directory()
      .everyone()
      .filter(person => comparableTitle(person.name) === wanted);
    return member !== undefined && namesake === undefined ? member : { name, colour: 1 };
  }
  /** A built-in field gives way to one of the board's own that has its name. */
  #field(reference: string): Field {
    const fields = this.#readFields();
    const isShadowed = (field: Field): boolean =>
      isBuiltIn(field) && fields.some(one => !isBuiltIn(one) && one.name === storedNameOf(field));
    const named = fields.map(field => ({
      field,
      key: field.id,
      title: isShadowed(field) ? field.id : storedNameOf(field),
    }));
    return pick('field', named, reference).field;
  }
  #ownField(reference: string, rule: string): Field {
    const field = this.#field(reference);
    if (isBuiltIn(field)) throw new RangeError(`${rule} a board's own fields; "${reference}" is built in`);
    return field;
  }
  #column(reference: string): Item {
    return this.#pick('column', reference);
  }
  #card(reference: string): Item {
    return this.#pick('card', reference);
  }
  #pick(what: 'column' | 'card', given: string): Item {
    const reference = this.present(given);
    const tree = this.document.tree(boardTree).crdt;
    const nodes = this.candidates(
      boardTree,
      reference,
      id => (tree.parentOf(id) === 'root') === (what === 'column'),
    );
    return pick(
      what,
      nodes.map(id => ({ id, key: keyOf(id), title: cleanTitle(tree.get(id, 'title')) })),
      reference,
    );
  }
}

function checkCard(fields: Partial<CardFields>): void {
  // `id` and `comments` are ignored, so that a changed snapshot can be passed back.
  checkKeys('a card', fields, [
    'title',
    'note',
    'tags',
    'people',
    ...cardValues.map(({ key }) => key),
    'values',
    'id',
    'comments',
  ]);
  const { title = '', note = '', tags = [], people = [] } = fields;
  checkText('title', title);
  checkText('note', note, noteLengthMax);
  checkTexts('tags', tags);
  checkText('all tags together', tags.join(', '), tagsLengthMax);
  checkTexts('people', people);
  for (const { key, type } of cardValues) {
    const value = fields[key];
    if (value === undefined) continue;
    if (type === 'checkbox') checkOneOf(key, value, [true, false]);
    else if (value !== null && !(isDay(value) && isCalendarDay(value)))
      throw new RangeError(`${key} must be a day such as 2027-01-02, or null; got ${JSON.stringify(value)}`);
  }
}

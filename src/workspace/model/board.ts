/**
 * A board: columns and the cards in them, one tree whose nodes move (`src/crdt/tree`). A column is a child of
 * the root, a card a child of a column. If each column were a list, a card that two people move at once would
 * be taken out once and put in twice. In a tree a card is one node, and the later of two moves counts
 * (`concurrent-moves.ts` there). Names are registers (the last writer wins), and tags and people are OR-Sets
 * (adding wins).
 *
 * Deleting moves a node to the trash, so the cards of a deleted column go with it, unless someone moved them
 * out at the same time. A card's note is a text of its own (`notes.ts`). Its other values are those of
 * its node, one for each of the board's fields (`board-fields.ts`).
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { cleanTitle, keyOf, textValue } from '../../base/values.ts';
import { Directory, encodePerson, personIn, type StoredPerson } from './people.ts';
import { isLive, moveNode, setMember, together, type Edit, setValue } from './edits.ts';
import { noteLengthMax } from './notes.ts';
import { cardCommentsMap, readComments, type CardComment } from './card-comments.ts';
import { cardValueEntries, cardValues, readCardValues, type CardValues } from './card-values.ts';
import { cellKeyOf, fieldIdIn } from '../../base/cell-keys.ts';
import {
  addField,
  fieldsTree,
  isBuiltIn,
  isFieldId,
  isTable,
  markAsTable,
  readFields,
  titleFieldId,
  type Field,
} from './board-fields.ts';
import { cellAs, decodeCell, encodeCell, type Cell, type CellValue } from './cells.ts';

export const boardTree = 'board' satisfies StoredKey<'board'>;
/** All tags of a card, as one line with commas. */
export const tagsLengthMax = 2000;
export const defaultColumns = ['To do', 'Doing', 'Done'] as const;

export type Cells = Readonly<Record<string, CellValue>>;

export interface Card extends CardValues {
  readonly id: OpId;
  /** The same as text, for keys and attributes. */
  readonly key: string;
  readonly title: string;
  readonly note: string;
  readonly tags: readonly string[];
  readonly people: readonly StoredPerson[];
  /** By the id of one of the board's own fields, which may be deleted. */
  readonly cells?: Cells;
  readonly commentCount?: number;
  /** Only after `readWholeBoard`. */
  readonly comments?: readonly CardComment[];
}

export interface Column {
  readonly id: OpId;
  readonly key: string;
  readonly title: string;
  readonly cards: readonly Card[];
}

export interface Board {
  readonly columns: readonly Column[];
}

/** All that an export needs. */
export interface WholeBoard extends Board {
  readonly fields: readonly Field[];
  readonly isTable: boolean;
}

/** What a card refers to outside the board's document. */
export interface BoardContext {
  readonly directory: Directory;
  readonly noteOf: (card: OpId) => string;
}

const nodes = (document: Document) => document.tree(boardTree);

/** Without a context, notes and names are as the document stores them. */
export function cardReader(document: Document, context?: BoardContext): (id: OpId) => Card {
  const tree = nodes(document);
  const [tagsOf, peopleOf] = [setsIn(document, 'tags'), setsIn(document, 'people')];
  const [notes, comments] = [document.map('notes'), document.map(cardCommentsMap)];
  const directory = context?.directory ?? new Directory();
  const hasFields = document.root.has(fieldsTree);
  return id => {
    const key = keyOf(id);
    const cells = hasFields ? readCells(document, id, directory) : undefined;
    return {
      id,
      key,
      title: cleanTitle(tree.get(id, 'title')),
      note: context && notes.has(key) ? context.noteOf(id) : textValue(tree.get(id, 'note'), noteLengthMax),
      tags: tagsOf(key).map(cleanTitle).filter(Boolean),
      people: peopleOf(key)
        .map(value => personIn(value, directory))
        .filter(({ name }) => name !== '')
        .filter((one, at, all) => all.findIndex(other => isSamePerson(one, other, directory)) === at),
      ...readCardValues(name => tree.get(id, name)),
      ...(cells && { cells }),
      ...(comments.has(key) && { commentCount: comments.list(key).length }),
    };
  };
}

function readCells(document: Document, card: OpId, directory: Directory): Cells | undefined {
  let cells: Record<string, CellValue> | undefined;
  for (const [key, entry] of nodes(document).crdt.entriesOf(card) ?? []) {
    const id = fieldIdIn(key);
    const value = isFieldId(id) ? decodeCell(entry.value, directory) : undefined;
    if (id !== undefined && value !== undefined) (cells ??= {})[id] = value;
  }
  return cells;
}

/** What a card has for any field, built in or not. */
export function valueIn(card: Card, field: Field): CellValue | undefined {
  if (field.id === titleFieldId) return card.title || undefined;
  const builtIn = cardValues.find(({ key }) => key === field.id);
  const value = builtIn ? card[builtIn.property] : card.cells?.[field.id];
  return value === false ? undefined : value;
}

/** The board's own fields for which the card has a value, in their order. */
export const ownCellsOf = (card: Card, fields: readonly Field[]): (readonly [Field, Cell])[] =>
  fields.flatMap(field => {
    const cell = isBuiltIn(field) ? undefined : cellAs(field.type, card.cells?.[field.id]);
    return cell ? [[field, cell] as const] : [];
  });

export const isSamePerson = (a: StoredPerson, b: StoredPerson, directory: Directory): boolean =>
  a.deviceId !== undefined && b.deviceId !== undefined
    ? directory.isSame(a.deviceId, b.deviceId)
    : a.name === b.name;

/** Reads all of it. board-view.ts is for those who read it after every change. */
export function readBoard(document: Document, context?: BoardContext): Board {
  const tree = nodes(document);
  const cardOf = cardReader(document, context);
  const columns = tree.children().map((id): Column => ({
    id,
    key: keyOf(id),
    title: cleanTitle(tree.get(id, 'title')),
    // No screen puts a card inside a card. If it happens, it counts as a card of the column.
    cards: Array.from(tree.walk(id), ({ id: card }) => cardOf(card)),
  }));
  return { columns };
}

/** Reads a map of sets by card. Most cards have none, and asking for one would create it. */
function setsIn(document: Document, name: 'tags' | 'people'): (card: string) => readonly Value[] {
  const sets = document.map(name);
  return card => (sets.has(card) ? sets.orSet(card).values() : []);
}

/** The columns of a new board. Only its creator writes them, so nobody doubles them. */
export function beginBoard(document: Document, titles: readonly string[]): void {
  titles.forEach(title => void addColumn(document, title));
}

/** A board that opens as a table. Its title has a node from the start, so that concurrent names for it meet in Review. */
export function beginTable(document: Document, columns: readonly string[]): void {
  markAsTable(document);
  beginBoard(document, columns);
  addField(document, { id: titleFieldId, name: '', type: 'text' });
}

export function addColumn(document: Document, title: string): OpId {
  const tree = nodes(document);
  return tree.create({ parent: 'root', index: tree.countIn('root') }, { title: cleanTitle(title) });
}

/** Adds it at the end of its column. `undefined` if the column is gone. */
export function addCard(document: Document, column: OpId, title: string): OpId | undefined {
  const tree = nodes(document);
  if (!isLive(tree, column)) return undefined;
  return tree.create({ parent: column, index: tree.countIn(column) }, { title: cleanTitle(title) });
}

/** `index` does not count the node that moves. If something is gone meanwhile, nothing moves. */
export const moveCard = (card: OpId, column: OpId, index: number): Edit =>
  moveNode(boardTree, card, { parent: column, index });
export const moveColumn = (column: OpId, index: number): Edit =>
  moveNode(boardTree, column, { parent: 'root', index });

/** `key`: that of a field. Null clears it. */
export const setCardValue = (id: OpId, key: string, value: Value): Edit =>
  setValue({ tree: boardTree, id }, key, value);

/**
 * Gives a new card all but its title and comments. The note is stored as a plain value, and becomes a text
 * CRDT when someone opens it.
 */
export function fillCard(
  document: Document,
  id: OpId,
  card: CardValues & Pick<Card, 'note' | 'tags' | 'people'>,
): void {
  const { note, tags, people } = card;
  for (const [key, value] of cardValueEntries(card)) nodes(document).set(id, key, value);
  if (note !== '') nodes(document).set(id, 'note', note.slice(0, noteLengthMax));
  changeTags(id, [], tags)(document);
  for (const person of people) document.map('people').orSet(keyOf(id)).add(encodePerson(person));
}

/** Gives a new card its cells. `ids`: as `adoptFields` returns them. The cells of other fields are left out. */
export function fillCells(
  document: Document,
  card: OpId,
  cells: Cells | undefined,
  ids: ReadonlyMap<string, string>,
): void {
  for (const [given, value] of Object.entries(cells ?? {})) {
    const id = ids.get(given);
    if (id !== undefined) nodes(document).set(card, cellKeyOf(id), encodeCell(value));
  }
}

/** The tags in a line with commas. An imported tag, among `stored`, may have a comma in it. */
export function tagsIn(line: string, stored: readonly string[]): string[] {
  const whole = stored.filter(tag => tag.includes(',') && line.includes(tag));
  return [...whole, ...whole.reduce((rest, tag) => rest.replace(tag, ''), line).split(',')];
}

/** Applies only the difference between two lists, so what others add meanwhile stays. */
export function changeTags(card: OpId, from: readonly string[], to: readonly string[]): Edit {
  const setOf = (document: Document) => document.map('tags').orSet(keyOf(card));
  const [old, wanted] = [new Set(from.map(cleanTitle)), new Set(to.map(cleanTitle))];
  return document =>
    together([
      ...setOf(document)
        .values()
        .filter(tag => old.has(cleanTitle(tag)) && !wanted.has(cleanTitle(tag)))
        .map(tag => setMember(setOf, tag, false)),
      ...[...wanted].filter(tag => tag !== '' && !old.has(tag)).map(tag => setMember(setOf, tag, true)),
    ])(document);
}

export function assign(card: OpId, person: StoredPerson, isAssigned: boolean, directory: Directory): Edit {
  const setOf = (document: Document) => document.map('people').orSet(keyOf(card));
  if (isAssigned) return setMember(setOf, encodePerson(person), true);
  return document =>
    together(
      setOf(document)
        .values()
        .filter(value => isSamePerson(personIn(value, directory), person, directory))
        .map(value => setMember(setOf, value, false)),
    )(document);
}

/** With its fields and each card's `comments`, for export and search. */
export const readWholeBoard = (document: Document, context: BoardContext): WholeBoard => ({
  fields: readFields(document),
  isTable: isTable(document),
  columns: readBoard(document, context).columns.map(column => ({
    ...column,
    cards: column.cards.map(card => ({
      ...card,
      comments: readComments(document, card.id, context.directory),
    })),
  })),
});

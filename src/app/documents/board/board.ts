/**
 * A board: columns and the cards in them, one tree whose nodes move (`src/crdt/tree`). A column is
 * a child of the root, a card a child of a column. If each column were a list, a card that two
 * people move at once would be taken out once and put in twice. In a tree a card is one node, and
 * the later of two moves counts (`concurrent-moves.ts` there). Names are registers (the later word
 * wins), and tags and people are OR-Sets (adding wins).
 *
 * Deleting moves a node to the trash, so the cards of a deleted column go with it, unless someone
 * moved them out at the same time.
 */
import type { OpId } from '../../../crdt/context.ts';
import type { Document } from '../../../crdt/document/document.ts';
import type { Value } from '../../../crdt/value.ts';
import { cleanTitle, keyOf, textValue } from '../../../ui/values.ts';

/** A note on a card, in UTF-16 units. */
export const noteLengthMax = 20_000;

export interface Card {
  readonly id: OpId;
  /** The same as text, for keys and attributes. */
  readonly key: string;
  readonly title: string;
  readonly note: string;
  readonly tags: readonly string[];
  readonly people: readonly CardPerson[];
}

export interface CardPerson {
  readonly name: string;
  readonly colour: number;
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

const nodes = (document: Document) => document.tree('board');

/** `before`: the last result. Cards and columns that have not changed are the same objects. */
export function readBoard(document: Document, before?: Board): Board {
  const tree = nodes(document);
  const [tagsOf, peopleOf] = [setsIn(document, 'tags'), setsIn(document, 'people')];
  const known = new Map(before?.columns.map(column => [column.key, column]));
  const knownCards = new Map(before?.columns.flatMap(({ cards }) => cards.map(card => [card.key, card])));
  const columns = tree.children().map((id): Column => {
    // No screen puts a card inside a card. If it happens, it counts as a card of the column.
    const cards = [...tree.walk(id)].map(({ id: card }): Card => {
      const key = keyOf(card);
      const read = {
        id: card,
        key,
        title: cleanTitle(tree.get(card, 'title')),
        note: textValue(tree.get(card, 'note'), noteLengthMax),
        tags: tagsOf(key).map(cleanTitle).filter(Boolean),
        people: peopleOf(key).flatMap(personOf),
      };
      const last = knownCards.get(key);
      return last !== undefined && saysSame(last, read) ? last : read;
    });
    const read = { id, key: keyOf(id), title: cleanTitle(tree.get(id, 'title')), cards };
    const last = known.get(read.key);
    const isSame =
      last?.title === read.title &&
      last.cards.length === cards.length &&
      cards.every((card, at) => card === last.cards[at]);
    return isSame ? last : read;
  });
  return { columns };
}

/** Reads a map of sets by card. Most cards have none, and asking for one would create it. */
function setsIn(document: Document, name: 'tags' | 'people'): (card: string) => readonly Value[] {
  const sets = document.map(name);
  const keys = new Set(sets.keys());
  return card => (keys.has(card) ? sets.orSet(card).values() : []);
}

function saysSame(a: Card, b: Card): boolean {
  if (a.title !== b.title || a.note !== b.note) return false;
  const plain = a.tags.length + b.tags.length + a.people.length + b.people.length === 0;
  return plain || JSON.stringify([a.tags, a.people]) === JSON.stringify([b.tags, b.people]);
}

function personOf(value: Value): CardPerson[] {
  if (!Array.isArray(value)) return [];
  const [name, colour] = value as readonly Value[];
  const hue = typeof colour === 'number' && colour >= 1 && colour <= 12 ? Math.floor(colour) : 1;
  const clean = cleanTitle(name);
  return clean === '' ? [] : [{ name: clean, colour: hue }];
}

/** The columns of a new board. Only its creator writes them, so nobody doubles them. */
export function beginBoard(document: Document, titles: readonly string[]): void {
  titles.forEach(title => void addColumn(document, title));
}

export function addColumn(document: Document, title: string): OpId {
  const tree = nodes(document);
  return tree.create({ parent: 'root', index: tree.countIn('root') }, { title: cleanTitle(title) });
}

/** Adds it at the end of its column. `undefined` if the column is gone. */
export function addCard(document: Document, column: OpId, title: string): OpId | undefined {
  const tree = nodes(document);
  if (!isThere(document, column)) return undefined;
  return tree.create({ parent: column, index: tree.countIn(column) }, { title: cleanTitle(title) });
}

/** Whether this node exists and nobody has deleted it meanwhile. */
export function isThere(document: Document, node: OpId): boolean {
  const tree = nodes(document);
  return tree.spotOf(node) !== undefined && !tree.isDeleted(node);
}

/** `index` does not count the card that moves. If something is gone meanwhile, nothing moves. */
export function moveCard(document: Document, card: OpId, column: OpId, index: number): void {
  const tree = nodes(document);
  if (!isThere(document, card) || !isThere(document, column) || !tree.canMove(card, column)) return;
  const others = tree.children(column).filter(id => keyOf(id) !== keyOf(card));
  const to = Math.max(0, Math.min(index, others.length));
  const now = tree.spotOf(card);
  if (now !== undefined && now.parent !== 'root' && now.parent !== 'trash')
    if (keyOf(now.parent) === keyOf(column) && now.index === to) return;
  tree.move(card, { parent: column, index: to });
}

/** `index` as in `moveCard`. */
export function moveColumn(document: Document, column: OpId, index: number): void {
  const tree = nodes(document);
  if (!isThere(document, column)) return;
  const to = Math.max(0, Math.min(index, tree.children().length - 1));
  if (tree.spotOf(column)?.index !== to) tree.move(column, { parent: 'root', index: to });
}

export function renameNode(document: Document, node: OpId, title: string): void {
  if (isThere(document, node)) nodes(document).set(node, 'title', cleanTitle(title));
}

export function setNote(document: Document, card: OpId, note: string): void {
  if (isThere(document, card)) nodes(document).set(card, 'note', note.slice(0, noteLengthMax));
}

export function deleteNode(document: Document, node: OpId): void {
  if (isThere(document, node)) nodes(document).delete(node);
}

/** Adds and removes only what differs, so what others add at the same time stays. */
export function setTags(document: Document, card: OpId, tags: readonly string[]): void {
  const set = document.map('tags').orSet(keyOf(card));
  const wanted = new Set(tags.map(cleanTitle).filter(Boolean));
  for (const tag of set.values()) if (typeof tag !== 'string' || !wanted.has(tag)) set.remove(tag);
  for (const tag of wanted) if (!set.has(tag)) set.add(tag);
}

export function setOnIt(document: Document, card: OpId, { name, colour }: CardPerson, on: boolean): void {
  const set = document.map('people').orSet(keyOf(card));
  if (on) set.add([name, colour]);
  else for (const one of set.values()) if (personOf(one)[0]?.name === name) set.remove(one);
}

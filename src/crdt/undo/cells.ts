/**
 * A document as a flat table of cells, each of them one value that can be compared and written by itself.
 * Comparing two tables shows what anybody's edits did, and writing a cell's earlier value undoes that.
 * Grow-only kinds have no cells, since they cannot be undone.
 */
import type { Document } from '../document/document.ts';
import type { DocumentMap } from '../document/handles/map.ts';
import type { DocumentTree } from '../document/handles/tree.ts';
import type { Value } from '../value.ts';

export interface Cell {
  readonly value: Value;
  /** Works on any replica's copy of the document. Undefined removes the value. */
  write(document: Document, value: Value | undefined): void;
  /** What people would recognise of a value; may be empty. */
  wordsOf(value: Value | undefined): string;
}

type Cells = Iterable<readonly [name: string, cell: Cell]>;

export const isSameValue = (a: Value | undefined, b: Value | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Strings, but not ids. */
const wordsOf = (value: Value | undefined): string =>
  typeof value === 'string' && !/^[0-9a-f]{16}/.test(value) ? value : '';

/** `isWanted`: filters the keys of the root. */
export function cellsOf(document: Document, isWanted: (key: string) => boolean): Map<string, Cell> {
  const cells = new Map<string, Cell>();
  const walk = (path: readonly string[]): void => {
    const mapIn = ({ root }: Document): DocumentMap => path.reduce((map, key) => map.map(key), root);
    const map = mapIn(document);
    for (const key of map.keys().filter(one => path.length > 0 || isWanted(one)))
      for (const kind of map.kinds(key)) {
        if (kind === 'map') walk([...path, key]);
        const found =
          kind === 'tree'
            ? treeCells(map.tree(key), one => mapIn(one).tree(key))
            : leafCells(map, mapIn, key, kind);
        for (const [name, cell] of found) cells.set(JSON.stringify([path, key, kind, name]), cell);
      }
  };
  walk([]);
  return cells;
}

function leafCells(
  map: DocumentMap,
  mapIn: (document: Document) => DocumentMap,
  key: string,
  kind: string,
): Cells {
  const whole = (value: Value, set: (into: DocumentMap, value: Value) => unknown): Cells => {
    const write: Cell['write'] = (document, earlier) => {
      mapIn(document).delete(key);
      if (earlier !== undefined) set(mapIn(document), earlier);
    };
    return [['', { value, write, wordsOf }]];
  };
  switch (kind) {
    case 'register':
      return whole(map.get(key) ?? null, (into, value) => into.set(key, value));
    case 'mv-register':
      return whole(map.mvRegister(key).values()[0] ?? null, (into, value) => into.mvRegister(key).set(value));
    case 'text':
      return whole(
        map.text(key).toString(),
        (into, value) => value !== '' && into.text(key).insert(0, value as string),
      );
    case 'counter':
      return whole(
        map.counter(key).value,
        (into, value) => value !== 0 && into.counter(key).add(value as number),
      );
    case 'list':
      return whole(map.list(key).toArray(), (into, value) =>
        (value as Value[]).map((item, at) => into.list(key).insert(at, item)),
      );
    case 'or-set':
      return map
        .orSet(key)
        .values()
        .map(value => {
          const write: Cell['write'] = (document, earlier) =>
            mapIn(document).orSet(key)[earlier === undefined ? 'remove' : 'add'](value);
          return [JSON.stringify(value), { value, write, wordsOf }] as const;
        });
    default:
      return [];
  }
}

/** A node's cell holds its parent, so a move among siblings is not seen. A deleted node has none. */
function* treeCells(tree: DocumentTree, treeIn: (document: Document) => DocumentTree): Cells {
  for (const { id } of [...tree.walk(), ...tree.walk('trash')]) {
    const [name, { parent, index } = { parent: 'trash' as const, index: 0 }] = [
      JSON.stringify(id),
      tree.spotOf(id),
    ];
    const title = wordsOf(tree.get(id, 'title'));
    const move: Cell['write'] = (document, earlier) => {
      const now = treeIn(document);
      if (earlier === undefined) now.delete(id);
      else if (now.canMove(id, parent)) now.move(id, { parent, index: Math.min(index, now.countIn(parent)) });
    };
    if (parent !== 'trash')
      yield [
        name,
        { value: JSON.stringify(parent), write: move, wordsOf: value => (value === undefined ? '' : title) },
      ];
    for (const [field, value] of tree.values(id)) {
      // A new node goes to the trash with its values.
      const write: Cell['write'] = (document, earlier) =>
        (earlier !== undefined || !treeIn(document).isDeleted(id)) &&
        treeIn(document).set(id, field, earlier);
      yield [name + field, { value, write, wordsOf }];
    }
  }
}

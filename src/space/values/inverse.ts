/**
 * The inverse of each local edit. An inverse is an ordinary edit that is computed when it is needed,
 * so peers need to know nothing of undo. It leaves alone what others have overwritten since.
 */
import { isEqual } from '../../base/sharing.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document, LocalEdit } from '../../crdt/document/document.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { kindName, mapCode } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import type { ListChange } from '../../crdt/list/messages.ts';
import type { Parent, Spot, TreeChange } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { cellOf, writeCell, type Cell } from './cells.ts';

/** @internal */
export interface Step {
  /** What it may write, to keep transactions below their limit. */
  readonly value?: Value | undefined;
  /** Takes the document each time, because a fork of the log replaces it. */
  run(document: Document): void;
}
/** Called after the edit. The steps are run from last to first. */
type Steps = () => readonly Step[];

/**
 * A list item that an undo has put back has a new id. This maps its old id to the new one, for earlier steps.
 */
type Successors = Map<string, OpId>;

const nameOf = (id: OpId | Parent): string => (typeof id === 'string' ? id : opKey(id));
const isSameCell = (a: Cell | undefined, b: Cell | undefined): boolean =>
  a?.type === b?.type && a?.generation === b?.generation && isEqual(a?.value, b?.value);
/** Paths here have the stored keys, so a step stays with the generation that its edit went into. */
const containerAt = (document: Document, path: readonly string[]): Container =>
  path.reduce((outer, key) => outer.ensureChild(key, mapCode), document.containers);
const mapAt = (document: Document, path: readonly string[]): DocumentMap =>
  path.reduce((map, key) => map.map(key), document.root);

/**
 * Call this before the edit.
 * @internal
 */
export function inverseOf(
  document: Document,
  { container, changes }: LocalEdit,
  successors: Successors,
): Steps {
  const { key, kind } = container.id;
  const path = pathOf(container.id).slice(0, -1);
  const parent = (of = document): DocumentMap => mapAt(of, path);
  const isCleared = changes === undefined;
  switch (kindName(kind)) {
    case 'register': {
      const cell = cellOf(container);
      return () => {
        const written = cellOf(container);
        const run = (now: Document): void => {
          const register = containerAt(now, path).ensureChild(key, kind);
          if (isSameCell(cellOf(register), written)) writeCell(now, register, cell);
        };
        return [{ value: cell?.value, run }];
      };
    }
    case 'counter': {
      const before = parent().counter(key).value;
      return () => {
        const amount = before - parent().counter(key).value;
        const run = (now: Document): void => {
          if (isCleared || parent(now).counter(key).present) parent(now).counter(key).add(amount);
        };
        return amount === 0 ? [] : [{ run }];
      };
    }
    case 'or-set': {
      const set = parent().orSet(key);
      const touched = changes?.().map(change => (change as { readonly value: Value }).value) ?? set.values();
      const steps = touched.map((value): Step => {
        const method = set.has(value) ? 'add' : 'remove';
        return { value, run: now => void parent(now).orSet(key)[method](value) };
      });
      return () => steps;
    }
    case 'text': {
      // Typing in a text is not undone here, but a text that was deleted with its key comes back.
      const pieces = isCleared
        ? (parent()
            .text(key)
            .toString()
            .match(/.{1,10000}/gsu) ?? [])
        : [];
      const append = (text: ReturnType<DocumentMap['text']>, value: string) =>
        void text.insert(text.length, value);
      return () =>
        pieces.reverse().map(value => ({ value, run: now => append(parent(now).text(key), value) }));
    }
    case 'list': {
      const list = (of = document): DocumentList => parent(of).list(key);
      const [change = { type: 'delete', index: 0, count: list().length }] = (changes?.() ??
        []) as ListChange[];
      return inverseInList(list, change, successors);
    }
    case 'tree':
      return inverseInTree(
        (of = document) => parent(of).tree(key),
        changes as (() => TreeChange[]) | undefined,
      );
    default:
      return () => [];
  }
}

function inverseInList(
  listOf: (of?: Document) => DocumentList,
  change: ListChange,
  successors: Successors,
): Steps {
  const idAt = (index: number): OpId | undefined =>
    Number.isInteger(index) && index >= 0 && index < listOf().length ? listOf().idAt(index) : undefined;
  const find = (list: DocumentList, first: OpId | undefined): number | undefined => {
    for (let id = first; id !== undefined; id = successors.get(nameOf(id))) {
      const index = list.indexOf(id);
      if (index !== undefined) return index;
    }
    return undefined;
  };
  /** The gap after the item that is now before `index`; or `index`, if that item is gone by then. */
  const gapAt = (index: number): ((list: DocumentList) => number) => {
    const left = idAt(index - 1);
    return list => Math.min((find(list, left) ?? index - 1) + 1, list.length);
  };
  const withItem = (id: OpId | undefined, edit: (list: DocumentList, index: number) => void): Step => ({
    run(now) {
      const index = find(listOf(now), id);
      if (index !== undefined) edit(listOf(now), index);
    },
  });
  switch (change.type) {
    case 'insert':
      return () =>
        change.values.map((_, at) => withItem(idAt(change.index + at), (list, index) => list.delete(index)));
    case 'delete': {
      const steps: Step[] = [];
      for (let index = change.index; index < change.index + change.count; index++) {
        const [id, gap] = [idAt(index), gapAt(index)];
        if (id === undefined) break;
        const value = listOf().get(index) ?? null;
        const run = (now: Document): void => {
          const at = gap(listOf(now));
          listOf(now).insert(at, value);
          successors.set(nameOf(id), listOf(now).idAt(at));
        };
        steps.push({ value, run });
      }
      return () => steps.reverse();
    }
    case 'move': {
      const gap = gapAt(change.from);
      const step = withItem(idAt(change.from), (list, index) => {
        const to = gap(list) > index ? gap(list) - 1 : gap(list);
        if (to !== index) list.move(index, to);
      });
      return () => [step];
    }
    case 'set': {
      const id = idAt(change.index);
      const value = id === undefined ? null : (listOf().get(change.index) ?? null);
      return () => {
        const written = listOf().get(change.index);
        return [
          {
            value,
            ...withItem(id, (list, index) => isEqual(list.get(index), written) && list.set(index, value)),
          },
        ];
      };
    }
  }
}

function inverseInTree(
  treeOf: (of?: Document) => DocumentTree,
  changes: (() => TreeChange[]) | undefined,
): Steps {
  const moveBack = (node: OpId, from: Spot | null, to: Parent): Step => ({
    run(now) {
      const tree = treeOf(now);
      const spot = tree.spotOf(node);
      if (spot === undefined) return;
      if (from === null) tree.delete(node);
      else if (nameOf(spot.parent) === nameOf(to) && tree.canMove(node, from.parent)) {
        const others = tree.countIn(from.parent) - Number(nameOf(from.parent) === nameOf(to));
        tree.move(node, { parent: from.parent, index: Math.min(from.index, others) });
      }
    },
  });
  if (changes === undefined) {
    const steps = treeOf()
      .children()
      .map((node, index) => moveBack(node, { parent: 'root', index }, 'trash'));
    return () => steps.reverse();
  }
  const [set] = changes();
  if (set?.type !== 'set')
    return () =>
      changes().flatMap(change =>
        change.type === 'place' ? [moveBack(change.node, change.from, change.to.parent)] : [],
      );
  const { node, key } = set;
  const value = treeOf().spotOf(node) && treeOf().get(node, key);
  return () => {
    const written = treeOf().get(node, key);
    const run = (now: Document): void => {
      const tree = treeOf(now);
      if (tree.spotOf(node) !== undefined && isEqual(tree.get(node, key), written))
        tree.set(node, key, value);
    };
    return [{ value, run }];
  };
}

/**
 * For the value that has appeared or vanished under `key`. A value that
 * appeared is deleted if nothing is left in it, and one that vanished is present again even if empty.
 * @internal
 */
export function inverseOfPresence(
  path: readonly string[],
  key: string,
  kind: number,
  present: boolean,
): Step {
  return {
    run(now) {
      if (present) {
        const map = mapAt(now, path);
        // Beside a register, what a `set` had replaced stays, even if it is empty.
        const isAlone = kindName(kind) !== 'register' || map.kinds(key).length === 1;
        if (isAlone && isEmpty(map, key)) map.delete(key);
        return;
      }
      const container = containerAt(now, path).ensureChild(key, kind);
      if (!container.present && !kindName(kind).endsWith('register')) now.touch(container);
    },
  };
}

function isEmpty(map: DocumentMap, key: string): boolean {
  const tests: Readonly<Record<string, () => boolean>> = {
    map: () => map.map(key).keys().length === 0,
    register: () => map.get(key) === undefined,
    list: () => map.list(key).length === 0,
    'or-set': () => map.orSet(key).size === 0,
    counter: () => map.counter(key).value === 0,
    tree: () => map.tree(key).countIn('root') === 0,
  };
  return map.kinds(key).every(kind => tests[kind]?.() === true);
}

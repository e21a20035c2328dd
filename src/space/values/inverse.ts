/**
 * The inverse of each local edit. An inverse is an ordinary edit that is computed when it is needed,
 * so peers need to know nothing of undo. It takes back only its own write (REVERT1).
 */
import { isEqual } from '../../base/sharing.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document, LocalEdit } from '../../crdt/document/document.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { kindName, mapCode, registerKind } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import type { ListChange } from '../../crdt/list/messages.ts';
import type { Parent, Spot, TreeChange } from '../../crdt/tree/messages.ts';
import type { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { SetChange } from '../../crdt/sets/messages.ts';
import type { ORSet } from '../../crdt/sets/or-set.ts';
import { knownText } from '../../crdt/text/deleted-text.ts';
import { idAt as idAfter } from '../../crdt/text/id-range.ts';
import type { TextChange, TextOp } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import { TextUndo } from '../../crdt/undo/text-undo.ts';
import type { Value } from '../../crdt/value.ts';
import { cellIn, firstStamp, heldFor, winnerOf, writesIn } from './cells.ts';
import { deleteShown, retractFromText } from './converted-text.ts';
import { editCopies, indexesOf, isCopiesKey } from './restored-items.ts';
import { rankAt, withdraw, writeRanked } from './outranked-writes.ts';

/** @internal */
export interface Step {
  /** What it may write, to keep transactions below their limit. */
  readonly value?: Value | undefined;
  /** Takes the document each time, because a fork of the log replaces it. */
  run(document: Document): void;
}
/** Called after the edit. The steps are run from last to first. */
type Steps = (ops: ReturnType<LocalEdit['run']>) => readonly Step[];

const nameOf = (id: OpId | Parent): string => (typeof id === 'string' ? id : opKey(id));
/** Paths here have the stored keys, so a step stays with the generation that its edit went into. */
const containerAt = (document: Document, path: readonly string[]): Container =>
  path.reduce((outer, key) => outer.ensureChild(key, mapCode), document.containers);
const mapAt = (document: Document, path: readonly string[]): DocumentMap =>
  path.reduce((map, key) => map.map(key), document.root);

/**
 * Call this before the edit.
 * @internal
 */
export function inverseOf(document: Document, { container, changes }: LocalEdit): Steps {
  const { key, kind } = container.id;
  const path = pathOf(container.id).slice(0, -1);
  const parent = (of = document): DocumentMap => mapAt(of, path);
  const containerIn = (now: Document): Container => containerAt(now, path).ensureChild(key, kind);
  // What undos record beside a list or a tree is never taken back.
  if (isCopiesKey(path.at(-1) ?? '')) return () => [];
  const isCleared = changes === undefined;
  switch (kindName(kind)) {
    case 'register':
    case 'mv-register': {
      const before = [...writesIn(container)];
      return ops => {
        const left = writesIn(container);
        const overwritten = before.filter(({ dot }) => !left.some(one => isEqual(one.dot, dot)));
        const written = (ops as readonly MVSetOp[])[0]?.value ?? null;
        const run = (now: Document): void => retract(now, containerIn(now), written, overwritten);
        return [{ value: overwritten.map(({ value }) => value), run }];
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
      const touched = (changes?.() ??
        parent()
          .orSet(key)
          .values()
          .map(value => ({ value }))) as SetChange[];
      const steps = touched.map(({ type, value }): Step => ({
        value,
        run(now) {
          if (type !== 'added') return void parent(now).orSet(key).add(value);
          const set = containerIn(now).leaf(now.context) as ORSet;
          let isDone = false;
          const run = () => ((isDone = true), set.localRetract(value));
          now.edit(containerIn(now), run, () =>
            isDone && set.has(value) ? [] : [{ type: 'removed', value }],
          );
        },
      }));
      return () => steps;
    }
    case 'text': {
      const text = container.leaf(document.context) as Text;
      const [{ from, to, insert } = { from: 0, to: isCleared ? text.length : 0, insert: '' }] =
        (changes?.() ?? []) as Partial<TextChange>[] as TextChange[];
      const isDeletion = insert === '' && Number.isInteger(from + to) && from >= 0 && to <= text.length;
      const restorations = (isDeletion ? knownText(text.tree, from, to) : []).flatMap(known =>
        // In pieces, since a transaction has a limit.
        Array.from(known.text.matchAll(/.{1,10000}/gsu), ({ 0: value, index }): Step => ({
          value,
          run(now) {
            const deleted = [{ id: idAfter(known.id, index), text: value }];
            const undo = new TextUndo(containerIn(now).leaf(now.context) as Text);
            parent(now)
              .text(key)
              .noteReverted(() => undo.takeBack({ inserted: [], deleted, marked: [] }));
          },
        })),
      );
      return ops => [
        ...restorations,
        ...(ops as readonly TextOp[]).flatMap((op): Step[] =>
          op.type === 'insert'
            ? [{ run: now => deleteShown(now, containerIn(now), { target: op.id, length: op.text.length }) }]
            : [],
        ),
      ];
    }
    case 'list': {
      const list = (of = document): DocumentList => parent(of).list(key);
      const [change = { type: 'delete', index: 0, count: list().length }] = (changes?.() ??
        []) as ListChange[];
      return inverseInList(list, containerIn, container, change);
    }
    case 'tree':
      return inverseInTree(
        (of = document) => parent(of).tree(key),
        containerIn,
        container,
        changes as (() => TreeChange[]) | undefined,
      );
    default:
      return () => [];
  }
}

/**
 * Replaces the write `written` by the one that it overwrote, with that one's stamp. Concurrent writes stay.
 */
function retract(
  document: Document,
  container: Container,
  written: Value,
  overwritten: readonly { readonly value: Value }[],
): void {
  const leaf = container.leaf(document.context) as ClearableRegister;
  const isOwn = ({ dot }: { readonly dot: OpId }): boolean => dot.replicaId === document.context.replicaId;
  const withoutTag = (held: Value): Value => (held as readonly Value[] | null)?.slice(0, 3) ?? null;
  const writes = writesIn(container);
  // Somebody who has overwritten it and undone that now holds it.
  const equal = writes.filter(({ value }) => isEqual(withoutTag(value), withoutTag(written)));
  if (equal.length === 0) {
    if (container.id.kind === registerKind.code)
      retractFromText(document, container, cellIn(written), winnerOf(overwritten));
    return;
  }
  const others = equal.some(isOwn) ? [] : equal.map(({ dot }) => dot);
  const isCell = container.id.kind === registerKind.code;
  const cell = isCell ? winnerOf(overwritten) : undefined;
  // In a multi-value register, a concurrent write has replaced the earlier value too.
  const isReplaced = isCell || writes.some(one => one.value !== null && !equal.includes(one));
  const held = cell
    ? heldFor(document, container, { ...cell, isRanked: cell.type !== 'deleted' })
    : ((isReplaced ? null : overwritten.findLast(({ value }) => value !== null)?.value) ?? null);
  document.edit(
    container,
    () => leaf.register.localSetOver(held, others),
    () => [leaf.change()],
  );
}

function inverseInList(
  listOf: (of?: Document) => DocumentList,
  containerIn: (of: Document) => Container,
  container: Container,
  change: ListChange,
): Steps {
  const idAt = (index: number): OpId | undefined =>
    Number.isInteger(index) && index >= 0 && index < listOf().length ? listOf().idAt(index) : undefined;
  const find = (now: Document, id: OpId | undefined): number | undefined =>
    indexesOf(now, containerIn(now), id)[0];
  /** The gap after the item that is now before `index`; or `index`, if that item is gone by then. */
  const gapAt = (index: number): ((now: Document) => number) => {
    const left = idAt(index - 1);
    return now => Math.min((find(now, left) ?? index - 1) + 1, listOf(now).length);
  };
  const withItem = (
    id: OpId | undefined,
    edit: (list: DocumentList, index: number, now: Document) => void,
  ): Step => ({
    run(now) {
      const index = find(now, id);
      if (index !== undefined) edit(listOf(now), index, now);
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
          if (find(now, id) !== undefined) return;
          const at = gap(now);
          listOf(now).insert(at, value);
          editCopies(now, containerIn(now))
            ?.gSet(opKey(id))
            .add(opKey(listOf(now).idAt(at)));
        };
        steps.push({ value, run });
      }
      return () => steps.reverse();
    }
    case 'move': {
      const gap = gapAt(change.from);
      const step = withItem(idAt(change.from), (list, index, now) => {
        const to = gap(now) > index ? gap(now) - 1 : gap(now);
        if (to !== index) list.move(index, to);
      });
      return () => [step];
    }
    case 'set': {
      const id = idAt(change.index);
      const value = id === undefined ? null : (listOf().get(change.index) ?? null);
      const stamp = id ? rankAt({ container, target: id }) : firstStamp;
      return ([op]) => {
        const written = listOf().get(change.index);
        const step = withItem(id, (list, index, now) => {
          const place = { container: containerIn(now), target: list.idAt(index) };
          if (isEqual(list.get(index), written)) writeRanked(now, place, { stamp, value });
          else if (op) withdraw(now, place.container, op.id);
        });
        return [{ value, ...step }];
      };
    }
  }
}

function inverseInTree(
  treeOf: (of?: Document) => DocumentTree,
  containerIn: (of: Document) => Container,
  container: Container,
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
  const stamp = rankAt({ container, target: node, key });
  return ([op]) => {
    const written = treeOf().get(node, key);
    const run = (now: Document): void => {
      const place = { container: containerIn(now), target: node, key };
      if (treeOf(now).spotOf(node) === undefined) return;
      if (isEqual(treeOf(now).get(node, key), written)) writeRanked(now, place, { stamp, value });
      else if (op) withdraw(now, place.container, op.id);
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
    map: () => map.map(key).keys().every(isCopiesKey),
    register: () => map.get(key) === undefined,
    list: () => map.list(key).length === 0,
    'or-set': () => map.orSet(key).size === 0,
    counter: () => map.counter(key).value === 0,
    tree: () => map.tree(key).countIn('root') === 0,
  };
  return map.kinds(key).every(kind => tests[kind]?.() === true);
}

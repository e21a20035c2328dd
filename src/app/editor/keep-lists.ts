/**
 * Keeps the numbering and nesting of lists through edits. After any edit, each list starts with the number
 * that it started with, and each item that was not indented on purpose is as deep as it was, as far as it
 * still has a parent. Only first numbers and indentation are written, so commands need not know about lists,
 * and what others type meanwhile stays in place.
 */
import { ChangeSet, type ChangeSpec, type Text } from '@codemirror/state';
import {
  continuesList,
  listItemsAround,
  renumbered,
  shifted,
  signWidthOf,
  type ListItem,
} from '../../workspace/merge/markup/list-model.ts';
import { extentOf } from './markup/complete-edit.ts';

/** The old items by the number of the line to which the edit has taken what is left of their text. */
function survivorsOf(items: readonly ListItem[], edit: ChangeSet, doc: Text): Map<number, ListItem> {
  const survivors = new Map<number, ListItem>();
  edit.iterGaps((from, newFrom, length) => {
    for (const item of items) {
      const at = Math.max(from, item.line.to - Math.max(1, item.marks.content.length));
      if (at >= Math.min(from + length, item.line.to)) continue;
      const { number } = doc.lineAt(newFrom + at - from);
      if (!survivors.has(number)) survivors.set(number, item);
    }
  });
  return survivors;
}

/** An item with the depth and list that it should have after the edit. */
interface Placed {
  readonly item: ListItem;
  readonly old: ListItem | undefined;
  /** It is a child of the nearest item above with a lower level. */
  readonly level: number;
  readonly parent: Placed | undefined;
  /** The items of its list, itself included. */
  readonly list: Placed[];
}

function place(items: readonly ListItem[], survivors: ReadonlyMap<number, ListItem>): Placed[] {
  let open: Placed[] = [];
  return items.map(item => {
    if (!item.parent && !item.previous) open = [];
    const old = survivors.get(item.line.number);
    const level = old?.indent === item.indent ? old.depth : item.depth;
    const ancestors = open.filter(one => one.level < level);
    const previous = open[ancestors.length];
    const list = previous && continuesList(previous.item.marks, item.marks) ? previous.list : [];
    const placed: Placed = { item, old, level, parent: ancestors.at(-1), list };
    list.push(placed);
    open = [...ancestors, placed];
    return placed;
  });
}

/**
 * The number with which a list must start. The first part of an old list keeps its start. A part below a new
 * paragraph counts on, and any other begins with 1.
 */
function startOf(first: Placed, all: readonly Placed[]): number | undefined {
  const old = first.list.find(one => one.old?.marks.number !== undefined)?.old;
  const { previous, line, marks } = first.item;
  // An item that has moved directly below another kind of list brings a number that no longer counts.
  if (old === undefined) return previous?.to === line.from - 1 ? 1 : marks.number;
  const above = all
    .slice(0, all.indexOf(first))
    .findLast(one => one.old?.list === old.list && one.item.marks.number !== undefined);
  if (above === undefined) return old.list.start;
  return first.parent || previous ? 1 : old.list.start + above.list.length;
}

/**
 * The changes that must follow `edit` and then `completion`, which has restored the markup. That puts an
 * empty line above a list that does not begin with 1, which is removed again if the list now does.
 */
export function keepLists(before: Text, edit: ChangeSet, completion: ChangeSet): ChangeSet {
  const both = edit.compose(completion);
  const extent = extentOf(both);
  const items = both.empty ? [] : listItemsAround(before, extent);
  if (items.length === 0) return ChangeSet.empty(both.newLength);
  const doc = both.apply(before);
  const to = extent.to + doc.length - before.length;
  const all = place(listItemsAround(doc, { from: extent.from, to }), survivorsOf(items, both, doc));
  const changes: ChangeSpec[] = [];
  /** The column at which each item's text will begin, and that of its last child so far. */
  const inners = new Map<Placed | undefined, number>();
  const childInners = new Map<Placed | undefined, number>();
  for (const placed of all) {
    const { item, old, parent, list } = placed;
    const { line, marks } = item;
    const start = list[0] === placed && marks.number !== undefined ? startOf(placed, all) : undefined;
    let signWidth = signWidthOf(marks);
    if (start !== undefined && start !== marks.number) {
      changes.push(renumbered(item, start));
      signWidth += String(start).length + 1 - marks.sign.length;
      completion.iterChanges((_fromA, _toA, from, end, inserted) => {
        if (start === 1 && end === line.from && inserted.toString() === '\n') changes.push({ from, to: end });
      });
    }
    // An item stays as far from its parent's text as it was, unless it has another parent now.
    const margin = inners.get(parent) ?? 0;
    const isAsItWas = old?.indent === item.indent && old.parent === parent?.old;
    const slack = isAsItWas
      ? old.indent - (old.parent?.inner ?? 0)
      : old
        ? 0
        : item.indent - (item.parent?.inner ?? 0);
    const limit = (item.parent ?? item.previous) ? childInners.get(parent) : undefined;
    const indent = margin + slack < (limit ?? Infinity) ? margin + slack : margin;
    const inner = indent + signWidth;
    inners.set(placed, inner);
    childInners.set(parent, inner);
    changes.push(shifted(line, indent - item.indent));
    const formerInner = old?.indent === item.indent ? old.inner : item.inner;
    for (const further of item.more)
      if (/^[\s>]/.test(further.text)) changes.push(shifted(further, inner - formerInner));
  }
  return ChangeSet.of(changes, doc.length, '\n');
}

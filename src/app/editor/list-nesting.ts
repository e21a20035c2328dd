/** Indents and outdents list items, with all that they contain. */
import type { ChangeSpec, Text } from '@codemirror/state';
import { listDepthMax } from '../../workspace/text/syntax/parser.ts';
import {
  itemOf,
  listItemsAround,
  numberAfter,
  renumbered,
  shifted,
} from '../../workspace/merge/markup/list-model.ts';

/**
 * Moves the items from line `first` to line `last` one level deeper, or less deep. Empty if there
 * is no such level, and undefined if there is no list.
 */
export function nested(doc: Text, first: number, last: number, deeper: boolean): ChangeSpec[] | undefined {
  const items = listItemsAround(doc, { from: doc.line(first).from, to: doc.line(last).to });
  const item = itemOf(items, doc.line(first));
  if (item === undefined) return undefined;
  const indent = deeper ? item.previous?.inner : (item.parent?.indent ?? 0);
  if (indent === undefined || indent === item.indent) return [];
  const to = Math.max(item.to, (itemOf(items, doc.line(last)) ?? doc.line(last)).to);
  let number = numberAfter(deeper ? items.findLast(({ parent }) => parent === item.previous) : item.parent);
  const all = items.filter(({ line }) => item.line.from <= line.from && line.to <= to);
  if (deeper && all.some(({ depth }) => depth + 1 >= listDepthMax)) return [];
  return all.map(moved => [
    [moved.line, ...moved.more].map(line => shifted(line, indent - item.indent)),
    moved.depth === item.depth ? renumbered(moved, number++) : [],
  ]);
}

/** A list starts as it did for its authors. Two who each delete its first item both write a new 1, which reads 11. */
import { Text } from '@codemirror/state';
import { listItemsAround } from '../../editor/list-model.ts';
import type { Roles } from '../../editor/markup/roles.ts';
import { after, editsOf, roundsOf, textOf, viewOf, type Char, type Repair } from './weave.ts';

/** The full stop behind the number identifies an item in every view. */
const numberedIn = (view: readonly Char[]) =>
  listItemsAround(Text.of(textOf(view).split('\n')), { from: 0, to: view.length }).flatMap(item => {
    const { boxAt, gap, sign } = item.marks;
    const end = item.line.from + boxAt - gap.length - 1;
    return sign.length > 1
      ? { ...item, stop: view[end], digits: view.slice(end + 1 - sign.length, end) }
      : [];
  });

export function keepListStarts(chars: readonly Char[], roles: Roles, repair: Repair): void {
  const edits = editsOf(chars.filter(char => roles.get(char)?.type === 'prefix'));
  const round = roundsOf(edits).find(one => one.at(-1) === edits.at(-1)) ?? [];
  const tips = new Map(round.map(edit => [edit.clock.chain, edit]));
  const seen = [...tips.values()].flatMap(tip => numberedIn(viewOf(chars, after(tip))));
  for (const item of numberedIn(chars.filter(({ isShown, at }) => isShown && !repair.deleted.has(at)))) {
    const starts = seen.filter(({ stop }) => stop === item.stop).map(({ list }) => list.start);
    if (item.index === 0 && starts.length > 0 && !starts.includes(item.list.start))
      repair.rewrite(item.digits, String(Math.min(...starts)), item.digits[0]?.at ?? 0);
  }
}

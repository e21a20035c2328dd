/**
 * Repairs merged lists to what their authors saw. Markdown writes a list's start and an item's depth relative
 * to other lines, so edits that are each right can add up: two who delete the first item both write a new 1,
 * which reads 11.
 *
 * It reads a weave: the lines with their deleted characters, and the edits that wrote and deleted each
 * (weave.ts). A round is a set of concurrent edits, and a prefix is the markup that begins a line.
 */
import { linesOf } from '../markup/lines.ts';
import { listItemsAround, type ListItem } from '../markup/list-model.ts';
import type { Roles } from '../markup/roles.ts';
import { after, isUndo, personalEditsOf, roundsOf, textOf, viewOf } from './weave.ts';
import type { Char, Edit, Merged, Repair } from './weave.ts';

interface Item {
  readonly item: ListItem;
  /** Its bullet, or the full stop after its number. */
  readonly stop: Char | undefined;
  readonly letters: readonly Char[];
  /** The position of its line, with the blanks that are about to go. */
  readonly from: number;
  readonly blanks: readonly Char[];
  readonly digits: readonly Char[];
}

const itemsIn = (view: readonly Char[]): Item[] =>
  listItemsAround(linesOf(textOf(view)), { from: 0, to: view.length }).map(item => {
    const { quotes, indent, sign } = item.marks;
    const signAt = item.line.from + quotes.length + indent.length;
    const stopAt = signAt + sign.length - 1;
    const blanks = view.slice(signAt - indent.length, signAt);
    const letters = view.slice(item.line.to - item.marks.content.length, item.line.to);
    const from = (view[item.line.from - 1]?.at ?? -1) + 1;
    return { item, stop: view[stopAt], letters, from, blanks, digits: view.slice(signAt, stopAt) };
  });

/**
 * Each person's last edit in the last round of concurrent edits. None if someone has changed a prefix or a
 * line break since, and so has decided.
 */
function tipsOf(chars: readonly Char[], roles: Roles): Edit[] {
  const marks = chars.filter(char => char.text === '\n' || roles.get(char)?.type === 'prefix');
  const last = personalEditsOf(marks).at(-1);
  const round = roundsOf(personalEditsOf(chars)).findLast(
    one => last && one.some(({ order }) => order >= last.order),
  );
  return [...new Map(round?.map(edit => [edit.clock.chain, edit])).values()];
}

function keepStart({ item, digits }: Item, seen: readonly ListItem[], repair: Repair): void {
  // Directly below another kind of list, Markdown begins a numbered one only with 1.
  const starts = item.previous?.to === item.line.from - 1 ? [1] : seen.map(({ list }) => list.start);
  if (digits.length > 0 && item.index === 0 && starts.length > 0 && !starts.includes(item.list.start))
    repair.rewrite(digits, String(Math.min(...starts)), digits[0]?.at ?? 0);
}

const isRepaired = ({ insertedBy }: Char): boolean => insertedBy?.isAutomatic === true && !isUndo(insertedBy);
const staying = (chars: readonly Char[], { deleted }: Repair): Char[] =>
  chars.filter(({ isShown, at }) => isShown && !deleted.has(at));

/** Each device that repairs an item indents or numbers it. What the first one wrote stays. Call it before `repairMarkup`. */
export function deleteRepeatedMarks(chars: readonly Char[], repair: Repair): void {
  if (!chars.some(isRepaired)) return;
  for (const { blanks, digits } of itemsIn(staying(chars, repair)))
    for (const written of [blanks, digits]) repair.deleteCopies(written.filter(isRepaired));
}

export function repairLists({ chars, roles, familyOf, repair }: Merged): void {
  const tips = tipsOf(chars, roles);
  if (tips.length === 0) return;
  const views = tips.flatMap(tip => itemsIn(viewOf(chars, after(tip))));
  const base = itemsIn(viewOf(chars, edit => tips.every(tip => after(tip)(edit))));
  const survivors = new Set(staying(chars, repair).map(familyOf));
  /** Its sign, and its first letter that is still there. Either identifies an item in every view. */
  const namesOf = ({ stop, letters }: Item): unknown[] =>
    [stop, letters.find(char => char.text !== ' ' && survivors.has(familyOf(char)))].flatMap(char =>
      char ? [familyOf(char)] : [],
    );
  // A list that is under way in the first line of the weave has its start above.
  const cutLists = views.flatMap(({ item }) => (item.line.from === 0 && chars[0]?.at !== 0 ? item.list : []));
  // An item is indented at most once for a round, so this converges whatever other repairs take away.
  const indented = chars.filter(
    char => char.text === ' ' && isRepaired(char) && tips.every(after(char.insertedBy)),
  );
  /** The columns that the last item and its ancestors have after the repair, outermost first. */
  let open: Pick<ListItem, 'indent' | 'inner'>[] = [];
  for (const one of itemsIn(staying(chars, repair))) {
    const { item, stop, from, blanks, digits } = one;
    const own = namesOf(one);
    const isSame = (other: Item): boolean => namesOf(other).some(name => own.includes(name));
    const seen = views.filter(isSame).map(other => other.item);
    if (!item.parent && !item.previous) open = [];
    // A depth that someone changed counts before the old one.
    const oldDepth = base.find(isSame)?.item.depth;
    const changed = seen.map(({ depth }) => depth).filter(depth => depth !== oldDepth);
    const depths = changed.length > 0 ? changed : [oldDepth ?? item.depth];
    const drawnDepth = open.filter(({ inner }) => inner <= item.indent).length;
    const signAt = (digits[0] ?? stop)?.at ?? 0;
    const wasIndented = indented.some(({ at }) => from <= at && at <= signAt);
    const deepest = Math.min(wasIndented ? drawnDepth : open.length, Math.max(...depths));
    const depth = depths.includes(drawnDepth) ? drawnDepth : deepest;
    const indent = depth === drawnDepth ? item.indent : (open[depth - 1]?.inner ?? open[0]?.indent ?? 0);
    if (indent > item.indent) repair.insert(signAt, ' '.repeat(indent - item.indent));
    else if (indent < item.indent) repair.delete(blanks.slice(indent));
    keepStart(
      one,
      seen.filter(({ list }) => !cutLists.includes(list)),
      repair,
    );
    // Where the start is not known, it may be the number that the item had further down.
    const isNewStart = item.index === 0 && item.list.start > 1 && !seen.some(({ index }) => index === 0);
    if (digits.length > 0 && isNewStart && digits.every(({ at }) => !repair.deleted.has(at)))
      repair.rivals.push(...one.letters.slice(0, 1));
    open = [...open.slice(0, depth), { indent, inner: item.inner + indent - item.indent }];
  }
}

/**
 * Text that is deleted or about to be, with the ids of its characters: what an undo keeps and restores. To
 * restore it is to insert copies, with an operation that says which character each replaces (restores.ts). A
 * character is shown if it is not deleted.
 */
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import { idAt, joinRanges } from './id-range.ts';
import type { IdRange } from './messages.ts';
import type { Restores } from './restores.ts';
import type { RunTree } from './run-tree.ts';
import { splitsPair } from './surrogates.ts';

/** `text` is, or was, the characters `id`, `id + 1`, … */
export interface KnownText {
  readonly id: OpId;
  readonly text: string;
  /** The character that stood before it and stays, if others had written into the deleted text. */
  readonly behind?: OpId;
  /** If given, it is restored directly after this character, apart from the text before it. Pieces that share this object stay together. */
  readonly place?: OpId;
}

/**
 * The shown text of `[from, to)` by its ids. If an end lies inside a surrogate pair, the whole pair
 * is included.
 */
export function knownText(tree: RunTree, from: number, to: number): readonly KnownText[] {
  const found: KnownText[] = [];
  for (let at = from; at < to;) {
    const run = tree.blocks.locate(at);
    const start = tree.blocks.cursorStart;
    let first = at - start;
    if (tree.splitsPair(run, first)) first--;
    let end = Math.min(tree.runs.visible[run] as number, to - start);
    if (tree.splitsPair(run, end)) end++;
    const id = opId(tree.agentOf(run).replicaId, (tree.runs.start[run] as number) + first);
    found.push({ id, text: tree.textOf(run, first, end) });
    at = start + end;
  }
  return found;
}

/** Which characters of `range`, or of what they were restored as, are shown. */
export function shownOf(tree: RunTree, restores: Restores | undefined, range: IdRange): readonly IdRange[] {
  const shown: IdRange[] = [];
  for (const part of restores?.resolve(range) ?? [range])
    for (const { run, target, length } of runsOf(tree, part))
      if ((tree.runs.visible[run] as number) > 0) shown.push({ target, length });
  return shown;
}

/**
 * New text that replaces deleted text: `ranges`, one after the other. It goes before the first of them. If
 * something was typed in between, it goes after the character `behind`, which they followed.
 */
export interface Restoration {
  readonly text: string;
  readonly ranges: readonly IdRange[];
  readonly behind: OpId | undefined;
  readonly place: OpId | undefined;
}

/**
 * How to restore the part of `deleted` that is not shown, neither itself nor restored. Characters that stand
 * together in the text, tombstones included, come back together. Between others there may be text, or a
 * position that means something, so each group goes back to its own position.
 */
export function planRestore(
  tree: RunTree,
  restores: Restores | undefined,
  deleted: readonly KnownText[],
): readonly Restoration[] {
  const atoms: Atom[] = [];
  for (const known of deleted) {
    const { id, text } = known;
    const range = { target: id, length: text.length };
    let at = 0;
    for (const part of restores?.resolve(range) ?? [range])
      for (const { run, target, length } of runsOf(tree, part)) {
        if (tree.runs.visible[run] === 0)
          addAtom(atoms, run, target, text, at, at + length, at === 0 ? known : {});
        at += length;
      }
  }
  atoms.sort((a, b) =>
    a.run === b.run ? a.target.counter - b.target.counter : tree.blocks.compare(a.run, b.run),
  );
  const plan: (Pick<Restoration, 'behind' | 'place'> & { text: string; ranges: IdRange[] })[] = [];
  let last: Atom | undefined;
  for (const atom of atoms) {
    const { target, text, behind, place } = atom;
    const group = plan[plan.length - 1];
    const continues =
      place === undefined ? last !== undefined && stands(tree, last, atom) : group?.place === place;
    if (group !== undefined && continues) {
      group.text += text;
      group.ranges.push({ target, length: text.length });
    } else plan.push({ text, ranges: [{ target, length: text.length }], behind, place });
    last = atom;
  }
  return plan.map(group => ({ ...group, ranges: joinRanges(group.ranges) }));
}

/** Deleted characters of one run. */
interface Atom {
  readonly run: number;
  readonly target: OpId;
  readonly text: string;
  readonly behind: OpId | undefined;
  readonly place: OpId | undefined;
}

/**
 * Records `text[from, to)`, the characters from `target` on. It leaves out half a surrogate pair if
 * the other half is shown.
 */
function addAtom(
  atoms: Atom[],
  run: number,
  target: OpId,
  text: string,
  from: number,
  to: number,
  { behind, place }: Pick<KnownText, 'behind' | 'place'>,
): void {
  const first = splitsPair(text, from) ? from + 1 : from;
  const end = splitsPair(text, to) ? to - 1 : to;
  if (first >= end) return;
  atoms.push({ run, target: idAt(target, first - from), text: text.slice(first, end), behind, place });
}

/** Whether `b` stands right after `a`. */
function stands(tree: RunTree, a: Atom, b: Atom): boolean {
  const end = a.target.counter + a.text.length;
  if (a.run === b.run) return b.target.counter === end;
  return (
    end === tree.runs.end(a.run) &&
    b.target.counter === tree.runs.start[b.run] &&
    tree.blocks.nextOf(a.run) === b.run
  );
}

/** `range`, split at the ends of runs. Unknown characters are left out. */
export function runsOf(
  tree: RunTree,
  { target, length }: IdRange,
): readonly (IdRange & { readonly run: number })[] {
  const found: (IdRange & { readonly run: number })[] = [];
  const agent = tree.agents.get(target.replicaId);
  const end = target.counter + length;
  for (let counter = target.counter; counter < end;) {
    const run = agent?.find(counter) ?? -1;
    if (run < 0) break;
    const stop = Math.min(end, tree.runs.end(run));
    found.push({ run, target: idAt(target, counter - target.counter), length: stop - counter });
    counter = stop;
  }
  return found;
}

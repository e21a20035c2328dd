/**
 * A move deletes a passage and writes it anew, so what others do in it meanwhile stays at the old place. This finds
 * the copy by its text. A tick is repeated there. A short correction becomes a competing version there, and prose
 * is carried there.
 */
import { idAt } from '../../../crdt/text/id-range.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { placeOfCharacter } from '../../../space/tables/labels.ts';
import { isRow } from '../../editor/markup/layout.ts';
import { runsOf, spanOf, type Roles } from '../../editor/markup/roles.ts';
import type { Replacement } from './replacements.ts';
import { isShortValue } from '../short-value.ts';
import { after, areConcurrent, editsOf, isBlank, isIn, isUndo, roundsOf, split, textOf } from './weave.ts';
import type { Char, Edit, Repair } from './weave.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';

export interface EditedText {
  readonly text: Text;
  /** Also those outside the weave, since the copy may be anywhere. */
  readonly edits: readonly Edit[];
}

interface Move {
  readonly cut: Edit;
  /** Part or all of one line. */
  readonly old: readonly Char[];
  readonly copy: readonly Char[];
  /** `old` with what others have written in it. */
  readonly passage: readonly Char[];
}

/** The latest insertion of the same text by whoever cut it. */
function copyOf(old: readonly Char[], cut: Edit, { text, edits }: EditedText): Char[] | undefined {
  const wanted = textOf(old);
  const paste = edits
    .filter(edit => edit.replicaId === cut.replicaId && edit.order >= cut.order && !isUndo(edit))
    .flatMap(({ ops }) => ops)
    .findLast(op => op.type === 'insert' && op.text.includes(wanted));
  if (paste?.type !== 'insert') return undefined;
  const start = paste.text.indexOf(wanted);
  return old.map((char, n) => {
    const id = idAt(paste.id, start + n);
    return { id, text: char.text, at: 0, isShown: false, ...placeOfCharacter(text, id), deletedBy: [] };
  });
}

function* movesIn(chars: readonly Char[], roles: Roles, page: EditedText): Generator<Move> {
  const contested = new Set(roundsOf(editsOf(chars)).flat());
  const cuts = new Set(chars.flatMap(({ text, deletedBy }) => (text.trim() === '' ? deletedBy : [])));
  for (const cut of [...cuts].filter(edit => contested.has(edit))) {
    const isSeen = (char: Char): boolean => isIn(edit => edit !== cut && after(cut)(edit), char);
    const parts = split(chars, char => isSeen(char) && (char.text === '\n' || !char.deletedBy.includes(cut)));
    for (const [n, { lead, chars: part }] of parts.entries()) {
      const seen = part.filter(isSeen);
      // The copy of an item may have another depth and number.
      const old = seen.slice(marksOf(textOf(seen)).boxAt);
      const isLine = [lead, parts[n + 1]?.lead].every(
        edge => !edge || edge.text === '\n' || roles.get(edge)?.type === 'prefix',
      );
      if (!/[\p{L}\p{N}]/u.test(textOf(old.filter(char => !roles.has(char)))) || isRow(textOf(old))) continue;
      // What was written beside a part of a line belongs to the rest of that line.
      const passage = isLine ? part : part.slice(part.findIndex(isSeen), part.findLastIndex(isSeen) + 1);
      if (!editsOf(passage).some(edit => areConcurrent(edit, cut))) continue;
      const copy = copyOf(old, cut, page);
      if (copy !== undefined) yield { cut, old, copy, passage };
    }
  }
}

function followTick({ old, copy }: Move, line: readonly Char[], roles: Roles, repair: Repair): void {
  const boxIn = (chars: readonly Char[]): number =>
    textOf(chars.filter(char => roles.get(char)?.type === 'prefix')).search(/.\] $/);
  const box = copy[boxIn(old)];
  const wanted = line[boxIn(line)];
  if (!box?.isShown || !wanted?.isShown || box.text === wanted.text) return;
  repair.delete([wanted]);
  repair.ticks.set(box.at, wanted.text);
}

/** `line`: the passage as the author of `edit` left it. */
function correctionOf(
  { cut, old, copy }: Move,
  line: readonly Char[],
  edit: Edit,
  roles: Roles,
): Replacement[] {
  const wordsOf = (chars: readonly Char[]): Char[][] =>
    runsOf(
      chars.filter(char => roles.get(char)?.type !== 'prefix'),
      (a, b) => isBlank(a) === isBlank(b),
    );
  const was = wordsOf(old);
  const is = wordsOf(line);
  const plain = (words: readonly Char[][]): string =>
    textOf(words.flat().filter(char => !spanOf(roles.get(char)))).trim();
  if (plain(was) === plain(is) || plain(is) === '') return [];
  // Each version keeps a word, so that it has a place.
  for (const end of [0, -1])
    while (
      [was, is].every(words => plain(words.toSpliced(end, 1)) !== '') &&
      plain([was.at(end) ?? []]) === plain([is.at(end) ?? []])
    ) {
      was.splice(end, 1);
      is.splice(end, 1);
    }
  const letters = was
    .flat()
    .filter(char => !isBlank(char) && !spanOf(roles.get(char)))
    .flatMap(char => copy[old.indexOf(char)] ?? []);
  const [first] = letters;
  const last = letters.at(-1);
  const written = line.filter(char => !old.includes(char) && !roles.has(char));
  // Otherwise this was done before, or someone has seen the merge and edited it.
  if (!first?.isShown || !last?.isShown || !written.every(({ isShown }) => isShown)) return [];
  const versions = [
    { replicaId: cut.replicaId, text: plain(was) },
    { replicaId: edit.replicaId, text: plain(is) },
  ];
  return [{ first, last, versions, kept: [], dropped: written }];
}

/** Makes the copy read as `line`. */
function carryProse({ old, copy }: Move, line: readonly Char[], text: Text, repair: Repair): void {
  repair.delete(copy.filter(({ at }, n) => !repair.ticks.has(at) && !line.some(char => char === old[n])));
  for (const { lead, chars: run } of split(line, char => old.includes(char))) {
    const place = lead ? copy[old.indexOf(lead)]?.id : text.relativePosition(copy[0]?.at ?? 0, -1).id;
    const chars = run.filter(({ isShown }) => isShown);
    if (!place || chars.length === 0) continue;
    repair.delete(chars);
    repair.carried.push({ chars, place });
  }
}

export function followMoves(
  chars: readonly Char[],
  roles: Roles,
  page: EditedText,
  repair: Repair,
): Replacement[] {
  return [...movesIn(chars, roles, page)].flatMap(move => {
    const { cut, old, passage } = move;
    const edits = editsOf(passage).filter(edit => areConcurrent(edit, cut));
    const latest = edits.filter(edit => !edits.some(other => other !== edit && after(other)(edit)));
    return latest.flatMap(edit => {
      // What the author began before hearing of the move counts up to its end.
      const typed = split(passage, char => old.includes(char) || char.text === '\n')
        .map(part => part.chars.filter(char => char.isShown && char.id.replicaId === edit.replicaId))
        .filter(([first]) => areConcurrent(first?.insertedBy, cut));
      const isTypedOn = (char: Char): boolean => typed.some(run => run.includes(char));
      const view = passage.filter(char => isIn(after(edit), char) || isTypedOn(char));
      // New lines above or below it stay where they were written.
      const lines = split(view, ({ text }) => text === '\n').filter(line =>
        line.chars.some(char => old.includes(char)),
      );
      const [line] = lines;
      const knewAll = old.every(({ insertedBy }) => insertedBy === undefined || after(edit)(insertedBy));
      if (line === undefined || lines.length > 1 || !knewAll) return [];
      repair.linkedLines.push([old[0]?.at ?? 0, move.copy[0]?.at ?? 0]);
      followTick(move, line.chars, roles, repair);
      const words = line.chars.filter(char => old.includes(char) || roles.get(char)?.type !== 'prefix');
      // A further word corrects nothing, and may be the start of a sentence.
      const isAdded =
        old.every(char => roles.has(char) || words.includes(char)) &&
        split(words, isBlank).some(({ chars: word }) => word.length > 0 && word.every(isTypedOn));
      const isShort = !isAdded && isShortValue(textOf(words.filter(isTypedOn)));
      const found = isShort ? correctionOf(move, line.chars, edit, roles) : [];
      const isCarried = !isShort && move.copy.every(({ isShown }) => isShown);
      if (isCarried) carryProse(move, words, page.text, repair);
      if (isCarried || found.length > 0) for (const { id } of passage) repair.followed.add(id);
      return found;
    });
  });
}

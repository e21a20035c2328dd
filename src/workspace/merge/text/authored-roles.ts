/**
 * Determines which characters of a weave (a text with its deleted characters and their edits; weave.ts) their
 * authors meant as markup. Each edit is replayed on the text that its author saw, and counts for the roles
 * (markup or content) that it changed. So a star that only a merge has paired stays content, and a delimiter
 * whose partner a merge or an undo has taken stays a delimiter.
 */
import { opKey } from '../../../crdt/context.ts';
import { lengthOfRanges } from '../../../crdt/text/id-range.ts';
import { readRoles } from '../markup/read.ts';
import { isOnePrefix } from '../markup/restore-blocks.ts';
import { assign, spanOf, textOf, type Role, type Roles, type Unit } from '../markup/roles.ts';
import { after, editsOf, isIn, isUndo, viewOf, walk, type Char, type Edit, type Version } from './weave.ts';
import { copiesIn } from '../characters.ts';

/** Letters that are typed among letters change no role. */
const sign = /[\n*_~`[\]()\\#>+\-.:|]/;

const meaningOf = (role: Role | undefined): string =>
  role ? role.type + textOf(spanOf(role)?.close ?? role.units) : '';

/**
 * A turn: consecutive edits of one author, and the indexes of the first and the last character that they
 * touch.
 */
interface Turn {
  readonly first: Edit;
  last: Edit;
  readonly from: number;
  to: number;
}

/** The indexes of the characters that each edit inserted or deleted, with the edits in the order of delivery. */
function indexesByEdit(chars: readonly Char[]): [Edit, number[]][] {
  const indexes = new Map<Edit, number[]>();
  for (const [at, { insertedBy, deletedBy }] of chars.entries())
    for (const edit of deletedBy.concat(insertedBy ?? []))
      if (!indexes.get(edit)?.push(at)) indexes.set(edit, [at]);
  return [...indexes].sort(([a], [b]) => a.order - b.order);
}

/**
 * Joins each run that one author typed without receiving anyone's edits into one turn. Replaying every
 * keystroke of a long absence would take seconds.
 */
function turnsOf(chars: readonly Char[]): Turn[] {
  const turns: Turn[] = [];
  const open = new Map<number, Turn>();
  for (const [edit, indexes] of indexesByEdit(chars)) {
    const { chain, counts } = edit.clock;
    const isTyping = edit.ops.every(({ type }) => type === 'insert');
    const turn = open.get(chain);
    const from = indexes[0] ?? 0;
    const to = indexes.at(-1) ?? 0;
    if (
      turn &&
      isTyping &&
      from === turn.to + 1 &&
      counts.every((count, n) => n === chain || count === (turn.last.clock.counts[n] ?? 0))
    ) {
      turn.last = edit;
      turn.to = to;
      continue;
    }
    const next = { first: edit, last: edit, from, to };
    turns.push(next);
    if (isTyping) open.set(chain, next);
    else open.delete(chain);
  }
  return turns;
}

/** Maps each copy that an undo or a repair has restored to the deleted character that it replaces. */
export function originalsIn(chars: readonly Char[]): Map<Unit, Char> {
  const originals = new Map<Unit, Char>();
  const restores = editsOf(chars).flatMap(({ ops }) => ops.filter(op => op.type === 'restore'));
  const byId = new Map(restores.length > 0 ? chars.map(char => [opKey(char.id), char]) : []);
  for (const op of restores.filter(({ ranges }) => lengthOfRanges(ranges) <= 10 * chars.length + 10_000))
    for (const ids of copiesIn(op)) {
      const [original, copy] = ids.map(id => byId.get(opKey(id)));
      if (copy && original) originals.set(copy, original);
    }
  return originals;
}

function replay(chars: readonly Char[], turn: Turn, roles: Roles, originals: ReadonlyMap<Unit, Char>): void {
  const { first, last: edit } = turn;
  const knew = after(first);
  const before: Version = other => other !== first && knew(other);
  const seen = viewOf(chars, before);
  const version = after(edit);
  const left = viewOf(chars, version);
  const was = readRoles(seen);
  const is = readRoles(left);
  const added = left.filter(char => !isIn(before, char));
  // Characters that an undo restores keep the roles of their originals.
  for (const char of added) {
    const role = roles.get(originals.get(char));
    if (role) roles.set(char, role);
  }
  // Undoing the typed `- ` that began a list writes a backslash that no earlier version has had.
  const isWritten = added.length > 0 && (!isUndo(edit) || (textOf(added) === '\\ ' && !roles.has(added[0])));
  const wasSound = seen.every(char => roles.get(char)?.type === was.get(char)?.type);
  const isNew = new Set<Unit>(added.filter(char => !originals.has(char)));
  for (const role of new Set(is.values())) {
    const { units } = role;
    if ([...new Set(units.map(unit => was.get(unit)))].every(one => meaningOf(one) === meaningOf(role)))
      continue;
    if (wasSound && isWritten && (role.type !== 'prefix' || isOnePrefix(units, roles))) assign(roles, role);
    else {
      // In a damaged line, the parser's verdict counts only for new markup, and for text that this edit made
      // markup.
      const promoted = units.filter(
        unit => isNew.has(unit) || (isWritten && !roles.has(unit) && !was.has(unit)),
      );
      for (const unit of promoted) roles.set(unit, role);
    }
  }
  // Typing can turn markup into text on purpose, with a backtick or a backslash.
  const isOnPurpose = /[`\\]|~~~/.test(textOf(added));
  if (!isWritten || !wasSound || !(isOnPurpose || seen.length + added.length === left.length)) return;
  // A word being composed does so only until its author's editor rewrites the delimiters.
  const isRewrite = ({ replicaId, ops }: Edit): boolean =>
    !isOnPurpose && replicaId === edit.replicaId && ops.some(({ type }) => type === 'insert');
  for (const char of left)
    if (was.has(char) && !is.has(char) && !char.deletedBy.some(isRewrite)) roles.delete(char);
}

export function authoredRoles(chars: readonly Char[]): Roles {
  const roles = readRoles(viewOf(chars, () => false));
  const originals = originalsIn(chars);
  const fences = [...textOf(chars).matchAll(/([`~])\1\1(?!\1)/g)].map(({ index }) => index);
  for (const turn of turnsOf(chars)) {
    const version = after(turn.last);
    const walkOut = (isEnd?: (char: Char, last?: Char) => boolean): [number, number] => [
      Math.max(0, walk(chars, version, turn.from, -1, isEnd)),
      Math.min(chars.length - 1, walk(chars, version, turn.to, 1, isEnd)),
    ];
    const [start, end] = walkOut();
    const neighbours = [chars[start], chars[end]].filter(char => char?.text !== '\n');
    const touched = [...chars.slice(turn.from, turn.to + 1), ...neighbours];
    const isAtLineStart = start === 0 || chars[start]?.text === '\n';
    if (!isAtLineStart && !touched.some(char => roles.has(char) || sign.test(char?.text ?? ''))) continue;
    const [from, to] = walkOut((char, last) => char.text === '\n' && last?.text === '\n');
    // Whether a line is code depends on all fences above it, and a new fence changes all lines below.
    const fencesAbove = fences.filter(at => at < from && isIn(version, chars[at] as Char));
    const isNearCode = fencesAbove.length % 2 === 1 || fences.some(at => from <= at && at <= to);
    replay(isNearCode ? chars : chars.slice(from, to + 1), turn, roles, originals);
  }
  return roles;
}

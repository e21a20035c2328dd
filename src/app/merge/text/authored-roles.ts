/**
 * Which characters of a weave their authors meant as markup. Each edit is replayed on the text that its
 * author saw, and counts for the roles that it changed. So a star that only a merge has paired stays
 * content, and a delimiter whose partner a merge or an undo has taken stays a delimiter.
 */
import { opKey } from '../../../crdt/context.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import { readRoles } from '../../editor/markup/read.ts';
import { isOnePrefix } from '../../editor/markup/restore-blocks.ts';
import { assign, spanOf, textOf, type Role, type Roles, type Unit } from '../../editor/markup/roles.ts';
import { after, isIn, isUndo, viewOf, type Char, type Edit, type Version } from './weave.ts';

/** Letters that are typed among letters change no role. */
const sign = /[\n*_~`[\]()\\#>+\-.:|]/;

const meaningOf = (role: Role | undefined): string =>
  role ? role.type + textOf(spanOf(role)?.close ?? role.units) : '';

/** The indexes of the characters that each edit inserted or deleted, with the edits in the order of delivery. */
function placesByEdit(chars: readonly Char[]): [Edit, number[]][] {
  const places = new Map<Edit, number[]>();
  for (const [at, { insertedBy, deletedBy }] of chars.entries())
    for (const edit of deletedBy.concat(insertedBy ?? []))
      if (!places.get(edit)?.push(at)) places.set(edit, [at]);
  return [...places].sort(([a], [b]) => a.order - b.order);
}

/** The character that each restored one stands for. */
function originalsIn(chars: readonly Char[], edits: readonly Edit[]): Map<Unit, Char> {
  const originals = new Map<Unit, Char>();
  const restores = edits.flatMap(({ ops }) => ops.filter(op => op.type === 'restore'));
  const byId = new Map(restores.length > 0 ? chars.map(char => [opKey(char.id), char]) : []);
  for (const { id, ranges } of restores) {
    let offset = -ranges.reduce((sum, { length }) => sum + length, 0);
    if (-offset > 10 * chars.length + 10_000) continue;
    for (const { target, length } of ranges)
      for (let n = 0; n < length; n++) {
        const copy = byId.get(opKey(idAt(id, offset++)));
        const original = byId.get(opKey(idAt(target, n)));
        if (copy && original) originals.set(copy, original);
      }
  }
  return originals;
}

/** Walks from `at` over the characters of a version until `isEnd` says so, and returns the last index. */
function walk(
  chars: readonly Char[],
  version: Version,
  at: number,
  step: 1 | -1,
  isEnd: (char: Char, last?: Char) => boolean,
): number {
  let last: Char | undefined;
  for (let char = chars[at + step]; char; char = chars[at + step]) {
    at += step;
    if (!isIn(version, char)) continue;
    if (isEnd(char, last)) break;
    last = char;
  }
  return at;
}

function replay(chars: readonly Char[], edit: Edit, roles: Roles, originals: ReadonlyMap<Unit, Char>): void {
  const seen = viewOf(chars, other => other !== edit && after(edit)(other));
  const left = viewOf(chars, after(edit));
  const was = readRoles(seen);
  const is = readRoles(left);
  const added = left.filter(({ insertedBy }) => insertedBy === edit);
  // An undo brings characters back as what they were.
  for (const char of added) {
    const role = roles.get(originals.get(char));
    if (role) roles.set(char, role);
  }
  const isWritten = added.length > 0 && !isUndo(edit);
  const wasSound = seen.every(char => roles.get(char)?.type === was.get(char)?.type);
  const isNew = new Set<Unit>(added.filter(char => !originals.has(char)));
  // Rewriting delimiters can give an old star another meaning.
  const isDelimiter = (char: Char): boolean =>
    spanOf(isNew.has(char) ? is.get(char) : roles.get(char)) !== undefined;
  const rewrote = chars.some(
    char => (char.insertedBy === edit || char.deletedBy.includes(edit)) && isDelimiter(char),
  );
  const isRewritten =
    rewrote && left.every(char => isDelimiter(char) === (spanOf(is.get(char)) !== undefined));
  for (const role of new Set(is.values())) {
    const { units } = role;
    if (isRewritten && spanOf(role) && units.some(unit => meaningOf(roles.get(unit)) !== meaningOf(role)))
      assign(roles, role);
    if (units.every(unit => meaningOf(was.get(unit)) === meaningOf(role))) continue;
    if (wasSound && isWritten && (role.type !== 'prefix' || isOnePrefix(units, roles))) assign(roles, role);
    else {
      // In a damaged line, the parser's word counts only for new markup, and for text that this edit made markup.
      const promoted = units.filter(
        unit => isNew.has(unit) || (isWritten && !roles.has(unit) && !was.has(unit)),
      );
      for (const unit of promoted) roles.set(unit, role);
    }
  }
  // Typing can turn markup into text on purpose, with a backtick or a backslash.
  if (
    !isWritten ||
    (!/[`\\]|~~~/.test(textOf(added)) && !(wasSound && seen.length + added.length === left.length))
  )
    return;
  for (const char of left) if (wasSound && was.has(char) && !is.has(char)) roles.delete(char);
}

export function authoredRoles(chars: readonly Char[]): Roles {
  const roles = readRoles(viewOf(chars, () => false));
  const edits = placesByEdit(chars);
  const originals = originalsIn(
    chars,
    edits.map(([edit]) => edit),
  );
  const hasFences = /```|~~~/.test(textOf(chars));
  for (const [edit, places] of edits) {
    const around = (isEnd: (char: Char, last?: Char) => boolean): Char[] =>
      chars.slice(
        walk(chars, after(edit), places[0] ?? 0, -1, isEnd),
        walk(chars, after(edit), places.at(-1) ?? 0, 1, isEnd) + 1,
      );
    if (
      !around(() => true).some(
        char => roles.has(char) || (sign.test(char.text) && (char.text !== '\n' || char.insertedBy === edit)),
      )
    )
      continue;
    replay(
      hasFences ? chars : around((char, last) => char.text === '\n' && last?.text === '\n'),
      edit,
      roles,
      originals,
    );
  }
  return roles;
}

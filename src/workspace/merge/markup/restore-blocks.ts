/**
 * Puts the markup of blocks back where Markdown reads it, after an edit or a merge: fences and rules alone on
 * their lines, and one prefix (`## `, `> - [x] `) at a line's start. Each character (unit) comes with its
 * role, which says what markup it was part of before (roles.ts).
 */
import { definitionPattern, fenceOf, isRow, isRule, layoutOf } from './layout.ts';
import {
  assign,
  isBlank,
  linesOf,
  newEscape,
  runsOf,
  textOf,
  unitsOf,
  type Roles,
  type Unit,
} from './roles.ts';
import { boxContent, marksOf, prefixOf, wholePrefix } from '../../text/line-marks.ts';

/** Drops damaged rules and fences, fences without a partner, and all markup between a pair. */
export function restoreFences(units: readonly Unit[], roles: Roles): Unit[] {
  const runs = runsOf(units, (last, next) => roles.get(last) === roles.get(next));
  const kept = new Set<Unit[]>();
  const inCode = new Set<Unit[]>();
  let opening: number | undefined;
  for (const [at, run] of runs.entries()) {
    const type = roles.get(run[0])?.type;
    if (type === 'rule' && isRule(textOf(run))) kept.add(run);
    if (!type?.endsWith('fence') || fenceOf(textOf(run)) === undefined) continue;
    if (type === 'opening-fence') opening = at;
    else if (opening !== undefined) {
      kept.add(runs[opening] ?? run).add(run);
      for (const inner of runs.slice(opening + 1, at)) inCode.add(inner);
      opening = undefined;
    }
  }
  const left = runs.filter(run => {
    const type = roles.get(run[0])?.type;
    if (type === undefined || type === 'definition') return true;
    return !inCode.has(run) && (kept.has(run) || !(type === 'rule' || type.endsWith('fence')));
  });
  return left.flatMap((run, at) => {
    const next = left[at + 1];
    const isJoined =
      next && (kept.has(run) || kept.has(next)) && run.at(-1)?.text !== '\n' && next[0]?.text !== '\n';
    return isJoined ? run.concat(unitsOf('\n')) : run;
  });
}

/** Ticks and their undos can leave any number of characters in a box. It is ticked only if all of them are ticks. */
function withWholeBox(prefix: readonly Unit[]): Unit[] {
  const [box] = textOf(prefix).matchAll(boxContent);
  if (box === undefined) return [...prefix];
  const content = prefix.slice(box.index, box.index + box[0].length);
  return prefix.toSpliced(box.index, content.length, content.find(isBlank) ?? content[0] ?? { text: ' ' });
}

/**
 * Whether these characters belong to one prefix. Ticking and indenting change a prefix, but do not make it a
 * second one.
 */
export const isOnePrefix = (units: readonly Unit[], roles: Roles): boolean =>
  new Set(units.flatMap(unit => (/[ xX]/.test(unit.text) ? [] : (roles.get(unit) ?? [])))).size <= 1;

/** Of several prefixes on one line the first stays, so all devices delete the same ones. */
function onePrefix(all: readonly Unit[], roles: Roles): Unit[] {
  const units = withWholeBox(all);
  const text = textOf(units);
  if (isOnePrefix(units, roles) && prefixOf(text) === text) return units;
  const first = wholePrefix.exec(text);
  return first ? units.slice(first.index, first.index + first[0].length) : [];
}

const isNumbered = (line: string): boolean => marksOf(line).number !== undefined;

/** Content at the start of a line must not read as a prefix or a definition. In a list, a bare number is an empty item. */
function escapedStart(content: readonly Unit[], roles: Roles, isBelowNumber: boolean): readonly Unit[] {
  const text = textOf(content);
  const isMarkup =
    prefixOf(text) !== '' ||
    definitionPattern.test(text) ||
    (!isBelowNumber && isNumbered(`${text.trim()} `));
  const at = text.search(/[^\s\d]/);
  return isMarkup && !roles.has(content[at]) ? content.toSpliced(at, 0, ...newEscape(roles)) : content;
}

/** `formerLines`: the number of the line that each character was on before lines were joined. */
export function restorePrefixes(
  all: readonly Unit[],
  roles: Roles,
  formerLines: ReadonlyMap<Unit | undefined, number>,
): Unit[] {
  const isPrefix = (unit: Unit): boolean => roles.get(unit)?.type === 'prefix';
  return linesOf(all).flatMap(line => {
    if (!line.some(isPrefix)) return line;
    // A word that was restored inside a prefix keeps the space that stood behind it.
    const content = line.flatMap((unit, n) => {
      if (!isPrefix(unit)) return unit;
      const word = line[n - 1];
      const isBehindWord = word !== undefined && !roles.has(word) && !isBlank(word) && isBlank(unit);
      const next = isBehindWord ? line.slice(n).find(one => !isPrefix(one)) : undefined;
      const isInside = line.slice(0, n).some(isPrefix) && formerLines.get(word) === formerLines.get(unit);
      return next && !isBlank(next) && next.text !== '\n' && isInside ? unitsOf(' ') : [];
    });
    const first = content.find(unit => !isBlank(unit) && !roles.has(unit));
    // A line that is joined to text loses its prefix. One that is joined to a bare prefix keeps its own.
    const candidates = line.filter(
      unit => isPrefix(unit) && (formerLines.get(unit) ?? 0) <= (formerLines.get(first) ?? Infinity),
    );
    const own = onePrefix(
      candidates.filter(unit => formerLines.get(unit) === formerLines.get(first)),
      roles,
    );
    let prefix = own.length > 0 ? own : onePrefix(candidates, roles);
    if (own.length === 0 && isRow(textOf(content))) return content;
    const start = content[0] ? line.indexOf(content[0]) : Infinity;
    if (prefix.some(unit => line.indexOf(unit) > start)) prefix = unitsOf(textOf(prefix));
    if (!prefix.every(isPrefix)) assign(roles, { type: 'prefix', units: prefix, isInert: false });
    return prefix.concat(content);
  });
}

export function escapeLineStarts(all: readonly Unit[], roles: Roles): Unit[] {
  return layoutOf(all).flatMap(({ type, units }, n, lines) => {
    const prefix = units.filter(unit => roles.get(unit)?.type === 'prefix');
    if (type !== 'text' || textOf(prefix).includes('#')) return units;
    return prefix.concat(
      escapedStart(
        units.slice(prefix.length),
        roles,
        isNumbered(textOf(lines[n - 1]?.units ?? []).replace('\n', ' ')),
      ),
    );
  });
}

/**
 * Outdents items that have lost their parent, and separates a rule or a numbered item from a paragraph that
 * would swallow it.
 */
export function removeObstacles(all: readonly Unit[], roles: Roles): readonly Unit[] {
  const restored = layoutOf(all).flatMap(({ units, prefix, obstacle }) => {
    const role = roles.get(units[0]);
    if (!obstacle || !(role?.type === 'rule' || (role?.type === 'prefix' && !role.isInert))) return units;
    return obstacle === 'paragraph'
      ? unitsOf('\n').concat(units)
      : units.toSpliced(prefix.indexOf('    '), 4);
  });
  return textOf(restored) === textOf(all) ? all : removeObstacles(restored, roles);
}

/**
 * Repairs edited or merged Markdown, so that what was markup parses as markup again, and what was text as
 * text. Each character (unit) comes with its role, which records what it was (roles.ts). This deletes and
 * inserts only markup and line breaks.
 */
import type { TextChange } from '../../../crdt/text/messages.ts';
import { isInlineParsed } from '../../text/syntax/parser.ts';
import { stylesOf } from './delimiters.ts';
import { layoutOf, passagesOf } from './layout.ts';
import { escapeLineStarts, removeObstacles, restoreFences, restorePrefixes } from './restore-blocks.ts';
import { restoreInline } from './restore-inline.ts';
import { linesOf, spanOf, textOf, type Roles, type Span, type Styles, type Unit } from './roles.ts';

export interface Damaged {
  /** Whole lines, with the characters that have just been deleted. */
  readonly units: readonly Unit[];
  readonly deleted: ReadonlySet<Unit>;
  /** Gets the roles of inserted markup too. */
  readonly roles: Roles;
  /** Whether text keeps its style when one of its two delimiters is gone. */
  readonly survives: (span: Span) => boolean;
  /** Styles to give to characters, or to take from them. */
  readonly restyled?: ReadonlyMap<Unit, Styles>;
}

/** An escape goes with its character, and has that character's styles. */
function restoreEscapes(units: readonly Unit[], roles: Roles, styles: Map<Unit | undefined, Styles>): Unit[] {
  return units.filter((unit, at) => {
    if (roles.get(unit)?.type !== 'escape') return true;
    const next = units[at + 1];
    const style = styles.get(next) ?? {};
    const role = roles.get(next);
    styles.set(unit, style);
    return (
      /[!-/:-@[-`{-~]/.test(next?.text ?? '') && !spanOf(role) && role?.type !== 'escape' && !style.InlineCode
    );
  });
}

/** Returns the new text. Characters that stay are the same objects, in the same order. */
export function restoreMarkup({
  units: all,
  deleted,
  roles,
  survives,
  restyled = new Map(),
}: Damaged): readonly Unit[] {
  const formerLines = new Map(linesOf(all).flatMap((line, n) => line.map(unit => [unit, n] as const)));
  let units = restoreFences(
    all.filter(unit => !deleted.has(unit)),
    roles,
  );
  units = restorePrefixes(units, roles, formerLines);
  const styles = stylesOf(units, roles, survives);
  for (const [unit, style] of restyled) styles.set(unit, { ...styles.get(unit), ...style });
  units = restoreEscapes(escapeLineStarts(units, roles), roles, styles);

  // A stray delimiter must not pass for a bullet or a fence, so the layout is read with letters in their place.
  const standIns = new Map(
    units.map(unit => [spanOf(roles.get(unit)) && unit.text !== '\n' ? { text: 'a' } : unit, unit]),
  );
  const replaced = new Map<Unit | undefined, readonly Unit[]>();
  for (const standIn of passagesOf(layoutOf([...standIns.keys()]))) {
    const passage = standIn.map(unit => standIns.get(unit) ?? unit);
    // A longer passage is parsed as plain text, so it has no delimiters to repair.
    const restored = isInlineParsed(textOf(passage), 0.9) ? restoreInline(passage, roles, styles) : passage;
    if (restored === passage) continue;
    const lines = linesOf(restored);
    for (const unit of passage) replaced.set(unit, []);
    const oldLines = linesOf(passage);
    for (const [n, [first]] of oldLines.entries())
      replaced.set(first, lines.slice(n, n + 1 < oldLines.length ? n + 1 : undefined).flat());
  }
  units = units.flatMap(unit => replaced.get(unit) ?? unit);
  return removeObstacles(escapeLineStarts(units, roles), roles);
}

/** The changes that lead to `after`, at the positions of `before`, which begins at `offset`. */
export function changesTo(before: readonly Unit[], after: readonly Unit[], offset: number): TextChange[] {
  const indexes = new Map<Unit | undefined, number>(
    [...before, undefined].map((unit, at) => [unit, offset + at]),
  );
  const changes: TextChange[] = [];
  let from = offset;
  let insert = '';
  for (const unit of [...after, undefined]) {
    const to = indexes.get(unit);
    if (to === undefined) insert += unit?.text ?? '';
    else {
      if (to > from || insert !== '') changes.push({ from, to, insert });
      from = to + 1;
      insert = '';
    }
  }
  return changes;
}

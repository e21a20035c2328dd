/**
 * Finds the changes that must follow an edit for all markup around it to stay whole. Each character has a
 * role, which says what markup it is part of (roles.ts). The roles are read before the edit, and the text is
 * then made to parse that way again (restore.ts). A prefix is the markup that begins a line, such as `## `.
 */
import { syntaxTree } from '@codemirror/language';
import { ChangeSet, type EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { withContext } from '../../../workspace/merge/markup/layout.ts';
import { readRoles } from '../../../workspace/merge/markup/read.ts';
import { changesTo, restoreMarkup } from '../../../workspace/merge/markup/restore.ts';
import {
  assign,
  spanOf,
  textOf,
  unitsOf,
  type Role,
  type Roles,
  type Styles,
  type Unit,
} from '../../../workspace/merge/markup/roles.ts';
import { prefixOf } from '../../../workspace/text/line-marks.ts';

export interface EditOptions {
  /**
   * Typed and pasted text can complete a shortcut (markup typed by hand, such as `**bold**`). A command's
   * edit turns no old text into markup.
   */
  readonly origin: 'typed' | 'pasted' | 'command';
  /** What was typed just before, in the old text. Markup that ends there may still become something else. */
  readonly tentative?: TextSpan | undefined;
  /** Ranges of the new text, and the styles that they get. */
  readonly restyled?: readonly (TextSpan & { readonly styles: Styles })[];
}

export interface Completion {
  /** They apply to the text after the edit. */
  readonly changes: ChangeSet;
  /** Maps a caret through them. It stays on the side of the text. */
  readonly mapCaret: (at: number) => number;
}

export function nodeAround(state: EditorState, at: number, names: RegExp): SyntaxNode | undefined {
  for (const side of [-1, 1] as const)
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, side); node; node = node.parent)
      if (names.test(node.name)) return node;
  return undefined;
}

/** Whether `at` is below a line of `$$` whose closing `$$` is still to be typed. */
function isInOpenFormula(state: EditorState, at: number): boolean {
  const line = state.doc.lineAt(at);
  if (line.number === 1) return false;
  // An empty line belongs to no paragraph, but its first letter will continue the one above it.
  const lines = nodeAround(state, /[^\s>]/.test(line.text) ? at : line.from - 1, /^(?:Paragraph|Task)$/);
  const parts = lines === undefined ? [] : state.sliceDoc(lines.from, at).split('$$');
  return parts.length % 2 === 0 && /(?:^|\n)[ >]*$/.test(parts.at(-2) ?? '') && parts.at(-1)?.[0] === '\n';
}

/** Whether the range lies in a formula or a block in which Markdown has no meaning, and touches no fence. */
export function isVerbatim(state: EditorState, { from, to }: TextSpan): boolean {
  const formula = nodeAround(state, from, /^Formula$/);
  if (formula && formula.from < from && to < formula.to) return true;
  if (isInOpenFormula(state, from) && (from === to || isInOpenFormula(state, to))) return true;
  const block = nodeAround(state, from, /^(?:FencedCode|CodeBlock|HTMLBlock|CommentBlock|FrontMatter)$/);
  if (block?.name !== 'FencedCode') return block !== undefined && to <= block.to;
  const closing = block.getChildren('CodeMark')[1];
  return from > state.doc.lineAt(block.from).to && to < (closing?.from ?? block.to + 1);
}

/** The lines to read for an edit of this range. They begin and end outside code. */
export function regionAround(state: EditorState, range: TextSpan): TextSpan {
  const { from, to } = withContext(state.doc, range);
  return {
    from: state.doc.lineAt(nodeAround(state, from, /^FencedCode$/)?.from ?? from).from,
    to: state.doc.lineAt(nodeAround(state, to, /^FencedCode$/)?.to ?? to).to,
  };
}

/** In the old text, from the first change to the last. */
export function extentOf(changes: ChangeSet): TextSpan {
  const extent = { from: Infinity, to: 0 };
  changes.iterChangedRanges((from, to) => {
    extent.from = Math.min(extent.from, from);
    extent.to = to;
  });
  return extent;
}

/** Pasted Markdown means what it meant by itself, except that it begins no block in the middle of a line. */
function rolesOfPasted(state: EditorState, at: number, units: readonly Unit[]): Role[] {
  const code = nodeAround(state, at, /^InlineCode$/);
  if (code && code.from < at && at < code.to && !textOf(units).includes('\n')) return [];
  const line = state.doc.lineAt(at);
  const beginsLine = at <= line.from + prefixOf(line.text).length || textOf(units).includes('\n');
  return [...new Set(readRoles(beginsLine ? units : unitsOf('. ').concat(units)).values())];
}

export function completeEdit(
  state: EditorState,
  edit: ChangeSet,
  { origin, tentative, restyled = [] }: EditOptions,
): Completion {
  const extent = extentOf(edit);
  const region = regionAround(state, {
    from: Math.min(extent.from, edit.invertedDesc.mapPos(restyled[0]?.from ?? edit.newLength)),
    to: Math.max(extent.to, edit.invertedDesc.mapPos(restyled.at(-1)?.to ?? 0)),
  });
  const slice = (units: readonly Unit[], from: number, to: number): Unit[] =>
    units.slice(from - region.from, to - region.from);
  const before = unitsOf(state.sliceDoc(region.from, region.to));
  const roles: Roles = readRoles(before);
  for (const unit of tentative ? slice(before, tentative.from, tentative.to) : []) {
    const role = roles.get(unit);
    if (role && role.type !== 'open')
      for (const one of [...(spanOf(role)?.open ?? []), ...role.units.slice(role.units.indexOf(unit))])
        roles.delete(one);
  }

  const parts: Unit[][] = [];
  const deleted = new Set<Unit>();
  const inserted = new Set<Unit>();
  let end = region.from;
  edit.iterChanges((from, to, _from, _to, text) => {
    const added = unitsOf(text.toString());
    parts.push(slice(before, end, from), added, slice(before, from, to));
    for (const unit of slice(before, from, to)) deleted.add(unit);
    for (const unit of added) inserted.add(unit);
    if (origin === 'pasted') for (const role of rolesOfPasted(state, from, added)) assign(roles, role);
    end = to;
  });
  const units = [...parts, slice(before, end, region.to)].flat();
  const after = units.filter(unit => !deleted.has(unit));

  const read = readRoles(after);
  const isIntact = after.every(unit => {
    const role = roles.get(unit);
    // Old text that has come to the start of a line must not vanish as a link's definition.
    if (!role) return origin === 'typed' || inserted.has(unit) || read.get(unit)?.type !== 'definition';
    const span = spanOf(role);
    const ends = span ? [...span.open, ...span.close.slice(0, 2)] : [];
    return role.type === read.get(unit)?.type && !ends.some(one => deleted.has(one));
  });
  const splitsLine =
    textOf([...inserted]).includes('\n') && spansAround(roles, slice(before, extent.from - 1, extent.to + 1));
  if (origin !== 'command' && isIntact && !splitsLine && restyled.length === 0)
    return { changes: ChangeSet.empty(edit.newLength), mapCaret: at => at };
  // New markup counts if the edit wrote all of it, or changed a prefix.
  for (const role of new Set(read.values())) {
    const isNew = (unit: Unit): boolean => inserted.has(unit) && !roles.has(unit);
    const foreign = role.units.findIndex(
      unit => !isNew(unit) && !(role.type === 'prefix' && roles.get(unit)?.type === 'prefix'),
    );
    // Text such as "17. April" after a new prefix parses as more of it.
    const own =
      foreign < 0 ? role.units : role.units.slice(0, prefixOf(textOf(role.units.slice(0, foreign))).length);
    if (own.some(isNew) && (origin === 'command' || role.type === 'escape'))
      assign(roles, { ...role, units: own });
  }

  // Whoever deletes a delimiter and nothing else means to remove the style.
  const removesStyle = inserted.size === 0 && [...deleted].every(unit => roles.has(unit));
  const restored = restoreMarkup({
    units,
    deleted,
    roles,
    survives: () => !removesStyle,
    restyled: new Map(
      restyled.flatMap(({ from, to, styles }) => slice(after, from, to).map(unit => [unit, styles] as const)),
    ),
  });
  const changes = ChangeSet.of(changesTo(after, restored, region.from), edit.newLength, '\n');
  const mapCaret = (at: number): number => {
    let caret = changes.mapPos(at, -1);
    const last = changes.mapPos(at, 1);
    while (
      origin === 'command' &&
      caret < last &&
      /open$|prefix/.test(roles.get(restored[caret - region.from])?.type ?? '')
    )
      caret++;
    return caret;
  };
  return { changes, mapCaret };
}

const spansAround = (roles: Roles, units: readonly Unit[]): boolean =>
  [...new Set(roles.values())].some(role =>
    spanOf(role)?.content.some(unit => unit === units[0] || unit === units.at(-1)),
  );

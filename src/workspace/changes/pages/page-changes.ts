/**
 * The changes between two states of a page, as a person sees them. Making a word bold writes at both of its ends, and
 * deleting a column deletes from every row, yet each is one change, and is put back as one.
 */
import { opKey, type OpId } from '../../../crdt/context.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { headRow, labelsOf, originOf } from '../../../space/tables/labels.ts';
import { cellsIn, lineAt, pipesIn } from '../../../space/tables/syntax.ts';
import { Copies } from '../../merge/copies.ts';
import { marksOf } from '../../text/line-marks.ts';
import { ParsedText, type Element } from '../../text/parsed-text.ts';
import type { TextRange } from '../../text/positions.ts';
import { align } from './alignment.ts';
import {
  differencesOf,
  isEmpty,
  passageOf,
  type AreTogether,
  type Difference,
  type Passage,
} from './passages.ts';
import { statesOf, type States, type Stretch } from './states.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';

/** What adding and what removing the syntax of an element does. */
const styles = {
  StrongEmphasis: ['bold', 'notBold'],
  Emphasis: ['italic', 'notItalic'],
  Strikethrough: ['struck', 'restyled'],
  Link: ['linked', 'unlinked'],
  ATXHeading: ['heading', 'restyled'],
  ListItem: ['item', 'restyled'],
  TaskMarker: ['task', 'restyled'],
  Blockquote: ['quote', 'restyled'],
} as const;

export type ChangeKind =
  | 'wrote'
  | 'deleted'
  | 'replaced'
  | 'moved'
  | 'ticked'
  | 'unticked'
  | 'relinked'
  | 'indented'
  | (typeof styles)[keyof typeof styles][number]
  | `${'added' | 'deleted' | 'moved'}${'Row' | 'Column'}`
  | `${'added' | 'deleted'}${'Picture' | 'Divider'}`
  /** Front matter, a comment or the definition of a link. */
  | 'hidden';

/** A place at which a change is shown: its added text highlighted, and its removed text struck through. */
export interface Mark extends Passage {
  /** The removed text as the page showed it, with tabs between cells. */
  readonly struck: string;
  /** So many characters on either side complete a word of which a part was replaced. */
  readonly within: readonly [number, number];
}

export interface PageChange<Cause = unknown> {
  readonly kind: ChangeKind;
  /** What is gone, as the page showed it. */
  readonly removed: string;
  /** What is new, or else what the change is about, as the page shows it. */
  readonly added: string;
  /** What *Put back* reverts. */
  readonly passages: readonly Passage[];
  /** Of a deleted column: its cells in rows that were deleted too, each with its row's closing pipe. */
  readonly crossings?: readonly { readonly removed: readonly KnownText[]; readonly row: OpId }[];
  /** Of a deleted row: its cells in columns that were deleted too, each with the pipe before its column's title. */
  readonly orphans?: readonly { readonly removed: readonly KnownText[]; readonly column: OpId }[];
  /** In the order of the text. There is at least one. */
  readonly marks: readonly Mark[];
  /** Each once. */
  readonly causes: readonly Cause[];
}

export interface Options<Cause> {
  readonly areTogether?: AreTogether<Cause>;
  /** For an operation of the later state that the earlier one lacks, its cause. Otherwise undefined. */
  readonly causeOfNew?: (id: OpId) => Cause | undefined;
}

/** Longer runs of letters, as in scripts without spaces, are not one word. */
const wordUnitsMax = 24;
const wordEnd = /[^\p{L}\p{N}]([\p{L}\p{N}]*)$/u;
const wordStart = /^([\p{L}\p{N}]*)[^\p{L}\p{N}]/u;
const isInWord = (text: string): boolean => /^[\p{L}\p{N}]+$/u.test(text);

const sides = ['was', 'is'] as const;
type Side = (typeof sides)[number];

class Describer<Cause> {
  readonly #states: States<Cause>;
  readonly #parsed: Readonly<Record<Side, ParsedText>>;

  constructor(states: States<Cause>) {
    this.#states = states;
    this.#parsed = { was: new ParsedText(states.was.text), is: new ParsedText(states.is.text) };
  }

  /** Without bullets and boxes, unless it is whole lines. */
  #shown(side: Side, range: TextRange, hasMarkers = false): string {
    const { pieces } = isEmpty(range) ? { pieces: [] } : this.#parsed[side].shownIn(range);
    return pieces
      .filter(({ kind, text }) => hasMarkers || kind !== 'drawn' || text.trim() === '')
      .map(({ text }) => text)
      .join('');
  }

  /** As a person reads it: "30" has become "90", although only one digit was replaced. */
  #within({ was, is }: Difference): Mark['within'] {
    const { was: old, is: now } = this.#states;
    if (!isInWord(old.slice(was)) || !isInWord(now.slice(is))) return [0, 0];
    const lead = ` ${now.text.slice(Math.max(0, is.from - wordUnitsMax), is.from)}`.slice(-wordUnitsMax);
    const before = wordEnd.exec(lead)?.[1];
    const after = wordStart.exec(
      `${now.text.slice(is.to, is.to + wordUnitsMax)} `.slice(0, wordUnitsMax),
    )?.[1];
    if (before === undefined || after === undefined) return [0, 0];
    const isKept = old.text.endsWith(before, was.from) && old.text.startsWith(after, was.to);
    return isKept ? [before.length, after.length] : [0, 0];
  }

  #mark(difference: Difference): Mark {
    const within = this.#within(difference);
    const { from, to } = difference.was;
    const isLines = this.#states.was.slice(difference.was).includes('\n');
    const struck = this.#shown('was', { from: from - within[0], to: to + within[1] }, isLines);
    return { ...passageOf(this.#states, difference), struck, within };
  }

  /** The start of the table, and the stored number of the column, if the range is whole cells of one row. */
  #columnOf(side: Side, range: TextRange): string | undefined {
    const { text } = this.#states[side];
    if (isEmpty(range) || text[range.from] !== '|' || text[range.to] !== '|') return undefined;
    const line = lineAt(text, range.from);
    const table = range.to < line.to ? this.#parsed[side].tableAt(range.from) : undefined;
    return (
      table && `${side} ${String(table.from)} ${String(pipesIn(line.text).indexOf(range.from - line.from))}`
    );
  }

  /** The rows, if the range is whole rows of a table that has others too. */
  #rowsOf(side: Side, range: TextRange): TextRange[] {
    const state = this.#states[side];
    const text = state.slice(range);
    if (!/^\n\|.*\|$|^\|.*\|\n$/s.test(text) || text.includes('\n\n')) return [];
    const table = this.#parsed[side].tableAt(range.from + 1);
    if (table === undefined || range.from <= table.from || range.to > table.to + 1) return [];
    return [...text.matchAll(/.+/g)].map(({ index, 0: row }) => ({
      from: range.from + index,
      to: range.from + index + row.length,
    }));
  }

  /** Differences that share one of these are one change: neither makes sense without the other. */
  keysOf(difference: Difference): string[] {
    return sides.flatMap(side => {
      const range = difference[side];
      if (!/[|*_~`[\]()]/.test(this.#states[side].slice(range))) return [];
      const paired = this.#parsed[side]
        .markupIn(range)
        .filter(({ name }) => /Emphasis|Strikethrough|Code|Link$|Image/.test(name))
        .map(({ name, from }) => `${side} ${name} ${String(from)}`);
      return [...paired, this.#columnOf(side, range) ?? []].flat();
    });
  }

  #causesOf(differences: readonly Partial<Difference>[]): Cause[] {
    const stretches = differences.flatMap(one =>
      sides.flatMap(side => (one[side] ? this.#states[side].in(one[side]) : [])),
    );
    return [...new Set(stretches.flatMap(({ cause, was, is }) => (was === is ? [] : (cause ?? []))))];
  }

  /** A change that leaves the words of these ranges as they are. */
  about(
    kind: ChangeKind,
    ranges: readonly TextRange[],
    causes = this.#causesOf(ranges.map(is => ({ is }))),
  ): PageChange<Cause> {
    const marks = ranges.map(is => this.#mark({ was: { from: 0, to: 0 }, is }));
    return {
      kind,
      removed: '',
      added: ranges[0] ? this.#shown('is', ranges[0]) : '',
      passages: [],
      marks,
      causes,
    };
  }

  /** What a change of nothing but syntax does, and to which range of the later state. */
  #style(group: readonly Difference[]): { kind: ChangeKind; range: TextRange } {
    const [gone, added] = sides.map(
      (side): Element | undefined =>
        group
          .flatMap(one => this.#parsed[side].markupIn(one[side]))
          .find(({ name }) => name !== 'ListItem') ??
        group.flatMap(one => this.#parsed[side].markupIn(one[side]))[0],
    );
    const { text } = this.#states.is;
    const span = { from: group[0]?.is.from ?? 0, to: group.at(-1)?.is.to ?? 0 };
    const line = lineAt(text, Math.min(text.length, span.to));
    const { name = '' } = added ?? gone ?? {};
    const isInline = /Emphasis|Strikethrough|InlineCode|Link$|Image/.test(name);
    const words = { from: line.to - marksOf(line.text).content.length, to: line.to };
    const range = isInline ? (added ?? span) : words;
    if (/FrontMatter|LinkReference|Comment/.test(name)) return { kind: 'hidden', range: span };
    if (name === 'HorizontalRule') return { kind: added ? 'addedDivider' : 'deletedDivider', range: span };
    if (name === 'Image') return { kind: added ? 'addedPicture' : 'deletedPicture', range };
    if (name === 'TaskMarker' && gone?.name === name && added)
      return { kind: /x/i.test(text.slice(added.from, added.to)) ? 'ticked' : 'unticked', range };
    if (name === 'Link' && group.length === 1) return { kind: 'relinked', range };
    const style = (styles as Partial<Record<string, readonly ChangeKind[]>>)[name.replace(/\d$/, '')];
    return { kind: style?.[added ? 0 : 1] ?? (name === '' ? 'indented' : 'restyled'), range };
  }

  /** A row that is put back before its column comes without that cell, so the column must bring it. */
  withCrossings(changes: readonly PageChange<Cause>[]): PageChange<Cause>[] {
    const { was } = this.#states;
    const rows = changes.flatMap(({ kind, marks: [mark] }) =>
      kind === 'deletedRow' && mark ? this.#rowsOf('was', mark.was) : [],
    );
    const cells: { at: number; removed: KnownText[]; column: OpId }[] = [];
    const crossed = changes.map(change => {
      const heading = change.kind === 'deletedColumn' ? change.marks[0]?.was : undefined;
      const table = heading && this.#parsed.was.tableAt(heading.from);
      if (!heading || !table) return change;
      const head = lineAt(was.text, heading.from);
      const columns = [heading.from, heading.to].map(at => pipesIn(head.text).indexOf(at - head.from));
      const crossings = rows.flatMap(row => {
        const [from, to] = columns.map(n => pipesIn(was.slice(row))[n]);
        const id = table.from < row.from && row.to <= table.to ? was.idAt(row.to - 1) : undefined;
        if (from === undefined || to === undefined || id === undefined) return [];
        const removed = was.piecesIn({ from: row.from + from, to: row.from + to });
        const column = was.idAt(heading.from);
        if (column) cells.push({ at: row.from + from, removed, column });
        return { removed, row: id };
      });
      return { ...change, crossings };
    });
    return crossed.map(change => {
      const rows = change.kind === 'deletedRow' ? change.marks[0]?.was : undefined;
      return rows
        ? { ...change, orphans: cells.filter(({ at }) => rows.from <= at && at < rows.to) }
        : change;
    });
  }

  /** `group`: differences that are one change, in the order of the text. */
  describe(group: readonly Difference[]): PageChange<Cause>[] {
    const [first] = group;
    if (first === undefined) return [];
    const side = isEmpty(first.is) ? 'was' : 'is';
    const verb = side === 'was' ? 'deleted' : 'added';
    const rows =
      group.length === 1 && isEmpty(first[side === 'was' ? 'is' : 'was'])
        ? this.#rowsOf(side, first[side])
        : [];
    const marks = group.map(one => this.#mark(one));
    const causes = this.#causesOf(group);
    const [removed = '', added = ''] = sides.map(one =>
      marks
        .map(({ [one]: { from, to }, within }) =>
          this.#shown(one, { from: from - within[0], to: to + within[1] }),
        )
        .filter(text => text !== '')
        .join(' '),
    );
    const change = { removed, added, passages: marks, marks, causes };
    if (rows.length > 0) return [{ ...change, kind: `${verb}Row` }];
    if (this.#columnOf(side, first[side]) !== undefined) {
      const heading = this.#shown(side, first[side]);
      return [
        { ...change, kind: `${verb}Column`, ...(side === 'was' ? { removed: heading } : { added: heading }) },
      ];
    }
    const stored = sides.map(one => this.#states[one].slice(first[one])).join('');
    const line = lineAt(this.#states.is.text, first.is.from);
    const isIndent =
      /^[ \t]+$/.test(stored) &&
      first.is.to <= line.from + line.text.search(/\S/) &&
      marksOf(line.text).sign !== '';
    const isSyntax = (removed + added).trim() === '' && stored.trim() !== '';
    if (!isSyntax && !isIndent) {
      const isPicture = /^\s*!\[[^\]]*\]\([^)]*\)\s*$/.test(stored);
      const kind =
        added === '' || (added.trim() === '' && removed.trim() !== '')
          ? 'deleted'
          : removed.trim() === ''
            ? 'wrote'
            : 'replaced';
      return [{ ...change, kind: isPicture ? `${verb}Picture` : kind }];
    }
    const { kind, range } = this.#style(group);
    if (kind.startsWith('deleted') || kind === 'hidden') return [{ ...change, kind }];
    // A list shows its items counted, whatever numbers they have.
    if (/^\d+$/.test(stored) && kind === 'item') return [];
    return [{ ...this.about(kind, [range], causes), passages: marks }];
  }
}

/** Groups the differences that share a key, directly or through others. */
function grouped(differences: readonly Difference[], keysOf: (one: Difference) => string[]): Difference[][] {
  const byKey = new Map<string, Difference[]>();
  const groups = new Set<Difference[]>();
  for (const difference of differences) {
    const keys = keysOf(difference);
    const [group = [], ...others] = new Set(keys.map(key => byKey.get(key)).filter(one => one !== undefined));
    for (const other of others) {
      groups.delete(other);
      group.push(...other);
      for (const [key, one] of byKey) if (one === other) byKey.set(key, group);
    }
    group.push(difference);
    groups.add(group);
    for (const key of keys) byKey.set(key, group);
  }
  return [...groups].map(group => group.sort((a, b) => a.is.from - b.is.from));
}

/** Moving a row or a column changes no character, but writes a label (src/space/tables/SPEC.md). */
function movedInTables<Cause>(
  text: Text,
  { is }: States<Cause>,
  describer: Describer<Cause>,
  causeOfNew: (id: OpId) => Cause | undefined,
): PageChange<Cause>[] {
  const labels = labelsOf(text);
  const changes = new Map<string, PageChange<Cause>>();
  for (const op of labels.moves.size === 0 ? [] : (text.extras?.marks.ops() ?? [])) {
    const move = labels.moves.get(op.name);
    const cause = move && causeOfNew(op.id);
    if (move === undefined || cause === undefined) continue;
    const { axis, item, table } = move;
    const [at] = labels.pipes
      .filter(pipe => pipe[axis] === item && (axis === 'row' || pipe.row === headRow))
      .filter(pipe => originOf(labels, pipe.table) === originOf(labels, table))
      .flatMap(({ id }) => is.positionOf(id) ?? []);
    // A new row is placed by a move too.
    if (at === undefined || is.in({ from: at, to: at + 1 })[0]?.was !== true) continue;
    const line = lineAt(is.text, at);
    const range =
      axis === 'row' ? line : (cellsIn(line.text, line.from).find(cell => cell.start > at) ?? line);
    changes.set(
      `${axis} ${item}`,
      describer.about(axis === 'row' ? 'movedRow' : 'movedColumn', [range], [cause]),
    );
  }
  return [...changes.values()];
}

/** In the order of the later state. `text`: the page as it is now, which knows its moves and restores. */
export function pageChangesOf<Cause>(
  text: Text,
  stretches: Iterable<Stretch<Cause>>,
  { areTogether = () => true, causeOfNew = () => undefined }: Options<Cause> = {},
): PageChange<Cause>[] {
  const states = statesOf(stretches);
  const keyOf = text.extras === undefined ? opKey : new Copies(text).keyOf;
  const { edits, moved } = differencesOf(states, align(states, keyOf), areTogether);
  const describer = new Describer(states);
  const startOf = ({ marks }: PageChange<Cause>): number => marks[0]?.is.from ?? 0;
  return [
    ...moved.map(range => describer.about('moved', [range])),
    ...describer.withCrossings(
      grouped(edits, one => describer.keysOf(one)).flatMap(group => describer.describe(group)),
    ),
    ...movedInTables(text, states, describer, causeOfNew),
  ].sort((a, b) => startOf(a) - startOf(b));
}

/**
 * Divides what two sides wrote in a text while partitioned into **merge sites**, which a person can review,
 * and tracks what became of them. Edits that touch form one site.
 *
 * Everything is already merged. To keep only one side's text, a person reverts what the other side did there.
 * Rewriting the site would be simpler, but would also remove whatever anybody has written into it since. So a
 * site refers to its characters by id. What it shows, and which actions it offers, are read from the current
 * text. Pure.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { shorten } from '../../base/shorten.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { IdRange } from '../../crdt/text/messages.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { ApartRange } from '../../replica/documents/text-timeline.ts';
import type { PageSession, TextAnchor } from '../session/document-session.ts';

/** `together`: both sides did the same, which can only be a deletion. */
export type MergeSide = 'mine' | 'theirs' | 'together';

/** What a side did at a site. */
export interface SideEdit {
  readonly inserted: readonly KnownText[];
  readonly deleted: readonly KnownText[];
}

export interface MergeSite {
  /** From its first to its last character, wherever they are now. */
  readonly anchor: TextAnchor;
  readonly ranges: readonly ApartRange[];
  /**
   * For each side that did something here, what it did alone; `together` only if neither side did
   * more.
   */
  readonly sides: ReadonlyMap<MergeSide, SideEdit>;
  /** Which of the others wrote here. */
  readonly writers: readonly ReplicaId[];
}

export interface MergePiece {
  readonly type: 'kept' | 'mine' | 'theirs' | 'removed';
  readonly text: string;
}

/** The text as it is now. */
export type PageNow = Pick<PageSession, 'shownPositions' | 'positionOf' | 'text'>;

/** Two edits with no more than this between them are one site. */
const apartMin = 1;
/** How much text is shown around a site. */
const aroundMax = 40;

/** Who added or removed the characters; undefined: nobody. */
function sideOf({ before, mine, theirs }: ApartRange): MergeSide | undefined {
  if (mine === before && theirs === before) return undefined;
  return mine === theirs ? 'together' : mine === before ? 'theirs' : 'mine';
}

export function sitesOf(text: readonly ApartRange[]): readonly MergeSite[] {
  const sites: ApartRange[][] = [];
  /** The untouched text since the last edit. */
  let between: ApartRange[] = [];
  let length = Infinity;
  for (const range of text) {
    if (sideOf(range) === undefined) {
      between.push(range);
      length += range.text.length;
      continue;
    }
    const site = sites.at(-1);
    if (site === undefined || length > apartMin) sites.push([range]);
    else site.push(...between, range);
    between = [];
    length = 0;
  }
  return sites.map(siteOf);
}

function siteOf(ranges: readonly ApartRange[]): MergeSite {
  const sides = new Map<MergeSide, { inserted: KnownText[]; deleted: KnownText[] }>();
  for (const range of ranges) {
    const side = sideOf(range);
    if (side === undefined) continue;
    const edit = sides.get(side) ?? { inserted: [], deleted: [] };
    (range.before ? edit.deleted : edit.inserted).push(range);
    sides.set(side, edit);
  }
  if (sides.size > 1) sides.delete('together');
  const [first, last] = [ranges[0], ranges.at(-1)];
  return {
    anchor: {
      start: { id: first?.id ?? null, assoc: 1 },
      end: { id: last === undefined ? null : lastOf(last), assoc: -1 },
    },
    ranges,
    sides,
    writers: [...new Set(ranges.flatMap(({ writers }) => writers))],
  };
}

/**
 * Whether reverting one side would only break the page: the site is one cell of a whole column, or both sides
 * changed nothing but marks, or made the same replacement. text/merge-texts.ts merges those.
 */
export function isStructural({ sides, ranges }: MergeSite): boolean {
  const textOf = (texts: readonly KnownText[]): string => texts.map(({ text }) => text).join('');
  const edits = [...sides.values()].map(({ inserted, deleted }) => textOf([...deleted, ...inserted]));
  if (edits.some(text => /^\|[^\n]*$/.test(text))) return true;
  const isSame = new Set(edits).size === 1 && ranges.some(one => sideOf(one) === 'together');
  return (
    edits.length > 1 && (isSame || edits.every(text => /^(?:[ *_~#>[\]-]|\d\. |\]\(\S*\))+$/.test(text)))
  );
}

const lastOf = ({ id, text }: KnownText): KnownText['id'] => ({
  ...id,
  counter: id.counter + text.length - 1,
});
const idsOf = (texts: readonly KnownText[]): IdRange[] =>
  texts.map(({ id, text }) => ({ target: id, length: text.length }));
const lengthOf = (texts: readonly { readonly from: number; readonly to: number }[]): number =>
  texts.reduce((sum, { from, to }) => sum + to - from, 0);

/** An edit to revert: what the side did, or the revert of that. */
export const doing = ({ inserted, deleted }: SideEdit): TextEdit => ({
  inserted: idsOf(inserted),
  deleted: [...deleted],
  marked: [],
});
export const undoing = ({ inserted, deleted }: SideEdit): TextEdit =>
  doing({ inserted: deleted, deleted: inserted });

/**
 * Whether anything that a side wrote is still there; if it only deleted, whether anything of that
 * is still gone.
 */
export function stands({ inserted, deleted }: SideEdit, page: PageNow): boolean {
  return inserted.length > 0
    ? page.shownPositions(idsOf(inserted)).length > 0
    : !isWhole({ inserted: deleted, deleted: [] }, page);
}

/** Whether everything that a side wrote is there. */
export function isWhole({ inserted }: SideEdit, page: PageNow): boolean {
  const length = inserted.reduce((sum, { text }) => sum + text.length, 0);
  return lengthOf(page.shownPositions(idsOf(inserted))) === length;
}

/**
 * A site's current text, with a little of the text around it; `withDeleted`: also what the sides deleted
 * there.
 */
export function piecesOf(site: MergeSite, page: PageNow, withDeleted: boolean): readonly MergePiece[] {
  const now = page.positionOf(site.anchor);
  if (now === undefined) return [];
  const text = page.text();
  const marks = site.ranges
    .flatMap(range => marksOf(range, page, withDeleted))
    .sort((a, b) => a.from - b.from);
  const pieces: MergePiece[] = [{ type: 'kept', text: lead(text.slice(0, now.from)) }];
  const push = (type: MergePiece['type'], part: string): void => {
    if (part !== '') pieces.push({ type, text: part });
  };
  let at = now.from;
  for (const { type, from, to, gone } of marks) {
    push('kept', text.slice(at, from));
    push(type, gone ?? text.slice(from, to));
    at = Math.max(at, to);
  }
  push('kept', text.slice(at, now.to));
  pieces.push({ type: 'kept', text: trail(text.slice(Math.max(at, now.to))) });
  return trimmed(pieces);
}

/** Without the empty lines around a site. */
function trimmed(pieces: readonly MergePiece[]): readonly MergePiece[] {
  const whole = pieces.map(({ text }) => text).join('');
  if (whole.trim() === '') return pieces;
  const from = whole.length - whole.replace(/^\n+/, '').length;
  const to = whole.replace(/\n+$/, '').length;
  let at = 0;
  return pieces.map(piece => {
    const start = at;
    at += piece.text.length;
    return { ...piece, text: piece.text.slice(Math.max(0, from - start), Math.max(0, to - start)) };
  });
}

interface Mark {
  readonly type: MergePiece['type'];
  readonly from: number;
  readonly to: number;
  /** What was here, if it is gone. */
  readonly gone?: string;
}

function marksOf(range: ApartRange, page: PageNow, withDeleted: boolean): readonly Mark[] {
  const side = sideOf(range);
  const shown = page.shownPositions(idsOf([range]));
  if (!range.before) {
    const type = side === 'mine' ? 'mine' : 'theirs';
    return shown.map(({ from, to }) => ({ type, from, to }));
  }
  if (side === undefined || !withDeleted || shown.length > 0) return [];
  const at = page.positionOf({ start: { id: range.id, assoc: 1 }, end: { id: range.id, assoc: 1 } });
  return at === undefined ? [] : [{ type: 'removed', from: at.from, to: at.from, gone: range.text }];
}

/** The last line of `text`, or its end. */
function lead(text: string): string {
  const line = text.slice(text.lastIndexOf('\n') + 1);
  return shorten(line, aroundMax, aroundMax - 1);
}
function trail(text: string): string {
  const end = text.indexOf('\n');
  const line = end === -1 ? text : text.slice(0, end);
  return shorten(line, aroundMax);
}

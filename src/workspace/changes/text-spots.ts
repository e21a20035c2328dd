/**
 * Decides which spots (edited places in a text) an undo of one person's changes reverts, and which it leaves
 * because someone else has acted there since (WHO5, WHO12). It works on a row of cells, the shown characters
 * and the relevant tombstones in the order of the text. A passage is a run of characters that the person
 * deleted.
 */
import type { OpId } from '../../crdt/context.ts';

/** One UTF-16 unit. Times are `Origin.time`, or -1 if that has not happened. */
export interface Cell {
  readonly id: OpId;
  readonly text: string;
  /**
   * `stays` and `goes` are shown. `missing`: only undone edits deleted it. `gone`: it is deleted, and stays so.
   * `provisional`: a line break that an earlier undo inserted, which is not judged.
   * `judgeSpots` changes `goes` and `missing` to `stays` or `gone`, whichever holds after the undo.
   */
  state: 'stays' | 'goes' | 'missing' | 'gone' | 'provisional';
  /** When someone who is not undone wrote it, and when such a person deleted it. */
  readonly writtenAt: number;
  readonly cutAt: number;
  /** Whose undone edits inserted it. Empty for other people's text. */
  addedBy: ReadonlySet<string>;
  /** The first of those insertions. */
  readonly addedAt: number;
  /** The last of its edits that a request has undone. */
  readonly undoneBy: string;
  readonly undoneAt: number;
}

export interface Verdict {
  /** Passages that are not put back. */
  readonly left: Cell[][];
  /** Added characters that stay, since they are part of someone's word. */
  readonly adopted: Cell[][];
  /** A line break has to be inserted before each of these restored characters. */
  readonly lineStarts: Cell[];
}

/** The cells `[from, to)`, and the time of the earliest undone edit among them. */
interface Span {
  readonly from: number;
  to: number;
  since: number;
  readonly cells: Cell[];
}

/** Scripts without spaces are left out, or a whole sentence would be one word. */
const wordCharacter = /(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}])[\p{L}\p{N}\p{M}]/u;
const isWord = (cell: Cell | undefined): boolean => cell !== undefined && wordCharacter.test(cell.text);
const isSpace = (text: string): boolean => /\s/.test(text);
const isDigit = (cell: Cell | undefined): boolean => cell !== undefined && /\d/.test(cell.text);
/** As in 1.50 and 14:30. */
const isInNumber = (before: Cell | undefined, cell: Cell, after: Cell | undefined): boolean =>
  '.,:'.includes(cell.text) && isDigit(before) && isDigit(after);

/** Whether `author` had added it by `time`, and had not deleted it again. They may have typed over it since. */
export function stoodAsAdditionOf(cell: Cell, author: string, time: number): boolean {
  const { state, addedBy, addedAt, undoneBy, undoneAt } = cell;
  if (addedAt < 0 || addedAt >= time) return false;
  const isDeletedByWriter = (state === 'gone' || state === 'goes') && addedBy.size === 0;
  return isDeletedByWriter ? undoneBy === author && undoneAt > time : addedBy.has(author);
}

const directions = [-1, 1] as const;
type Direction = (typeof directions)[number];

class Judge {
  readonly verdict: Verdict = { left: [], adopted: [], lineStarts: [] };
  readonly #cells: readonly Cell[];

  constructor(cells: readonly Cell[]) {
    this.#cells = cells;
  }

  *#beside({ from, to }: Pick<Span, 'from' | 'to'>, direction: Direction): Generator<Cell> {
    for (let at = direction < 0 ? from - 1 : to; at >= 0 && at < this.#cells.length; at += direction)
      yield this.#cells[at] as Cell;
  }
  #neighbour(span: Pick<Span, 'from' | 'to'>, direction: Direction): Cell | undefined {
    for (const cell of this.#beside(span, direction)) if (cell.state === 'stays') return cell;
    return undefined;
  }

  /** Runs of added characters. */
  #additions(from = 0, to = this.#cells.length): Span[] {
    const spans: Span[] = [];
    let open: Span | undefined;
    for (let at = from; at < to; at++) {
      const cell = this.#cells[at] as Cell;
      if (cell.state === 'stays' || cell.cutAt >= 0) open = undefined;
      if (cell.state !== 'goes') continue;
      if (open === undefined) {
        open = { from: at, to: at, since: Infinity, cells: [] };
        spans.push(open);
      }
      extend(open, at, cell);
    }
    return spans;
  }

  /** Runs of characters that stood together until one author deleted them. */
  #passages(): Span[] {
    const spans: Span[] = [];
    let open: Span | undefined;
    let lastWrittenAt = -1;
    for (const [at, cell] of this.#cells.entries()) {
      if (cell.state === 'stays' && open !== undefined && cell.writtenAt < open.since) open = undefined;
      if (cell.state !== 'missing') continue;
      if (
        open?.cells[0]?.undoneBy !== cell.undoneBy ||
        cell.writtenAt > open.since ||
        cell.undoneAt < lastWrittenAt
      ) {
        open = { from: at, to: at, since: Infinity, cells: [] };
        spans.push(open);
        lastWrittenAt = -1;
      }
      extend(open, at, cell);
      lastWrittenAt = Math.max(lastWrittenAt, cell.writtenAt);
    }
    return spans;
  }

  /** The cells on one side of a passage, up to the first character that stood beside it and is still wanted. */
  #margin(passage: Span, direction: Direction): Cell[] {
    const margin: Cell[] = [];
    for (const cell of this.#beside(passage, direction)) {
      const isWanted = cell.state === 'stays' || cell.state === 'missing';
      if (isWanted && cell.addedBy.size === 0 && cell.writtenAt < passage.since) break;
      margin.push(cell);
    }
    return margin;
  }

  /** When someone last edited the word that adjoins a span on one side, if that was since; otherwise -1. */
  #wordEditedAt(span: Span, direction: Direction): number {
    const isPassage = span.cells[0]?.state === 'missing';
    let previous = span.cells.at(direction < 0 ? 0 : -1);
    let separator: Cell | undefined;
    /** An edit that belongs to the word only if the word goes on after it. */
    let pendingAt = -1;
    let editedAt = -1;
    for (const cell of this.#beside(span, direction)) {
      // Deleting the whole replacement only clears the spot.
      if (cell.cutAt > span.since && !(isPassage && cell.addedBy.size > 0)) {
        if (pendingAt < 0 && separator === undefined && isWord(cell))
          editedAt = Math.max(editedAt, cell.cutAt);
        pendingAt = Math.max(pendingAt, cell.cutAt);
      }
      if (!isPassage && cell.state === 'goes' && !isWord(cell)) break;
      const isNew = cell.writtenAt > span.since;
      if (cell.state !== 'stays' && !(cell.state === 'missing' && isNew)) continue;
      if (separator !== undefined && !isInNumber(previous, separator, cell)) break;
      if (isNew) pendingAt = Math.max(pendingAt, cell.writtenAt);
      separator = isWord(cell) ? undefined : cell;
      if (separator !== undefined) continue;
      editedAt = Math.max(editedAt, pendingAt);
      previous = cell;
    }
    return editedAt;
  }

  /** The same, if the span's own characters continue that word. */
  #joinedWordEditedAt(span: Span, direction: Direction): number {
    return isWord(span.cells.at(direction < 0 ? 0 : -1)) ? this.#wordEditedAt(span, direction) : -1;
  }
  #joinsEditedWord(span: Span, direction: Direction): boolean {
    return this.#joinedWordEditedAt(span, direction) >= 0;
  }

  /** Whether a span stands between two words, of which someone has edited one. */
  #touchesTwoWords(span: Span): boolean {
    return (
      directions.every(side => isWord(this.#neighbour(span, side))) &&
      directions.some(side => this.#wordEditedAt(span, side) >= 0)
    );
  }

  /** Whether a passage of whole lines would continue a line that others have begun since. */
  #needsLineBreak(passage: Span): boolean {
    const { cells, since } = passage;
    const endsLine =
      cells.some(({ text }) => text === '\n') || (this.#neighbour(passage, 1)?.text ?? '\n') === '\n';
    if (!endsLine || cells[0]?.text === '\n') return false;
    let first: Cell | undefined;
    for (const cell of this.#beside(passage, -1)) {
      if (cell.state !== 'stays') continue;
      if (cell.text === '\n') break;
      if (cell.writtenAt < since) return false;
      first = cell;
    }
    return first !== undefined && first.text !== '|';
  }

  /**
   * Deleting a word or a line leaves one separator, and another can be typed on either side of that with the same
   * result on the screen. Whether someone has done so on the far side.
   */
  #isRewrittenAcross(passage: Span, direction: Direction): boolean {
    const { cells, since } = passage;
    let separator: string | undefined;
    let written = '';
    for (const { state, text, writtenAt } of this.#beside(passage, direction)) {
      if (state !== 'stays') continue;
      if (writtenAt > since) written += text;
      else if (written === '' && isSpace(text) && text === (separator ?? text)) separator = text;
      else break;
    }
    const isLine = cells.some(({ text }) => text === '\n');
    return separator === (isLine ? '\n' : ' ') && written.includes(separator) && written.trim() !== '';
  }

  /** The spot of a passage reaches as far as its margins. `replacement`: what its deleter added there. */
  #spotOf(passage: Span): { readonly isActedOn: boolean; readonly replacement: Cell[] } {
    const { from, to, since, cells } = passage;
    const before = this.#margin(passage, -1);
    const after = this.#margin(passage, 1);
    const inside = this.#cells.slice(from, to);
    const all = [...before, ...inside, ...after];
    const isReplacement = ({ addedBy }: Cell): boolean => addedBy.has(cells[0]?.undoneBy ?? '');
    const isNew = ({ state, writtenAt }: Cell): boolean => state !== 'gone' && writtenAt > since;
    const isCutOut = ({ addedBy, writtenAt, cutAt }: Cell): boolean =>
      addedBy.size === 0 && writtenAt < since && cutAt > since;

    const isCleared = all.some(({ addedBy, cutAt }) => addedBy.size > 0 && cutAt > since);
    const isTypedOver = isCleared && all.some(isNew);
    // Writing beside a replacement is writing elsewhere. Whoever wrote inside the passage still saw it.
    const firstNewAt = all.filter(isNew).reduce((first, cell) => Math.min(first, cell.writtenAt), Infinity);
    const isReplaced =
      all.some(cell => stoodAsAdditionOf(cell, cells[0]?.undoneBy ?? '', firstNewAt)) &&
      all.some(({ state }) => state === 'goes');
    const isRewritten =
      !isReplaced &&
      ([...before, ...after].some(isNew) || directions.some(side => this.#isRewrittenAcross(passage, side)));
    const isAtLineEdge = directions.some(side => (this.#neighbour(passage, side)?.text ?? '\n') === '\n');
    const sidesCutOut = [before, after].filter(margin => margin.some(isCutOut)).length;
    const hasLostContext = sidesCutOut === 2 || (sidesCutOut === 1 && isAtLineEdge && isCleared);
    const isReplacementEdited = this.#additions(from - before.length, to + after.length).some(
      span =>
        span.cells.some(isReplacement) &&
        directions.some(side => this.#joinedWordEditedAt(span, side) > since),
    );
    const wouldSplice =
      this.#joinsEditedWord(passage, 1) ||
      (!this.#needsLineBreak(passage) &&
        (this.#joinsEditedWord(passage, -1) || this.#touchesTwoWords(passage)));
    const actedAt = all
      .flatMap(({ writtenAt, cutAt }) => [writtenAt, cutAt])
      .reduce((first, time) => (time > since ? Math.min(first, time) : first), Infinity);
    // What they added after someone's reaction is another change.
    const isPartOfSpot = ({ addedAt }: Cell): boolean => addedAt < actedAt;
    return {
      isActedOn: isTypedOver || isRewritten || hasLostContext || isReplacementEdited || wouldSplice,
      replacement: all.filter(cell => cell.state === 'goes' && isReplacement(cell) && isPartOfSpot(cell)),
    };
  }

  judgePassages(): void {
    const { left, lineStarts } = this.verdict;
    // All are judged before any cell changes, so that their order does not matter.
    const spots = this.#passages().map(passage => ({
      cells: passage.cells,
      needsLineBreak: this.#needsLineBreak(passage),
      ...this.#spotOf(passage),
    }));
    for (const { cells, needsLineBreak, isActedOn, replacement } of spots) {
      if (isActedOn) left.push(cells);
      for (const cell of cells) cell.state = isActedOn ? 'gone' : 'stays';
      if (isActedOn) for (const cell of replacement) cell.state = 'stays';
      else if (needsLineBreak) lineStarts.push(cells[0] as Cell);
    }
  }

  /**
   * The added space or line break that has to stay, so that what others wrote after it does not run into the
   * text before.
   */
  #separatorIn(span: Span, going: readonly Cell[]): Cell | undefined {
    const before = this.#neighbour(span, -1);
    const after = this.#neighbour(span, 1);
    if (before === undefined || after === undefined || before.text === '\n' || after.text === '\n')
      return undefined;
    const lineBreak = going.findLast(({ text }) => text === '\n');
    if (lineBreak !== undefined && after.writtenAt > span.since && before.text !== '|') return lineBreak;
    return this.#touchesTwoWords(span) ? going.findLast(({ text }) => isSpace(text)) : undefined;
  }

  judgeAdditions(): void {
    const { adopted } = this.verdict;
    const removed: Cell[] = [];
    for (const span of this.#additions()) {
      const { cells } = span;
      const isOutsideWord = (cell: Cell, at: number): boolean =>
        !isWord(cell) && !isInNumber(cells[at - 1], cell, cells[at + 1]);
      const firstBreak = cells.findIndex(isOutsideWord);
      const wordEnd = firstBreak < 0 ? cells.length : firstBreak;
      const wordStart = cells.findLastIndex(isOutsideWord) + 1;
      const firstEditedAt = this.#joinedWordEditedAt(span, -1);
      const lastEditedAt = this.#joinedWordEditedAt(span, 1);
      // Only what was there when someone edited the word has become part of it.
      const isAdopted = ({ addedAt }: Cell, at: number): boolean =>
        (at < wordEnd && addedAt < firstEditedAt) || (at >= wordStart && addedAt < lastEditedAt);
      const going = cells.filter((cell, at) => !isAdopted(cell, at));
      const words = [
        cells.filter((cell, at) => at < wordEnd && isAdopted(cell, at)),
        cells.filter((cell, at) => at >= wordEnd && isAdopted(cell, at)),
      ];
      adopted.push(...words.filter(word => word.length > 0));
      const separator = this.#separatorIn(span, going);
      for (const cell of going) if (cell !== separator) removed.push(cell);
    }
    for (const cell of removed) cell.state = 'gone';
    for (const cell of this.#cells) if (cell.state === 'goes') cell.state = 'stays';
  }
}

function extend(span: Span, at: number, cell: Cell): void {
  span.to = at + 1;
  span.since = Math.min(span.since, cell.state === 'goes' ? cell.addedAt : cell.undoneAt);
  span.cells.push(cell);
}

/** Cells between two spaces that stay, and the time at which others last acted on them, or on what they adjoin. */
interface Spot {
  readonly cells: Cell[];
  actedAt: number;
}

const lastEditOf = ({ writtenAt, cutAt }: Cell): number => Math.max(writtenAt, cutAt);

function spotsIn(cells: readonly Cell[]): Spot[] {
  let spot: Spot = { cells: [], actedAt: -1 };
  const spots = [spot];
  /** Since the last other character that stays: the spots that have ended, and the latest edit of what stays. */
  let ended: Spot[] = [];
  let adjoiningAt = -1;
  for (const cell of cells) {
    spot.cells.push(cell);
    spot.actedAt = Math.max(spot.actedAt, lastEditOf(cell));
    if (cell.state !== 'stays') continue;
    for (const earlier of ended) earlier.actedAt = Math.max(earlier.actedAt, cell.writtenAt);
    if (!isSpace(cell.text)) {
      ended = [];
      adjoiningAt = cell.writtenAt;
      continue;
    }
    if (spot.cells.length > 1) ended.push(spot);
    adjoiningAt = Math.max(adjoiningAt, cell.writtenAt);
    spot = { cells: [], actedAt: adjoiningAt };
    spots.push(spot);
  }
  return spots;
}

/**
 * Returns a spot to what the last person left there who is not undone. Nobody has reacted to the later edits, so they
 * need no judging, and must not be mistaken for parts of earlier ones.
 */
function rewind({ cells, actedAt }: Spot): void {
  for (const cell of cells) {
    if (cell.undoneAt <= actedAt) continue;
    if (cell.state === 'missing') cell.state = 'stays';
    else if (cell.state === 'goes' && cell.addedAt > actedAt) cell.state = 'gone';
    else if (cell.state === 'gone' && cell.cutAt < 0 && cell.addedAt >= 0 && cell.addedAt < actedAt)
      cell.state = 'goes';
  }
}

export function judgeSpots(cells: readonly Cell[]): Verdict {
  for (const spot of spotsIn(cells)) rewind(spot);
  const judge = new Judge(cells);
  judge.judgePassages();
  judge.judgeAdditions();
  return judge.verdict;
}

/**
 * Maps positions between a page's shown text (what people see, without syntax) and its stored text (the
 * Markdown).
 */
import { lastWhere } from '../../base/search.ts';

export interface TextRange {
  readonly from: number;
  readonly to: number;
}

/** A stored range and what it shows. If their lengths differ, as with `\*`, it cannot be divided. */
export interface Piece extends TextRange {
  readonly text: string;
  /**
   * `verbatim`: code and bare addresses, which have no escapes. `drawn`: shown but not stored, so no edit of
   * the text can change it: bullets, gaps between cells, and competing versions (concurrent replacements of a
   * word that are not resolved yet).
   */
  readonly kind: 'words' | 'verbatim' | 'drawn';
}

const isDivisible = ({ from, to, text, kind }: Piece): boolean =>
  kind !== 'drawn' && text.length === to - from;

/** `start` and `end` count from the piece's beginning. */
function cut(piece: Piece, start: number, end: number): Piece {
  if (!isDivisible(piece)) return piece;
  const from = piece.from + Math.max(0, start);
  const text = piece.text.slice(Math.max(0, start), end);
  return { from, to: from + text.length, text, kind: piece.kind };
}

export class ShownText {
  /** In the shown order, which in a table need not be the stored one. */
  readonly pieces: readonly Piece[];
  readonly text: string = '';
  /** Where each piece begins in `text`. */
  readonly #starts: number[] = [];

  constructor(pieces: readonly Piece[]) {
    this.pieces = pieces;
    for (const { text } of pieces) {
      this.#starts.push(this.text.length);
      this.text += text;
    }
  }

  /** The pieces of a shown range, cut to it. */
  piecesIn(from: number, to: number): Piece[] {
    const indexOf = (at: number): number => lastWhere(this.pieces.length, n => (this.#starts[n] ?? 0) <= at);
    const first = Math.max(0, indexOf(from));
    return this.pieces.slice(first, indexOf(to - 1) + 1).map((piece, n) => {
      const start = this.#starts[first + n] ?? 0;
      return cut(piece, from - start, to - start);
    });
  }

  /**
   * The stored range of a shown one, without the syntax at its ends. A caret stays with the character before
   * it, and so in its style.
   */
  toStored(from: number, to = from): TextRange {
    if (from < to) {
      const pieces = this.piecesIn(from, to);
      const start = pieces[0]?.from ?? 0;
      return { from: start, to: Math.max(start, pieces.at(-1)?.to ?? 0) };
    }
    const at = this.piecesIn(from - 1, from)[0]?.to ?? this.pieces[0]?.from ?? 0;
    return { from: at, to: at };
  }

  /** A position in hidden syntax goes after the last character that is stored before it. */
  toShown(at: number): number {
    let nearest = -1;
    let shown = 0;
    for (const [n, piece] of this.pieces.entries()) {
      if (piece.from >= at || piece.from < nearest) continue;
      nearest = piece.from;
      shown = (this.#starts[n] ?? 0) + cut(piece, 0, at - piece.from).text.length;
    }
    return shown;
  }

  /** What a stored range shows. */
  within({ from, to }: TextRange): ShownText {
    return new ShownText(
      this.pieces
        .filter(piece => piece.to > from && (piece.from < to || piece.to === to))
        .map(piece => cut(piece, from - piece.from, to - piece.from)),
    );
  }

  /** With `text` drawn at a stored position. */
  withDrawn(at: number, text: string): ShownText {
    const { length } = this.text;
    const position = this.toShown(at);
    return new ShownText([
      ...this.piecesIn(0, position),
      { from: at, to: at, text, kind: 'drawn' },
      ...(position < length ? this.piecesIn(position, length) : []),
    ]);
  }
}

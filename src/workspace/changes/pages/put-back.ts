/** Finds a change in the page as it is now, and reverts it. The page may have changed in any way since. */
import { keyOf } from '../../../base/values.ts';
import type { OpId } from '../../../crdt/context.ts';
import { knownText, type KnownText } from '../../../crdt/text/deleted-text.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import { shownPositions } from '../../../crdt/text/shown-positions.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { positionOfCharacter } from '../../../space/tables/labels.ts';
import { idsOf, restoredAs, spansOf } from '../../merge/characters.ts';
import { Copies } from '../../merge/copies.ts';
import type { MergePage } from '../../merge/session.ts';
import { rangeOf } from '../../merge/tables/undo-moves.ts';
import { takeBackIn } from '../../merge/tables/undo.ts';
import type { TextRange } from '../../text/positions.ts';
import type { PageChange } from './page-changes.ts';
import { textOfPieces, type Passage } from './passages.ts';

/** Reads where passages are now. It is valid until the text changes. */
export class Places {
  readonly #text: Text;
  readonly #copies: Copies;

  constructor(text: Text) {
    this.#text = text;
    this.#copies = new Copies(text);
  }

  /** Where these characters are shown, also if they have moved since. */
  rangesOf(pieces: readonly KnownText[]): TextRange[] {
    return pieces.flatMap(piece => {
      const shown = shownPositions(this.#text, [rangeOf(piece)]);
      const isWhole = shown.reduce((sum, { from, to }) => sum + to - from, 0) === piece.text.length;
      return isWhole
        ? shown
        : spansOf(idsOf(rangeOf(piece)).flatMap(id => this.#copies.positionOf(id) ?? []));
    });
  }

  tombstoneOf({ removed: [first] }: Passage): number | undefined {
    return first && positionOfCharacter(this.#text, restoredAs(this.#text, first.id))?.at;
  }

  /** Where its removed text belongs. */
  placeOf(passage: Passage): number {
    const { anchor, added } = passage;
    const at = anchor && this.#copies.positionOf(anchor.id);
    const beside = at === undefined ? undefined : at + Number(anchor?.side === 'after');
    return this.rangesOf(added)[0]?.from ?? beside ?? this.tombstoneOf(passage) ?? 0;
  }

  /** The removed text that the page does not have again, anywhere. None if that is only the blanks around the rest. */
  missingOf({ removed }: Pick<Passage, 'removed'>, except: ReadonlySet<string> = new Set()): KnownText[] {
    const missing = removed.flatMap(({ id, text }) =>
      spansOf(
        idsOf({ target: id, length: text.length }).flatMap((one, n) =>
          this.#copies.positionOf(one) === undefined && !except.has(keyOf(one)) ? n : [],
        ),
      ).map(({ from, to }) => ({ id: idAt(id, from), text: text.slice(from, to) })),
    );
    const [rest, all] = [textOfPieces(missing), textOfPieces(removed)];
    return rest !== all && !/[^\s>]/.test(rest) ? [] : missing;
  }

  canPutBack({ passages }: PageChange): boolean {
    return passages.some(passage => this.missingOf(passage).length > 0);
  }
}

const isLetter = (unit: string): boolean => /[\p{L}\p{N}]/u.test(unit);

/** Where one of the removed characters stands in the text of all of them. */
function offsetOf({ removed }: Passage, id: OpId): number {
  return removed.flatMap(piece => idsOf(rangeOf(piece))).findIndex(one => keyOf(one) === keyOf(id));
}

/**
 * What has been written at its edges since must not run into restored text. Each piece has its own edges, since the
 * text between two pieces may be in the page already.
 */
function separate(transaction: TextTransaction, passage: Passage, missing: readonly KnownText[]): void {
  const { text } = transaction;
  const [whole, restored] = [textOfPieces(passage.removed), textOfPieces(missing)];
  const separatorOf = (edge: string, inner: string, outer: string, isLines: boolean): string => {
    if (outer === '' || outer === '\n' || inner === '\n') return '';
    if (edge === '\n' && isLines) return '\n';
    return !isLetter(edge) && isLetter(inner) && isLetter(outer) ? ' ' : '';
  };
  let offset = 0;
  for (const [n, piece] of missing.entries()) {
    if (whole !== restored) offset = offsetOf(passage, piece.id);
    const before = whole[offset - 1] ?? passage.edges[0];
    offset += piece.text.length;
    const after = whole[offset] ?? passage.edges[1];
    const ranges = shownPositions(text, [rangeOf(piece)]);
    const [from, to] = [ranges[0]?.from, ranges.at(-1)?.to];
    if (from === undefined || to === undefined) continue;
    const endsLines = n === missing.length - 1 && restored.startsWith('\n');
    const startsLines = n === 0 && restored.endsWith('\n');
    transaction.untracked(() => {
      transaction.replace(
        to,
        to,
        separatorOf(after, piece.text.slice(-1), text.slice(to, to + 1), endsLines),
      );
      transaction.replace(
        from,
        from,
        separatorOf(before, piece.text.charAt(0), text.slice(from - 1, from), startsLines),
      );
    });
  }
}

/**
 * An ordinary edit, which can be undone. It deletes only what replaced the removed text, and restores only what the
 * page does not have again. What others have written into the passage since then stays.
 */
export function putBack(page: MergePage, { passages, crossings = [], orphans = [] }: PageChange): void {
  page.transact(transaction => {
    const { text } = transaction;
    const places = new Places(text);
    // A cell waits for its column, which then brings it.
    const waiting = new Set(
      orphans
        .filter(({ column }) => places.rangesOf([{ id: column, text: '|' }]).length === 0)
        .flatMap(({ removed }) => removed.flatMap(piece => idsOf(rangeOf(piece)).map(keyOf))),
    );
    const restored = passages.filter(passage => places.missingOf(passage, waiting).length > 0);
    if (restored.length === 0) return;
    const deleted = restored.flatMap(passage => {
      const at = places.placeOf(passage);
      const end = places.rangesOf(passage.added).at(-1)?.to ?? at;
      const tombstone = places.tombstoneOf(passage) ?? at;
      // If a part has moved away, the repair of moves would carry what is restored among its tombstones after it.
      const isWhole = textOfPieces(places.missingOf(passage)) === textOfPieces(passage.removed);
      const isThere = isWhole && at <= tombstone && tombstone <= end;
      const place: OpId | null = isThere ? null : text.relativePosition(at, -1).id;
      return places.missingOf(passage, waiting).map(piece => (place ? { ...piece, place } : piece));
    });
    for (const { removed, row } of crossings)
      if (places.rangesOf([{ id: row, text: '|' }]).length > 0)
        deleted.push(...places.missingOf({ removed }));
    const inserted = passages
      .flatMap(({ added }) => places.rangesOf(added))
      .flatMap(({ from, to }) => knownText(text.tree, from, to).map(rangeOf));
    const missing = restored.map(passage => [passage, places.missingOf(passage, waiting)] as const);
    takeBackIn(transaction, { inserted, deleted, marked: [] }, true);
    for (const [passage, pieces] of missing) separate(transaction, passage, pieces);
  });
}

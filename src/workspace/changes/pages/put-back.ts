/** Finds a change in the page as it is now, and reverts it. The page may have changed in any way since. */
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
  missingOf({ removed }: Pick<Passage, 'removed'>): KnownText[] {
    const missing = removed.flatMap(({ id, text }) =>
      spansOf(
        idsOf({ target: id, length: text.length }).flatMap((one, n) =>
          this.#copies.positionOf(one) === undefined ? n : [],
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

/** What others have written at its edges since must not run into restored text. */
function separate(transaction: TextTransaction, passage: Passage): void {
  const { text } = transaction;
  const removed = textOfPieces(passage.removed);
  const ranges = shownPositions(text, passage.removed.map(rangeOf));
  const [from, to] = [ranges[0]?.from, ranges.at(-1)?.to];
  if (from === undefined || to === undefined) return;
  const [before, after] = passage.edges;
  const separatorOf = (edge: string, inner: string, outer: string, isLines: boolean): string => {
    if (outer === '' || outer === '\n' || inner === '\n') return '';
    if (edge === '\n' && isLines) return '\n';
    return !isLetter(edge) && isLetter(inner) && isLetter(outer) ? ' ' : '';
  };
  transaction.untracked(() => {
    const end = separatorOf(after, removed.slice(-1), text.slice(to, to + 1), removed.startsWith('\n'));
    transaction.replace(to, to, end);
    const start = separatorOf(before, removed.charAt(0), text.slice(from - 1, from), removed.endsWith('\n'));
    transaction.replace(from, from, start);
  });
}

/**
 * An ordinary edit, which can be undone. It deletes only what replaced the removed text, and restores only what the
 * page does not have again. What others have written into the passage since then stays.
 */
export function putBack(page: MergePage, { passages, crossings = [] }: PageChange): void {
  page.transact(transaction => {
    const { text } = transaction;
    const places = new Places(text);
    const restored = passages.filter(passage => places.missingOf(passage).length > 0);
    if (restored.length === 0) return;
    const deleted = restored.flatMap(passage => {
      const at = places.placeOf(passage);
      const end = places.rangesOf(passage.added).at(-1)?.to ?? at;
      const tombstone = places.tombstoneOf(passage) ?? at;
      const isThere = at <= tombstone && tombstone <= end;
      const place: OpId | null = isThere ? null : text.relativePosition(at, -1).id;
      return places.missingOf(passage).map(piece => (place ? { ...piece, place } : piece));
    });
    for (const { removed, row } of crossings)
      if (places.rangesOf([{ id: row, text: '|' }]).length > 0)
        deleted.push(...places.missingOf({ removed }));
    const inserted = passages
      .flatMap(({ added }) => places.rangesOf(added))
      .flatMap(({ from, to }) => knownText(text.tree, from, to).map(rangeOf));
    takeBackIn(transaction, { inserted, deleted, marked: [] }, true);
    for (const passage of restored) separate(transaction, passage);
  });
}

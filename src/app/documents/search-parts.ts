/**
 * Splits a document into parts for the search, small enough that a hit leads to a position. The parts of a
 * page are pieces of its shown text. The other kinds of document name their parts in their `content.ts`.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { PageView } from '../../workspace/text/shown-text.ts';

export interface Part {
  /** Names a card, an answer, a slot, or a page's thread. Empty: the document itself. */
  readonly key: string;
  /** In a page: where the part begins, in UTF-16 units. */
  readonly from: number;
  readonly text: string;
  /** Only on a whole page, whose `text` is Markdown. The Worker reads and divides it. */
  readonly view?: PageView;
}

export interface SearchedDocument {
  readonly documentId: DocumentId;
  readonly parts: readonly Part[];
}

/** A part of a page ends at a heading, or at the first line after this many units … */
const partUnits = 1500;
/** … or, if that line is long, in the middle of it: at the last space before this many more. */
const lineUnitsMax = 8000;

/** `headings`: where lines begin that are headings. */
export function partsOfPage(text: string, headings: ReadonlySet<number> = new Set()): Part[] {
  const parts: Part[] = [];
  let from = 0;
  const close = (to: number): void => {
    const part = text.slice(from, to);
    if (part.trim() !== '') parts.push({ key: '', from, text: part });
    from = to;
  };
  for (let at = 0; at < text.length;) {
    if (headings.has(at) || at - from >= partUnits) close(at);
    const end = text.indexOf('\n', at);
    const next = end === -1 ? text.length : end + 1;
    while (next - from > lineUnitsMax) {
      const space = text.lastIndexOf(' ', from + lineUnitsMax);
      close(space > from ? space : from + lineUnitsMax);
    }
    at = next;
  }
  close(text.length);
  return parts;
}

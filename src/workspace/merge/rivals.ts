/**
 * Review entries for rivals (what several people wrote at once over the same text) that are too long to offer
 * as alternatives, so all stay in the text. An entry names a character and quotes nothing, since people go on
 * typing there.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { lineAt } from '../../space/tables/syntax.ts';
import { keyOf } from '../../base/values.ts';
import { addToReview, type ReviewEntry } from '../model/review.ts';
import { shownExcerpt } from '../text/shown-text.ts';
import type { MergeSession } from './session.ts';

export function pointToRivals(
  { catalogue }: Pick<MergeSession, 'catalogue'>,
  documentId: DocumentId,
  character: OpId,
): void {
  const key = `${documentId} rivals ${keyOf(character)}`;
  catalogue.transact(document =>
    addToReview(document, { key, type: 'rivals', target: { documentId }, text: '' }),
  );
}

/** Replaces the entries of type `rivals` by one for each line, with its present text. A deleted character has none. */
export function quoteRivals(
  session: Pick<MergeSession, 'pageOf'>,
  entries: readonly ReviewEntry[],
): ReviewEntry[] {
  const lines = new Map<string, ReviewEntry>();
  for (const entry of entries.filter(({ type }) => type === 'rivals')) {
    const { documentId } = entry.target;
    const character = parseOpId(entry.key.split(' ')[2]);
    if (documentId === undefined || character === undefined) continue;
    const page = session.pageOf(documentId);
    const position = positionOfCharacter(page.crdt(), character);
    if (position?.isShown !== true) continue;
    const line = lineAt(page.text(), position.at);
    const key = `${documentId} ${String(line.from)}`;
    const text = shownExcerpt(line.text.trim()).replaceAll('\t', ' · ');
    lines.set(key, { ...entry, text, parts: [...(lines.get(key)?.parts ?? []), entry] });
  }
  return [...entries.filter(({ type }) => type !== 'rivals'), ...lines.values()];
}

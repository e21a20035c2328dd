/**
 * Makes a link's label follow its target's title. Only the device that renames rewrites the labels: if every
 * device did, each would insert the new title. The stored text is then right for search, exports and programs.
 */
import type { DocumentId } from '../../base/ids.ts';
import { formerKeysOf } from '../../replica/documents/former-ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { linkingTexts, type LinkingSession, type LinkingText } from '../model/linking.ts';
import { titleOf } from '../model/titles.ts';
import { addressOfTarget, parseAddress } from '../text/address.ts';
import { slugOf } from '../text/headings.ts';
import { inlineLinksIn } from '../text/inline-links.ts';
import { shownInline } from '../text/shown-text.ts';
import { formerCardsOf } from '../model/card-moves.ts';
import { nodeOf } from '../model/edits.ts';
import { keyOf } from '../../base/values.ts';

export interface Renaming {
  readonly documentId: DocumentId;
  /** The key of the card that was renamed, if it was one. */
  readonly key?: string;
  /** Whether a link with this part leads to what was renamed. By default that is the card, or else the document. */
  readonly isTarget?: (part: string) => boolean;
  readonly before: string;
  readonly after: string;
}

/** No label follows such a title. */
export const isBlankTitle = (title: string): boolean => title === '' || title === titleOf([]);

/** Besides its key, a link names a card by its title if it was imported, or by its key before a fork. */
export const aliasesOf = (
  session: Pick<LinkingSession, 'valuesOf'>,
  { documentId, key, before }: Renaming,
): string[] =>
  key === undefined ? [] : [slugOf(before), ...formerKeysOf(session.valuesOf(documentId).document, key)];

/** The same renaming for each card that the renamed one has been, since links keep the address that it had there. */
function formerRenamings(
  session: Pick<LinkingSession, 'catalogue'>,
  { documentId, key, before, after }: Renaming,
): Renaming[] {
  const id = nodeOf(key);
  return (id ? formerCardsOf(session.catalogue.document, { documentId, id }) : []).map(card => ({
    documentId: card.documentId,
    isTarget: part => part === keyOf(card.id),
    before,
    after,
  }));
}

/** `linking`: for a caller that knows them without a scan. */
export function relabel(session: LinkingSession, renaming: Renaming, linking?: readonly LinkingText[]): void {
  const { documentId, key, isTarget = part => part === (key ?? ''), before, after } = renaming;
  if (before === after || before === '') return;
  for (const former of formerRenamings(session, renaming)) relabel(session, former);
  const aliases = aliasesOf(session, renaming);
  const texts = linking ?? linkingTexts(session, documentId);
  // An imported note is in no text yet.
  for (const { note } of texts) note?.settle();
  for (const textId of new Set([documentId, ...texts.map(one => one.textId)])) {
    const page = session.pageOf(textId);
    const text = page.text();
    // From the end, so that no edit moves the next.
    for (const { label, address, to } of inlineLinksIn(text).reverse()) {
      const target = parseAddress(address);
      if (target === undefined || (target.documentId ?? textId) !== documentId) continue;
      const isByAlias = key !== undefined && aliases.includes(target.part);
      if (isByAlias) page.replace(label.to, to, `](${addressOfTarget({ documentId, part: key })})`);
      if (
        (isByAlias || isTarget(target.part)) &&
        shownInline(text.slice(label.from, label.to)).text === before
      )
        page.replace(label.from, label.to, escapeInline(after));
    }
  }
}

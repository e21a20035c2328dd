/**
 * Makes a link's label follow its target's title. Only the device that renames rewrites the labels: if every
 * device did, each would insert the new title. The stored text is then right for search, exports and programs.
 */
import type { DocumentId } from '../../base/ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { slugOf } from '../../workspace/text/headings.ts';
import { shownInline } from '../../workspace/text/shown-text.ts';
import { inlineLinksIn } from '../../workspace/text/inline-links.ts';
import { addressOfTarget, parseAddress } from './address.ts';
import { linkingTexts, type LinkSession } from './targets.ts';

export interface Renaming {
  readonly documentId: DocumentId;
  /** Whether a link with this part leads to what was renamed. */
  readonly isTarget: (part: string) => boolean;
  /** A card's key, for links that still name the card by its title. */
  readonly key?: string;
  readonly before: string;
  readonly after: string;
}

export function relabel(session: LinkSession, { documentId, isTarget, key, before, after }: Renaming): void {
  if (before === after) return;
  for (const textId of new Set([documentId, ...linkingTexts(session, documentId).map(one => one.textId)])) {
    const page = session.pageOf(textId);
    const text = page.text();
    // From the end, so that no edit moves the next.
    for (const { label, address, to } of inlineLinksIn(text).reverse()) {
      const target = parseAddress(address);
      if (target === undefined || (target.documentId ?? textId) !== documentId) continue;
      const isByTitle = key !== undefined && target.part === slugOf(before);
      if (isByTitle) page.replace(label.to, to, `](${addressOfTarget({ documentId, part: key })})`);
      if (
        (isByTitle || isTarget(target.part)) &&
        shownInline(text.slice(label.from, label.to)).text === before
      )
        page.replace(label.from, label.to, escapeInline(after));
    }
  }
}

/** A title is typed letter by letter, and its links follow after a pause of this length. */
const pauseMs = 800;
/** By document and card: the title that its links still have. */
const pending = new Map<string, { readonly before: string; readonly timer: ReturnType<typeof setTimeout> }>();

/** Call it for each change that this person makes to the title of a document, or of the card `key`. */
export function titleChanged(
  session: LinkSession,
  { documentId, key }: { readonly documentId: DocumentId; readonly key?: string },
  previous: string,
  after: string,
): void {
  const id = `${documentId}#${key ?? ''}`;
  const { before = previous, timer } = pending.get(id) ?? {};
  clearTimeout(timer);
  const isBlank = (title: string): boolean => title === '' || title === titleOf([]);
  const settle = (): void => {
    // The old title is deleted, and the new one is still to come.
    if (isBlank(after)) return;
    pending.delete(id);
    if (before !== '')
      relabel(session, {
        documentId,
        isTarget: part => part === (key ?? ''),
        ...(key && { key }),
        before,
        after,
      });
  };
  pending.set(id, { before, timer: setTimeout(settle, pauseMs) });
}

/** Finds the documents, headings and cards that links lead to, and the links that lead to them. */
import { hasCards } from '../../base/document-kinds.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { StoredKey } from '../../base/stored-keys.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { formerKeysOf } from '../../replica/documents/former-ids.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';
import { cardsIn, linkingTexts } from '../../workspace/model/linking.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import { headingLike, headingsOf, slugOf, type Heading } from '../../workspace/text/headings.ts';
import { anchorFrom, anchorValue } from '../session/stored-anchor.ts';
import { linkStrings } from './strings.ts';
import { documentHref, parseRoute } from '../session/route.ts';
import type { ContentSession } from '../session/space-session.ts';

export type LinkSession = ContentSession;

export const entriesOf = ({ catalogue, firstPage }: LinkSession) =>
  readCatalogue(catalogue.document, firstPage).documents;
type Entry = ReturnType<typeof entriesOf>[number];

export const titleOfEntry = (session: LinkSession, { documentId, kind, title }: Entry): string =>
  title || (kind === 'page' ? titleOfPage(session.pageOf(documentId)) : linkStrings.untitled);

/** A `%` that begins no escape stays as it is. */
function decoded(part: string): string {
  return new URLSearchParams(`part=${part.replace(/[+&]/g, encodeURIComponent)}`).get('part') ?? part;
}

const parsed = new WeakMap<object, { readonly text: string; readonly headings: readonly Heading[] }>();

export function headingsIn(session: Pick<LinkSession, 'pageOf'>, documentId: DocumentId): readonly Heading[] {
  const page = session.pageOf(documentId);
  const text = page.text();
  const known = parsed.get(page);
  if (known?.text === text) return known.headings;
  const headings = headingsOf(text);
  parsed.set(page, { text, headings });
  return headings;
}

/** By the hash of a slug: where the heading is that had it before it was reworded. Links are never rewritten for that. */
const formerSlugs = 'former-slugs' satisfies StoredKey<'page'>;

export function recordSlug(session: LinkSession, documentId: DocumentId, slug: string, at: number): void {
  const anchor = anchorValue(session.pageOf(documentId).anchorOf(at, at + 1));
  session
    .valuesOf(documentId)
    .transact(document => void document.map(formerSlugs).set(erasedNameOf(slug), anchor));
}

export function headingOf(session: LinkSession, documentId: DocumentId, part: string): Heading | undefined {
  const slug = decoded(part);
  const headings = headingsIn(session, documentId);
  const named = headings.find(one => one.slug === slug);
  if (named !== undefined) return named;
  const page = session.pageOf(documentId);
  const former = session.valuesOf(documentId).document.map(formerSlugs);
  // Versions up to 2.0 stored the slug itself.
  const stored = former.keys();
  const key = [slug, slugOf(slug)].flatMap(one => [erasedNameOf(one), one]).find(one => stored.includes(one));
  const anchor = key === undefined ? undefined : anchorFrom(former.get(key));
  const at = anchor && page.positionOf(anchor)?.from;
  return (
    headings.find(({ from, to }) => at !== undefined && from <= at && at <= to) ??
    headingLike(page.text(), headings, slug)
  );
}

/** An import gives cards new keys, so an imported link names a card by the slug of its title. */
export function cardOf(session: LinkSession, documentId: DocumentId, part: string) {
  const { document } = session.valuesOf(documentId);
  return cardsIn(session, documentId).find(
    ({ key, title }) =>
      key === part || slugOf(title) === decoded(part) || formerKeysOf(document, key).includes(part),
  );
}

/** The folders, the document and the part that `href` leads to. Undefined: no document of this space. */
export function pathOf(session: LinkSession, href: string): readonly string[] | undefined {
  const route = parseRoute(href.slice(href.indexOf('#') + 1));
  if (route?.type !== 'document') return undefined;
  const { documentId, part } = route;
  const entry = entriesOf(session).find(one => one.documentId === documentId);
  if (entry === undefined) return undefined;
  const partOf = hasCards(entry.kind) ? cardOf : headingOf;
  const inner = part === undefined ? undefined : partOf(session, documentId, part);
  return [
    ...foldersAbove(session.catalogue.document, documentId).map(({ title }) => title),
    titleOfEntry(session, entry),
    ...(inner === undefined ? [] : [inner.title]),
  ];
}

export const linkedFrom = (session: LinkSession, documentId: DocumentId) =>
  linkingTexts(session, documentId)
    .filter(({ textId }) => textId !== documentId)
    .map(({ textId, entry, card }) => ({
      textId,
      shown: titleOfEntry(session, entry) + (card === undefined ? '' : `: ${card.title}`),
      href: documentHref(session.spaceId, entry.documentId, card?.key),
    }));

/** For an export, whose readers know no former slugs. `own`: the document that has this Markdown. */
export const withCurrentSlugs = (session: LinkSession, own: DocumentId, markdown: string): string =>
  markdown.replace(
    /\]\((peerloom:([0-9a-f]{32}))?#([^()\s]+)\)/g,
    (all, ...groups: (string | undefined)[]) => {
      const [address = '', id = own, part = ''] = groups;
      const slug = headingOf(session, id as DocumentId, part)?.slug;
      return slug === undefined || slug === decoded(part) ? all : `](${address}#${slug})`;
    },
  );

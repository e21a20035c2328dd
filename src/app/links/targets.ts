/** Finds the documents, headings and cards that links lead to, and the links that lead to them. */
import { hasCards } from '../../base/document-kinds.ts';
import type { DocumentId } from '../../base/ids.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { presentKeyOf } from '../../replica/documents/former-ids.ts';
import { followMoves } from '../../workspace/merge/moved-cards.ts';
import { boardTree } from '../../workspace/model/board.ts';
import { kindOf, readCatalogue } from '../../workspace/model/catalogue.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';
import {
  HeadingLinks,
  type HeadingSession,
  type LinkedHeading,
} from '../../workspace/model/heading-links.ts';
import { cardsIn, linkingTexts } from '../../workspace/model/linking.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import { addressOfTarget } from '../../workspace/text/address.ts';
import { slugOf, type Heading } from '../../workspace/text/headings.ts';
import { linkStrings } from './strings.ts';
import { documentHref, parseRoute } from '../session/route.ts';
import type { ContentSession } from '../session/space-session.ts';
import { treeOf, type CardRef } from '../../workspace/model/card-moves.ts';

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

export const headingsIn = (session: HeadingSession, documentId: DocumentId): readonly LinkedHeading[] =>
  new HeadingLinks(session, documentId).all();

export const headingOf = (
  session: HeadingSession,
  documentId: DocumentId,
  part: string,
): Heading | undefined => new HeadingLinks(session, documentId).headingOf(decoded(part));

type CardSession = Parameters<typeof cardsIn>[0];

/** The card on the board that has it now. A link from another program, or from an older import, names it by its title. */
export function cardOf(session: CardSession, documentId: DocumentId, part: string) {
  const { document } = session.valuesOf(documentId);
  const titleOf = (card: CardRef): string => cleanTitle(treeOf(session, card).get(card.id, 'title'));
  const node = nodeOf(presentKeyOf(document, part));
  const named = () =>
    [
      ...cardsIn(session, documentId).flatMap(({ key }) => nodeOf(key) ?? []),
      ...document.tree(boardTree).children('trash'),
    ].filter(id => slugOf(titleOf({ documentId, id })) === decoded(part));
  const [card] = (node ? [node] : named()).flatMap(id => followMoves(session, { documentId, id }) ?? []);
  return card && { documentId: card.documentId, key: keyOf(card.id), title: titleOf(card) };
}

const isBoard = ({ catalogue }: CardSession, documentId: DocumentId): boolean =>
  hasCards(kindOf(catalogue.document.map('documents').map(documentId).get('kind')));

/** The heading or card, and the document that has it now. Undefined if it is gone. */
export function partOf(session: CardSession, documentId: DocumentId, part: string) {
  const card = isBoard(session, documentId) ? cardOf(session, documentId, part) : undefined;
  const heading = isBoard(session, documentId) ? undefined : headingOf(session, documentId, part);
  return card
    ? { ...card, part: card.key }
    : heading && { documentId, part: heading.slug, title: heading.title };
}

/** The folders, the document and the part that `href` leads to. Undefined: nothing that this space has. */
export function pathOf(session: LinkSession, href: string): readonly string[] | undefined {
  const route = parseRoute(href.slice(href.indexOf('#') + 1));
  if (route?.type !== 'document') return undefined;
  const inner = route.part === undefined ? undefined : partOf(session, route.documentId, route.part);
  const { documentId } = inner ?? route;
  const entry = entriesOf(session).find(one => one.documentId === documentId);
  if (entry === undefined || (route.part !== undefined && inner === undefined)) return undefined;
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

const addresses = /(?<=\]\(<?|^ {0,3}\[[^\]\n]+\]: *<?)(?:peerloom:([0-9a-f]{32}))?#([^()<>\s]+)/gm;

/**
 * For an export or a copy, which has no pins and no record of moves: links name their headings' present slugs, and
 * their cards' present boards and keys. `own`: the document that has this Markdown.
 */
export const withCurrentParts = (session: CardSession, own: DocumentId, markdown: string): string =>
  markdown.replace(addresses, (all, id: DocumentId | undefined, part: string) => {
    const now = partOf(session, id ?? own, part);
    if (now !== undefined)
      return now.part === decoded(part) && now.documentId === (id ?? own)
        ? all
        : addressOfTarget({ documentId: id && now.documentId, part: now.part });
    // In the copy, the part of what is gone might name something else.
    const isTaken = isBoard(session, id ?? own)
      ? nodeOf(part) !== undefined
      : headingsIn(session, id ?? own).some(({ slug }) => slug === decoded(part));
    return isTaken ? `${all}-deleted` : all;
  });

/**
 * How Markdown names a place in this space: `peerloom:ID` a document, `peerloom:ID#PART` one of its headings
 * or cards, and `#PART` a heading of the same page.
 */
import type { DocumentId } from '../../base/ids.ts';

export interface LinkTarget {
  /** Undefined: the page that has the link. */
  readonly documentId: DocumentId | undefined;
  /** A heading's slug or a card's key, as written in the address. Empty: the whole document. */
  readonly part: string;
}

export function parseAddress(address: string): LinkTarget | undefined {
  const [all, documentId, part = ''] = /^(?:peerloom:([0-9a-f]{32}))?(?:#(.*))?$/.exec(address) ?? [];
  return all ? { documentId: documentId as DocumentId | undefined, part } : undefined;
}

export const addressOfTarget = ({ documentId, part }: LinkTarget): string =>
  (documentId === undefined ? '' : `peerloom:${documentId}`) + (part === '' ? '' : `#${part}`);

/** The links that `[[` writes into a comment, which is otherwise plain text: the label, the document and the part. */
export const commentLinks = /\[((?:\\.|[^[\]\\\n])*)\]\(peerloom:([0-9a-f]{32})(?:#([^()\s]*))?\)/g;

export const withLinksAsLabels = (comment: string): string =>
  comment.replace(commentLinks, (_link, label: string) => label.replace(/\\(.)/g, '$1'));

/** The content operations of a page. Its text is already Markdown. */
import type { DocumentId } from '../../../base/ids.ts';
import { exportedMarkdown } from '../../../space/pages/shown-markdown.ts';
import { pageViewOf } from '../../../workspace/text/shown-text.ts';
import { unticked } from '../../../workspace/text/unticked.ts';
import { type Part } from '../search-parts.ts';
import type { DocumentsSession } from '../../session/space-session.ts';
import { copyMark } from './strings.ts';
import { withCurrentParts } from '../../links/targets.ts';

export function begin(): void {
  // A new page starts empty.
}
/** A page is named by its first line, so that line is marked as a copy, unless a word there would break its syntax. */
export function copy(session: DocumentsSession, from: DocumentId, to: DocumentId): void {
  const text = unticked(withCurrentParts(session, from, exportedMarkdown(session, from)));
  const line = /\S[^\n]*/.exec(text);
  const end =
    line === null || /^(?:```|~~~|[-+*_]{3}|<|\$\$|\[.*\]:)|\|/.test(line[0])
      ? 0
      : line.index + line[0].trimEnd().length;
  const insert = end === 0 ? text : `${text.slice(0, end)} ${copyMark}${text.slice(end)}`;
  if (insert !== '') session.pageOf(to).edit([{ from: 0, to: 0, insert }]);
}
export const asMarkdown = exportedMarkdown;
export function asJson(session: DocumentsSession, documentId: DocumentId): { readonly text: string } {
  return { text: exportedMarkdown(session, documentId) };
}
export function partsOf(session: DocumentsSession, documentId: DocumentId): Part[] {
  return [
    { key: '', from: 0, text: session.pageOf(documentId).text(), view: pageViewOf(session, documentId) },
  ];
}

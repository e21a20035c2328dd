/** A page for guests: its reading view as data, without pictures and without the addresses of files and other documents. */
import type { DocumentId } from '../../base/ids.ts';
import { hashOf } from '../../services/guest-links/keys.ts';
import type { GuestLink } from '../../services/guest-links/links.ts';
import { pageCopyOf, type PageCopy } from '../../guests/members/views.ts';
import type { PageNode } from '../../services/guest-links/view.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { exportedMarkdown } from '../../space/pages/shown-markdown.ts';
import { truncate } from '../../base/shorten.ts';

function nodesOf({ childNodes }: Node): PageNode[] {
  return [...childNodes].flatMap((node): PageNode[] => {
    if (node instanceof Text) return [node.data];
    if (node instanceof HTMLInputElement) return [node.checked ? '☑ ' : '☐ '];
    if (node instanceof MathMLElement) {
      const attributes = new URLSearchParams([...node.attributes].map(({ name, value }) => [name, value]));
      return [[node.localName, nodesOf(node), attributes.toString()]];
    }
    if (!(node instanceof HTMLElement)) return [];
    if (node.matches('.code-head')) return [['header', [], node.dataset.language ?? '']];
    if (node.matches('[class^=code-], [class^=callout], [class^=formula], .tml-eqn'))
      return [[node.localName, nodesOf(node), node.className]];
    const href = safeHref(node.getAttribute('href') ?? '');
    if (node.localName === 'a' && href === undefined) return nodesOf(node);
    const detail = href ?? node.getAttribute('start') ?? node.getAttribute('value');
    return [detail === null ? [node.localName, nodesOf(node)] : [node.localName, nodesOf(node), detail]];
  });
}

const textHashOf = (session: SpaceSession, documentId: DocumentId): string =>
  hashOf(exportedMarkdown(session, documentId), 16);

export async function copyPage(
  session: SpaceSession,
  { documentId, title }: ListedDocument,
): Promise<PageCopy> {
  const [{ blocksOf }, { withVersions }, { headTitleLine }, { finishBlocks }] = await Promise.all([
    import('../page/page-elements.ts'),
    import('../merge/with-versions.ts'),
    import('../page/title-line.ts'),
    import('../technical/finish.ts'),
  ]);
  const { text, mark } = withVersions(session, session.pageOf(documentId));
  const article = document.createElement('article');
  for (const { element } of blocksOf({ text, picture: () => undefined })) article.append(element);
  mark(article);
  headTitleLine(article);
  await finishBlocks(article);
  // The first line of the source may be a comment, which readers do not see.
  const firstLine = truncate(article.firstElementChild?.textContent ?? '', 80);
  return {
    title: title || firstLine,
    nodes: nodesOf(article),
    atMs: Date.now(),
    hash: textHashOf(session, documentId),
  };
}

export function isOutdated(session: SpaceSession, { id, documentId }: GuestLink): boolean {
  const copy = pageCopyOf(session.catalogue.document, id);
  return copy !== undefined && copy.hash !== textHashOf(session, documentId);
}

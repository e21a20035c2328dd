/**
 * Lays out a document for printing. An editor renders only the visible lines, so the document is rendered
 * again beside the app, and print.css hides the app.
 *
 * The browser's own menu prints as soon as the page has been notified, so all of this is synchronous.
 */
import type { Content, PagesBy } from '../documents/kind.ts';
import { ImageStore } from '../images/image-store.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { fragmentOf } from '../page/as-html.ts';
import { withVersions } from '../merge/with-versions.ts';
import './print.css';
import { headTitleLine } from '../page/title-line.ts';
import { finishBlocks } from '../technical/finish.ts';
import '../../ui/technical.css';
import { fitToPaper } from '../technical/formula.ts';

let sheet: HTMLElement | undefined;
/** Its code has colours, and its formulas are typeset. */
let finished: Promise<void> | undefined;

export function layOut(
  session: SpaceSession,
  { documentId, kind, shown }: Pick<ListedDocument, 'documentId' | 'kind' | 'shown'>,
  content: Content,
  pagesBy?: PagesBy,
): void {
  clearSheet();
  const page = kind === 'page' ? withVersions(session, session.pageOf(documentId)) : undefined;
  const markdown =
    page?.text ??
    content.asPaper?.(session, documentId, shown, pagesBy) ??
    content.asMarkdown(session, documentId, shown);
  sheet = document.createElement('article');
  sheet.className = 'asPaper' in content ? 'print-sheet grid' : 'print-sheet';
  sheet.append(fragmentOf(markdown, new ImageStore(session)));
  page?.mark(sheet);
  headTitleLine(sheet);
  if (page?.legend)
    sheet.append(Object.assign(document.createElement('small'), { textContent: page.legend }));
  document.body.append(sheet);
  // Without its chunks, code is printed in black and a formula as its source.
  const fit = fitToPaper.bind(undefined, sheet);
  finished = finishBlocks(sheet).then(fit, console.error);
  fit();
}

/** Its pictures, code and formulas can be drawn. */
export async function decoded(): Promise<void> {
  await finished;
  await document.fonts.ready;
  const images = [...(sheet?.querySelectorAll('img') ?? [])];
  await Promise.all(images.map(image => image.decode().catch(() => undefined)));
}

export function clearSheet(): void {
  sheet?.remove();
  sheet = undefined;
}

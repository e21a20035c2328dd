/** The link card (link-card.ts) in an editor, where the caret shows it too. */
import type { Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import type { DocumentId } from '../../base/ids.ts';
import { pagePosition } from '../../space/codemirror/held-changes.ts';
import { askForLink } from './link-form.ts';
import { hrefAround, hrefOfTargets, linkSelector } from './links.ts';
import { LinkCard, type Subject } from '../links/link-card.ts';
import { headingsIn, type LinkSession } from '../links/targets.ts';

function linkOf(view: EditorView, element: Element): Subject | undefined {
  const link = element.closest(linkSelector);
  if (link === null || !view.contentDOM.contains(link)) return undefined;
  // In a table, the cell's field edits it.
  if (link instanceof HTMLAnchorElement) return { element: link, href: link.getAttribute('href') ?? '' };
  const href = hrefAround(view.state, view.posAtDOM(link));
  const edit = (): void => {
    view.dispatch({ selection: { anchor: view.posAtDOM(link) } });
    if (link.matches('.md-url')) view.focus();
    else askForLink(view);
  };
  return href === undefined ? undefined : { element: link, href, edit };
}

/** `documentId`: of the page. A note has none, and no links to its headings. */
export const editorCard = (session: LinkSession | undefined, documentId?: DocumentId): Extension =>
  ViewPlugin.define(
    view => {
      const headingAt = (element: Element): Subject | undefined => {
        const line = element.closest('.cm-line[role=heading]:not(:first-child)');
        if (line === null || session === undefined || documentId === undefined) return undefined;
        const at = pagePosition(view.state, view.state.doc.lineAt(view.posAtDOM(line)).to);
        const part = headingsIn(session, documentId).find(({ from, to }) => from <= at && at <= to + 1)?.part;
        const href = part && view.state.facet(hrefOfTargets)?.({ documentId, part });
        return href ? { element: line, href, isHeading: true } : undefined;
      };
      const card = new LinkCard(
        view.dom,
        () => session,
        element => linkOf(view, element) ?? headingAt(element),
      );
      const atCaret = (): Subject | undefined => {
        const { empty, head } = view.state.selection.main;
        if (!empty || !view.hasFocus) return undefined;
        const { node } = view.domAtPos(head);
        const element = node instanceof Element ? node : node.parentElement;
        const links = [...(element?.closest('.cm-line')?.querySelectorAll(linkSelector) ?? [])];
        const link = links.find(
          one => view.posAtDOM(one) <= head && head <= view.posAtDOM(one, one.childNodes.length),
        );
        return link && linkOf(view, link);
      };
      return {
        card,
        update({ docChanged, transactions }) {
          if (docChanged) card.show(undefined);
          else if (transactions.some(one => one.isUserEvent('select')))
            view.requestMeasure({ key: card, read: atCaret, write: link => link && card.show(link) });
        },
        destroy: () => card.close(),
      };
    },
    {
      eventObservers: {
        scroll() {
          this.card.show(undefined);
        },
        blur() {
          this.card.show(undefined);
        },
      },
    },
  );

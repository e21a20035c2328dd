/**
 * The editor features that are not needed to start typing: a separate chunk, which loads once the page is on
 * the screen.
 */
import type { Extension } from '@codemirror/state';
import type { DocumentId } from '../../base/ids.ts';
import { caretMenu } from '../editor/caret-menu.ts';
import { pageLinks, showLinks } from '../editor/page-links.ts';
import { selectionBar } from '../editor/selection-bar.ts';
import { slashMenu } from '../editor/slash-menu.ts';
import { insertButton } from '../editor/insert-button.ts';
import { mentionMenu } from '../editor/mention-menu.ts';
import { tableMenu } from '../editor/table-menu.ts';
import { peopleToMention } from '../people/mention-choices.ts';
import type { ContentSession } from '../session/space-session.ts';
import type { PageEditor } from '../editor/editor.ts';
import { PageNotes, type PageNotesOptions } from './page-notes.ts';
import { styleKeys } from '../editor/style-keys.ts';
import { linkChoices } from '../links/choices.ts';
import { editorCard } from '../editor/link-cards.ts';
import { rewording } from '../editor/rewording.ts';
import { codeBlocks } from '../editor/code-blocks.ts';
import './ws-contents.ts';

/** The features that a page and a card's note both have. A note has no `documentId`. */
export const textAids = (session: ContentSession | undefined, documentId?: DocumentId): Extension => [
  caretMenu,
  slashMenu,
  tableMenu,
  selectionBar,
  styleKeys,
  codeBlocks,
  editorCard(session, documentId),
  session === undefined
    ? []
    : [
        mentionMenu(typed => peopleToMention(session, typed)),
        pageLinks(written => linkChoices(session, written, documentId)),
      ],
];

/** Adds all these features to an open page. The caller closes the result. */
export function aid(editor: PageEditor, options: Omit<PageNotesOptions, 'showLinks'>): PageNotes {
  const { session, documentId } = options;
  editor.extend([textAids(session, documentId), insertButton, rewording(session, documentId)]);
  return new PageNotes({ ...options, showLinks: from => showLinks(editor.view, from) });
}

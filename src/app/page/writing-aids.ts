/**
 * The editor features that are not needed to start typing: a separate chunk, which loads once the page is on
 * the screen.
 */
import type { Extension } from '@codemirror/state';
import type { DocumentId } from '../../base/ids.ts';
import { caretMenu } from '../editor/caret-menu.ts';
import { documentHref } from '../editor/links.ts';
import { pageLinks, showLinks, type LinkedDocument } from '../editor/page-links.ts';
import { selectionBar } from '../editor/selection-bar.ts';
import { slashMenu } from '../editor/slash-menu.ts';
import { insertButton } from '../editor/insert-button.ts';
import { mentionMenu } from '../editor/mention-menu.ts';
import { tableMenu } from '../editor/table-menu.ts';
import { peopleToMention } from '../people/mention-choices.ts';
import type { ContentSession, PeopleSession, SpaceSession } from '../session/space-session.ts';
import type { PageEditor } from '../editor/editor.ts';
import { PageNotes, hrefIn, type PageNotesOptions } from './page-notes.ts';
import { styleKeys } from '../editor/style-keys.ts';

export { showLinks };

export interface WritingAidsOptions {
  /** The documents that this page can link to. */
  readonly documents: () => readonly LinkedDocument[];
  readonly hrefOf: (id: DocumentId) => string;
  /** Whose members `@` suggests. */
  readonly session?: PeopleSession;
}

/** The features that a card's note has too. */
export const formatting = (session: PeopleSession | undefined): Extension => [
  caretMenu,
  slashMenu,
  tableMenu,
  selectionBar,
  styleKeys,
  session === undefined ? [] : mentionMenu(typed => peopleToMention(session, typed)),
];

export const noteAids = (session: ContentSession | undefined): Extension => [
  formatting(session),
  session === undefined ? [] : documentHref.of(hrefIn(session)),
];

export const writingAids = ({ documents, hrefOf, session }: WritingAidsOptions): Extension => [
  formatting(session),
  insertButton,
  pageLinks(documents),
  documentHref.of(hrefOf),
];

/** Adds all these features to an open page. The caller closes the result. */
export function aid(
  editor: PageEditor,
  options: Omit<PageNotesOptions, 'showLinks'> & { readonly session: SpaceSession },
): PageNotes {
  editor.extend(writingAids({ ...options, hrefOf: hrefIn(options.session) }));
  return new PageNotes({ ...options, showLinks: from => showLinks(editor.view, from) });
}

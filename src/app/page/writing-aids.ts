/**
 * What helps people write, and is not needed to begin: a separate chunk, which loads once the page
 * is on the screen.
 */
import type { Extension } from '@codemirror/state';
import type { DocumentId } from '../../base/ids.ts';
import { caretMenu } from '../editor/caret-menu.ts';
import { documentHref } from '../editor/links.ts';
import { pageLinks, type LinkedDocument } from '../editor/page-links.ts';
import { selectionBar } from '../editor/selection-bar.ts';
import { slashMenu } from '../editor/slash-menu.ts';

export { PageNotes, hrefIn } from './page-notes.ts';
export { showLinks } from '../editor/page-links.ts';

export interface WritingAidsOptions {
  /** The documents that this page can link to. */
  readonly documents: () => readonly LinkedDocument[];
  readonly hrefOf: (id: DocumentId) => string;
}

export const writingAids = ({ documents, hrefOf }: WritingAidsOptions): Extension => [
  caretMenu,
  slashMenu,
  pageLinks(documents),
  documentHref.of(hrefOf),
  selectionBar,
];

/** The public handle of a page, and its snapshot. */
import type { SpaceText } from '../../space/space-text.ts';
import { exportedMarkdown } from '../../space/pages/shown-markdown.ts';
import type { HeadingSession } from '../model/heading-links.ts';
import { DocumentHandle } from './document.ts';
import { writeKeepingLinks } from '../editing/program-edits.ts';

/** A page's contents, as plain data. */
export interface PageSnapshot {
  readonly text: string;
}

function asMarkdown(context: HeadingSession, text: SpaceText): SpaceText {
  text.session.writeWithStructure = (page, changes) => writeKeepingLinks(context, page, changes);
  return text;
}

/** A page of Markdown. */
export class PageHandle extends DocumentHandle<PageSnapshot> {
  readonly kind = 'page';
  /** Edit it directly, or bind an editor to it with `peerloom/codemirror`. */
  readonly text: SpaceText = asMarkdown(this.context, this.context.textOf(this.documentId));

  /**
   * As the app shows it. Unlike `text`, it has moved rows and columns in their new positions, and every
   * competing version.
   */
  toMarkdown(): string {
    return this.text.draft ?? exportedMarkdown(this.context, this.documentId);
  }

  /** @internal */
  protected read(): PageSnapshot {
    return { text: this.text.toString() };
  }
}

import type { SpaceText } from '../../space/space-text.ts';
import { DocumentHandle } from './document.ts';

export interface PageSnapshot {
  readonly text: string;
}

/** A page of Markdown. */
export class PageHandle extends DocumentHandle<PageSnapshot> {
  readonly kind = 'page';
  /** Edit it directly, or bind an editor to it with `peerloom/codemirror`. */
  readonly text: SpaceText = this.context.space.textOf(this.documentId);

  toMarkdown(): string {
    return this.text.toString();
  }

  /** @internal */
  protected read(): PageSnapshot {
    return { text: this.text.toString() };
  }
}

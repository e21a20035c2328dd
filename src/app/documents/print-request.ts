import { tell } from '../../ui/tell.ts';
import { load } from '../chunks.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { ListedDocument } from './documents-controller.ts';
import type { PagesBy } from './kind.ts';

export interface Printed {
  readonly session: SpaceSession;
  readonly document: Pick<ListedDocument, 'documentId' | 'kind' | 'shown'>;
  readonly pagesBy?: PagesBy;
}

/** The listener is in the tools' chunk. */
export const requestPrint = (host: HTMLElement, printed: Printed): void =>
  void load.tools().then(() => tell(host, 'print-asked', printed));

declare global {
  interface HTMLElementEventMap {
    'print-asked': CustomEvent<Printed>;
  }
}

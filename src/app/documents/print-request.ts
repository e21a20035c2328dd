/** The event by which a screen asks for a document to be printed. */
import type { SpaceSession } from '../session/space-session.ts';
import type { CatalogueEntry } from '../../workspace/model/catalogue.ts';
import type { PagesBy } from './kind.ts';

export interface Printed {
  readonly session: SpaceSession;
  readonly document: Pick<CatalogueEntry, 'documentId' | 'kind'> & { readonly shown: string };
  readonly pagesBy?: PagesBy;
}

declare global {
  interface HTMLElementEventMap {
    'print-asked': CustomEvent<Printed>;
  }
}

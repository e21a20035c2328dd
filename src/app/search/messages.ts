/** The messages between the page and the Worker that searches. */
import type { DocumentId } from '../../base/ids.ts';
import type { Findings } from './finder.ts';
import type { SearchedDocument } from '../documents/search-parts.ts';

export type SearchMessage =
  | { readonly type: 'put'; readonly document: SearchedDocument }
  | { readonly type: 'drop'; readonly documentId: DocumentId }
  /** The answer repeats `ask`. */
  | {
      readonly type: 'find';
      readonly query: string;
      readonly limit: number;
      readonly titled: readonly DocumentId[];
      readonly ask: number;
    };

export interface FoundMessage {
  readonly ask: number;
  readonly findings: Findings;
}

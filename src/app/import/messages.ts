/** The messages between the main thread and the import Worker. */
import type { DocumentId } from '../../base/ids.ts';
import type { FromFile } from '../clipboard/formatted.ts';
import type { Brought, IncomingDocument, IncomingFolder, LeftOut, Reason } from '../documents/incoming.ts';
import type { ListedAttachment, Reading } from '../documents/incoming.ts';
import type { Labels } from './label-strings.ts';

export type ToWorker =
  | {
      readonly type: 'open';
      readonly files: readonly Brought[];
      readonly asList: boolean;
      readonly labels: Labels;
      readonly blankPage: DocumentId | undefined;
    }
  | { readonly type: 'encoding'; readonly encoding: string | undefined }
  | { readonly type: 'markdown'; readonly page: FromFile | undefined }
  | { readonly type: 'next' }
  | { readonly type: 'picture' | 'file'; readonly source: string };

export type FromWorker =
  | { readonly type: 'read'; readonly done: number; readonly all: number }
  | { readonly type: 'unsure'; readonly path: string; readonly readings: readonly Reading[] }
  /** Only the page can parse it. */
  | { readonly type: 'html'; readonly html: string }
  /** All files are read; `count` documents will come of them. */
  | {
      readonly type: 'opened';
      readonly count: number;
      readonly folders: readonly IncomingFolder[];
      readonly spaceName: string | undefined;
    }
  | { readonly type: 'document'; readonly document: IncomingDocument }
  | { readonly type: 'picture'; readonly picture: Blob | undefined }
  | {
      readonly type: 'file';
      readonly file: Blob | Reason | undefined;
      readonly listed: ListedAttachment | undefined;
    }
  | { readonly type: 'end'; readonly leftOut: readonly LeftOut[] };

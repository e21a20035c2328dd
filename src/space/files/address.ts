/** How pages and cards link to a file. A bare `peerloom:ID` names a document or a picture. */
import type { FileId } from '../../storage/file-store.ts';
import { escapeInline } from '../pages/escape.ts';

export const fileAddressOf = (id: FileId): string => `peerloom:file/${id}`;

export const fileIdIn = (address: string): FileId | undefined =>
  /^peerloom:file\/([0-9a-f]{64})$/.exec(address)?.[1];

/** Every address in a text; its first group is the id. */
export const fileAddresses = /peerloom:file\/([0-9a-f]{64})/g;

/** Every link that `fileLinkOf` wrote; its groups are the escaped name and the id. */
export const fileLinks = /\[((?:\\.|[^[\]\\\n]){0,400})\]\(peerloom:file\/([0-9a-f]{64})\)/g;

/** A Markdown link. A name may have characters that mean something there. */
export const fileLinkOf = (name: string, id: FileId): string =>
  `[${escapeInline(name)}](${fileAddressOf(id)})`;

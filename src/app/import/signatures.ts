/** Identifies a file by its first bytes. Names lie: downloads lose their extension, or get a wrong one. */
import { extensionOf } from '../documents/file-names.ts';
import type { Reason } from '../documents/incoming.ts';
import { kindOfFile, type FileKind } from './file-kinds.ts';

/** Enough for every signature here, and for the prolog of an XML file. */
export const signatureBytes = 1024;

const latin1 = (bytes: Uint8Array): string => String.fromCharCode(...bytes.subarray(0, signatureBytes));
const xmlRoot = (name: string): RegExp =>
  new RegExp(`^(?:\xef\xbb\xbf)?\\s*(?:<[?!][^>]*>\\s*)*<${name}[\\s>]`, 'i');

const pictures: readonly (readonly [type: string, signature: RegExp])[] = [
  ['png', /^\x89PNG\r\n/],
  ['jpeg', /^\xff\xd8\xff/],
  ['gif', /^GIF8[79]a[^]{0,7}[^\n -~]/],
  ['webp', /^RIFF[^]{4}WEBP/],
  ['avif', /^\0\0[^]{2}ftypavi[fs]/],
  ['heic', /^\0\0[^]{2}ftyp(?:hei[cx]|mif1)/],
  ['bmp', /^BM[^]{4}\0{4}/],
  ['x-icon', /^\0\0[^\0]\0[^\0]\0/],
];

/** A media type; undefined if it is no picture. */
export function pictureTypeOf(bytes: Uint8Array): string | undefined {
  const start = latin1(bytes);
  const [type] = pictures.find(([, signature]) => signature.test(start)) ?? [];
  return type === undefined ? (xmlRoot('svg').test(start) ? 'image/svg+xml' : undefined) : `image/${type}`;
}

/** The container of `.doc` and `.xls`, and of newer Office files that have a password. */
export const isCompoundFile = (bytes: Uint8Array): boolean => latin1(bytes).startsWith('\xd0\xcf');

/** A dot in "Notes v1.2" or "Photo 10.15.32" begins no extension. */
export const hasExtension = (path: string): boolean =>
  /^(?!\d+$|(?:bin|dat|tmp)$)[a-z\d]+$/.test(extensionOf(path));

/** The kind to read a file as. Undefined: it is of none. */
export function kindOfContent(bytes: Uint8Array, path: string): FileKind | undefined {
  const start = latin1(bytes);
  const named = hasExtension(path) ? kindOfFile(path) : undefined;
  const picture = pictureTypeOf(bytes);
  // Markdown may begin with a drawing.
  if (picture !== undefined && (named === undefined || !picture.includes('svg'))) return 'picture';
  if (start.startsWith('PK\x03\x04')) return 'archive';
  if (/^(?:%PDF-|\{\\rtf)/.test(start)) return undefined;
  if (named !== undefined) return named;
  if (xmlRoot('en-export').test(start)) return 'evernote';
  return xmlRoot('html').test(start) ? 'html' : /\.(?:bin|dat|tmp)$/i.test(path) ? undefined : 'text';
}

const others: Readonly<Partial<Record<Reason, string>>> = {
  'web-page': 'mht mhtml webarchive',
  'word-processor': 'doc odt rtf pages pdf epub wpd',
  spreadsheet: 'xls ods numbers',
};

/** Why a file of no known kind is not read. */
export const refusalOf = (path: string): Reason =>
  (Object.keys(others) as Reason[]).find(reason => others[reason]?.split(' ').includes(extensionOf(path))) ??
  'other-program';

/** What a file is, by its name, and why some are left out. */
import { extensionOf, isHidden } from '../documents/file-names.ts';
import type { Reason } from '../documents/incoming.ts';

export type FileKind = 'text' | 'html' | 'table' | 'data' | 'archive' | 'picture';

const kinds: Readonly<Record<FileKind, string>> = {
  text: 'md markdown mdown mkdn mkd txt text',
  html: 'html htm xhtml',
  table: 'csv tsv tab',
  data: 'json',
  archive: 'zip',
  picture: 'png jpg jpeg jfif gif webp svg avif heic heif bmp ico',
};
const others: Readonly<Partial<Record<Reason, string>>> = {
  'web-page': 'mht mhtml webarchive',
  'word-processor': 'doc docx odt rtf pages pdf epub wpd',
  spreadsheet: 'xls xlsx xlsm ods numbers',
};

const kindByExtension = new Map(
  Object.entries(kinds).flatMap(([kind, ends]) => ends.split(' ').map(end => [end, kind as FileKind])),
);
const reasonByExtension = new Map(
  Object.entries(others).flatMap(([reason, ends]) => ends.split(' ').map(end => [end, reason as Reason])),
);

export const kindOfFile = (path: string): FileKind | undefined => {
  const extension = extensionOf(path);
  // README, or a note whose name a person typed.
  return extension === '' ? 'text' : kindByExtension.get(extension);
};

/** Undefined: it can be read. */
export function refusalOf(path: string): Reason | undefined {
  if (isHidden(path)) return 'hidden';
  if (kindOfFile(path) !== undefined) return undefined;
  return reasonByExtension.get(extensionOf(path)) ?? 'other-program';
}

const pictureTypes: Readonly<Record<string, string>> = {
  svg: 'image/svg+xml',
  jpg: 'image/jpeg',
  jfif: 'image/jpeg',
  ico: 'image/x-icon',
};
export const pictureTypeOf = (path: string): string =>
  pictureTypes[extensionOf(path)] ?? `image/${extensionOf(path)}`;

/** Classifies a file by its name. `signatures.ts` classifies it by its content. */
import { extensionOf } from '../documents/file-names.ts';

const kinds = {
  text: 'md mdx markdown mdown mkdn mkd txt text',
  html: 'html htm xhtml',
  table: 'csv tsv tab',
  data: 'json',
  archive: 'zip textpack',
  word: 'docx',
  excel: 'xlsx xlsm',
  evernote: 'enex',
  joplin: 'jex',
  picture: 'png jpg jpeg jfif gif webp svg avif heic heif bmp ico',
};
export type FileKind = keyof typeof kinds;

export const kindOfFile = (path: string): FileKind | undefined => {
  const extension = extensionOf(path);
  // README, or a note whose name a person typed.
  if (extension === '') return 'text';
  return (Object.keys(kinds) as FileKind[]).find(kind => kinds[kind].split(' ').includes(extension));
};

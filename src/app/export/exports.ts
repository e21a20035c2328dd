/**
 * Exports documents and whole spaces as files: Markdown and HTML to read, JSON for other programs, and
 * spreadsheets for documents with rows.
 */
import { zipSync, type Zippable } from 'fflate';
import type { DocumentId } from '../../base/ids.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { threadsAsJson } from '../comments/exported-threads.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { contentOf, storedTitleOf } from '../documents/by-kind.ts';
import type { Content } from '../documents/kind.ts';
import type { Table } from '../../workspace/export/tables.ts';
import { manifestName, manifestOf, markdownHashOf, type ManifestContents } from '../documents/manifest.ts';
import { fileNameOf } from '../documents/markdown-files.ts';
import { ImageStore, type StoredImage } from '../images/image-store.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { dataUrlOf, htmlFile } from '../page/as-html.ts';
import { pathsOf, relativePath, type ExportPaths } from './export-paths.ts';
import { withCurrentParts } from '../links/targets.ts';
import { markedAsOurs } from '../documents/dialects/own-files.ts';

const jsonVersion = 1;

export type Format = 'markdown' | 'html' | 'json' | 'xlsx' | 'csv';

export interface ExportedFile {
  readonly name: string;
  readonly blob: Blob;
  /** Of a space whose folders come back: for `withAttachments`, which adds the files. */
  readonly listing?: Pick<ExportPaths, 'folderPaths'> & { readonly manifest: ManifestContents };
}

const ends: Readonly<Record<Format, string>> = {
  markdown: 'md',
  html: 'html',
  json: 'json',
  xlsx: 'xlsx',
  csv: 'csv',
};
const types: Readonly<Record<Format, string>> = {
  markdown: 'text/markdown',
  html: 'text/html',
  json: 'application/json',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv',
};
const pictureNames = /peerloom:([0-9a-f]{32})(#[^()<>\s]*)?/g;
const extension = (image: StoredImage): string =>
  image.info.type.replace(/^image\//, '').replace('jpeg', 'jpg');

function picturesOf(text: string, imageStore: ImageStore): Map<string, StoredImage> {
  const found = new Map<string, StoredImage>();
  for (const [, id = ''] of text.matchAll(pictureNames)) {
    const image = imageStore.get(id as DocumentId);
    if (image !== undefined) found.set(id, image);
  }
  return found;
}

/**
 * Markdown whose pictures lie beside it, in `pictures/`, and the documents that it links to, under
 * their paths in `files`. `from`: its own path.
 */
function besidePictures(
  text: string,
  pictures: ReadonlyMap<string, StoredImage>,
  files: ReadonlyMap<string, string> = new Map(),
  from = '',
): string {
  return text.replace(pictureNames, (name, id: string, part: string | undefined) => {
    const [image, file] = [pictures.get(id), files.get(id)];
    if (image !== undefined) return relativePath(from, `pictures/${id}.${extension(image)}`);
    // A name may have spaces.
    return file === undefined ? name : `<${relativePath(from, file)}${part ?? ''}>`;
  });
}

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function zipped(files: Zippable): Blob {
  return new Blob([zipSync(files)], { type: 'application/zip' });
}

/** Adds the names that the paths of `files` stand for. `extras`: by path. */
function archiveOf(
  name: string,
  files: Zippable,
  { folders, folderPaths, documents }: ExportPaths,
  extras?: ReadonlyMap<string, Partial<ManifestContents['documents'][number]>>,
): ExportedFile {
  const listed = [...documents.values()].filter(({ path }) => path in files);
  const manifest = { name, folders, documents: listed.map(one => ({ ...one, ...extras?.get(one.path) })) };
  const blob = zipped({ ...files, [manifestName]: bytesOf(manifestOf(manifest)) });
  return { name: fileNameOf(name, 'zip'), blob, listing: { manifest, folderPaths } };
}

function addPictures(files: Zippable, pictures: ReadonlyMap<string, StoredImage>): void {
  // Pictures do not compress any further.
  for (const [id, image] of pictures)
    files[`pictures/${id}.${extension(image)}`] = [image.bytes, { level: 0 }];
}

function dataOf(session: SpaceSession, { documentId, kind }: ListedDocument, content: Content) {
  const threads = kind === 'page' ? threadsAsJson(session, documentId) : [];
  const data = { ...content.asJson(session, documentId), ...(threads.length > 0 && { threads }) };
  // The texts of pages, notes and comments.
  const relinked = (key: string, value: unknown): unknown =>
    typeof value === 'string' && (key === 'text' || key === 'note')
      ? withCurrentParts(session, documentId, value)
      : value;
  return JSON.parse(JSON.stringify(data, relinked)) as Readonly<Record<string, unknown>>;
}

/** A card has its key only if one of these documents links to it. */
function withLinkedKeys<Data>(all: readonly Data[]): Data[] {
  const text = JSON.stringify(all);
  const linked = new Set(text.match(/(?<=#)[0-9a-f]{32}\.\d+/g));
  return JSON.parse(text, (key, value: unknown) =>
    key === 'key' && !linked.has(value as string) ? undefined : value,
  ) as Data[];
}

const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
const dataUrls = (pictures: ReadonlyMap<string, StoredImage>): Record<string, string> =>
  Object.fromEntries([...pictures].map(([id, image]) => [id, dataUrlOf(image)]));

/**
 * A page with pictures becomes a zip file when it is saved as Markdown. Undefined: the document is
 * of an unknown kind.
 */
export async function exportDocument(
  session: SpaceSession,
  document: ListedDocument,
  format: Format,
): Promise<ExportedFile | undefined> {
  const imageStore = new ImageStore(session);
  const { kind, documentId } = document;
  const title = storedTitleOf(document);
  const content = await contentOf(kind);
  if (content === undefined) return undefined;
  if (format === 'xlsx' || format === 'csv') return asRows(session, document, content, format);
  const markdown = withCurrentParts(session, documentId, content.asMarkdown(session, documentId, title));
  const pictures = picturesOf(markdown, imageStore);
  const name = fileNameOf(storedTitleOf(document), ends[format]);
  if (format === 'markdown' && pictures.size > 0) {
    const files: Zippable = { [name]: bytesOf(await markedAsOurs(besidePictures(markdown, pictures))) };
    addPictures(files, pictures);
    return { name: fileNameOf(storedTitleOf(document), 'zip'), blob: zipped(files) };
  }
  const text =
    format === 'markdown'
      ? await markedAsOurs(markdown)
      : format === 'html'
        ? await htmlFile(storedTitleOf(document), markdown, imageStore)
        : json({
            peerloom: 'document',
            version: jsonVersion,
            id: documentId,
            kind,
            title,
            ...withLinkedKeys([dataOf(session, document, content)])[0],
            pictures: dataUrls(pictures),
          });
  return { name, blob: new Blob([text], { type: types[format] }) };
}

async function asRows(
  session: SpaceSession,
  { documentId, ...listed }: ListedDocument,
  content: Content,
  format: 'xlsx' | 'csv',
): Promise<ExportedFile | undefined> {
  const tables = content.asTables?.(session, documentId);
  const details = tables?.at(-1);
  if (tables === undefined || details === undefined) return undefined;
  const { csvOf, workbookOf } = await import('../documents/spreadsheets.ts');
  const blob = format === 'xlsx' ? await workbookOf(tables) : new Blob([csvOf(details)], { type: types.csv });
  return { name: fileNameOf(storedTitleOf(listed), format), blob };
}

/** Every document of rows: a workbook of all their sheets, or a zip file with a CSV file of each. */
async function spaceAsRows(
  session: SpaceSession,
  name: string,
  documents: readonly ListedDocument[],
  format: 'xlsx' | 'csv',
): Promise<ExportedFile> {
  const { csvOf, workbookOf } = await import('../documents/spreadsheets.ts');
  const sheets: Table[] = [];
  const files: Zippable = {};
  const paths = pathsOf(session, documents, 'csv');
  for (const { kind, documentId, ...listed } of documents) {
    const tables = (await contentOf(kind))?.asTables?.(session, documentId) ?? [];
    // Most of a long title does not fit into the name of a sheet.
    for (const table of tables) {
      const own = tables.length === 1 ? '' : `, ${table.name}`;
      sheets.push({ ...table, name: storedTitleOf(listed).slice(0, 31 - own.length) + own });
    }
    const details = tables.at(-1);
    const path = paths.documents.get(documentId)?.path;
    if (details !== undefined && path !== undefined) files[path] = bytesOf(csvOf(details));
  }
  return format === 'xlsx'
    ? { name: fileNameOf(name, 'xlsx'), blob: await workbookOf(sheets) }
    : archiveOf(name, files, paths);
}

/** All documents that are not deleted, as a zip file or as one file. */
export async function exportSpace(
  session: SpaceSession,
  name: string,
  documents: readonly ListedDocument[],
  format: Format,
): Promise<ExportedFile> {
  if (format === 'xlsx' || format === 'csv') return spaceAsRows(session, name, documents, format);
  const imageStore = new ImageStore(session);
  const files: Zippable = {};
  const pictures = new Map<string, StoredImage>();
  const written: Readonly<Record<string, unknown>>[] = [];
  const extras = new Map<string, Partial<ManifestContents['documents'][number]>>();
  const paths = pathsOf(session, documents, ends[format]);
  const fileOf = new Map([...paths.documents].map(([id, { path }]) => [id, path]));
  const hrefFrom =
    (from: string) =>
    (id: DocumentId): string | undefined => {
      const file = fileOf.get(id);
      return file && encodeURI(relativePath(from, file));
    };
  const contents = await Promise.all(documents.map(({ kind }) => contentOf(kind)));
  const allData = withLinkedKeys(
    documents.map((one, n) => (contents[n] && format !== 'html' ? dataOf(session, one, contents[n]) : {})),
  );
  for (const [n, document] of documents.entries()) {
    const { kind, documentId } = document;
    const title = storedTitleOf(document);
    const content = contents[n];
    const file = fileOf.get(documentId);
    if (content === undefined || file === undefined) continue;
    const markdown = withCurrentParts(session, documentId, content.asMarkdown(session, documentId, title));
    const own = picturesOf(markdown, imageStore);
    for (const [id, image] of own) pictures.set(id, image);
    const folder = file.slice(0, Math.max(0, file.lastIndexOf('/')));
    if (format === 'html') {
      files[file] = bytesOf(await htmlFile(title, markdown, imageStore, hrefFrom(file)));
      continue;
    }
    const known = { id: documentId, kind, ...(documentId === session.firstPage && { first: true }) };
    const data = allData[n];
    if (format === 'json') written.push({ ...known, title, ...(folder !== '' && { folder }), ...data });
    else {
      files[file] = bytesOf(besidePictures(markdown, own, fileOf, file));
      // A page's file is its text.
      const hash = kind === 'page' ? {} : { hash: markdownHashOf(markdown) };
      extras.set(file, { data: { ...known, ...data, text: undefined }, ...hash });
    }
  }
  if (format === 'json') {
    const space = {
      peerloom: 'space',
      version: jsonVersion,
      name,
      ...(paths.folders.length > 0 && { folders: paths.folders }),
      documents: written,
      pictures: dataUrls(pictures),
    };
    const listing = { manifest: { folders: paths.folders, documents: [] }, folderPaths: paths.folderPaths };
    return { name: fileNameOf(name, 'json'), blob: new Blob([json(space)], { type: types.json }), listing };
  }
  if (format === 'markdown') addPictures(files, pictures);
  return archiveOf(name, files, paths, extras);
}

/** The whole space as JSON, made from memory alone. */
export function exportRescue(session: SpaceSession, name: string): Promise<ExportedFile> {
  const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
  const listed = documents.map(entry => ({ ...entry, shown: shownTitleOf(session, entry), href: '' }));
  return exportSpace(session, name, listed, 'json');
}

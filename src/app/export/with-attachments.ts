/** Puts the attached files of a space into an export, under `files/`. */
import { unzipSync, Zip, ZipDeflate, ZipPassThrough } from 'fflate';
import { fileAddresses } from '../../space/files/address.ts';
import type { SpaceFile } from '../../space/files/space-file.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { listedFiles } from '../attachments/listed-files.ts';
import { reachableBlob } from '../attachments/sources.ts';
import { contentOf } from '../documents/by-kind.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { FileContent, WriteTo } from '../session/storage-session.ts';
import { manifestName, manifestOf } from '../documents/manifest.ts';
import { fileNameOf, freeName } from '../documents/markdown-files.ts';
import { relativePath } from './export-paths.ts';
import type { ExportedFile, Format } from './exports.ts';

/** A zip file without the 64-bit extension ends at 4 GiB. */
const zipBytesMax = 4e9;
const readAtOnceBytes = 1024 * 1024;

export interface WithAttachments {
  readonly name: string;
  readonly content: FileContent;
  /** Once it is written: the names of the files that no reachable device has, or that do not fit. */
  readonly missing: readonly string[];
}

/** The files that a document links to; without one, all. A spreadsheet of one document has none. */
export async function attachedTo(
  session: SpaceSession,
  document: ListedDocument | undefined,
  format: Format,
): Promise<SpaceFile[]> {
  const files = await filesIfAny(session);
  await files?.ready();
  const all = files?.list() ?? [];
  if (document === undefined || all.length === 0) return all;
  if (format === 'xlsx' || format === 'csv') return [];
  const text = (await contentOf(document.kind))?.asMarkdown(session, document.documentId, '') ?? '';
  return all.filter(({ address }) => text.includes(address));
}

function pathOf({ name }: SpaceFile, taken: Map<string, number>): string {
  const [, stem = name, extension = ''] = /^(.+)\.([\p{L}\p{N}]{1,16})$/u.exec(name) ?? [];
  return `files/${freeName(stem, extension, taken)}`;
}

/**
 * fflate 0.8.4 says in an entry's header that its sizes follow it, but not in the directory, and strict readers
 * refuse that. It writes `flag` to both, from bit 1 on, and that is bit 3.
 */
const sizesFollow = { flag: 4 };

export function withAttachments(
  session: SpaceSession,
  exported: ExportedFile,
  files: readonly SpaceFile[],
  signal: AbortSignal,
  progress: (done: number) => void,
): WithAttachments {
  const missing: string[] = [];
  if (files.length === 0) return { name: exported.name, content: exported.blob, missing };
  const name = fileNameOf(exported.name.replace(/\.\w+$/, ''), 'zip');
  return {
    name,
    content: write => writeZip({ session, exported, files, signal, progress, missing }, write),
    missing,
  };
}

interface Zipping {
  readonly session: SpaceSession;
  readonly exported: ExportedFile;
  readonly files: readonly SpaceFile[];
  readonly signal: AbortSignal;
  readonly progress: (done: number) => void;
  readonly missing: string[];
}

async function writeZip(
  { session, exported, files, signal, progress, missing }: Zipping,
  write: Parameters<WriteTo>[0],
): Promise<void> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    chunks.push(chunk);
    bytes += chunk.length;
  });
  const flush = async (): Promise<void> => {
    for (const chunk of chunks.splice(0)) await write(chunk);
  };
  const [paths, taken] = [new Map<string, string>(), new Map<string, number>()];
  for (const [done, file] of files.entries()) {
    progress(done);
    const blob =
      bytes + exported.blob.size + file.size > zipBytesMax
        ? undefined
        : await reachableBlob(session, file, signal);
    if (blob === undefined) {
      missing.push(file.name);
      continue;
    }
    const entry = Object.assign(new ZipPassThrough(pathOf(file, taken)), sizesFollow);
    paths.set(file.id, entry.filename);
    zip.add(entry);
    for (let at = 0; at < blob.size; at += readAtOnceBytes) {
      signal.throwIfAborted();
      entry.push(new Uint8Array(await blob.slice(at, at + readAtOnceBytes).arrayBuffer()));
      await flush();
    }
    entry.push(new Uint8Array(), true);
  }
  const own = new Uint8Array(await exported.blob.arrayBuffer());
  const documents = exported.name.endsWith('.zip') ? unzipSync(own) : { [exported.name]: own };
  const { manifest = { folders: [], documents: [] }, folderPaths } = exported.listing ?? {};
  const folders = new Map(paths.size === 0 ? [] : listedFiles(session).map(({ id, folder }) => [id, folder]));
  const listed = files.flatMap(({ id, name: title, type }) => {
    const path = paths.get(id);
    return path === undefined ? [] : { path, title, type, folder: folderPaths?.get(folders.get(id)) };
  });
  documents[manifestName] = new TextEncoder().encode(manifestOf({ ...manifest, files: listed }));
  const linked = (text: string, from: string): string =>
    text.replace(fileAddresses, (address, id: string) => {
      const path = paths.get(id);
      if (path === undefined) return address;
      return relativePath(from, path).replace(/[ ()%#]/g, letter => `%${letter.charCodeAt(0).toString(16)}`);
    });
  for (const [name, content] of Object.entries(documents)) {
    const entry = Object.assign(new ZipDeflate(name), sizesFollow);
    zip.add(entry);
    entry.push(
      /\.(?:md|html)$/.test(name)
        ? new TextEncoder().encode(linked(new TextDecoder().decode(content), name))
        : content,
      true,
    );
  }
  zip.end();
  await flush();
}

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
import { manifestName, manifestOf } from '../documents/manifest.ts';
import { fileNameOf, freeName } from '../documents/markdown-files.ts';
import { relativePath } from './export-paths.ts';
import type { ExportedFile, Format } from './exports.ts';

/** A zip file without the 64-bit extension ends at 4 GiB. */
const zipBytesMax = 4e9;
/** Chunks are handed to the browser as a Blob this often, so that they leave the heap. */
const partBytes = 8 * 1024 * 1024;

export interface WithAttachments extends ExportedFile {
  /** Names of the files that are not in it: no reachable device has them, or they do not fit. */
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

export async function withAttachments(
  session: SpaceSession,
  exported: ExportedFile,
  files: readonly SpaceFile[],
  signal: AbortSignal,
  progress: (done: number) => void,
): Promise<WithAttachments> {
  if (files.length === 0) return { ...exported, missing: [] };
  const parts: Blob[] = [];
  let chunks: Uint8Array<ArrayBuffer>[] = [];
  let [bytes, handedBytes] = [0, 0];
  const zip = new Zip((error, chunk, isLast) => {
    if (error !== null) throw error;
    chunks.push(chunk);
    bytes += chunk.length;
    if (!isLast && bytes - handedBytes < partBytes) return;
    parts.push(new Blob(chunks));
    [chunks, handedBytes] = [[], bytes];
  });
  const [paths, taken, missing] = [new Map<string, string>(), new Map<string, number>(), [] as string[]];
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
    for (let at = 0; at < blob.size; at += partBytes / 8) {
      signal.throwIfAborted();
      entry.push(new Uint8Array(await blob.slice(at, at + partBytes / 8).arrayBuffer()));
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
  const name = fileNameOf(exported.name.replace(/\.\w+$/, ''), 'zip');
  return { name, blob: new Blob(parts, { type: 'application/zip' }), missing };
}

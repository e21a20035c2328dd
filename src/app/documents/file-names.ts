/** Names and paths of files as other programs write them. */
import type { IncomingFolder } from './incoming.ts';

/** Notion adds a page's id to the name of its file. `_all`: a table with all its columns. */
const notionId = / [0-9a-f]{32}(?:_all)?$/;

export const extensionOf = (path: string): string =>
  /\.([^./\\]{1,10})$/.exec(path)?.[1]?.toLowerCase() ?? '';
/** The dot in "Notes v1.2" begins no extension. */
export const withoutExtension = (path: string): string => path.replace(/\.(?!\d+$)[a-z\d]{1,10}$/i, '');
export const nameIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** Without percent-encoding, if it has a valid one. */
export function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** A TextBundle is a folder that stands for one note. */
const bundle = /\.textbundle\/text\.\w+$/i;

/** What a document is called that has no name of its own. Logseq encodes `?` as `%3F`, and `/` as `___`. */
export const titleOfFile = (path: string): string =>
  decoded(withoutExtension(nameIn(path.replace(bundle, '.md'))))
    .replace(/(?<=[^_])___(?=[^_])/g, '/')
    .replace(notionId, '')
    .trim();

/** What lies deeper is put at this depth. */
export const folderDepthMax = 32;

/** The folders that a file lies in, without the one that Notion wraps around its export. */
export function foldersOfPath(path: string): IncomingFolder {
  const names = path.replace(bundle, '').split('/').slice(0, -1);
  return names
    .filter(name => !/^Export-[\da-f-]{36}(?:-Part-\d+)?$/.test(name))
    .slice(0, folderDepthMax)
    .map((name, at, all) => ({ key: all.slice(0, at + 1).join('/'), title: name.replace(notionId, '') }));
}

/** Normalises a path: `/` between folders, no `..`, and composed accents, which macOS decomposes. */
export function cleanPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.normalize('NFC').split(/[/\\]+/))
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return parts.join('/');
}

/** Files that systems and programs generate. */
export const isHidden = (path: string): boolean =>
  /(?:^|\/)(?:\.[^/]*|__MACOSX|node_modules|Thumbs\.db|desktop\.ini|Icon\r)(?:\/|$)/i.test(path) ||
  // Word puts these beside a document that it saves as a web page.
  /\/(?:filelist\.xml|colorschememapping\.xml|themedata\.thmx)$/i.test(path) ||
  // Logseq's backups, the metadata of a TextBundle, and the lock files of open Office files.
  /(?:^|\/)(?:logseq\/(?:bak\/|version-files\/|[\w-]+\.(?:edn|css)$)|~\$[^/]*$)|\.textbundle\/info\.json$/i.test(
    path,
  );

/** Whether an address names a file beside the page, rather than a web URL or an anchor in the page. */
export const isBeside = (address: string): boolean => !/^<?(?:[a-z][a-z\d+.-]*:|\/\/|#|$)/i.test(address);

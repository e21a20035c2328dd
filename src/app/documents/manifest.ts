/**
 * Names and folders in an export (docs/protocols/documents-as-json.md). A file's name cannot hold
 * every title, and two siblings cannot share one, so an exported archive lists the real names. For Markdown it
 * also has what that cannot say: boards, polls and sheets as data, and comments.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { cleanPath, folderDepthMax, folderOf } from './file-names.ts';
import type { IncomingFolder, ListedAttachment } from './incoming.ts';
import { listOf, textOf, valuesOf, type Values } from './json-values.ts';
import { withoutAddresses } from './link-addresses.ts';

export const manifestName = '.peerloom.json';

/** `path`: from the top of the export, with `/` between folders. */
export interface Named {
  readonly path: string;
  readonly title: string;
}

/** Pinned: stored by field name. */
interface Manifest {
  readonly peerloom: 'names';
  readonly version: 1;
  /** Of the space. */
  readonly name?: string;
  readonly folders: readonly Named[];
  /** `data`: as in the JSON, without a page's text. `hash`: `markdownHashOf` the file that was made of it. */
  readonly documents: readonly (Named & { readonly data?: Values; readonly hash?: string })[];
  /** `folder`: the path of one of `folders`. */
  readonly files?: readonly (Named & { readonly type: string; readonly folder?: string | undefined })[];
}

export type ManifestContents = Omit<Manifest, 'peerloom' | 'version'>;

export const manifestOf = (contents: ManifestContents): string =>
  `${JSON.stringify({ peerloom: 'names', version: 1, ...contents } satisfies Manifest, null, 2)}\n`;

/** Shows whether somebody has edited an exported file. */
export const markdownHashOf = (text: string): string =>
  toHex(nobleCrypto.sha256(utf8(withoutAddresses(text).replace(/\s+/g, ''))).subarray(0, 8));

const namedIn = (list: unknown): readonly (Named & Values)[] =>
  listOf(list)
    .map(valuesOf)
    .map(one => ({ ...one, path: cleanPath(textOf(one.path)), title: textOf(one.title) }));

/** The listed folders by their paths; a parent is listed before its children. `scope` makes their keys unique. */
export function foldersIn(
  list: unknown,
  top: IncomingFolder,
  scope: string,
): ReadonlyMap<string, IncomingFolder> {
  const folders = new Map<string, IncomingFolder>();
  for (const { path, title } of namedIn(list)) {
    const parent = folders.get(folderOf(path).slice(0, -1)) ?? top;
    folders.set(path, [...parent, { key: `${scope}/${path}`, title }].slice(0, folderDepthMax));
  }
  return folders;
}

interface Listed {
  readonly title: string;
  readonly folder: IncomingFolder;
  readonly exportedAt: number;
  readonly exported?: { readonly data: Values; readonly hash: string };
}

interface ReadManifest {
  readonly name: string;
  readonly folders: readonly IncomingFolder[];
  readonly documents: ReadonlyMap<string, Listed>;
  readonly files: ReadonlyMap<string, ListedAttachment>;
}

/** Undefined if it is no manifest. `top`: the folder that the export lies in. */
export function readManifest(json: string, top: IncomingFolder, scope: string): ReadManifest | undefined {
  let all;
  try {
    all = valuesOf(JSON.parse(json));
  } catch {
    return undefined;
  }
  if (all.peerloom !== 'names') return undefined;
  const folders = foldersIn(all.folders, top, scope);
  const documents = namedIn(all.documents).map(
    ({ path, title, data, hash }, exportedAt): [string, Listed] => [
      path,
      {
        title,
        exportedAt,
        folder: folders.get(folderOf(path).slice(0, -1)) ?? top,
        ...(data !== undefined && { exported: { data: valuesOf(data), hash: textOf(hash) } }),
      },
    ],
  );
  const files = namedIn(all.files).map(({ path, title, type, folder }): [string, ListedAttachment] => [
    path,
    { name: title, type: textOf(type), folder: folders.get(textOf(folder)) ?? top },
  ]);
  return {
    name: textOf(all.name),
    folders: [...folders.values()],
    documents: new Map(documents),
    files: new Map(files),
  };
}

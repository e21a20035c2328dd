/**
 * Names and folders in an export (docs/protocols/documents-as-json.md). A file's name cannot hold
 * every title, and two siblings cannot share one, so an exported archive lists the real names.
 */
import { cleanPath, folderDepthMax, folderOf } from './file-names.ts';
import type { IncomingFolder } from './incoming.ts';
import { listOf, textOf, valuesOf } from './json-values.ts';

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
  readonly folders: readonly Named[];
  readonly documents: readonly Named[];
}

export const manifestOf = (folders: readonly Named[], documents: readonly Named[]): string =>
  `${JSON.stringify({ peerloom: 'names', version: 1, folders, documents } satisfies Manifest, null, 2)}\n`;

const namedIn = (list: unknown): readonly Named[] =>
  listOf(list)
    .map(valuesOf)
    .map(({ path, title }) => ({ path: cleanPath(textOf(path)), title: textOf(title) }));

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
}

/** Undefined if it is no manifest. `top`: the folder that the export lies in. */
export function readManifest(
  json: string,
  top: IncomingFolder,
  scope: string,
):
  | { readonly folders: readonly IncomingFolder[]; readonly documents: ReadonlyMap<string, Listed> }
  | undefined {
  let all;
  try {
    all = valuesOf(JSON.parse(json));
  } catch {
    return undefined;
  }
  if (all.peerloom !== 'names') return undefined;
  const folders = foldersIn(all.folders, top, scope);
  const documents = namedIn(all.documents).map(
    ({ path, title }, exportedAt) =>
      [path, { title, exportedAt, folder: folders.get(folderOf(path).slice(0, -1)) ?? top }] as const,
  );
  return { folders: [...folders.values()], documents: new Map(documents) };
}

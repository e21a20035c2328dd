/**
 * The library `peerloom/space` in Node: the same as in a browser, with a folder as its disk. Begin
 * with docs/library.md.
 */
import { checkKnown, checkType } from '../base/arguments.ts';
import { failedDisk, openByName, type StoredSpaceLink } from './directory.ts';
import { invitationOf, spaceIdOfLink } from './link.ts';
import { checkOptions, type SpaceOptions } from './options.ts';
import { openInFolder } from './process/open-in-folder.ts';
import { Space } from './space.ts';

export * from './exports.ts';

/** The options of `openSpace`. */
export type OpenOptions = NodeOptions;

interface NodeOptions extends SpaceOptions {
  /**
   * Holds the device's key and its copies of spaces; created if missing. Only one process at a time
   * can have a space open in it.
   */
  readonly folder: string;
  /**
   * The folder was moved here, and its original never runs again, so it keeps its vote in the space's Raft
   * group, and its cluster members start. Pass it at the first opening only: a later restore from a backup must not count as a move.
   */
  readonly moved?: boolean;
}

/**
 * Opens the space of `link` or `name`, or creates one, and stores its copy in `folder`. Rejects with
 * `OpenFailure`, or with the signal's reason.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 *
 * const space = await openSpace({ folder: 'data', name: 'theatre', store: true });
 * await space.store.transact(tx => tx.put('seat 12', 'Ana'));
 * console.log(await space.store.get('seat 12')); // Ana
 * await space.close();
 * ```
 */
export async function openSpace(given: NodeOptions): Promise<Space> {
  if (typeof given === 'string')
    throw new TypeError('openSpace() takes an object, such as { link } or { name }');
  const options = { ...given };
  const { folder, moved, signaling = [], signal } = options;
  signal?.throwIfAborted();
  if (typeof folder !== 'string' || folder === '')
    throw new TypeError(
      "in Node, openSpace needs the path of a folder for its data, such as { folder: 'data' }",
    );
  checkOptions(options, ['folder', 'moved']);
  const directory = await directoryOf(folder);
  const open = (link: string | undefined): Promise<Space> => {
    const { secret, locked } = link === undefined ? {} : invitationOf(link);
    const folderOptions = { secret, locked, moved, signalingUrls: signaling, dataDir: folder };
    return Space.open(runtime => openInFolder(folderOptions, runtime), { ...options, link }, directory);
  };
  return openByName({ directory, open, delete: link => deleteSpace({ link, folder }) }, options);
}

/** The spaces of which the folder has a copy. Those of versions up to 1.5 count once they were opened again. */
export async function listSpaces(options: { readonly folder: string }): Promise<StoredSpaceLink[]> {
  checkKnown('listSpaces()', options, ['folder']);
  checkType('folder', options.folder, 'string');
  return (await directoryOf(options.folder)).list().catch(failedDisk);
}

const directoryOf = async (folder: string) =>
  new (await import('./process/folder-directory.ts')).FolderDirectory(folder);

/**
 * Deletes the folder's copy of a space, with edits that nobody else has. Other members keep theirs, and the
 * link opens the space again. Rejects with an `OpenFailure` whose reason is `busy` while it is open.
 */
export async function deleteSpace(options: {
  readonly link: string;
  readonly folder: string;
}): Promise<void> {
  checkKnown('deleteSpace()', options, ['link', 'folder']);
  const { link, folder } = options;
  checkType('link', link, 'string');
  checkType('folder', folder, 'string');
  const spaceId = spaceIdOfLink(link);
  await (await import('./process/delete-in-folder.ts')).deleteInFolder(folder, spaceId);
}

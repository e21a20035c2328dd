/**
 * The library `peerloom/space` in Node: the same as in a browser, with a folder as its disk. Begin
 * with docs/library.md.
 */
import { checkType } from '../base/arguments.ts';
import { spaceIdOf } from './access/opening.ts';
import { invitationOf } from './link.ts';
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
   * group. Pass it at the first opening only: a later restore from a backup must not count as a move.
   */
  readonly moved?: boolean;
}

/**
 * Opens the space of `link`, or creates one, and stores its copy in `folder`. Rejects with
 * `OpenFailure`, or with the signal's reason.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 *
 * const space = await openSpace({ folder: 'data', store: true });
 * await space.store.transact(tx => tx.put('seat 12', 'Ana'));
 * console.log(await space.store.get('seat 12')); // Ana
 * await space.close();
 * ```
 */
export async function openSpace(given: NodeOptions): Promise<Space> {
  const options = { ...given };
  const { folder, link, moved, signaling = [], signal } = options;
  signal?.throwIfAborted();
  if (typeof folder !== 'string' || folder === '')
    throw new TypeError(
      "in Node, openSpace needs the path of a folder for its data, such as { folder: 'data' }",
    );
  checkOptions(options, ['folder', 'moved']);
  const { secret, locked } = link === undefined ? {} : invitationOf(link);
  const folderOptions = { secret, locked, moved, signalingUrls: signaling, dataDir: folder };
  return Space.open(runtime => openInFolder(folderOptions, runtime), options);
}

/**
 * Deletes the folder's copy of a space, with edits that nobody else has. Other members keep theirs, and the
 * link opens the space again. Rejects with an `OpenFailure` whose reason is `busy` while it is open.
 */
export async function deleteSpace({
  link,
  folder,
}: {
  readonly link: string;
  readonly folder: string;
}): Promise<void> {
  checkType('link', link, 'string');
  checkType('folder', folder, 'string');
  const spaceId = spaceIdOf(invitationOf(link));
  await (await import('./process/delete-in-folder.ts')).deleteInFolder(folder, spaceId);
}

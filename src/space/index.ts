/**
 * The library `peerloom/space` in a browser; begin with docs/library.md. Code in this repository
 * imports the defining modules.
 */
import { checkKnown, checkType } from '../base/arguments.ts';
import { failedDisk, openByName, type StoredSpaceLink } from './directory.ts';
import { invitationOf, spaceIdOfLink } from './link.ts';
import { checkOptions, type SpaceOptions } from './options.ts';
import { Space } from './space.ts';
import { openInstance } from './tab/instances.ts';
import { checkSecureContext, openInPage } from './tab/open-in-page.ts';
import { listInPage, pageDirectory as directory } from './tab/page-directory.ts';
import { testHook } from './tab/test-hook.ts';

export * from './exports.ts';
/** The options of `openSpace`. */
export type OpenOptions = BrowserOptions;

interface BrowserOptions extends SpaceOptions {
  /**
   * Any name. The space that this page last opened under it is closed first, so that a hot reload leaves no
   * ghost peer. To have one space open twice, use two names.
   */
  readonly instance?: string | undefined;
}

/**
 * Opens the space of `link` or `name`, or creates one, and stores its copy in IndexedDB. It resolves
 * without waiting for others' changes; `whenSynced` does that. Rejects with `OpenFailure`, or with the
 * signal's reason.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 *
 * // To meet others, pass `signaling: ['wss://…/signal']`, and give them `space.link`.
 * const space = await openSpace({ name: 'home' });
 * space.document('todo').list('items').push('milk');
 * await space.close();
 *
 * const again = await openSpace({ name: 'home' });
 * console.log(JSON.stringify(again.document('todo'))); // {"items":["milk"]}
 * await again.close();
 * ```
 */
export async function openSpace(given: BrowserOptions = {}): Promise<Space> {
  if (typeof given === 'string')
    throw new TypeError('openSpace() takes an object, such as { link } or { name }');
  const options = { ...given };
  const { instance, signal } = options;
  signal?.throwIfAborted();
  checkOptions(options, ['instance']);
  // A bad link must not close the instance that is open.
  if (options.link !== undefined) invitationOf(options.link);
  checkSecureContext();
  return openInstance(instance, () => testHook()?.openSpace(options, openHere) ?? openHere(options));
}

function openHere(options: SpaceOptions): Promise<Space> {
  const { signaling = [] } = options;
  const open = (link: string | undefined): Promise<Space> => {
    const invitation = link === undefined ? undefined : invitationOf(link);
    return Space.open(runtime => openInPage(invitation, signaling, runtime), { ...options, link }, directory);
  };
  return openByName({ directory, open, delete: link => deleteSpace({ link }) }, options);
}

/** The spaces of which this browser has a copy for this site, the last opened first. */
export function listSpaces(): Promise<StoredSpaceLink[]> {
  return listInPage().catch(failedDisk);
}

/**
 * Deletes this browser's copy of a space, with edits that nobody else has. Other members keep theirs, and the
 * link opens the space again. Rejects with an `OpenFailure` whose reason is `busy` while any tab has it open.
 */
export async function deleteSpace(options: { readonly link: string }): Promise<void> {
  checkKnown('deleteSpace()', options, ['link']);
  checkType('link', options.link, 'string');
  const spaceId = spaceIdOfLink(options.link);
  await (await import('./tab/delete-in-page.ts')).deleteInPage(spaceId);
}

/**
 * The library `peerloom/space` in a browser; begin with docs/library.md. Code in this repository
 * imports the defining modules.
 */
import { checkType } from '../base/arguments.ts';
import { invitationOf } from './link.ts';
import { checkOptions, type SpaceOptions } from './options.ts';
import { Space } from './space.ts';
import { openInstance } from './tab/instances.ts';
import { openInPage } from './tab/open-in-page.ts';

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
 * Opens the space of `options.link`, or creates one, and stores its copy in IndexedDB. It resolves
 * without waiting for others' changes; `whenSynced` does that. Rejects with `OpenFailure`, or with the
 * signal's reason.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 *
 * // To meet others, pass `signaling: ['wss://…/signal']`, and give them `space.link`.
 * const space = await openSpace();
 * space.document('todo').list('items').push('milk');
 * await space.close();
 *
 * const again = await openSpace({ link: space.link });
 * console.log(JSON.stringify(again.document('todo'))); // {"items":["milk"]}
 * await again.close();
 * ```
 */
export async function openSpace(given: BrowserOptions = {}): Promise<Space> {
  const options = { ...given };
  const { link, signaling = [], instance, signal } = options;
  signal?.throwIfAborted();
  checkOptions(options, ['instance']);
  const invitation = link === undefined ? undefined : invitationOf(link);
  return openInstance(instance, () =>
    Space.open(runtime => openInPage(invitation, signaling, runtime), options),
  );
}

/**
 * Deletes this browser's copy of a space, with edits that nobody else has. Other members keep theirs, and the
 * link opens the space again. Rejects with an `OpenFailure` whose reason is `busy` while any tab has it open.
 */
export async function deleteSpace({ link }: { readonly link: string }): Promise<void> {
  checkType('link', link, 'string');
  const invitation = invitationOf(link);
  await (await import('./tab/delete-in-page.ts')).deleteInPage(invitation);
}

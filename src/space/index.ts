/**
 * The library `peerloom/space` in a browser; begin with docs/library.md. Code in this repository
 * imports the defining modules.
 */
import { invitationOf } from './link.ts';
import { checkOptions, type SpaceOptions } from './options.ts';
import { Space } from './space.ts';
import { openInPage } from './tab/open-in-page.ts';

export * from './exports.ts';
export type { SpaceOptions as OpenOptions };

/** Rejects with `OpenFailure`, or with the signal's reason. */
export async function openSpace(options: SpaceOptions = {}): Promise<Space> {
  const { link, signaling = [], signal } = options;
  signal?.throwIfAborted();
  checkOptions(options);
  const invitation = link === undefined ? undefined : invitationOf(link);
  return Space.open(runtime => openInPage(invitation, signaling, runtime), { ...options });
}

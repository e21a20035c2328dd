/**
 * What a folder or browser remembers of each space beside its log, so that no data depends on a link that the
 * program forgot to save.
 */
import type { SpaceId } from '../base/ids.ts';
import { spaceIdOfLink } from './link.ts';
import { OpenFailure } from './open-failure.ts';
import type { SpaceOptions } from './options.ts';
import type { Space } from './space.ts';

/** A space that a folder or browser has a copy of. */
export interface StoredSpaceLink {
  /** Its `space.link` when it was last open here, or an earlier one if the program has not read that since a key change.
   * `openSpace` and `deleteSpace` take it. */
  readonly link: string;
}

/**
 * Pinned: stored by field name.
 * @internal
 */
export interface DirectoryEntry {
  readonly link?: string;
  /** What `presence.set` last gave as the name. */
  readonly ownName?: string;
}

/** @internal */
export interface Entries {
  read(spaceId: SpaceId): Promise<DirectoryEntry>;
  /** Resolves once it is stored. Calls take effect in their order. */
  update(spaceId: SpaceId, fields: DirectoryEntry): Promise<void>;
}

/** @internal */
export interface Directory extends Entries {
  /** Undefined if no space has this name. */
  spaceNamed(name: string): Promise<SpaceId | undefined>;
  /** Atomic: gives the space this name, unless another has it. Resolves with the one that has it now. */
  claimName(name: string, spaceId: SpaceId): Promise<SpaceId>;
}

/** @internal */
export interface SpaceHost {
  readonly directory: Directory;
  open(link: string | undefined): Promise<Space>;
  delete(link: string): Promise<void>;
}

/**
 * Opens the space that the options mean.
 * @internal
 */
export async function openByName(host: SpaceHost, { name, link }: SpaceOptions): Promise<Space> {
  if (name === undefined) return host.open(link);
  const { directory } = host;
  const named = await directory.spaceNamed(name).catch(failedDisk);
  if (named !== undefined && link !== undefined && named !== spaceIdOfLink(link))
    throw new OpenFailure(
      'link',
      undefined,
      `the name ${JSON.stringify(name)} belongs to another space than this link; pass only one of them, or another name`,
    );
  if (named !== undefined) {
    const known = link ?? (await directory.read(named).catch(failedDisk)).link;
    if (known === undefined)
      throw new OpenFailure(
        'disk',
        undefined,
        `the stored link of ${JSON.stringify(name)} is lost; pass it too`,
      );
    return host.open(known);
  }
  const space = await host.open(link);
  const { spaceId } = space.runtime;
  const owner = await directory.claimName(name, spaceId).catch(async (cause: unknown) => {
    await space.close();
    return failedDisk(cause);
  });
  if (owner === spaceId) return space;
  // Another tab or process was first. Nobody has seen this space yet.
  await space.close();
  if (link === undefined) await host.delete(space.link);
  return openByName(host, { name, link });
}

/** @internal */
export function failedDisk(cause: unknown): never {
  throw cause instanceof OpenFailure ? cause : new OpenFailure('disk', cause);
}

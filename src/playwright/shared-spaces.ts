/**
 * Which space a page gets in place of the one that it asks for. The first that each peer opens is the test's first
 * space, a second one its second, and so on. Whoever asks first makes it.
 */
import { spaceIdOfLink } from '../space/link.ts';
import type { SpaceRequest } from './in-page.ts';

export class SharedSpaces {
  /** Each resolves with its link, or with undefined if its founder has failed. */
  readonly #spaces: (PromiseWithResolvers<string | undefined> | undefined)[] = [];
  readonly #indexOfSpace = new Map<string, number>();
  /** By peer, the keys of its spaces in order. */
  readonly #keys = new Map<number, string[]>();

  /** Undefined: the peer makes the space, and must call `founded`. */
  async linkFor(peer: number, { link, key }: SpaceRequest): Promise<string | undefined> {
    const keys = this.#keysOf(peer);
    const known = link === undefined ? undefined : this.#indexOfSpace.get(spaceIdOfLink(link));
    // The app has got this link from the space itself. It may be a reading link, or have a new key.
    if (known !== undefined) {
      keys[known] ??= key;
      return link;
    }
    if (!keys.includes(key)) keys.push(key);
    const index = keys.indexOf(key);
    for (let space = this.#spaces[index]; space !== undefined; space = this.#spaces[index]) {
      const shared = await space.promise;
      if (shared !== undefined) return shared;
    }
    this.#spaces[index] = Promise.withResolvers();
    return undefined;
  }

  founded(peer: number, { link, key }: SpaceRequest): void {
    const index = this.#keysOf(peer).indexOf(key);
    const space = this.#spaces[index];
    if (link === undefined) this.#spaces[index] = undefined;
    else this.#indexOfSpace.set(spaceIdOfLink(link), index);
    space?.resolve(link);
  }

  #keysOf(peer: number): string[] {
    return this.#keys.getOrInsert(peer, []);
  }
}

/** Shrinks a picture file, stores it in the space, and reports any problem. */
import { assertNever } from '../../base/assert.ts';
import { truncate } from '../../base/shorten.ts';
import type { ImageStore } from './image-store.ts';
import { shrink, type Shrunk } from './shrink.ts';
import { strings } from './strings.ts';

export interface PictureTaker {
  readonly imageStore: ImageStore;
  /** Tells the person why a picture was not accepted. */
  readonly report: (message: string) => void;
}

/** The addresses of its parts, from the top; undefined: it was not accepted, or `attach` was called. */
export async function storePicture(
  file: Blob,
  name: string,
  { imageStore, report: say }: PictureTaker,
  attach?: () => void,
): Promise<readonly string[] | undefined> {
  const shrunk = await shrink(file);
  // A large GIF keeps moving as a file, which a page shows in place.
  const isTooLarge = shrunk.ok
    ? shrunk.isStilled && file.type === 'image/gif'
    : shrunk.reason === 'too-large';
  if (isTooLarge && attach !== undefined) {
    attach();
    return undefined;
  }
  const problem = problemOf(name, file.type, shrunk);
  if (problem !== undefined) say(problem);
  return shrunk.ok ? shrunk.parts.map(part => imageStore.put(part)) : undefined;
}

/** What the person who added it should know. */
function problemOf(name: string, type: string, shrunk: Shrunk): string | undefined {
  const it = name || strings.unnamed;
  if (shrunk.ok) return shrunk.isStilled ? strings.stilled(it) : undefined;
  switch (shrunk.reason) {
    case 'unreadable':
      return /^image\/hei[cf]/.test(type) || /\.hei[cf]$/i.test(name)
        ? strings.heic(it)
        : strings.unreadable(it);
    case 'blocked':
      return strings.blocked(it);
    case 'too-large':
      return strings.tooLarge(it);
    default:
      return assertNever(shrunk.reason);
  }
}

/** Its alt text: the file's name, if that is meaningful. */
export function altTextOf(name: string): string {
  const stem = name
    .replace(/\.[a-z0-9]{1,5}$/i, '')
    .replace(/[^\p{L}\p{M}\p{N}\p{Join_Control} ._-]+/gu, ' ')
    .trim();
  return /^(image|img[_-]?\d*|unnamed|screenshot)?$/i.test(stem) ? strings.description : truncate(stem, 80);
}

/** A picture in Markdown, one line for each of its parts. */
export const linesOf = (description: string, addresses: readonly string[]): string =>
  addresses
    .map((address, n, { length }) => {
      const label = length === 1 ? description : strings.part(description, n + 1, length);
      return `![${label}](${address})`;
    })
    .join('\n');

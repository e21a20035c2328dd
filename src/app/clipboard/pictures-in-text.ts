/**
 * Extracts pictures that pasted Markdown embeds as `data:` URLs, as Google Docs and HackMD do. On a page they
 * would be walls of base64, so each is stored as a picture of the space.
 */
import { pictureInUrl } from '../images/data-url.ts';
import { pictureAddress } from './clip.ts';
import { linesOf, storePicture, altTextOf, type PictureTaker } from '../images/store-picture.ts';

export async function withPictures(text: string, taker: PictureTaker): Promise<string> {
  const taken = new Map<string, readonly string[] | undefined>();
  for (const [source] of text.matchAll(pictureAddress)) {
    if (taken.has(source)) continue;
    const picture = pictureInUrl(source);
    taken.set(source, picture && (await storePicture(picture, '', taker)));
  }
  /** By the label that the text gives them at its end. */
  const labelled = new Map<string, readonly string[]>();
  const inline = text.replace(
    /^ {0,3}\[([^\]\n]+)\]:[ \t]*<?(data:image\/[^\s>]+)>?[ \t]*\n?/gim,
    (all, label: string, source: string) => {
      const addresses = taken.get(source);
      if (addresses === undefined) return all;
      labelled.set(label.toLowerCase(), addresses);
      return '';
    },
  );
  return inline
    .replace(
      /!\[([^\]\n]*)\](?:\(<?(data:image\/[^\s)>]+)>?[^)\n]*\)|\[([^\]\n]*)\])/g,
      (all, altText: string, source: string | undefined, label: string | undefined) => {
        const addresses =
          source === undefined
            ? labelled.get((label === undefined || label === '' ? altText : label).toLowerCase())
            : taken.get(source);
        return addresses === undefined ? all : linesOf(altTextOf(altText), addresses);
      },
    )
    .trimEnd();
}

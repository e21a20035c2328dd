/**
 * Converts formatted clipboard content to Markdown. The entry of a chunk that loads at the first such paste.
 */
import { literalText } from '../../workspace/text/stored-text.ts';
import { cleanText } from '../documents/markdown-files.ts';
import { pictureInUrl } from '../images/data-url.ts';
import { storePicture, altTextOf, type PictureTaker } from '../images/store-picture.ts';
import { isBeside } from '../documents/file-names.ts';
import { tableOf } from './cells.ts';
import { holdsPictures, saysMoreThanText, type Clip } from './clip.ts';
import { codeOf, isCode } from './editor-code.ts';
import { markdownFromHtml, type FromHtml, type NamedPicture } from '../documents/html/html-to-markdown.ts';
import { withPictures } from './pictures-in-text.ts';
import { picturesInRtf } from './rtf-pictures.ts';
import { strings } from './strings.ts';

/** Undefined: the plain text may be Markdown. */
export async function formatted(clip: Clip, taker: PictureTaker): Promise<string | undefined> {
  if (holdsPictures(clip.text)) return withPictures(clip.text, taker);
  if (clip.html === '') return tableOf(clip.text);
  if (isCode(clip)) return codeOf(clip);
  const local = localPictures(clip);
  const take = async ({ source, altText }: NamedPicture): Promise<readonly string[] | undefined> => {
    const picture = pictureInUrl(source) ?? (isLocal.test(source) ? local.shift() : undefined);
    return picture && storePicture(picture, altTextOf(altText), taker);
  };
  const { markdown, isPlain, linked, missing } = await markdownFromHtml(clip.html, take);
  const remarks = [linked > 0 && strings.linked(linked), missing > 0 && strings.missing(missing)];
  const message = remarks.filter(remark => remark !== false).join(' ');
  if (message !== '') taker.report(message);
  const hasText = clip.text.trim() !== '';
  return hasText && ((isPlain && !saysMoreThanText(clip)) || markdown === '')
    ? literalText(cleanText(clip.text))
    : markdown;
}

export type FromFile = Omit<FromHtml, 'isPlain'>;

/** Pictures in the file, and links and pictures that name files beside it, keep their addresses. */
export function markdownOfFile(html: string): Promise<FromFile> {
  const take = ({ source }: NamedPicture): Promise<readonly string[] | undefined> =>
    Promise.resolve(source.startsWith('data:') || isBeside(source) ? [source] : undefined);
  return markdownFromHtml(html, take, isBeside);
}

/** Only the program that was copied from can read these. */
const isLocal = /^(?:file|cid|blob):/i;

/** The pictures that the HTML names and the clipboard holds beside it, in their order. */
function localPictures({ html, rtf, pictures }: Clip): Blob[] {
  const count = html.match(/<img\b[^>]*\ssrc\s*=\s*["']?(?:file|cid|blob):/gi)?.length ?? 0;
  if (count === 0) return [];
  // If the counts differ, the pictures cannot be matched up.
  return [picturesInRtf(rtf), [...pictures]].find(({ length }) => length === count) ?? [];
}

/** The pictures that HTML from another space holds, as that space stores them. */
export async function picturesIn(html: string): Promise<Uint8Array<ArrayBuffer>[]> {
  const sources = [...html.matchAll(/\ssrc="(data:image[^"]+)"/g)].map(([, source = '']) => source);
  const pictures = sources.flatMap(source => pictureInUrl(source) ?? []);
  return Promise.all(pictures.map(async picture => new Uint8Array(await picture.arrayBuffer())));
}

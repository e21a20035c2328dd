/**
 * Imports an `.html` file, as Google Docs, Word and Notion export it. It is read as pasted HTML is, and only
 * the main thread can do that: a Worker has no parser. So the Worker takes out what is large, the pictures,
 * and asks the main thread for the Markdown of the rest.
 */
import { pictureAddress } from '../clipboard/clip.ts';
import type { FromFile } from '../clipboard/formatted.ts';
import { Refusal } from './member.ts';

/** Undefined: the reader could not make sense of it. */
export type ReadHtml = (html: string) => Promise<FromFile | undefined>;

/** Without its pictures. Word writes some ten characters of marks for one of text. */
const htmlUnitsMax = 16 * 1024 * 1024;

export async function readWebPage(html: string, read: ReadHtml): Promise<FromFile> {
  const pictures: string[] = [];
  const short = html
    // Word and LibreOffice break them into lines.
    .replace(/;base64,[\w+/=\s]+(?=["'])/g, data => data.replace(/\s+/g, ''))
    .replace(pictureAddress, address => {
      // The quote that ends the value may be taken for a part of it.
      const [data = '', after = ''] = address.split(/(?='$)/);
      return `data:image/aside,${String(pictures.push(data) - 1)}-${after}`;
    });
  if (short.length > htmlUnitsMax) throw new Refusal('too-long');
  const page = await read(short);
  if (page === undefined) throw new Refusal('web-page');
  const markdown = page.markdown.replace(
    /data:image\/aside,(\d+)-/g,
    (all, n: string) => pictures[Number(n)] ?? all,
  );
  return { ...page, markdown: markdown && `${markdown}\n` };
}

/** The encoding that the file names in its head, if the browser knows it. */
export function namedEncoding(bytes: Uint8Array): string | undefined {
  const head = new TextDecoder('windows-1252').decode(bytes.subarray(0, 4096));
  const [, name] = /<meta[^>]*charset\s*=\s*["']?([\w-]+)/i.exec(head) ?? [];
  try {
    const encoding = name === undefined ? undefined : new TextDecoder(name).encoding;
    // A head that could be read byte by byte is not in UTF-16, whatever it says.
    return encoding?.startsWith('utf-') === true ? undefined : encoding;
  } catch {
    return undefined;
  }
}

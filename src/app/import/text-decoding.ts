/**
 * Decodes a text file that does not declare its encoding.
 *
 * UTF-8 can hardly be mistaken for anything else, and neither can UTF-16. All other encodings give some text
 * for any bytes: read as Western European, a Polish or a Russian letter becomes another letter, and nobody
 * notices before the file is gone. So Windows-1252 is only assumed if the result looks like one of its
 * languages. Otherwise the person sees a line of the text in each encoding that is possible, and chooses.
 */
import { cleanText } from '../documents/markdown-files.ts';
import type { Reading } from '../documents/incoming.ts';

export type Decoded =
  /** `isDamaged`: a few letters were broken, and are replaced. */
  | { readonly type: 'text'; readonly text: string; readonly isDamaged: boolean }
  | { readonly type: 'binary' }
  | { readonly type: 'unsure'; readonly readings: readonly Reading[] };

/**
 * In the order in which they are offered if they look equally likely. Western European comes last:
 * text that looks like it is not asked for.
 */
const encodings = [
  'windows-1251',
  'shift_jis',
  'gb18030',
  'big5',
  'euc-kr',
  'windows-1250',
  'windows-1253',
  'windows-1254',
  'windows-1255',
  'windows-1256',
  'macintosh',
  'windows-1257',
  'ibm866',
  'koi8-r',
  'windows-1252',
] as const;

const readingsMax = 5;
const sampleUnits = 80;
/** This much of a file is enough to detect its encoding. */
const sampleBytes = 64 * 1024;

/** The letters beyond ASCII of languages that are written in Windows-1252. */
const alphabets = [
  'àâæçéèêëîïôœùûüÿ',
  'äöüßéèàç',
  'áéíóúüñçèà',
  'áàâãçéêíóôõúü',
  'àèéìíîòóùú',
  'àçèéíïòóúü',
  'æøåéèêóòôâäöü',
  'åäöéàüšž',
  'áðéíóúýþæö',
  'éëïóöüèáíúêâûàç',
].map(letters => new Set(`${letters}ªºµ`));

const plain = (text: string, isDamaged = false): Decoded => ({
  type: 'text',
  text: cleanText(text),
  isDamaged,
});

/**
 * `encoding`: what the person chose for it, or for a file that came with it. `named`: what the file
 * says of itself.
 */
export function decodeText(bytes: Uint8Array, encoding?: string, named?: string): Decoded {
  const [a, b, c] = bytes;
  if (a === 0xff && b === 0xfe) return utf16(bytes, 'utf-16le');
  if (a === 0xfe && b === 0xff) return utf16(bytes, 'utf-16be');
  const start = bytes.subarray(0, sampleBytes);
  if (start.includes(0)) {
    const order = utf16Order(start);
    return order === undefined ? { type: 'binary' } : utf16(bytes, order);
  }
  if (isBinary(start)) return { type: 'binary' };
  const utf8 = decoded(bytes, 'utf-8');
  if (utf8 !== undefined) return plain(utf8);
  const asNamed = named === undefined ? undefined : decoded(bytes, named);
  if (asNamed !== undefined) return plain(asNamed);
  const repaired = new TextDecoder().decode(bytes);
  if ((a === 0xef && b === 0xbb && c === 0xbf) || isMostlyWhole(repaired)) return plain(repaired, true);
  const western = decoded(bytes, 'windows-1252');
  if (western !== undefined && isWestern(western)) return plain(western);
  const chosen = encoding === undefined ? undefined : decoded(bytes, encoding);
  return chosen === undefined ? { type: 'unsure', readings: readingsOf(bytes) } : plain(chosen);
}

function utf16(bytes: Uint8Array, encoding: 'utf-16le' | 'utf-16be'): Decoded {
  const text = new TextDecoder(encoding).decode(bytes);
  return isBinary(text.slice(0, sampleBytes)) ? { type: 'binary' } : plain(text, text.includes('\ufffd'));
}

/** Without a byte order mark: every other byte of European text is zero. */
function utf16Order(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  let [even, odd] = [0, 0];
  bytes.forEach((byte, at) => {
    if (byte !== 0) return;
    if (at % 2 === 0) even++;
    else odd++;
  });
  const many = bytes.length / 5;
  if (odd > many && even < odd / 20) return 'utf-16le';
  return even > many && odd < even / 20 ? 'utf-16be' : undefined;
}

/** Undefined: the bytes are not in this encoding. */
function decoded(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // What Windows-1252 leaves open becomes a control character, which no text has.
    return /[\x80-\x9f]/.test(text) && encoding !== 'utf-8' ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Text has tabs, line ends and form feeds, and the odd stray character; anything else has more. */
function isBinary(content: Uint8Array | string): boolean {
  let strange = 0;
  for (let at = 0; at < content.length; at++) {
    const code = typeof content === 'string' ? content.charCodeAt(at) : (content[at] ?? 0);
    if (code < 9 || (code > 13 && code < 32 && code !== 26 && code !== 27)) strange++;
  }
  return strange > content.length / 500;
}

/** UTF-8 in which a few bytes are broken: other encodings do not give whole letters by chance. */
function isMostlyWhole(text: string): boolean {
  const broken = text.match(/\ufffd/g)?.length ?? 0;
  const whole = text.match(/[^\0-\x7f\ufffd]/gu)?.length ?? 0;
  return whole > 3 * broken;
}

/** A mark within a word, or a capital that follows a small letter: two signs of a wrong reading. */
const oddPairs =
  /\p{L}[^\p{L}\p{M}\p{N}\0-\x7f’‘·\u00ad–—…]\p{L}|\p{Ll}(?=[^\0-\x7f])\p{Lu}|\p{L}[‚„¸¨¬¿¡]|[\p{Script=Latin}](?=[^\0-\x7f])[\p{Script=Cyrillic}\p{Script=Greek}\p{Script=Hebrew}\p{Script=Arabic}]/gu;

function isWestern(text: string): boolean {
  const start = text.slice(0, sampleBytes);
  const letters = start.toLowerCase().match(/[^\0-\x7f\P{L}]/gu) ?? [];
  const all = start.match(/\p{L}/gu)?.length ?? 0;
  if (letters.length > 8 && letters.length > 0.35 * all) return false;
  if ((start.match(oddPairs)?.length ?? 0) > letters.length / 50) return false;
  const foreign = alphabets.map(alphabet => letters.filter(letter => !alphabet.has(letter)).length);
  return Math.min(...foreign) <= letters.length / 20;
}

/** `first`: encodings to offer before others that look equally likely. */
export function readingsOf(bytes: Uint8Array, first: readonly string[] = []): readonly Reading[] {
  const samples = new Set<string>();
  const likely = [...first, ...encodings].flatMap(encoding => {
    const text = decoded(bytes, encoding);
    if (text === undefined) return [];
    const sample = tellingLine(text);
    if (samples.has(sample)) return [];
    samples.add(sample);
    return [{ encoding, sample, oddity: oddityOf(text.slice(0, sampleBytes)) }];
  });
  return likely
    .sort((a, b) => a.oddity - b.oddity)
    .slice(0, readingsMax)
    .map(({ encoding, sample }) => ({ encoding, sample }));
}

/** Marks and rare characters among its letters, for each of them. */
function oddityOf(text: string): number {
  const foreign = text.match(/[^\0-\x7f]/gu)?.length ?? 0;
  const odd = text.match(oddPairs)?.length ?? 0;
  const marks =
    text.match(/[^\0-\x7f\p{L}\p{M}’‘“”–—…«»„、。，！？「」]|[\uff61-\uff9f\ue000-\uf8ff]/gu)?.length ?? 0;
  return foreign === 0 ? 0 : Math.round((10 * (odd + marks)) / foreign);
}

/** The line with the most letters that depend on the encoding. */
function tellingLine(text: string): string {
  let best = '';
  let most = 0;
  for (const line of text.slice(0, sampleBytes).split(/[\r\n]+/)) {
    const first = line.search(/[^\0-\x7f]/);
    if (first === -1) continue;
    const part = line.slice(Math.max(0, first - sampleUnits / 2)).slice(0, sampleUnits);
    const count = part.match(/[^\0-\x7f]/gu)?.length ?? 0;
    if (count > most) [best, most] = [part.trim(), count];
  }
  return best;
}

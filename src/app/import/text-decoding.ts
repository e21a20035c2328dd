/**
 * Decodes a text file that need not declare its encoding. `chardet` guesses it. Most encodings give some text for any
 * bytes, and nobody notices a wrong letter before the file is gone. So unless the guess is Unicode or Western European, the person sees a line
 * of the text in each possible encoding, and chooses.
 */
import { analyse } from 'chardet';
import { shorten } from '../../base/shorten.ts';
import { cleanText } from '../documents/markdown-files.ts';
import type { Reading } from '../documents/incoming.ts';

export type Decoded =
  /** `isDamaged`: a few letters were broken, and are replaced. */
  | { readonly type: 'text'; readonly text: string; readonly isDamaged: boolean }
  | { readonly type: 'binary' }
  | { readonly type: 'unsure'; readonly readings: readonly Reading[] };

/** What `chardet` and `TextDecoder` both know, and the code pages of old Macs and of Russian zip files. */
const offered =
  `windows-1252 windows-1251 windows-1250 iso-8859-2 windows-1253 iso-8859-7 windows-1254 windows-1255
  windows-1256 windows-1257 windows-874 shift_jis euc-jp gb18030 big5 euc-kr koi8-r macintosh ibm866`.split(
    /\s+/,
  );
const western = 'windows-1252';
/** What `chardet` gives, of 100, if the bytes are merely possible in an encoding. */
const confidenceMin = 10;
const sampleBytes = 64 * 1024;

/** `chosen`: by the person, for this file or one that came with it. `named`: by the file. */
export function decodeText(bytes: Uint8Array, chosen?: string, named?: string): Decoded {
  const encoding = strictly(bytes, 'utf-8') === undefined ? (named ?? clearGuess(bytes) ?? chosen) : 'utf-8';
  const text = new TextDecoder(encoding).decode(bytes);
  if (isBinary(text.slice(0, sampleBytes))) return { type: 'binary' };
  if (encoding === undefined) return { type: 'unsure', readings: readingsOf(bytes) };
  return { type: 'text', text: cleanText(text), isDamaged: strictly(bytes, encoding) === undefined };
}

/** Undefined: the bytes are not in this encoding. */
function strictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Text has tabs, line ends, form feeds and colour codes, and the odd stray character; anything else has more. */
function isBinary(text: string): boolean {
  const controls = text.match(/[^\P{Cc}\t-\r]/gu)?.filter(one => one < '\x1a') ?? [];
  return text.includes('\0') || controls.length > text.length / 500;
}

/** Where `TextDecoder` has a superset of what `chardet` names. */
const supersets: Readonly<Record<string, string>> = {
  'ISO-8859-1': 'windows-1252',
  'ISO-8859-8': 'windows-1255',
  'ISO-8859-9': 'windows-1254',
};

/** The most likely first, by their names in `TextDecoder`. */
const guessesOf = (bytes: Uint8Array): string[] =>
  analyse(bytes.subarray(0, sampleBytes))
    .filter(({ name, confidence }) => name !== 'ASCII' && confidence > confidenceMin)
    // A single zero byte makes UTF-16 possible.
    .filter(({ name, confidence }) => !name.startsWith('UTF-16') || confidence === 100)
    .map(({ name }) => supersets[name] ?? name.toLowerCase());

/** How other alphabets look in Windows-1252. `chardet` overlooks a few such names among English words. */
const garbled = /[ðýþ]|[À-ÿ]{3}|\p{L}[^\0-\x7f\p{L}’‘·\u00a0\u00ad–—…]\p{L}|\p{Ll}[^\0-\x7f\P{Lu}]/u;

/** Undefined unless it is Unicode or Western European. */
function clearGuess(bytes: Uint8Array): string | undefined {
  const [best = western] = guessesOf(bytes);
  if (/^utf-(?:8|16)/.test(best)) return best;
  const text = new TextDecoder(western).decode(bytes);
  return (strictly(bytes, best) ?? text) === text && !garbled.test(text) ? western : undefined;
}

/** One line of the text for each way in which it can be read. `first`: encodings to offer before the guesses. */
export function readingsOf(bytes: Uint8Array, first: readonly string[] = []): readonly Reading[] {
  const guesses = guessesOf(bytes).filter(guess => offered.includes(guess));
  const bySample = new Map<string, Reading>();
  for (const encoding of new Set([...first, ...guesses, ...offered])) {
    const sample = tellingLine(strictly(bytes, encoding) ?? '');
    if (sample !== '' && !bySample.has(sample)) bySample.set(sample, { encoding, sample });
  }
  return [...bySample.values()];
}

/** The part of a line with the most letters that depend on the encoding. */
function tellingLine(text: string): string {
  const parts = text.slice(0, sampleBytes).match(/[ -~]{0,40}[^\0-\x7f].{0,60}/gu) ?? [];
  const countOf = (part: string): number => part.replace(/[\0-\x7f]/g, '').length;
  return shorten(parts.reduce((best, part) => (countOf(part) > countOf(best) ? part : best), '').trim(), 80);
}

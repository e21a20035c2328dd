/**
 * The one rule by which typed text matches written text: in search, Find, suggestions and filters
 * (src/app/search/SPEC.md). Both sides are folded, and then compared as they are.
 */

/** Letters that Unicode does not decompose, and signs that keyboards type in another form. */
const spelledOut: Readonly<Record<string, string>> = {
  ß: 'ss',
  œ: 'oe',
  æ: 'ae',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ı: 'i',
  ς: 'σ',
  '’': "'",
  '‘': "'",
  ʼ: "'",
};
/** Only the marks that are accents. In Indic scripts, Thai and kana a mark makes another letter. */
const accents = /[\u0300-\u036f\u0591-\u05c7\u064b-\u0652\ufe0f]/g;
const special = new RegExp(`[${Object.keys(spelledOut).join('')}]`, 'gi');

/** Without accents, and with ß, œ and the like spelled out. Capitals stay. */
export function foldAccents(text: string): string {
  if (/^[ -~]*$/.test(text)) return text;
  return text
    .normalize('NFKD')
    .replace(accents, '')
    .replace(
      special,
      letter => spelledOut[letter] ?? spelledOut[letter.toLowerCase()]?.toUpperCase() ?? letter,
    );
}

/** Text as it is compared: `Œuvre` and `oeuvre` fold to the same. */
export const fold = (text: string): string => foldAccents(foldAccents(text).toLowerCase());

/** A word. An apostrophe ends one. In scripts that write no spaces, each letter is a word. */
export const wordPattern =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]\p{M}*|[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu;

export const foldedWords = (text: string): string[] => fold(text).match(wordPattern) ?? [];

/** For filters: each typed word occurs somewhere in `text`, in any order. */
export function containsWords(text: string, typed: string): boolean {
  const folded = fold(text);
  return fold(typed)
    .split(/[\s']+/)
    .every(word => folded.includes(word));
}

/** For suggestions: `typed` occurs at the beginning of a word of `text`. A space after it is part of it. */
export function beginsWord(text: string, typed: string): boolean {
  const spaced = (one: string): string => ` ${fold(one).replace(/['-]/g, ' ')}`;
  return spaced(text).includes(spaced(typed));
}

/**
 * What is a formula, for typing, pasting and reading. As in Pandoc, a single `$` opens only before text and closes
 * only after text, and neither stands inside a word, so "$5 and $10" is no formula.
 */

/** These scripts put no space between words. */
export const unspaced = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Hangul}\p{sc=Thai}]/u;
const letter = String.raw`(?:(?!${unspaced.source})[\p{L}\p{N}])`;
/** The signs are themselves the subject, as in `($)`. */
const notQuoted = String.raw`(?!(?<=\p{Ps}\$*)\$+\p{Pe}|(?<=["'„“‘«]\$*)\$+["'“”’»])`;
/** `\text{if $n$ is odd}` */
const words = String.raw`\\(?:text[a-z]*|[mh]box|tag)\s*\{[^{}$]*(?:\$[^$\n]+\$[^{}$]*)+\}`;

/** Below a line of `$$`, only `$$` closes. */
const display = String.raw`\$\$(?:[ \r]*\n(?:\\[^]|[^\\$]|\$(?!\$)){1,16000}|(?:${words}|\\[^]|[^\\$]){1,4000})\$\$(?!\$(?:[\s.,;)]|$))`;
const inline = String.raw`(?<!${letter}|\$)\$(?!\s|\)[\s,.])(?:${words}|\\.|[^\\$\x60\n]){1,1000}(?<!\s|\s[("“])${notQuoted}\$(?!${letter}|\$)`;
/** `$PATH:$(pwd)`, `${a}${b}` */
const shell = String.raw`\$(?:\w+|\{\w+\}|\([\w -]{2,}\))(?:(?<=[A-Z_]{2}|[)}])|[^\s$\\]*[:/;=-])\$[({]\w`;
const formula = new RegExp(`${notQuoted}(?:${display}|(?!${shell})${inline})`, 'uy');

/** The length of the formula that begins at `at`, with its signs. */
export function formulaAt(text: string, at: number): number | undefined {
  formula.lastIndex = at;
  return formula.exec(text)?.[0].length;
}

/** `$$` may be closed on another line. */
export const mayHaveFormula = (text: string): boolean =>
  [...text.matchAll(/\$\$?/g)].some(
    ({ 0: sign, index }) => sign === '$$' || formulaAt(text, index) !== undefined,
  );

/** The text ends behind a `$` that may begin a formula, and is not closed yet. A price is followed by a word. */
export const openFormula = new RegExp(
  String.raw`(?<!${letter}|[\\$])${notQuoted}(?:\$\$|\$(?![\s.,;:!?)]|\d\S*\s+${letter}{2}))[^$]*$`,
  'u',
);

const touches = new RegExp(String.raw`^(?:${letter}|\$)$`, 'u');

/** A formula between these two characters. An empty comment keeps a word from touching it. */
export function formulaBetween(before: string, written: string, after: string): string {
  const gap = (sign: string): string => (touches.test(sign) && !written.startsWith('$$') ? '<!---->' : '');
  return gap(before) + written + gap(after);
}

/** In a table's cell a bar is stored with a backslash, and TeX's `\|` with three. */
export const formulaForCell = (written: string): string =>
  written.replace(/\\?\|/g, bar => (bar === '|' ? '\\|' : '\\\\\\|'));
export const formulaOfCell = (stored: string): string =>
  stored.replace(/(\\\\)?\\\|/g, bar => (bar === '\\|' ? '|' : '\\|'));

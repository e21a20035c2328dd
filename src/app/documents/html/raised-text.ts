/** Superscripts and subscripts as text, which Markdown has no syntax for. */

const plain = '0123456789+-−=()n';
const scripts = {
  super: { letters: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿ', sign: '^' },
  sub: { letters: '₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₙ', sign: '_' },
} as const;

export type Script = keyof typeof scripts;

export const signOf = (script: Script): string => scripts[script].sign;

/** These read the same on the line: 1st, a footnote's [1], and signs. */
export const readsOnTheLine = (text: string): boolean =>
  /^(?:st|nd|rd|th|er?|re|ème|\[.*\]|[^\p{L}\p{N}+−-]*|[\p{No}\p{Lm}]+)$/u.test(text.trim());

/** `⁶`, `₂`, or `^(ix)`. */
export function inScript(written: string, script: Script): string {
  const { letters, sign } = scripts[script];
  const [, before = '', text = '', after = ''] = /^(\s?)\s*(.*\S)?(\s*)$/su.exec(written) ?? [];
  if (text === '') return written;
  const mapped = text.replace(/[-+−=()n\d]/g, letter => letters.charAt(plain.indexOf(letter)));
  return (
    before + (/^[-+−=()n\d]+$/.test(text) ? mapped : sign + (text.length > 1 ? `(${text})` : text)) + after
  );
}

/** Escapes plain text for Markdown: adds backslashes wherever a character would be read as syntax. */
import { formulaAt } from './formula-rule.ts';

const signs = /[\\`*~[\]<|]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)/gu;

/** For text inside a line, a link or a cell. */
export function escapeInline(text: string): string {
  const escaped = text.replace(signs, '\\$&');
  const hasFormula = [...escaped.matchAll(/\$\$?/g)].some(
    ({ 0: sign, index }) => sign === '$$' || formulaAt(escaped, index) !== undefined,
  );
  return hasFormula ? escaped.replace(/\$/g, '\\$&') : escaped;
}

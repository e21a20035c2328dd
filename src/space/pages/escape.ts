/** Escapes plain text for Markdown: adds backslashes wherever a character would be read as syntax. */
import { mayHaveFormula } from './formula-rule.ts';

const signs = /[\\`*~[\]<|]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)/gu;

/** For text inside a line, a link or a cell. */
export function escapeInline(text: string): string {
  const escaped = text.replace(signs, '\\$&');
  return mayHaveFormula(escaped) ? escaped.replace(/\$/g, '\\$&') : escaped;
}

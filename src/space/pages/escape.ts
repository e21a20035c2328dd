/** Escapes plain text for Markdown: adds backslashes wherever a character would be read as syntax. */

const signs = /[\\`*~[\]<|]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)/gu;

/** Two dollar signs that could enclose a formula. Prices have none. */
const formula = /\$\$|\$[^\s$](?:[^$]*[^\s$])?\$(?![\p{L}\p{N}])/u;

/** For text inside a line, a link or a cell. */
export function escapeInline(text: string): string {
  const escaped = text.replace(signs, '\\$&');
  return formula.test(text) ? escaped.replace(/\$/g, '\\$&') : escaped;
}

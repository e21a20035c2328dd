/** Escapes plain text for Markdown: adds backslashes wherever a character would be read as syntax. */

const signs = /[\\`*~[\]<|]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)/gu;

/** For text inside a line, a link or a cell. */
export const escapeInline = (text: string): string => text.replace(signs, '\\$&');

/** Escapes shown text for storing: adds backslashes wherever Markdown would read a character as syntax. */

const signs = /[\\`*~[\]<|]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|&(?=#?\w+;)/gu;

/** For text inside a line, a link or a cell. */
export const escapeInline = (text: string): string => text.replace(signs, '\\$&');

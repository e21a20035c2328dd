/** What a field needs to take a list: loaded with the first. */
export { addItems } from './document-writer.ts';
export { fitItems } from './list-limits.ts';
export { lineOf, listOfText, rowsMax } from './list.ts';

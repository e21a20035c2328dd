/** What a field needs to take a list: loaded with the first. */
export { addItems } from './document-writer.ts';
export { lineOf, listOfText } from './list.ts';

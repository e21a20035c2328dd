/** The entry of the chunk that reads Evernote's and Joplin's exports. */
export { readEvernote } from './evernote.ts';
export { readJoplin } from './joplin.ts';

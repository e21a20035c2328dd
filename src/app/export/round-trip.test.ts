/** Whatever is exported comes back with the same text, names and folders. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newDocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { addDocument, readCatalogue } from '../../workspace/model/catalogue.ts';
import { addFolder, moveInto, rowsOf } from '../../workspace/model/folders.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { Delivery } from '../import/delivery.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { exportSpace } from './exports.ts';

const words = fc.constantFrom(
  ...'Café Cafe\u0301 plan Plan यात्रा ที่พัก 旅行 Ферма کتاب\u200cها שלום 👩\u200d🍳 a/b ..  files CON what? 50% #1 v1.md'.split(
    / +/,
  ),
);
const name = fc.array(words, { minLength: 1, maxLength: 2 }).map(parts => parts.join(' '));
const line = fc
  .tuple(fc.constantFrom('', '# ', '- [x] ', '> ', '[[plan]] '), name)
  .map(parts => parts.join(''));
const text = fc.array(line, { maxLength: 4 }).map(lines => lines.map(one => `${one}\n`).join(''));
/** `parent` counts among the folders before it, and the top. */
const space = fc.record({
  folders: fc.array(fc.record({ name, parent: fc.nat() }), { maxLength: 4 }),
  pages: fc.array(fc.record({ name, text, parent: fc.nat() }), { minLength: 1, maxLength: 5 }),
});

const pagesOf = (session: TestSession) =>
  readCatalogue(session.catalogue.document, session.firstPage)
    .documents.filter(({ documentId }) => documentId !== session.firstPage)
    .map(page => {
      const content = session.pageOf(page.documentId).text();
      return { ...page, content, shown: page.title || titleOf(content.split('\n')), href: '' };
    });

/** Each folder and page, after the names of the folders above it. */
function outlineOf(session: TestSession, format: string): string[] {
  // HTML keeps the words of a text, but not how its Markdown was spelled. A short first line becomes a heading.
  const kept = (text?: string) =>
    format === 'html' ? text?.replace(/[\s\\>]|\(peerloom:\w+\)|[[\]]/g, '').replace(/^#/, '') : text;
  const path: string[] = [];
  return rowsOf(session.catalogue.document, pagesOf(session))
    .map(({ folder, document, depth }) => {
      path.splice(depth, Infinity, folder === undefined ? document.shown : folder.title);
      return JSON.stringify([path, kept(document?.content)]);
    })
    .sort();
}

test.each(['markdown', 'json', 'html'] as const)(
  'a space that is exported as %s comes back the same',
  { tags: 'slow' },
  async format => {
    await fc.assert(
      fc.property(space, async ({ folders, pages }) => {
        const first = await openSession();
        const ids: (OpId | undefined)[] = [undefined];
        for (const folder of folders)
          first.catalogue.transact(
            catalogue => void ids.push(addFolder(catalogue, folder.name, ids[folder.parent % ids.length])),
          );
        for (const [n, page] of pages.entries()) {
          const id = newDocumentId(new Uint8Array(16).fill(100 + n));
          if (page.text !== '') first.pageOf(id).edit([{ from: 0, to: 0, insert: page.text }]);
          first.catalogue.transact(catalogue => {
            addDocument(catalogue, id, 'page', page.name);
            moveInto(catalogue, id, ids[page.parent % ids.length]);
          });
        }
        const file = await exportSpace(first, 'Space', pagesOf(first), format);
        const session = await openSession();
        const files = [{ path: file.name, file: file.blob }];
        const { leftOut } = await new Delivery({ session, files, onStage: () => undefined }).run();
        expect(leftOut).toEqual([]);
        expect(outlineOf(session, format)).toEqual(outlineOf(first, format));
      }),
      { numRuns: 8, endOnFailure: true },
    );
  },
);

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { entriesFor } from '../merge/own-entries.ts';
import type { ContentSession } from '../session/space-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import {
  addDocument,
  readCatalogue,
  removeDocument,
  restoreDocument,
} from '../../workspace/model/catalogue.ts';
import {
  addFolder,
  deleteFolder,
  foldersTree,
  isPurged,
  moveInto,
  purge,
  rowsOf,
} from '../../workspace/model/folders.ts';

const ids = ['a', 'b', 'c'].map(digit => digit.repeat(32) as DocumentId);
const [first] = ids as [DocumentId];
const rows = ({ catalogue: { document }, firstPage }: ContentSession) =>
  rowsOf(document, readCatalogue(document, firstPage).documents);
const folders = (session: ContentSession) => rows(session).flatMap(({ folder }) => folder ?? []);
const edit = (session: ContentSession, change: (catalogue: Document) => unknown) =>
  session.catalogue.transact(catalogue => void change(catalogue));

function space() {
  const devices = twoDevices();
  for (const id of ids) {
    edit(devices.ana, catalogue => addDocument(catalogue, id, 'page', id));
    edit(devices.ana, catalogue => addFolder(catalogue, id));
  }
  devices.meet();
  return devices;
}

test(
  'whatever two people move and delete while apart, each document is listed once, in the same place for both',
  { tags: 'rest' },
  async () => {
    const step = fc.tuple(
      fc.constantFrom('document', 'folder', 'folder', 'delete', 'meet'),
      fc.boolean(),
      fc.nat(2),
      fc.nat(3),
    );
    await fc.assert(
      fc.property(fc.array(step, { minLength: 6, maxLength: 20 }), steps => {
        const { ana, bo, meet } = space();
        for (const [what, isAna, a, b] of steps) {
          const session = isAna ? ana : bo;
          const [one, other] = [folders(session)[a], folders(session)[b]];
          if (what === 'meet') meet();
          else if (what === 'document') edit(session, catalogue => moveInto(catalogue, ids[a]!, other?.id));
          else if (one && what === 'folder')
            edit(session, catalogue => moveInto(catalogue, one.id, other?.id));
          else if (one) edit(session, catalogue => deleteFolder(catalogue, one, rows(session)));
        }
        meet();
        expect(
          rows(ana)
            .flatMap(({ document }) => document?.documentId ?? [])
            .sort(),
        ).toEqual([...ids, ana.firstPage]);
        expect(rows(bo)).toEqual(rows(ana));
      }),
      { numRuns: 20 },
    );
  },
);

test('of two names given to a folder while apart, the hidden one reaches Review', () => {
  const { ana, bo, meet } = space();
  const { id } = folders(ana)[0]!;
  edit(ana, catalogue => catalogue.tree(foldersTree).set(id, 'title', 'Boats'));
  edit(bo, catalogue => catalogue.tree(foldersTree).set(id, 'title', 'Oars'));
  meet();
  const shown = ana.catalogue.document.tree(foldersTree).get(id, 'title') as string;
  expect([shown, ...entriesFor(ana).map(({ text }) => text)].sort()).toEqual(['Boats', 'Oars']);
});

test('an edit that races with emptying the trash reaches Review, and a later deletion is in the trash again', () => {
  const { ana, bo, meet } = space();
  edit(ana, catalogue => removeDocument(catalogue, first, { name: 'Ana', wallMs: 1 }));
  meet();
  edit(ana, catalogue => purge(catalogue, first));
  bo.pageOf(first).replace(0, 0, 'Still needed');
  meet();
  expect(isPurged(bo.catalogue.document, first)).toBe(true);
  expect(entriesFor(bo)).toMatchObject([{ type: 'deletion', target: { documentId: first } }]);
  edit(bo, catalogue => restoreDocument(catalogue, first));
  edit(bo, catalogue => removeDocument(catalogue, first, { name: 'Bo', wallMs: 2 }));
  expect(isPurged(bo.catalogue.document, first)).toBe(false);
});

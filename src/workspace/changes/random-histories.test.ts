/**
 * Three people edit at random, at times apart. From some moment on, Kim alone edits one set of documents, and all edit another.
 * `reactions.test.ts` checks which spots are left.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { knownKinds } from '../../base/document-kinds.ts';
import { readShownSlots, sheetTree } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { reopen } from '../../space/history/scene.testing.ts';
import { addCard, addColumn, boardTree, changeTags, readBoard } from '../model/board.ts';
import {
  addDocument,
  placeDocument,
  readCatalogue,
  removeDocument,
  renameDocument,
  restoreDocument,
} from '../model/catalogue.ts';
import { moveNode, restoreNode, trashNode } from '../model/edits.ts';
import { addFolder, deleteFolder, moveInto, rowsOf } from '../model/folders.ts';
import { Note } from '../model/notes.ts';
import { Directory } from '../model/people.ts';
import { addAnswer, pollTree, readPoll, vote } from '../model/poll.ts';
import { idOf, inClass, sessionOf } from './class.testing.ts';
import { isEdit } from './plan-undo.ts';

/** The number of a set's page. Its board, poll and sheet follow. */
const sets = { kims: 10, shared: 20 };
const sharedPoll = idOf(sets.shared + 2);
const trees = [boardTree, pollTree, sheetTree];

/** Every letter and title is new, so the oracle can follow each one through the shared documents. */
class RandomEdits {
  /** By the edits that stay. */
  readonly written = new Set<string>();
  readonly deleted = new Set<string>();
  readonly voted = new Set<string>();
  readonly titles = new Map<string, { documentId: DocumentId; tree: string; node: OpId; title: string }>();
  readonly #random: SeededRandom;
  #next = 0x4e00;

  constructor(random: SeededRandom) {
    this.#random = random;
  }
  #pick<Item>(items: readonly Item[]): Item | undefined {
    return items[this.#random.below(Math.max(1, items.length))];
  }
  #word(): string {
    return String.fromCharCode(this.#next++, this.#next++, this.#next++);
  }

  editText(device: VirtualDevice, set: number, stays: boolean): void {
    const page = sessionOf(device).pageOf(idOf(set));
    const from = this.#random.below(page.text().length + 1);
    const old = page.text().slice(from, from + this.#random.below(2) * this.#random.below(6));
    const insert = this.#random.below(4) === 0 ? '' : this.#word();
    if (!stays && this.#random.below(4) === 0) page.revert('undo');
    else page.edit([{ from, to: from + old.length, insert }], true);
    if (!stays || set !== sets.shared) return;
    for (const letter of insert) this.written.add(letter);
    for (const letter of old) this.deleted.add(letter);
  }

  editItem(device: VirtualDevice, set: number, stays: boolean): void {
    const session = sessionOf(device);
    const kind = this.#pick([0, 0, 1, 2])!;
    const documentId = idOf(set + 1 + kind);
    const name = trees[kind]!;
    const values = session.valuesOf(documentId);
    const tree = values.document.tree(name);
    const { id: node, depth } = this.#pick([...tree.walk()]) ?? {};
    const column = this.#pick(tree.children());
    const title = this.#word();
    const isChecked = stays && set === sets.shared;
    const titled = (id: OpId): void => {
      if (isChecked) this.titles.set(name + opKey(id), { documentId, tree: name, node: id, title });
    };
    const action = this.#pick([
      'add',
      'add',
      'rename',
      'move',
      'move',
      'delete',
      'restore',
      'fill',
      'note',
    ] as const);
    if (node && depth === 1 && action === 'note') {
      const note = new Note(session, documentId, name, node);
      note.page.replace(0, Math.min(1, note.page.text().length), title);
      note.settle();
    }
    values.transact(document => {
      if (node === undefined || action === 'add') {
        if (name === pollTree) titled(addAnswer(document, title));
        else if (name === sheetTree) titled(addSlotNode(document, { title, kind: 'slot', places: 1 }));
        else
          titled(
            column && this.#random.below(3) > 0
              ? addCard(document, column, title)!
              : addColumn(document, title),
          );
      } else if (action === 'rename') {
        tree.set(node, 'title', title);
        titled(node);
      } else if (action === 'move')
        moveNode(name, node, { parent: depth === 1 ? column! : 'root', index: this.#random.below(4) })(
          document,
        );
      else if (action === 'delete' && !(isChecked && name === boardTree && depth === 0)) {
        trashNode(tree, node, session.self);
        if (isChecked) this.deleted.add(name + opKey(node));
      } else if (action === 'restore')
        restoreNode(tree, this.#pick(tree.children('trash')) ?? node, name === boardTree);
      else if (name === pollTree) {
        vote(session.self, opKey(node))(document);
        if (isChecked) this.voted.add(name + opKey(node));
      } else if (depth === 1)
        changeTags(node, [this.#pick(['a', 'b'])!], [this.#pick(['a', 'b'])!])(document);
    });
  }

  editList(device: VirtualDevice): void {
    const { catalogue, self } = sessionOf(device);
    const firstPage = device.page.documentId;
    const { documents, removed } = readCatalogue(catalogue.document, firstPage);
    const { documentId } = this.#pick([...documents, ...removed])!;
    const rows = rowsOf(catalogue.document, documents);
    const folder = this.#pick(rows.flatMap(row => row.folder ?? []));
    catalogue.transact(document =>
      this.#pick([
        () => addDocument(document, idOf(this.#next++), 'page', this.#word()),
        () => renameDocument(document, documentId, this.#word()),
        () => removeDocument(document, documentId, self),
        () =>
          restoreDocument(
            document,
            removed.find(one => one.documentId < idOf(sets.shared))?.documentId ?? idOf(sets.kims),
          ),
        () => placeDocument(document, firstPage, documentId, this.#pick(documents)?.documentId),
        () => addFolder(document, this.#word(), folder?.id),
        () => moveInto(document, documentId, folder?.id),
        () => folder && deleteFolder(document, folder, rows),
      ])!(),
    );
  }
}

function contentOf(device: VirtualDevice, set: number) {
  const session = sessionOf(device);
  const documentOf = (n: number) => session.valuesOf(idOf(set + n)).document;
  const noteOf = (card: OpId) => new Note(session, idOf(set + 1), boardTree, card).read();
  const { document } = session.catalogue;
  return {
    page: session.pageOf(idOf(set)).text(),
    board: readBoard(documentOf(1), { directory: new Directory(), noteOf }),
    poll: readPoll(documentOf(2)),
    slots: readShownSlots(documentOf(3), idOf(set + 3)),
    list: rowsOf(document, readCatalogue(document, device.page.documentId).documents),
  };
}

const pasts = ['whole', 'compacted', 'erased before'] as const;

const expectSoundUndo = (seed: number, past: (typeof pasts)[number]): Promise<void> =>
  inClass(async ({ scene, teacher, kim, bo, pause, undoKim }) => {
    const random = new SeededRandom(seed);
    const edits = new RandomEdits(random);
    sessionOf(teacher).catalogue.transact(catalogue => {
      for (const set of Object.values(sets))
        for (const [n, kind] of knownKinds.entries()) addDocument(catalogue, idOf(set + n), kind, kind);
    });
    await pause();
    const work = async (isUndone: boolean): Promise<number> => {
      for (let step = 0; step < 90; step++) {
        const device = [teacher, bo, kim, kim, kim][random.below(5)]!;
        const set = (device === kim || !isUndone) && random.below(2) === 0 ? sets.kims : sets.shared;
        const stays = device !== kim || !isUndone;
        const what = random.below(5);
        if (what === 0 && set === sets.kims && (isUndone || past !== 'erased before')) edits.editList(device);
        else if (what < 2) edits.editText(device, set, stays);
        else edits.editItem(device, set, stays);
        if (step === 60) scene.isolate(['Kim', 'Bo', 'Nobody'][random.below(3)]!);
        await scene.settle(20 + random.below(60));
      }
      scene.isolate();
      await scene.settle();
      return pause();
    };
    let sinceMs = await work(false);
    if (past === 'erased before') {
      expect(await teacher.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await scene.settle(30_000);
      sinceMs = await pause();
    }
    const before = contentOf(teacher, sets.kims);
    await work(true);
    if (past === 'compacted') {
      await (await teacher.runtime.history()).compact();
      await scene.settle();
      await reopen(teacher);
    }
    expect(contentOf(teacher, sets.kims)).not.toEqual(before);

    const shownBefore = contentOf(teacher, sets.shared).page.split('');
    const steps = await undoKim(sinceMs);
    const after = contentOf(bo, sets.kims);
    // A shared poll keeps the title under which others have voted, and the earlier one is listed (WHO15).
    const keptTitle = steps.find(({ effect, subject }) => effect === 'name-left' && subject === sharedPoll);
    const list = after.list.map(row =>
      keptTitle !== undefined && edits.voted.size > 0 && row.document?.documentId === sharedPoll
        ? { ...row, document: { ...row.document, title: keptTitle.earlier } }
        : row,
    );
    expect({ ...after, list }).toEqual(before);
    const shared = contentOf(bo, sets.shared);
    // Each letter of the others is on the page once, or is listed. Kim's stay only at a spot that is listed.
    const left = steps.flatMap(({ effect, earlier = '' }) => (effect === 'text-left' ? earlier : []));
    const letters = (shared.page + left.join('')).replaceAll('\n', '').split('');
    // A letter that was deleted earlier is Kim's too, if Kim's Ctrl+Z has brought it back.
    const isOthers = (letter: string): boolean => edits.written.has(letter) && !edits.deleted.has(letter);
    const isKimsAtLeftSpot = (letter: string): boolean =>
      !isOthers(letter) && shownBefore.includes(letter) && left.length > 0;
    expect(letters.filter(letter => !isKimsAtLeftSpot(letter)).sort()).toEqual(
      [...edits.written].filter(isOthers),
    );
    expect(shownBefore.filter(letter => isOthers(letter) && !shared.page.includes(letter))).toEqual([]);
    for (const [key, { documentId, tree: name, node, title }] of edits.titles) {
      const tree = bo.runtime.replica.document(documentId).tree(name);
      if (edits.deleted.has(key)) continue;
      // The same holds for an answer that someone has voted for.
      const listed = steps.find(
        step =>
          step.effect === 'item-left' &&
          step.documentId === documentId &&
          step.node &&
          opKey(step.node) === opKey(node),
      );
      const titles = [tree.get(node, 'title'), ...(edits.voted.has(key) ? [listed?.earlier] : [])];
      expect(tree.isDeleted(node)).toBe(false);
      expect(titles).toContain(title);
    }
    expect((await undoKim(sinceMs)).filter(isEdit)).toEqual([]);
    expect(contentOf(kim, sets.shared)).toEqual(shared);
  });

const name =
  '[WHO5] [WHO7] undoing one person keeps the others’ work, and gives the earlier content elsewhere';
test.for(pasts)(`${name}: %s history`, { tags: 'rest', timeout: 120_000 }, past =>
  fc.assert(fc.property(fc.noShrink(fc.nat()), fc.constant(past), expectSoundUndo), { numRuns: 2 }),
);
test.for(pasts)(`${name}: many times, %s history`, { tags: 'slow' }, past =>
  fc.assert(fc.property(fc.noShrink(fc.noBias(fc.nat())), fc.constant(past), expectSoundUndo), {
    numRuns: 60,
  }),
);

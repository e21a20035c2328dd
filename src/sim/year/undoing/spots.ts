/** The things in a class's space that people change and react to. Each reads as one value, which is empty if it is deleted. */
import { assert } from '../../../base/assert.ts';
import type { DocumentId } from '../../../base/ids.ts';
import { readShownSlots, sheetTree } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../../services/bookings/sheet-edits.ts';
import { opKey, type OpId } from '../../../crdt/context.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { addCard, addColumn, boardTree } from '../../../workspace/model/board.ts';
import { addComment } from '../../../workspace/model/card-comments.ts';
import { moveCardToBoard, type CardRef } from '../../../workspace/model/card-moves.ts';
import { addDocument, renameDocument } from '../../../workspace/model/catalogue.ts';
import { isLive, trashNode } from '../../../workspace/model/edits.ts';
import { addAnswer, ballotOf, pollTree, setSeveral } from '../../../workspace/model/poll.ts';
import type { VirtualDevice } from '../device.ts';
import { sessionOf } from './session.ts';

const idOf = (digits: string): DocumentId => digits.repeat(16) as DocumentId;
export const pageId = idOf('a0');
const pollId = idOf('a1');
const sheetId = idOf('a2');
const boardIds = ['b0', 'b1', 'b2'].map(idOf);

export interface Action {
  readonly device: VirtualDevice;
  readonly isCulprit: boolean;
  readonly choice: number;
  /** A value that nobody has written yet. */
  readonly fresh: string;
  /** What the spot held before the culprits came. */
  readonly original: string;
  /** A culprit has changed it before. */
  readonly isDisputed: boolean;
}

export interface Spot {
  readonly name: string;
  /** The documents under which a preview may list it. */
  readonly subjects: readonly DocumentId[];
  read(device: VirtualDevice): string;
  /** Returns what was done. Undefined if nothing fits. */
  act(action: Action): string | undefined;
}

/** Two numbers share each line of the page. */
const labels = ['Fare', 'Seats', 'Room', 'Hour'];
const pageText = 'Trip\nFare is 101 crowns. Seats is 102 crowns.\nRoom is 103 crowns. Hour is 104 crowns.';

export class NumberSpot implements Spot {
  readonly name: string;
  readonly subjects = [pageId];

  constructor(name: string) {
    this.name = name;
  }

  rangeIn(text: string): { readonly from: number; readonly to: number } {
    const from = text.indexOf(`${this.name} is `) + `${this.name} is `.length;
    return { from, to: text.indexOf(' crowns', from) };
  }
  read(device: VirtualDevice): string {
    const text = sessionOf(device).pageOf(pageId).text();
    const { from, to } = this.rangeIn(text);
    return text.slice(from, to);
  }
  act({ device, isCulprit, isDisputed, choice, fresh }: Action): string {
    const page = sessionOf(device).pageOf(pageId);
    const { from, to } = this.rangeIn(page.text());
    if (choice % 4 === 0 && isCulprit && !isDisputed) {
      page.replace(from, to, '');
      return 'deletes';
    }
    if (choice % 4 === 1 && from < to) {
      page.replace(to - 1, to, String((Number(page.text().charAt(to - 1)) + 1) % 10));
      return 'changes the last digit of';
    }
    // The editor types after what it replaces, and a program before it.
    if (choice % 4 === 2 && from < to)
      page.transact(transaction => {
        const last = transaction.idAt(to - 1);
        transaction.replace(from, to);
        transaction.insertBehind(from, fresh, last);
      });
    else page.replace(from, to, fresh);
    return 'types over';
  }
}

/** An answer of the poll, or a slot of the sheet. */
class ChoiceSpot implements Spot {
  readonly name: string;
  readonly subjects: readonly [DocumentId];
  readonly #tree: string;
  /** With those that were added in its place. */
  readonly #nodes: OpId[] = [];

  constructor(founder: VirtualDevice, documentId: DocumentId, name: string) {
    this.name = name;
    this.subjects = [documentId];
    this.#tree = documentId === pollId ? pollTree : sheetTree;
    this.#edit(founder, document => this.#add(document, name));
  }

  #edit(device: VirtualDevice, edit: (document: Document) => unknown): void {
    sessionOf(device).valuesOf(this.subjects[0]).transact(edit);
  }
  #add(document: Document, title: string): void {
    this.#nodes.push(
      this.#tree === pollTree
        ? addAnswer(document, title)
        : addSlotNode(document, { title, kind: 'tickets', places: 50 }),
    );
  }
  #treeOf(device: VirtualDevice) {
    return sessionOf(device).valuesOf(this.subjects[0]).document.tree(this.#tree);
  }

  read(device: VirtualDevice): string {
    const tree = this.#treeOf(device);
    return this.#nodes
      .flatMap(node => (isLive(tree, node) ? (tree.get(node, 'title') as string) : []))
      .join(' and ');
  }
  act({ device, isCulprit, choice, fresh, original }: Action): string | undefined {
    const tree = this.#treeOf(device);
    const { self } = sessionOf(device);
    const node = this.#nodes.find(one => isLive(tree, one));
    if (node === undefined) {
      if (isCulprit) return undefined;
      this.#edit(device, document => this.#add(document, original));
      return 'adds again';
    }
    if (choice % 3 === 0) {
      this.#edit(device, () => tree.set(node, 'title', fresh));
      return 'renames';
    }
    if (isCulprit && (choice % 3 === 1 || this.#tree === sheetTree)) {
      this.#edit(device, () => trashNode(tree, node, self));
      return 'deletes';
    }
    if (this.#tree === pollTree) {
      this.#edit(device, document => ballotOf(self.deviceId)(document).add(opKey(node)));
      return 'votes for';
    }
    this.#edit(device, document => {
      const slot = readShownSlots(document, sheetId).find(({ key }) => key === opKey(node));
      assert(slot !== undefined, 'a live node is bookable');
      const random = device.runtime.platform.randomBytes(8);
      addRequest(document, { ...self, who: device.name, slot, place: 0, random });
    });
    return 'books';
  }
}

/** Its value is the boards that it is on. */
class CardSpot implements Spot {
  readonly name: string;
  readonly subjects = boardIds;

  constructor(name: string) {
    this.name = name;
  }

  #copies(device: VirtualDevice): CardRef[] {
    return boardIds.flatMap(documentId => {
      const tree = sessionOf(device).valuesOf(documentId).document.tree(boardTree);
      return [...tree.walk()].flatMap(({ id }) =>
        tree.get(id, 'title') === this.name ? { documentId, id } : [],
      );
    });
  }
  read(device: VirtualDevice): string {
    return this.#copies(device)
      .map(({ documentId }) => `board ${String(boardIds.indexOf(documentId))}`)
      .join(' and ');
  }
  act({ device, isCulprit, choice, fresh }: Action): string {
    const session = sessionOf(device);
    const [card] = this.#copies(device);
    assert(card !== undefined, 'nobody deletes a card');
    if (choice % 4 < (isCulprit ? 3 : 1)) {
      const others = boardIds.filter(id => id !== card.documentId);
      moveCardToBoard(session, card, others[(choice >> 2) % others.length] as DocumentId, session.self);
      return 'moves';
    }
    const comment = { by: session.self, wallMs: 0, text: fresh };
    session.valuesOf(card.documentId).transact(document => void addComment(card.id, comment)(document));
    return 'comments on';
  }
}

const titleSpot = (documentId: DocumentId): Spot => ({
  name: 'the name of a board',
  subjects: [documentId],
  read: device =>
    sessionOf(device).catalogue.document.map('documents').map(documentId).get('title') as string,
  act: ({ device, fresh }) => {
    sessionOf(device).catalogue.transact(catalogue => renameDocument(catalogue, documentId, fresh));
    return 'changes';
  },
});

export function addSpots(founder: VirtualDevice): Spot[] {
  const { catalogue, pageOf, valuesOf } = sessionOf(founder);
  const cards = ['Nets', 'Oars'];
  catalogue.transact(document => {
    addDocument(document, pageId, 'page', '');
    addDocument(document, pollId, 'poll', 'Lunch');
    addDocument(document, sheetId, 'bookings', 'Boats');
    for (const id of boardIds) addDocument(document, id, 'board', 'Jobs');
  });
  pageOf(pageId).replace(0, 0, pageText);
  valuesOf(pollId).transact(document => setSeveral(document, true));
  for (const id of boardIds)
    valuesOf(id).transact(document => {
      const column = addColumn(document, 'To do');
      if (id === boardIds[0]) for (const title of cards) addCard(document, column, title);
    });
  return [
    ...labels.map(label => new NumberSpot(label)),
    ...['Soup', 'Rice'].map(title => new ChoiceSpot(founder, pollId, title)),
    ...['Monday', 'Friday'].map(title => new ChoiceSpot(founder, sheetId, title)),
    ...cards.map(title => new CardSpot(title)),
    titleSpot(boardIds[0] as DocumentId),
  ];
}

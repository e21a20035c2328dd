/**
 * Undoable editing of a board, a poll or a sheet. Changing an item that others have booked or voted for asks
 * for confirmation, notifies them, and leaves a visible record (a trace).
 */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { ask, type Question } from '../../ui/ask.ts';
import type { StoredText, Typing } from '../../ui/field.ts';
import { listOf } from '../../ui/format.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { directoryOf, selfOf } from '../people/directory.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import type { ValuesSession } from '../session/document-session.ts';
import {
  recordRename,
  notices,
  notifyParties,
  type Notice,
  type Party,
} from '../../workspace/model/agreed.ts';
import { strings } from './editing-strings.ts';
import { restoreNode, trashNode, trashOf, type Edit } from '../../workspace/model/edits.ts';
import type { Items } from './kind.ts';
import type { Target } from '../../workspace/model/review.ts';
import { storedTitle } from '../../workspace/model/stored-title.ts';
import type { Value } from '../../crdt/value.ts';
import { nameOf } from '../../ui/names.ts';
import { titleChanged } from '../links/relabel.ts';

/** Does something and returns its inverse; undefined if it changed nothing. */
export type Step = () => Step | undefined;

const stepsMax = 200;

const all = new WeakMap<ValuesSession, Editing<ContentSession>>();

/** The same object as long as the space is open, so undo survives a visit to another document. */
export function editingOf<Session extends ContentSession>(
  session: Session,
  documentId: DocumentId,
  items: Items,
): Editing<Session> {
  const values = session.valuesOf(documentId);
  // A document's values belong to one session.
  const editing =
    (all.get(values) as Editing<Session> | undefined) ?? new Editing(session, documentId, items);
  all.set(values, editing);
  return editing;
}

export class Editing<Session extends ContentSession = SpaceSession> {
  readonly session: Session;
  readonly documentId: DocumentId;
  readonly values: ValuesSession;
  readonly items: Items;
  /** What the last action deleted, for the Undo notice; undefined after any other action. */
  lastDeleted: { readonly title: string } | undefined;
  #held: Record<'undo' | 'redo', Step[]> & { readonly generation?: number | undefined } = {
    undo: [],
    redo: [],
  };
  /** The typing that the top of the undo stack reverts. */
  #typing: Typing | undefined;
  /** Collects the inverses during `asOneStep`. */
  #group: Step[] | undefined;

  constructor(session: Session, documentId: DocumentId, items: Items) {
    this.session = session;
    this.documentId = documentId;
    this.values = session.valuesOf(documentId);
    this.items = items;
  }

  // ── Undo ───────────────────────────────────────────────────────────────────────────────────────

  /** An erasure of history empties them. */
  get #steps(): Record<'undo' | 'redo', Step[]> {
    const { generation } = this.values;
    if (generation !== this.#held.generation) this.#held = { undo: [], redo: [], generation };
    return this.#held;
  }

  /** `typing`: all edits with the same one are undone together. */
  apply(edit: Edit, typing?: Typing): void {
    const inverse = this.stepOf(edit)();
    if (inverse === undefined) return;
    const earlier = typing !== undefined && typing === this.#typing ? this.#steps.undo.pop() : undefined;
    this.record(earlier === undefined ? inverse : sequence([inverse, earlier]), typing);
  }

  /** Makes an action that was just done undoable. */
  record(inverse: Step | undefined, typing?: Typing): void {
    if (inverse === undefined) return;
    if (this.#group?.unshift(inverse) !== undefined) return;
    if (this.#steps.undo.push(inverse) > stepsMax) this.#steps.undo.shift();
    this.#steps.redo = [];
    this.#typing = typing;
    this.lastDeleted = undefined;
  }

  /** All that `act` does is undone together. */
  asOneStep(act: () => void): void {
    const group: Step[] = (this.#group = []);
    try {
      act();
    } finally {
      this.#group = undefined;
      if (group.length > 0) this.record(sequence(group));
    }
  }

  stepOf(edit: Edit): Step {
    return () => {
      let inverse: Edit | undefined;
      this.values.transact(document => (inverse = edit(document)));
      return inverse && this.stepOf(inverse);
    };
  }

  /** Skips steps that others have made void. False if there was none left. */
  revert(which: 'undo' | 'redo'): boolean {
    this.#typing = undefined;
    this.lastDeleted = undefined;
    for (let step; (step = this.#steps[which].pop()) !== undefined;) {
      const inverse = step();
      if (inverse === undefined) continue;
      this.#steps[which === 'undo' ? 'redo' : 'undo'].push(inverse);
      return true;
    }
    return false;
  }

  // ── Nodes ──────────────────────────────────────────────────────────────────────────────────────

  add(create: (document: Document) => OpId | undefined): void {
    this.values.transact(document => {
      const node = create(document);
      this.record(node && this.#deleting(node));
    });
  }

  /** Makes all nodes that this replica creates during `create` one undo step. */
  async addAll(create: () => Promise<void> | void): Promise<void> {
    const { replicaId, counter } = this.values.document.context;
    const first = counter.next;
    await create();
    const { document } = this.values;
    const { tree, secondTree } = this.items;
    const added = [
      ...Array.from(document.tree(tree).walk(), ({ id }) => id),
      ...(secondTree === undefined ? [] : document.tree(secondTree).children()),
    ].filter(id => id.replicaId === replicaId && id.counter >= first);
    if (added.length > 0) this.record(sequence(added.toReversed().map(id => this.#deleting(id))));
  }

  delete(node: OpId): Promise<void> {
    return this.deleteAll([node], this.#titleOf(node));
  }
  async deleteAll(nodes: readonly OpId[], title: string): Promise<void> {
    const question = this.question(nodes, strings.delete(title));
    if (question !== undefined && !(await ask(question))) return;
    if (this.remove(nodes)) this.lastDeleted = { title };
  }
  /** Deletes without asking. False if all were gone already. */
  remove(nodes: readonly OpId[]): boolean {
    const inverse = sequence(nodes.map(node => this.#deleting(node)))();
    this.record(inverse);
    return inverse !== undefined;
  }

  restore(node: OpId): void {
    this.record(this.#restoring(node)());
  }

  /** The name of the tree that has it. */
  treeOf(node: OpId): string {
    const { tree, secondTree } = this.items;
    const isInSecond =
      secondTree !== undefined && this.values.document.tree(secondTree).spotOf(node) !== undefined;
    return isInSecond ? secondTree : tree;
  }
  #isNested(node: OpId): boolean {
    return this.items.isNested === true && this.treeOf(node) === this.items.tree;
  }

  /** What can be restored. In each tree the latest is last. */
  deleted(): OpId[] {
    const { document } = this.values;
    const second = this.items.secondTree && document.tree(this.items.secondTree);
    const others = second ? trashOf(second).filter(node => second.get(node, 'from') === 'root') : [];
    return [...trashOf(document.tree(this.items.tree)), ...others];
  }

  #deleting(node: OpId): Step {
    return () => {
      const parties = this.#others(node);
      const tree = this.values.document.tree(this.treeOf(node));
      if (!this.did(() => trashNode(tree, node, selfOf(this.session)))) return undefined;
      this.notify(node, notices.deleted(this.#titleOf(node), this.items.agreed?.verb), parties);
      return this.#restoring(node);
    };
  }
  #restoring(node: OpId): Step {
    return () => {
      const tree = this.values.document.tree(this.treeOf(node));
      if (!this.did(() => restoreNode(tree, node, this.#isNested(node)))) return undefined;
      this.notify(node, notices.restored(this.#titleOf(node), this.items.agreed?.verb));
      return this.#deleting(node);
    };
  }
  /** Runs `change` as a transaction, and returns its result. */
  did(change: (document: Document) => boolean): boolean {
    let isDone = false;
    this.values.transact(document => (isDone = change(document)));
    return isDone;
  }

  // ── Titles ─────────────────────────────────────────────────────────────────────────────────────

  /** The title of a node, or of the document. */
  title(node?: OpId): StoredText {
    const stored = storedTitle(this.session, this.#target(node));
    return {
      ...stored,
      write: (text, typing) => {
        if (this.#renaming(node, stored.read(), text, typing.before)() === undefined) return;
        if (typing === this.#typing) this.#steps.undo.pop();
        this.record(this.#renaming(node, stored.read(), typing.before), typing);
      },
      confirmation: (text, { before }) => {
        if (before === '' || cleanTitle(text) === before) return undefined;
        const question = this.question(node, strings.rename(before, cleanTitle(text)));
        return question && (() => ask(question));
      },
    };
  }

  /** Changes a title together with the time that it names, so that a merge keeps or loses both. */
  retitle(node: OpId, title: string, when: Value | undefined): void {
    const from = this.#titleOf(node);
    this.record(this.#renaming(node, from, title, from, when)());
  }

  /** Does nothing unless the title is `from`. `agreedTo`: the title before the typing began. */
  #renaming(node: OpId | undefined, from: string, text: string, agreedTo = from, when?: Value): Step {
    return () => {
      const stored = storedTitle(this.session, this.#target(node));
      const to = cleanTitle(text);
      if (stored.read() !== from || from === to) return undefined;
      const parties = this.#parties(node);
      const tree = this.values.document.tree(this.items.tree);
      const former = node && when !== undefined ? tree.get(node, 'when') : undefined;
      if (node === undefined || when === undefined) stored.write(to, { before: from, previous: from });
      else
        this.values.transact(() => {
          tree.set(node, 'title', to);
          tree.set(node, 'when', when);
        });
      if (node === undefined || this.#isNested(node))
        titleChanged(
          this.session,
          { documentId: this.documentId, ...(node && { key: keyOf(node) }) },
          from,
          to,
        );
      if (parties.length > 0 && agreedTo !== '') {
        const rename = { node, from: agreedTo, to, by: selfOf(this.session) };
        this.values.transact(document => recordRename(document, rename, parties, directoryOf(this.session)));
        this.notify(
          node,
          notices[when === undefined ? 'renamed' : 'changed'](agreedTo, to, this.items.agreed?.verb),
        );
      }
      return this.#renaming(node, to, from, to, former);
    };
  }

  #titleOf(node: OpId): string {
    return storedTitle(this.session, this.#target(node)).read();
  }
  #target(node: OpId | undefined): Target {
    return { documentId: this.documentId, ...(node && { node: { tree: this.treeOf(node), id: node } }) };
  }

  // ── What others agreed to ──────────────────────────────────────────────────────────────────────

  /** Completes a question with who is affected. Undefined if nobody else is. */
  question(nodes: OpId | readonly OpId[] | undefined, question: Question): Question | undefined {
    const others = [nodes].flat().flatMap(node => this.#others(node));
    const names = [...new Set(others.map(({ name }) => name))];
    if (names.length === 0 || this.items.agreed === undefined) return undefined;
    const hasLink = this.session.guestLinks().some(link => link.documentId === this.documentId);
    const affected = strings.affected(listOf(names.map(nameOf)), names.length, this.items.agreed.verb);
    return {
      ...question,
      text: `${affected} ${question.text}${others.some(({ deviceId }) => isGuestId(deviceId)) ? ` ${strings.guests(hasLink)}` : ''}`,
    };
  }

  /** Leaves a notice for each other person who agreed to the node, or to anything in the document. */
  notify(node: OpId | undefined, notice: Notice, parties = this.#others(node)): void {
    const target = this.#target(node);
    const author = this.session.deviceId;
    this.session.catalogue.transact(catalogue =>
      notifyParties(catalogue, parties, { ...notice, target, author }),
    );
  }

  #parties(node: OpId | undefined): readonly Party[] {
    return this.items.agreed?.parties(this.session, this.documentId, node && keyOf(node)) ?? [];
  }
  #others(node: OpId | undefined): readonly Party[] {
    const own = this.session.devicesOfPerson(this.session.deviceId);
    return this.#parties(node).filter(({ deviceId }) => !own.includes(deviceId));
  }
}

const sequence =
  (steps: readonly Step[]): Step =>
  () => {
    const inverses = steps.flatMap(step => step() ?? []);
    return inverses.length === 0 ? undefined : sequence(inverses.reverse());
  };

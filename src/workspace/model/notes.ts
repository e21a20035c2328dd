/**
 * The note of a tree node, such as a card: a collaborative text like a page's, under a derived id.
 *
 * An import stores a note as the node's last-writer-wins value `note`, as versions up to 1.5 did beside the
 * text:
 *
 * - A stored value that is not yet **known** is merged into the text by the first writer who opens the note.
 *   Until then `read` shows what the merge will give. A merge never deletes.
 * - Two devices may merge the same value concurrently. Each records the characters it inserted as a **copy**.
 *   Of equal copies the first counts; the others are hidden at once and deleted later.
 *
 * docs/protocols/app-documents.md has the stored form.
 */
import { isId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { OpId } from '../../crdt/context.ts';
import type { IdRange } from '../../crdt/text/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { NodeIndex } from '../../crdt/views/name-index.ts';
import { perDocument } from '../../crdt/views/per-document.ts';
import { changesBetween } from '../../replica/documents/changes-between.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { keyOf, textValue } from '../../base/values.ts';
import { noteIdPrefix } from './note-ids.ts';
import { isPartOf } from './is-part-of.ts';
import { automatically, type NoteSession, type NoteText, type Values } from './session.ts';
import { exportedMarkdown } from '../../space/pages/shown-markdown.ts';

/** The stored value of a note, in UTF-16 units. The text may be longer. */
export const noteLengthMax = 20_000;

const noteIndexOf = perDocument(() => new NodeIndex((_, node) => [hashOf(keyOf(node))]));

/** The node whose note this is, unless it is deleted. */
export function nodeOfNote(document: Values['document'], tree: string, noteId: DocumentId): OpId | undefined {
  const nodes = document.tree(tree);
  const found = noteIndexOf(document)
    .of(nodes.crdt)
    .find(noteId.slice(noteIdPrefix(noteId).length));
  return found.find(node => !nodes.isDeleted(node));
}

interface Copy extends IdRange {
  /** Equal for equal copies. */
  readonly hash: string;
}

/** What to insert so that `text` has everything that `value` says. */
function missingFrom(text: string, value: string): { at: number; insert: string } | undefined {
  const [change] = changesBetween(text, value);
  if (change === undefined) return undefined;
  if (isPartOf(text, value)) return { at: change.from, insert: change.insert };
  const sentences = value.split(/\n|(?<=[.!?])\s+/).filter(sentence => !text.includes(sentence.trim()));
  return sentences.length === 0 ? undefined : { at: text.length, insert: `\n\n${sentences.join('\n')}` };
}

export class Note<Text extends NoteText = NoteText> {
  readonly id: DocumentId;
  readonly #session: NoteSession<Text>;
  readonly #documentId: DocumentId;
  readonly #tree: string;
  readonly #node: OpId;

  constructor(session: NoteSession<Text>, documentId: DocumentId, tree: string, node: OpId) {
    this.id = noteIdOf(documentId, node);
    this.#session = session;
    this.#documentId = documentId;
    this.#tree = tree;
    this.#node = node;
  }

  get page(): Text {
    return this.#session.pageOf(this.id);
  }
  get #values(): Values {
    return this.#session.valuesOf(this.#documentId);
  }
  get #facts() {
    return this.#values.document.map('notes').gSet(keyOf(this.#node));
  }
  get #stored(): string {
    return textValue(this.#values.document.tree(this.#tree).get(this.#node, 'note'), noteLengthMax);
  }
  #record(fact: Value): void {
    if (!this.#facts.has(fact)) this.#values.transact(() => void this.#facts.add(fact));
  }

  /** Calls `notify` when the text or the node's document changes. Returns a function that stops it. */
  subscribe(notify: () => void): () => void {
    return this.#session.subscribeDocuments(id => {
      if (id === this.id || id === this.#documentId) notify();
    });
  }

  /** What the note says. Changes nothing, so readers see the same. */
  read(): string {
    const draft = this.#session.draftOf?.(this.id);
    if (draft !== undefined) return draft;
    const { page } = this;
    const hidden = page.shownPositions(duplicatesIn(this.#facts.values()).map(({ duplicate }) => duplicate));
    let text = page.text();
    for (const { from, to } of hidden.toSorted((a, b) => b.from - a.from))
      text = text.slice(0, from) + text.slice(to);
    const missing = this.#missing(text, this.#stored);
    if (missing !== undefined) return text.slice(0, missing.at) + missing.insert + text.slice(missing.at);
    return hidden.length > 0 || text === '' ? text : exportedMarkdown(this.#session, this.id);
  }

  /** Whether a stored value that was never merged says something that the note lacks. */
  lacks(value: string): boolean {
    return this.#missing(this.read(), value) !== undefined;
  }

  /** Makes the text itself equal to what `read` returns. Call it before editing, and after changes. */
  settle(): void {
    automatically(this.#session, () => this.#settle());
  }
  #settle(): void {
    for (const { duplicate, original } of duplicatesIn(this.#facts.values())) this.#drop(duplicate, original);
    this.#merge(this.#stored);
    // Facts are what a note records about its merged values and copies. Checking for them first keeps a list
    // of thousands of cards from reading every text.
    if (!this.#facts.present && this.page.text() !== '') this.markAsText();
  }
  /** A list of cards reads a note's text only if the note has a fact. */
  markAsText(): void {
    if (!this.#facts.present) this.#record(hashOf(''));
  }

  /** Adds a stored value that lost to a concurrent one. */
  restore(value: string): void {
    this.settle();
    this.#merge(value);
  }

  /** Adds to the text what a stored value says and the text lacks. */
  #merge(value: string): void {
    if (value === '') return;
    const { page } = this;
    const missing = this.#missing(page.text(), value);
    if (missing !== undefined) {
      const { at, insert } = missing;
      page.insertUntracked(at, insert);
      const { id } = page.anchorOf(at, at + insert.length).start;
      if (id !== null)
        this.#record([hashOf(hashOf(value) + insert), id.replicaId, id.counter, insert.length]);
    }
    this.#record(hashOf(value));
  }

  #missing(text: string, value: string): ReturnType<typeof missingFrom> {
    return value === '' || this.#facts.has(hashOf(value)) ? undefined : missingFrom(text, value);
  }

  /** Deletes a duplicate, after repeating in the original what was edited in the duplicate. */
  #drop(duplicate: Copy, original: Copy): void {
    const { page } = this;
    const remove = (ranges: IdRange[]): void =>
      void page.revertEdit({ inserted: ranges, deleted: [], marked: [] }, false);
    const dropped = `dropped ${keyOf(duplicate.target)}`;
    if (!this.#facts.has(dropped)) {
      const offsets = Array.from({ length: duplicate.length }, (_, offset) => offset);
      const deleted = offsets.filter(offset => page.shownPositions([unitOf(duplicate, offset)]).length === 0);
      // Recorded first: others must not take the deletion below for a person's, and repeat it.
      this.#record(dropped);
      remove(deleted.map(offset => unitOf(original, offset)));
    }
    remove([duplicate]);
    // Deleting twice is harmless and inserting twice is not, so only one replica moves insertions.
    if (duplicate.target.replicaId !== this.#values.document.context.replicaId) return;
    const indexOf = (copy: Copy, offset: number): number => {
      const position = { id: unitOf(copy, offset).target, assoc: 1 } as const;
      return page.positionOf({ start: position, end: position })?.from ?? 0;
    };
    for (let offset = duplicate.length - 1; indexOf(duplicate, offset) > indexOf(duplicate, 0); offset--) {
      const [from, to] = [indexOf(duplicate, offset - 1), indexOf(duplicate, offset)];
      if (from === to) continue;
      const inserted = page.text().slice(from, to);
      page.insertUntracked(indexOf(original, offset), inserted);
      page.replace(indexOf(duplicate, offset - 1), indexOf(duplicate, offset), '');
    }
  }
}

/** Every copy but the first of its kind. The order is that of concurrent inserts in the text. */
function duplicatesIn(facts: readonly Value[]): { readonly duplicate: Copy; readonly original: Copy }[] {
  const copies = facts.flatMap(decodeCopy).sort((a, b) => (keyOf(a.target) < keyOf(b.target) ? -1 : 1));
  return copies.flatMap(duplicate => {
    const original = copies.find(
      ({ hash, length }) => hash === duplicate.hash && length === duplicate.length,
    );
    return original === undefined || original === duplicate ? [] : [{ duplicate, original }];
  });
}

/** The first character of each copy in a document's notes that repeats another. */
export function duplicateStarts(document: Values['document']): OpId[] {
  const notes = document.map('notes');
  return notes
    .keys()
    .flatMap(key => duplicatesIn(notes.gSet(key).values()).map(({ duplicate }) => duplicate.target));
}

/** The first character of every copy in a document's notes. */
export function copyStarts(document: Values['document']): OpId[] {
  const notes = document.map('notes');
  return notes.keys().flatMap(key =>
    notes
      .gSet(key)
      .values()
      .flatMap(decodeCopy)
      .map(({ target }) => target),
  );
}

const unitOf = ({ target }: Copy, offset: number): IdRange => ({
  target: { ...target, counter: target.counter + offset },
  length: 1,
});

function decodeCopy(value: Value): Copy[] {
  const [hash, replicaId, counter, length] = Array.isArray(value) ? (value as readonly Value[]) : [];
  const isCount = (count: Value | undefined, max: number): count is number =>
    typeof count === 'number' && Number.isInteger(count) && count >= 0 && count <= max;
  if (typeof hash !== 'string' || typeof replicaId !== 'string' || !isId(replicaId)) return [];
  if (!isCount(length, 2 * noteLengthMax) || length === 0 || !isCount(counter, counterMax - length))
    return [];
  return [{ hash, target: { replicaId: replicaId as ReplicaId, counter }, length }];
}

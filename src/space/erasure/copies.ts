/**
 * Deletes automatic copies of erased text. The app copies text without anybody typing it: a comment quotes
 * its line, a note is stored a second time, a vote records its answer's title. The admin deletes the copies
 * that it knows (`tidy.ts`). An absent member has made others, which must be deleted before its operations
 * are **carried** (rewritten) into the new **generation**, the logs that follow the erasure (ERASE20). They
 * are deleted by edits, since two devices may carry the same operation.
 */
import { keys } from '../../base/stored-keys.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { type OpId, opKey } from '../../crdt/context.ts';
import { type EditEntry, pathOf } from '../../crdt/document/messages.ts';
import { isOverwritten } from '../pages/conflicts.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { editsOf } from './offer.ts';
import { type Editor, remove } from './tidy.ts';
import type { Described } from './described.ts';
import type { Change } from './operations.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Document } from '../../crdt/document/document.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import { fieldsOf } from '../recovery/same-person.ts';
import { guestErasures } from '../../services/guest-links/erasing.ts';
import { isShown } from '../../crdt/text/is-shown.ts';

/** The longest copy that `Note` accepts. */
const copyUnitsMax = 40_000;

/** By document. */
interface Changes {
  /** Those of the old log, with their deleted content. */
  readonly old: ReadonlyMap<DocumentId, readonly Change[]>;
  /** Those of the new generation, and those that it lacks. */
  readonly current: ReadonlyMap<DocumentId, readonly Change[]>;
  readonly lacking: ReadonlyMap<DocumentId, readonly Change[]>;
}

const valuesIn = (edits: readonly EditEntry[]): unknown[] =>
  edits.flatMap(({ ops }) => ops.map((op): unknown => 'value' in op && op.value)).flat();

/** Touches only what is about to be carried: later edits may quote whatever they like. */
export function deleteCopies(merged: Documents, space: Described, changes: Changes): void {
  const editor: Omit<Editor, 'clearText'> = { space, transact: (id, edit) => void merged.transact(id, edit) };
  const written = new Set(valuesIn(editsOf([...changes.lacking.values()].flat())));
  for (const [id, lacking] of changes.lacking) {
    if (space.kindOf(id) === undefined) continue;
    const document = merged.document(id);
    const paths = editsOf(lacking).map(({ container }) => pathOf(container));
    const entries = new Set(paths.map(path => path.slice(0, 2).join('/')));
    const isCarried = (...path: readonly string[]): boolean => entries.has(path.slice(0, 2).join('/'));
    for (const { tree, node } of space.nodesOf(id).filter(one => isCarried(keys.notes, opKey(one.node)))) {
      deleteMergedNote(merged, id, node, changes);
      if (space.hasOutdatedNote(id, tree, node))
        editor.transact(id, () => void tree.set(node, keys.note, ''));
    }
    const edited = new Set(paths.map(path => path.join('/')));
    for (const { container, of } of space.outdatedCopies(id)) {
      const path = pathOf(container.id);
      const isNew =
        of === 'merge' && isNewEntry(merged, document, container.id.key, changes.lacking, written);
      if ((of === 'answer' ? isCarried(...path) : edited.has(path.join('/'))) && !isNew)
        remove(editor, id, container);
    }
    const ids = new Set(paths.map(([, key = '']) => key.split('.')[0]));
    for (const edit of guestErasures(document, space.kindOf(id), one => ids.has(one)))
      editor.transact(id, edit);
  }
}

const carries = (changes: readonly Change[] = [], { replicaId, counter }: OpId): boolean =>
  changes.some(
    ({ carried, end }) => carried.author === replicaId && carried.firstCounter <= counter && counter < end,
  );

/**
 * Whether an entry of Review quotes nothing that the admin has erased. It may be the only copy of its text.
 */
function isNewEntry(
  merged: Documents,
  catalogue: Document,
  key: string,
  lacking: Changes['lacking'],
  written: ReadonlySet<unknown>,
): boolean {
  const [type, page, start, end, text = '', versions] = fieldsOf(catalogue.map(keys.review).get(key));
  if (type !== 'cell' && type !== 'versions') return text === '' || written.has(text);
  const edits = lacking.get(page as DocumentId);
  if (edits === undefined || catalogue.root.gSet(keys.reviewed).has(key)) return false;
  const first = parseOpId(type === 'cell' ? key.split(' ')[4] : start);
  if (first === undefined) return false;
  if (type === 'cell') return carries(edits, first);

  // Versions also quote the letters that they have left alone. Those are not erased while their range is
  // intact.
  const texts = fieldsOf(versions)
    .map(version => fieldsOf(version)[1])
    .filter(one => typeof one === 'string');
  const shown = merged.text(page as DocumentId);
  if (isOverwritten(shown, key)) return false;
  const excerpt = shown.slice(
    shown.indexOf({ id: first, assoc: 1 }) ?? 0,
    shown.indexOf({ id: parseOpId(end) ?? first, assoc: -1 }) ?? 0,
  );
  const typed = edits
    .flatMap(change => (change.type === 'text' ? change.ops : []))
    .map(op => (op.type === 'insert' ? op.text : ''))
    .join('');
  return excerpt === texts[0] || texts.every(one => typed.includes(one));
}

/** Opening an imported note copies its stored value into a text. That copy loses what the erasure took from the value. */
function deleteMergedNote(
  merged: Documents,
  id: DocumentId,
  node: OpId,
  { old, current, lacking }: Changes,
): void {
  const noteId = noteIdOf(id, node);
  const text = merged.text(noteId);
  const copies = merged
    .document(id)
    .map(keys.notes)
    .gSet(opKey(node))
    .values()
    .flatMap(fact => {
      const [hash, replicaId, counter, length] = [fact as unknown].flat();
      const isCopy =
        typeof replicaId === 'string' &&
        typeof counter === 'number' &&
        typeof length === 'number' &&
        length <= copyUnitsMax;
      return isCopy
        ? {
            hash,
            length,
            idAt: (at: number): OpId => ({ replicaId: replicaId as ReplicaId, counter: counter + at }),
          }
        : [];
    });
  const isCarried = (character: OpId): boolean => carries(lacking.get(noteId), character);
  const hasSource = (changes: Changes['old'], hash: unknown): boolean =>
    valuesIn(editsOf(changes.get(id))).some(
      value => typeof value === 'string' && hashOf(hashOf(value) + value) === hash,
    );
  for (const { hash, length, idAt } of copies.filter(copy => isCarried(copy.idAt(0)))) {
    const twins = copies.filter(copy => copy.hash === hash && !isCarried(copy.idAt(0)));
    if (twins.length === 0 && (!hasSource(old, hash) || hasSource(current, hash) || hasSource(lacking, hash)))
      continue;
    const erased = Array.from({ length }, (_, at) => at).filter(at =>
      twins.every(twin => isShown(text, twin.idAt(at)) === false),
    );
    for (const range of rangesIn(text, erased.map(idAt)).reverse())
      merged.edit(noteId, [{ ...range, insert: '' }], 0);
  }
}

/** Where those of `ids` are that still show, in order. */
function rangesIn(text: Text, ids: readonly OpId[]): { from: number; to: number }[] {
  const ranges: { from: number; to: number }[] = [];
  for (const id of ids.filter(one => isShown(text, one))) {
    const from = text.indexOf({ id, assoc: 1 }) ?? 0;
    const last = ranges.at(-1);
    if (last !== undefined && from <= last.to) last.to++;
    else ranges.push({ from, to: from + 1 });
  }
  return ranges;
}

/**
 * Deletes automatic copies of erased text. The app copies text without anybody typing it: a comment quotes
 * its line, a note is stored a second time, a vote records its answer's title. The admin deletes the copies
 * that it knows (`tidy.ts`). An absent member has made others, which must be deleted before its operations
 * are **carried** (rewritten) into the new **generation**, the logs that follow the erasure (ERASE20). They
 * are deleted by edits, since two devices may carry the same operation.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { type OpId, opKey } from '../../crdt/context.ts';
import { type EditEntry, pathOf } from '../../crdt/document/messages.ts';
import { isOverwritten } from '../pages/conflicts.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { isShown, treesOf } from './contents.ts';
import { editsOf } from './offer.ts';
import { type Editor, tidyNote, tidyThread } from './tidy.ts';
import type { Change } from './operations.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Document } from '../../crdt/document/document.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import { fieldsOf } from '../recovery/same-person.ts';
import { tidyGuestEntry } from './tidy-guests.ts';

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
export function deleteCopies(merged: Documents, catalogueId: DocumentId, changes: Changes): void {
  const editor = {
    documents: merged,
    transact: (id: DocumentId, edit: Parameters<Editor['transact']>[1]) => void merged.transact(id, edit),
  };
  const written = new Set(valuesIn(editsOf([...changes.lacking.values()].flat())));
  for (const [id, lacking] of changes.lacking) {
    const document = merged.document(id);
    const entry = merged.document(catalogueId).map('documents').map(id);
    const paths = new Map(
      editsOf(lacking)
        .map(({ container }) => pathOf(container))
        .map(path => [path.join('/'), path]),
    );
    const nodes = new Map(
      treesOf(document).flatMap(([, tree]) =>
        [...tree.walk(), ...tree.walk('trash')].map(({ id: node }) => [opKey(node), { tree, node }] as const),
      ),
    );
    for (const [top, key = '', field = ''] of paths.values()) {
      tidyGuestEntry(editor, id, top, key);
      const item = nodes.get(key);
      if (top === 'comments' && (field === 'quote' || field === 'context')) tidyThread(editor, id, key);
      else if (top === 'notes' && item !== undefined) {
        deleteMergedNote(merged, id, item.node, changes);
        tidyNote(editor, id, item.tree, item.node);
      } else if (top === 'agreed') {
        const titles = document.map(top).map(key);
        const title = titles.get(field);
        if (title !== undefined && title !== (item ? item.tree.get(item.node, 'title') : entry.get('title')))
          editor.transact(id, () => void titles.delete(field));
      } else if (top === 'review' && id === catalogueId) {
        if (!isNewEntry(merged, document, key, changes.lacking, written))
          editor.transact(id, () => void document.map(top).delete(key));
      }
    }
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
  const [type, page, start, end, text = '', versions] = fieldsOf(catalogue.map('review').get(key));
  if (type !== 'cell' && type !== 'versions') return text === '' || written.has(text);
  const edits = lacking.get(page as DocumentId);
  if (edits === undefined || catalogue.root.gSet('reviewed').has(key)) return false;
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
    .map('notes')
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

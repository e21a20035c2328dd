/**
 * Persists the undo stacks for the same tab after a reload, in the tab's session storage, which outlives a
 * reload and ends with the tab.
 */
import { isId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { isFlagEdit, type MarkEdit, type TextEdit } from '../../crdt/undo/text-edit.ts';
import type { Replica } from '../../replica/replica.ts';

/** People undo the last minutes, not the last weeks. */
const editsMax = 200;
/** Deleted text is stored too. A tab's storage holds some five million characters. */
const lettersMax = 500_000;

type StoredStacks = Map<string, readonly TextEdit[]>;

export class StoredUndo {
  readonly #key: string;
  readonly #driver: { readonly replica: Replica };
  /** The stacks stored earlier, by document, for the texts that have not been edited since. */
  #before: StoredStacks | undefined;

  constructor(spaceId: SpaceId, driver: { readonly replica: Replica }) {
    this.#key = `peerloom/undo/${spaceId}/${driver.replica.replicaId}`;
    this.#driver = driver;
  }

  /** Call it before the first edit of this text. */
  resume(documentId: DocumentId): void {
    this.#before ??= read(this.#key);
    const edits = this.#before.get(documentId);
    if (edits !== undefined) this.#driver.replica.resumeUndo(documentId, edits);
    this.#before.delete(documentId);
  }

  /** The tab is about to close or to reload. */
  persist(documentIds: Iterable<DocumentId>): void {
    const stacks: StoredStacks = new Map(this.#before ?? read(this.#key));
    for (const documentId of documentIds) {
      const edits = this.#driver.replica.undoable(documentId).slice(-editsMax);
      if (edits.length > 0) stacks.set(documentId, edits);
    }
    const text = JSON.stringify(Object.fromEntries(stacks));
    try {
      if (text.length > lettersMax) sessionStorage.removeItem(this.#key);
      else sessionStorage.setItem(this.#key, text);
    } catch {
      // Without storage, a reload is where undoing ends.
    }
  }
}

function read(key: string): StoredStacks {
  try {
    const stacks: unknown = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    if (isRecord(stacks) && Object.values(stacks).every(isEdits))
      return new Map(Object.entries(stacks as Readonly<Record<string, readonly TextEdit[]>>));
  } catch {
    // As if there were nothing.
  }
  return new Map();
}

// Another version of the app may have written it.
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
const isPosition = (value: unknown): boolean =>
  isRecord(value) &&
  typeof value.replicaId === 'string' &&
  isId(value.replicaId) &&
  Number.isSafeInteger(value.counter);
const isEdits = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every(
    (edit: unknown) =>
      isRecord(edit) &&
      [edit.inserted, edit.deleted, edit.marked].every(Array.isArray) &&
      (edit.marked as readonly MarkEdit[]).every(isFlagEdit) &&
      (edit.inserted as readonly unknown[]).every(
        one => isRecord(one) && isPosition(one.target) && Number.isSafeInteger(one.length),
      ) &&
      (edit.deleted as readonly unknown[]).every(
        one =>
          isRecord(one) &&
          isPosition(one.id) &&
          typeof one.text === 'string' &&
          (one.behind === undefined || isPosition(one.behind)),
      ),
  );

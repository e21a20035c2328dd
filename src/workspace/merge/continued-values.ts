/**
 * Concurrent replacements of a word **compete**: the text keeps one, and a Review entry has the others. But
 * such a word may be the beginning of a sentence. As soon as its author types on, it stops competing, and
 * every version is back in the text (MERGE6 of text/SPEC.md). This reads only the entry and the text, so it
 * works after any pause.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import type { MergeSession } from './session.ts';
import { recordRestores } from './tables/duplicates.ts';
import { openConflicts, type Conflict } from '../../space/pages/conflicts.ts';
import { resolveConflict } from './conflicts.ts';
import { pointToRivals } from './rivals.ts';
import { deleteCharacters, includes, isShown, restoredAs } from './characters.ts';

/** Whether this character is a copy of a deleted one, which an undo or an automatic repair inserted. */
function isRestored(text: Text, id: OpId): boolean {
  const all = [...(text.extras?.restores.all() ?? [])].flatMap(({ restored }) => restored);
  return all.some(({ start, end, to }) => includes([{ target: to, length: end - start }], id));
}

/** Whether its author has since typed up to another letter, directly after it. */
function isContinued(text: Text, version: readonly KnownText[]): boolean {
  const last = version.at(-1)?.id;
  const from = last && text.indexOf({ id: last, assoc: -1 });
  if (last === undefined || from === undefined) return false;
  const length = /^[^\n|\]]*?[\p{L}\p{N}]/u.exec(text.slice(from, from + 16))?.[0].length ?? 0;
  const ids = Array.from({ length }, (_, n) => text.relativePosition(from + n, 1).id);
  return (
    length > 0 &&
    ids.every(id => id?.replicaId === last.replicaId && id.counter > last.counter && !isRestored(text, id))
  );
}

/** The space that this replica wrote before its `copy` of a version's first character. */
interface Separator {
  readonly documentId: DocumentId;
  readonly space: OpId;
  readonly original: OpId;
  readonly copy: OpId;
}

export class ContinuedValues {
  readonly #session: MergeSession;
  /**
   * If several replicas bring a version back at once, only one copy counts (tables/duplicates.ts). The other
   * replicas delete their spaces again.
   */
  readonly #separators = new Set<Separator>();

  constructor(session: MergeSession) {
    this.#session = session;
    const due = new Set<DocumentId>();
    session.subscribeDocuments((documentId, changed) => {
      if (changed?.type !== 'text' || due.has(documentId) || session.replica.isReader) return;
      due.add(documentId);
      queueMicrotask(() => {
        due.delete(documentId);
        session.replica.automatically(() => this.restore(documentId, session.replica.replicaId));
      });
    });
  }

  /** Ends the competition of the values that `author`, or else anyone, has continued. */
  restore(documentId: DocumentId, author?: ReplicaId): void {
    const page = this.#session.pageOf(documentId);
    const text = page.crdt();
    for (const conflict of openConflicts(this.#session, documentId)) {
      const own = conflict.typed.filter(([first]) => author === undefined || first?.id.replicaId === author);
      if (conflict.from < conflict.to && own.some(version => isContinued(text, version)))
        this.#spellOut(conflict);
    }
    for (const separator of this.#separators) {
      const { space, original, copy } = separator;
      if (
        separator.documentId !== documentId ||
        opKey(restoredAs(text, original)) === opKey(restoredAs(text, copy))
      )
        continue;
      this.#separators.delete(separator);
      page.transact(edit => edit.untracked(() => deleteCharacters(edit, [{ id: space }])));
    }
  }

  #spellOut({ documentId, typed, key, anchor }: Conflict): void {
    const page = this.#session.pageOf(documentId);
    const dropped = typed.filter(version => version.every(({ id }) => !isShown(page.crdt(), id)));
    // An entry arrives before the deletion that it explains. Once the last version is undone, none is left to continue.
    if (dropped.length === 0 || dropped.length === typed.length) return;
    page.transact(edit =>
      edit.untracked(() => {
        for (const version of dropped) this.#writeBack(edit, documentId, version);
        recordRestores(edit);
      }),
    );
    resolveConflict(this.#session, key);
    pointToRivals(this.#session, documentId, anchor);
  }

  #writeBack(edit: TextTransaction, documentId: DocumentId, version: readonly KnownText[]): void {
    const { text } = edit;
    const missing = version.filter(
      ({ id }) => positionOfCharacter(text, restoredAs(text, id))?.isShown === false,
    );
    const original = missing[0]?.id;
    if (original === undefined) return;
    const at = positionOfCharacter(text, original)?.at ?? 0;
    const isFirst = missing[0] === version[0];
    if (isFirst) edit.insertBefore(at, ' ', original);
    edit.restore(missing);
    if (isFirst)
      this.#separators.add({ documentId, space: edit.idAt(at), original, copy: restoredAs(text, original) });
  }
}

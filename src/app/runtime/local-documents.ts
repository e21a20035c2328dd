/**
 * The document sessions of the app. They extend the library's (src/space/document-sessions.ts) with what only
 * a page needs: earlier versions, and who wrote on it.
 */
import type { DocumentId, SpaceId } from '../../base/ids.ts';
import { beginningsOf } from '../../crdt/text/beginnings.ts';
import { textsIn } from '../../replica/log/divergence.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SpaceDocuments, TextSession } from '../../space/document-sessions.ts';
import type { PageSession } from '../session/document-session.ts';
import { LocalHistory } from '../history/local-history.ts';
import type { AuthorOf } from '../history/moments.ts';
import { StoredUndo } from './stored-undo.ts';
import { WrittenCount } from '../history/written.ts';

export class LocalDocuments {
  readonly #documents: SpaceDocuments;
  readonly #writerOf: AuthorOf;
  readonly #pages = new Map<DocumentId, PageSession>();
  readonly #isJoiner: boolean;
  readonly #undo: StoredUndo;

  constructor(spaceId: SpaceId, documents: SpaceDocuments, writerOf: AuthorOf) {
    this.#undo = new StoredUndo(spaceId, documents.driver);
    this.#documents = documents;
    this.#writerOf = writerOf;
    this.#isJoiner = this.#replica.clock.size === 0;
  }

  get #replica(): Replica {
    return this.#documents.driver.replica;
  }

  pageOf(documentId: DocumentId): PageSession {
    let known = this.#pages.get(documentId);
    if (known === undefined)
      this.#pages.set(documentId, (known = this.#makePage(this.#documents.textOf(documentId))));
    return known;
  }

  /** The tab is about to close or to reload. */
  close(): void {
    this.#undo.persist(this.#pages.keys());
  }

  #makePage(text: TextSession): PageSession {
    const { documentId } = text;
    const { driver } = this.#documents;
    const isJoiner = this.#isJoiner;
    const history = new LocalHistory(driver, documentId, this.#writerOf, edits => {
      // The text contains edits that are in no batch yet, and so in no version. Positions in the two would
      // differ.
      if (driver.replica.isBatching) return false;
      text.transact(edits);
      return true;
    });
    let isResumed = false;
    const resume = (): void => {
      if (!isResumed) this.#undo.resume(documentId);
      isResumed = true;
    };
    let count: WrittenCount | undefined;
    return {
      history,
      written: () => {
        const { replica } = driver;
        if (count?.replica !== replica) count = new WrittenCount(replica, documentId, this.#writerOf);
        return count.now();
      },
      get replicaId() {
        return driver.replica.replicaId;
      },
      get delivered() {
        return driver.replica.delivered;
      },
      get isUnpacking() {
        return driver.replica.delivered.at(-1)?.pack !== undefined && !driver.replica.isBatching;
      },
      get isFirstCopy() {
        return isJoiner && lastEditMs(driver.replica, documentId) < performance.timeOrigin;
      },
      get isNewHere() {
        const beginnings = beginningsOf(driver.replica.text(documentId));
        return isJoiner && beginnings.every(({ author }) => author !== driver.replica.replicaId);
      },
      text: () => text.text(),
      start: length => text.start(length),
      edit: (changes, isApart) => {
        resume();
        text.edit(changes, isApart);
      },
      crdt: () => text.crdt(),
      transact: (edits, isShown) => {
        resume();
        return text.transact(edits, isShown);
      },
      replace: (from, to, insert) => text.replace(from, to, insert),
      insertUntracked: (at, insert) => text.insertUntracked(at, insert),
      revert: which => {
        resume();
        return text.revert(which);
      },
      revertEdit: (edit, isUndoable) => text.revertEdit(edit, isUndoable),
      shownPositions: ids => text.shownPositions(ids),
      anchorOf: (from, to) => text.anchorOf(from, to),
      positionOf: anchor => text.positionOf(anchor),
      subscribe: notify => text.subscribe(notify),
      select: selection => text.select(selection),
      cursors: () =>
        text.cursors().map(cursor => {
          const { profile, self } = this.#writerOf(cursor.replicaId);
          return self ? cursor : { ...cursor, profile };
        }),
      subscribeCursors: notify => text.subscribeCursors(notify),
    };
  }
}

/**
 * A joiner's arrival makes members write a few batches, such as their names, which arrive with the first
 * copy.
 */
const otherBatchesMax = 64;

/** When this text was last edited; 0 if not in the latest batches. */
function lastEditMs({ delivered }: Replica, documentId: DocumentId): number {
  for (let at = delivered.length - 1; at >= Math.max(0, delivered.length - otherBatchesMax); at--) {
    const batch = delivered.at(at);
    if (batch !== undefined && textsIn(batch.body).includes(documentId)) return batch.stamp.wallMs;
  }
  return 0;
}

/**
 * The documents of the open space as the screens hold them: the documents of every space
 * (src/space/documents.ts), plus a page's past and first look.
 */
import { assert } from '../../base/assert.ts';
import type { DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import { beginningsOf } from '../../crdt/text/beginnings.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Divergence } from '../../replica/log/divergence.ts';
import { changesBetween } from '../../replica/documents/changes-between.ts';
import type { Preview } from '../../replica/peers/preview.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { ApartStretch } from '../../replica/documents/text-timeline.ts';
import { SpaceDocuments, type TextSession } from '../../space/documents.ts';
import { timelineEngine } from '../session/timeline-engine.ts';
import type { PageSession, ValuesSession } from '../session/space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { LocalHistory, type AuthorOf } from '../history/local-history.ts';
import { KeptUndo } from './kept-undo.ts';
import { WrittenCount } from '../history/written.ts';

export class LocalDocuments {
  readonly #documents: SpaceDocuments;
  readonly #writerOf: AuthorOf;
  readonly #pages = new Map<DocumentId, PageSession>();
  readonly #isNewcomer: boolean;
  readonly #undo: KeptUndo;
  /**
   * The look that the editor shows. The replica's may be over already, while the editor has yet to
   * hear what replaces it.
   */
  #look: Preview | undefined;

  /** `edited`: called for each edit that is made here. */
  constructor(spaceId: SpaceId, driver: ReplicaDriver, edited: () => void, writerOf: AuthorOf) {
    this.#undo = new KeptUndo(spaceId, driver);
    this.#documents = new SpaceDocuments(driver, edited);
    this.#writerOf = writerOf;
    this.#isNewcomer = this.#replica.clock.size === 0;
  }

  get #replica(): Replica {
    return this.#documents.driver.replica;
  }

  /** The driver has replaced `before`. Editors keep their caret and what they can undo. */
  replicaReplaced(before: Replica): void {
    const { selection } = before;
    const look = this.#look;
    this.#look = undefined;
    for (const documentId of this.#pages.keys()) {
      const [old, text] = [before.text(documentId), this.#replica.text(documentId)];
      const undoable = before.undoable(documentId);
      if (undoable.length > 0) this.#replica.resumeUndo(documentId, undoable);
      const [was, is] = [look?.documentId === documentId ? look.text : old.toString(), text.toString()];
      const caret = selection?.documentId === documentId ? selection : undefined;
      const [anchor, head] = [caret && text.indexOf(caret.anchor), caret && text.indexOf(caret.head)];
      // Each side of the caret is compared alone, so that no change reaches across it.
      const at = (caret && old.indexOf(caret.head)) ?? 0;
      const changes = [
        ...changesBetween(was.slice(at), is.slice(head)).map(({ from, to, insert }) => ({
          from: at + from,
          to: at + to,
          insert,
        })),
        ...changesBetween(was.slice(0, at), is.slice(0, head ?? 0)),
      ];
      if (was !== is || look?.documentId === documentId)
        this.#documents.textChanged(documentId, changes, undefined);
      if (anchor !== undefined && head !== undefined)
        this.#documents.textOf(documentId).select({ anchor, head });
    }
    this.#documents.replicaReplaced();
  }

  pageOf(documentId: DocumentId): PageSession {
    let known = this.#pages.get(documentId);
    if (known === undefined)
      this.#pages.set(documentId, (known = this.#makePage(this.#documents.textOf(documentId))));
    return known;
  }
  valuesOf(documentId: DocumentId): ValuesSession {
    return this.#documents.valuesOf(documentId);
  }

  /** The tab is about to close or to reload. */
  keepUndo(): void {
    this.#undo.keep(this.#pages.keys());
  }

  subscribe(notify: (documentId: DocumentId) => void): () => void {
    return this.#documents.subscribe(notify);
  }

  textChanged(documentId: DocumentId, changes: readonly TextChange[], author: Profile | undefined): void {
    if (this.#isLook(documentId))
      this.#documents.changed(documentId, { type: 'text', local: false, changes: [] });
    else this.#documents.textChanged(documentId, changes, author);
  }
  valuesChanged(
    documentId: DocumentId,
    changes: readonly DocumentChange[],
    author: Profile | undefined,
  ): void {
    this.#documents.valuesChanged(documentId, changes, author);
  }
  /** Somebody's words arrive before the log, or the log replaces them. */
  lookChanged(documentId: DocumentId): void {
    const shown = () => this.#look?.text ?? this.#replica.text(documentId).toString();
    const before = shown();
    this.#look = this.#replica.look;
    this.#documents.textChanged(documentId, changesBetween(before, shown()), undefined);
    this.cursorsMoved();
  }

  beginningCame(documentId: DocumentId, author: ReplicaId): void {
    this.#documents.beginningCame(documentId, author);
  }
  /** Call it after time has passed. */
  closeSeams(): void {
    this.#documents.closeSeams();
  }
  cursorsMoved(): void {
    this.#documents.cursorsMoved();
  }

  #isLook(documentId: DocumentId): boolean {
    return this.#look?.documentId === documentId;
  }

  #makePage(text: TextSession): PageSession {
    const { documentId } = text;
    const { driver } = this.#documents;
    const isNewcomer = this.#isNewcomer;
    /** Nobody writes on a look: places in its words are not places in the text. */
    const shown = () => (this.#isLook(documentId) ? this.#look?.text : undefined);
    const history = new LocalHistory(
      known => {
        const { TextTimeline } = timelineEngine();
        const now = driver.replica.text(documentId);
        return known?.text === now ? known : new TextTimeline(now, documentId, driver.replica);
      },
      this.#writerOf,
      changes => {
        // The text contains words that are in no batch yet, and so in no version. Places in the two
        // would differ.
        if (driver.replica.isBatching) return false;
        text.write(changes);
        return true;
      },
      from => driver.replica.past(from) === 'here',
      id => driver.replica.copiesOf(id),
    );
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
      get isPreview() {
        return shown() !== undefined;
      },
      get isFirstCopy() {
        const { delivered } = driver.replica;
        return isNewcomer && (delivered.at(delivered.length - 1)?.stamp.wallMs ?? 0) < performance.timeOrigin;
      },
      get isNewHere() {
        const beginnings = beginningsOf(driver.replica.text(documentId));
        return isNewcomer && beginnings.every(({ author }) => author !== driver.replica.replicaId);
      },
      text: () => shown() ?? text.text(),
      start: length => shown()?.slice(0, length) ?? text.start(length),
      edit: (changes, isApart) => {
        assert(shown() === undefined, 'nobody writes on a look');
        resume();
        text.edit(changes, isApart);
      },
      replace: (from, to, insert) => {
        if (shown() === undefined) text.replace(from, to, insert);
      },
      insertUntracked: (at, insert) => text.insertUntracked(at, insert),
      revert: which => {
        if (shown() !== undefined) return [];
        resume();
        return text.revert(which);
      },
      takeBack: (edit, isUndoable) => (shown() === undefined ? text.takeBack(edit, isUndoable) : undefined),
      shownPlaces: ids => (shown() === undefined ? text.shownPlaces(ids) : []),
      anchorOf: (from, to) => text.anchorOf(from, to),
      placeOf: anchor => (shown() === undefined ? text.placeOf(anchor) : undefined),
      subscribe: notify => text.subscribe(notify),
      select: selection => {
        if (shown() === undefined) text.select(selection);
      },
      cursors: () => (this.#isLook(documentId) ? [] : text.cursors()),
      subscribeCursors: notify => text.subscribeCursors(notify),
    };
  }

  /** What two sides wrote on a page while they were apart. */
  merged(documentId: DocumentId, lanes: Divergence): readonly ApartStretch[] {
    const { TextTimeline } = timelineEngine();
    return new TextTimeline(this.#replica.text(documentId), documentId, this.#replica).merge(lanes);
  }
}

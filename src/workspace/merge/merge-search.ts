/** Searches the log for what a merge has damaged or hidden. It repairs that, or adds it to the Review panel. */
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import { heldBatches, windowOf, type Checkpoint } from '../../replica/log/concurrent-batches.ts';
import { repairMoves } from './moved-cards.ts';
import { addToReview, closeEntry, readReview } from '../model/review.ts';
import { lossesIn, untypedKeyOf } from './losses.ts';
import { openEntries } from './open-entries.ts';
import type { MergeSession } from './session.ts';
import { mergeTexts } from './text/merge-texts.ts';
import { keepTidy, tidyPage } from './tables/tidying.ts';
import { textOpsIn, textsIn, type Batches } from '../../replica/documents/text-ops.ts';
import { ContinuedValues } from './continued-values.ts';
import { TypedLines, typingPauseMs } from './typed-lines.ts';
import { rejoinLineEnd } from './markup/line-ends.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import { labelsOf } from '../../space/tables/labels.ts';

/** The log is searched once it has been quiet for this long, … */
const quietMs = 500;
/** … or at the latest this long after it grew. With the pause in typing and a slow link, that is under ten seconds. */
const patienceMs = 6000;
/** While a repair waits, each search reads all batches since it was found. After this many it waits no longer. */
const deferredBatchesMax = 2000;
/** While history arrives in packs, the search waits for a pause this long. */
const packsQuietMs = 3000;

/** Remembers what has been searched. Without one, each start searches the latest batches again. */
export interface SearchedStore {
  read(): Checkpoint;
  write(searched: Checkpoint): void;
}

/** An open editor does this as the edits arrive. Where someone types, only it knows whether a word is being composed. */
function rejoinLineEnds(session: MergeSession, window: Batches, typedLines: TypedLines): void {
  const { replica } = session;
  const due = [...textsIn(window)].filter(id => session.isInWorkspace(id) && !typedLines.isTypedHere(id));
  for (const [documentId, ops] of window.flatMap(batch => [...textOpsIn(batch, replica)]))
    for (const op of ops)
      if (op.type === 'insert' && op.text.includes('\n') && due.includes(documentId))
        rejoinLineEnd(session.pageOf(documentId), replica, idAt(op.id, op.text.indexOf('\n')));
}

export class MergeSearch {
  readonly #session: MergeSession;
  readonly #store: SearchedStore | undefined;
  #searched: Checkpoint;
  #searchedLength = 0;
  #length = 0;
  #grownMs = 0;
  #waitingSinceMs: number | undefined;
  /** Where memory began when the search last needed more of the log. */
  #lackedBefore: number | undefined;
  #typedLines: TypedLines;
  readonly #continuedValues: ContinuedValues;
  /** Set while a repair waits for typists: the log's length when it was found. `#searched` stays before it. */
  #deferredAt: number | undefined;

  constructor(session: MergeSession, store?: SearchedStore) {
    this.#session = session;
    this.#store = store;
    this.#searched = store?.read() ?? { clock: new Map(), frontier: [] };
    this.#typedLines = new TypedLines(session.replica);
    this.#continuedValues = new ContinuedValues(session);
    keepTidy(session);
  }

  /** The replica was replaced, and positions in its log mean something else. */
  restart(): void {
    this.#typedLines = new TypedLines(this.#session.replica);
    this.#searchedLength = 0;
    this.#lackedBefore = undefined;
    this.#deferredAt = undefined;
  }

  /** Returns whether a search has ended. */
  tick(nowMs: number): boolean {
    const { replica } = this.#session;
    const { length } = replica.delivered;
    const isDeferred = this.#deferredAt !== undefined;
    this.#typedLines.tick(nowMs);
    if (replica.isReader || (length === this.#searchedLength && !isDeferred)) return false;
    if (length !== this.#length) this.#grownMs = nowMs;
    this.#length = length;
    if (replica.delivered.at(-1)?.pack !== undefined && nowMs - this.#grownMs < packsQuietMs) return false;
    if (this.#lackedBefore === replica.delivered.heldFrom && replica.readFurther()) return false;
    this.#waitingSinceMs ??= nowMs;
    const isQuiet =
      nowMs - this.#grownMs >= (isDeferred ? typingPauseMs : quietMs) &&
      replica.status().peers.every(({ state, ahead }) => state !== 'connected' || ahead === 0);
    if (!isQuiet && nowMs - this.#waitingSinceMs < patienceMs) return false;
    if (!replica.automatically(() => this.#search())) return false;
    this.#searchedLength = length;
    this.#waitingSinceMs = undefined;
    this.#lackedBefore = undefined;
    return true;
  }

  /** False if older batches must be read from the disk first. */
  #search(): boolean {
    const session = this.#session;
    const { replica, catalogue } = session;
    const now = { clock: new Map(replica.clock), frontier: [...replica.frontier] };
    const isFirst = this.#searched.clock.size === 0;
    // A newcomer does not read old history from the disk: its authors' devices have searched it.
    const concurrent = isFirst ? undefined : windowOf(replica.delivered, now.clock, this.#searched, replica);
    if (!isFirst && concurrent === undefined && replica.readFurther()) {
      this.#lackedBefore = replica.delivered.heldFrom;
      return false;
    }
    const window = concurrent ?? heldBatches(replica.delivered);
    const { length } = replica.delivered;
    const texts = [...textsIn(window)].filter(id => session.isInWorkspace(id));
    for (const documentId of texts) {
      tidyPage(session, documentId, 'moved');
      this.#continuedValues.restore(documentId);
    }
    rejoinLineEnds(session, window, this.#typedLines);
    // The window lacks what that wrote.
    if (replica.delivered.length > length) return false;
    const mayWait = length - (this.#deferredAt ?? length) < deferredBatchesMax;
    const outcome = mergeTexts(session, window, concurrent === undefined, id =>
      mayWait ? this.#typedLines.in(id) : () => false,
    );
    if (outcome === 'not-ready') return false;
    // What could not follow a moved table goes to Review.
    for (const id of outcome === 'done' ? texts : [])
      if (labelsOf(replica.text(id)).origins.size > 0) tidyPage(session, id, 'none');
    const found = lossesIn(loggedEditsOf(window), {
      catalogueId: session.catalogueId,
      document: documentId => replica.document(documentId),
      deviceOf: replicaId => replica.deviceOf(replicaId),
    });
    repairMoves(session);
    const reviewed = catalogue.document.root.gSet('reviewed');
    for (const entry of openEntries(session, found)) {
      // A first search also finds old losses, which an earlier version may have closed.
      if (isFirst && reviewed.has(untypedKeyOf(entry))) continue;
      catalogue.transact(document => addToReview(document, entry));
    }
    // An entry that is void now must not come back after the next rename.
    const entries = readReview(catalogue.document);
    const open = new Set(openEntries(session, entries));
    for (const entry of entries)
      if (!open.has(entry)) catalogue.transact(document => closeEntry(document, entry));
    this.#deferredAt = outcome === 'deferred' ? (this.#deferredAt ?? length) : undefined;
    if (outcome === 'deferred') return true;
    this.#searched = now;
    this.#store?.write(now);
    return true;
  }
}

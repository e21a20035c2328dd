/**
 * What is new for this person: the batches of others beyond the vector clock that this device has already
 * scanned. Timestamps cannot say that, since an old edit may arrive today.
 *
 * The clock and what was found are in local storage, so all tabs of a device share them and nobody else
 * learns what was read. What was written before the device joined is not news, unless it names the person
 * (ADR 59).
 */
import { isId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import { isNumberedName } from '../../base/stored-names.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { readCatalogue, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { noteIdPrefix } from '../../workspace/model/note-ids.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import { Finder, isComment, type NewsEntry } from './findings.ts';
import { LiveLogs, settleMs } from './unseen/live-logs.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { withArrival, without, type Span } from '../../workspace/changes/unseen-spans.ts';
import { closeEntry } from '../../workspace/model/review.ts';
import { readGuestLinks } from '../../services/guest-links/links.ts';
import { guestBookingsIn, guestSentence, movedUpIn, withChanges } from './guest-bookings.ts';

type Batch = Parameters<typeof loggedEditsOf>[0][number];

/** Pinned: stored by field name. */
interface Stored {
  readonly sinceMs: number;
  readonly clock: readonly (readonly [ReplicaId, number])[];
  /** Documents with unseen changes, by the start of their id, which their notes share. */
  readonly changed: readonly string[];
  /** By the same keys, their unseen batches. Absent in what versions up to 1.5 stored. */
  readonly unseen?: Readonly<Record<string, readonly Span[]>>;
  /** The latest last. */
  readonly entries: readonly NewsEntry[];
  /** The ids of all entries there were. */
  readonly known: readonly string[];
  /** The search for a newcomer's name. Absent if a version without it began this list. */
  readonly nameSearch?: 'due' | 'done';
}

const entriesMax = 200;
const knownMax = 5000;
/** While others type, the log is scanned this often. */
const scanEveryMs = 1000;

const all = new WeakMap<SpaceSession, News>();
export function newsOf(session: SpaceSession): News {
  const news = all.get(session) ?? new News(session);
  all.set(session, news);
  return news;
}

/** A change of a card says nothing more than a later change does, or an assignment that is still unseen. */
function coveredIn(entries: readonly NewsEntry[]): (entry: NewsEntry) => boolean {
  const assigned = new Set(entries.filter(({ type }) => type === 'assigned').map(({ key }) => key));
  const latest = new Map(entries.filter(({ type }) => type === 'changed').map(entry => [entry.key, entry]));
  return entry => entry.type === 'changed' && (assigned.has(entry.key) || latest.get(entry.key) !== entry);
}

/** Guests' requests count separately, so that a busy sheet pushes out no mention. */
function latestOf(entries: readonly NewsEntry[]): NewsEntry[] {
  const latest = new Set(
    [true, false].flatMap(isGuests =>
      entries.filter(entry => 'request' in entry === isGuests).slice(-entriesMax),
    ),
  );
  return entries.filter(entry => latest.has(entry));
}

/** The documents that a batch edits, and those that it creates, renames, moves or deletes. */
const subjectsOf = (batch: Batch): DocumentId[] =>
  loggedEditsOf([batch]).flatMap(({ documentId, entries }) => {
    const paths = entries.map(({ container }) => pathOf(container));
    const listed = paths.flatMap(([top, id = '']) =>
      top === 'documents' && isId(id) ? (id as DocumentId) : [],
    );
    return listed.length > 0 ? listed : documentId;
  });

export class News {
  readonly #session: ContentSession;
  readonly #key: string;
  readonly #subscribers = new Listeners<[fresh: readonly NewsEntry[]]>();
  #state: Stored;
  #changed: { readonly list: readonly string[]; readonly keys: ReadonlySet<string> } | undefined;
  #json = '';
  #shown: DocumentId | undefined;
  /** As it was when the page last reported it, so also while what came before a change is scanned. */
  #isHidden = document.hidden;
  readonly #live = new LiveLogs();
  #settling: number | undefined;
  #timer: number | undefined;
  #stop: (() => void) | undefined;

  constructor(session: ContentSession) {
    this.#session = session;
    this.#key = `peerloom/news/${session.spaceId}`;
    this.#state = {
      sinceMs: session.opening.wallMs,
      clock: [...session.opening.clock],
      changed: [],
      entries: [],
      known: [],
      nameSearch: 'due',
    };
    this.#load();
    this.#change({});
  }

  get entries(): readonly NewsEntry[] {
    return this.#state.entries;
  }
  get #isNamed(): boolean {
    const { name } = this.#session.profile();
    return name !== '' && !isNumberedName(name);
  }
  isChanged(documentId: DocumentId): boolean {
    const { changed } = this.#state;
    // The sidebar asks for each of its documents.
    if (this.#changed?.list !== changed) this.#changed = { list: changed, keys: new Set(changed) };
    return this.#changed.keys.has(noteIdPrefix(documentId));
  }
  get shown(): DocumentId | undefined {
    return this.#shown;
  }
  unseenIn(documentId: DocumentId): readonly Span[] {
    return this.#state.unseen?.[noteIdPrefix(documentId)] ?? [];
  }
  /** The person has seen these of its batches. */
  see(documentId: DocumentId, spans: readonly Span[]): void {
    this.#load();
    const key = noteIdPrefix(documentId);
    const left = without(this.unseenIn(documentId), spans);
    const { [key]: _seen, ...others } = this.#state.unseen ?? {};
    if (left.length > 0) this.#change({ unseen: { ...others, [key]: left } });
    else this.#change({ unseen: others, changed: this.#state.changed.filter(one => one !== key) });
  }
  countIn(documentId: DocumentId): number {
    return this.entries.filter(entry => entry.documentId === documentId).length;
  }
  commentsIn(documentId: DocumentId): number {
    return this.entries.filter(entry => entry.documentId === documentId && isComment(entry)).length;
  }

  /** `fresh`: the entries that this tab has just found. The log is followed while anybody subscribes. */
  subscribe(notify: (fresh: readonly NewsEntry[]) => void): () => void {
    const unsubscribe = this.#subscribers.subscribe(notify);
    this.#stop ??= this.#follow();
    return () => {
      unsubscribe();
      if (this.#subscribers.size > 0) return;
      this.#stop?.();
      this.#stop = undefined;
    };
  }
  #follow(): () => void {
    const soon = (): void => this.#scanSoon();
    const ended = new AbortController();
    const ends = [
      this.#session.subscribeDocuments(soon),
      this.#session.group.subscribe(soon),
      this.#session.subscribe(() => {
        this.#noteLive();
        if (this.#state.nameSearch === 'due' && this.#isNamed) soon();
      }),
    ];
    const changeVisibility = (): void => {
      this.scan();
      this.#isHidden = document.hidden;
      soon();
    };
    this.#isHidden = document.hidden;
    this.#noteLive();
    document.addEventListener('visibilitychange', changeVisibility, ended);
    addEventListener('storage', ({ key }) => key === this.#key && this.#load() && this.#notify([]), ended);
    soon();
    return () => {
      ended.abort();
      for (const end of ends) end();
      clearTimeout(this.#settling);
      clearTimeout(this.#timer);
      this.#timer = undefined;
    };
  }
  #noteLive(): void {
    const session = this.#session;
    clearTimeout(this.#settling);
    if (this.#live.note(session.status(), session.replica.clock, performance.now()))
      this.#settling = window.setTimeout(() => this.#noteLive(), settleMs);
  }
  #scanSoon(): void {
    this.#timer ??= window.setTimeout(() => {
      this.#timer = undefined;
      this.scan();
    }, scanEveryMs);
  }

  /** This document is on the screen now; undefined: none is. */
  show(documentId: DocumentId | undefined): void {
    if (documentId === this.#shown) return;
    // What has come so far came before the person saw this one.
    this.scan();
    this.#shown = documentId;
    this.scan();
  }
  /** The comments of a page, or everything about one card. */
  readIn(documentId: DocumentId, key?: string): void {
    this.dismiss(
      entry => entry.documentId === documentId && (key === undefined ? isComment(entry) : entry.key === key),
    );
  }
  dismiss(isSeen: (entry: NewsEntry) => boolean): void {
    this.#load();
    for (const { id } of this.entries.filter(
      entry => entry.type === 'notice' && isSeen(entry) && !this.#session.isReader,
    ))
      this.#session.catalogue.transact(catalogue => closeEntry(catalogue, { key: id, type: 'notice' }));
    this.#change({ entries: this.entries.filter(entry => !isSeen(entry)) });
  }
  /** The batches that were unseen are gone. It is still known which documents they changed. */
  forgetErased(): void {
    this.dismiss(({ type }) => type !== 'notice');
    this.#change({ unseen: {} });
  }
  dismissAll(): void {
    this.dismiss(() => true);
    this.#change({ changed: [], unseen: {} });
  }

  scan(): void {
    const session = this.#session;
    if (this.#stop !== undefined) this.#noteLive();
    const isLoaded = this.#load();
    const finder = new Finder(session);
    const { sinceMs } = this.#state;
    const unseen = this.#unseenBatches(finder);
    if (unseen === undefined) return;
    const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
    const known = new Set(this.#state.known);
    const watched = this.#isHidden ? undefined : this.#shown;
    const recent = unseen.batches.filter(batch => batch.stamp.wallMs >= sinceMs);
    const personal = recent.filter(batch => hasPersonalEdit(batch));
    const found = this.#findIn(personal, finder, documents);
    const spans = this.#withBatches(personal, watched);
    // A first copy can arrive in parts, some of them after the name.
    const { nameSearch } = this.#state;
    const hasEarlier = recent.length < unseen.count;
    const searchesName = this.#isNamed && (nameSearch === 'due' || (nameSearch === 'done' && hasEarlier));
    if (searchesName) found.push(...finder.inPresent(documents));
    const sheets = documents.filter(({ kind }) => kind === 'bookings');
    for (const { documentId } of sheets)
      for (const { askedMs, ...entry } of finder.inSheet(documentId, id => known.has(id))) {
        const wasWatched =
          documentId === watched && askedMs >= session.opening.wallMs && entry.type !== 'moved-up';
        if (wasWatched || askedMs < sinceMs) known.add(entry.id);
        else found.push(entry);
      }
    for (const documentId of new Set(
      readGuestLinks(session.catalogue.document).map(link => link.documentId),
    )) {
      if (documents.some(one => one.documentId === documentId && one.kind === 'bookings')) {
        found.push(...guestBookingsIn(session, documentId, known, sinceMs));
        continue;
      }
      // One entry stands for all of a poll's answers since its time.
      let isListed = this.entries.some(one => one.type === 'guests' && one.documentId === documentId);
      for (const entry of finder.ofGuests(documentId)) {
        if (known.has(entry.id) || entry.wallMs < sinceMs) continue;
        if (isListed) known.add(entry.id);
        else found.push(entry);
        isListed = true;
      }
    }
    for (const { documentId } of sheets) found.push(...movedUpIn(session, documentId, known, sinceMs));
    const notices = finder.notices().slice(-entriesMax);
    const isAmong = (entry: NewsEntry, others: readonly NewsEntry[]): boolean =>
      others.some(({ id, text }) => id === entry.id && text === entry.text);
    const fresh = [
      ...withChanges(found.filter(({ id }) => !known.has(id) && known.add(id))),
      ...notices.filter(one => !isAmong(one, this.entries)),
    ];
    // A mention is found as soon as its name is typed, and its line goes on after that.
    const mentions = new Map(found.flatMap(entry => (entry.type === 'mention' ? [[entry.id, entry]] : [])));
    const withPresentLine = (entry: NewsEntry): NewsEntry => ({
      ...(mentions.get(entry.id) ?? entry),
      wallMs: entry.wallMs,
    });
    const every = [...this.entries.map(withPresentLine), ...fresh];
    const isCovered = coveredIn(every);
    const entries = every
      .filter(entry => (entry.type === 'notice' ? isAmong(entry, notices) : !isCovered(entry)))
      .filter(entry => !finder.isDeleted(entry))
      // Its answers may all have been removed.
      .filter(entry =>
        entry.request
          ? guestSentence(session, entry) !== undefined
          : entry.type !== 'guests' ||
            finder.ofGuests(entry.documentId).some(one => one.wallMs >= entry.wallMs),
      )
      .filter(({ type, documentId }) => (type !== 'poll' && type !== 'closed') || documentId !== watched);
    this.#change(
      {
        clock: unseen.clock,
        changed: [...new Set([...this.#state.changed, ...Object.keys(spans)])],
        unseen: spans,
        entries: latestOf(entries),
        known: [...known].slice(-knownMax),
        ...(searchesName && { nameSearch: 'done' }),
      },
      fresh,
      isLoaded,
    );
  }

  /** A batch is seen if it came live while its document was `watched`. */
  #withBatches(batches: readonly Batch[], watched: DocumentId | undefined): NonNullable<Stored['unseen']> {
    const unseen = { ...this.#state.unseen };
    for (const batch of batches) {
      const log = this.#session.replica.nameOf(batch);
      const { sequence, stamp } = batch;
      const isLive = this.#live.cameLive(log, sequence);
      for (const key of new Set(subjectsOf(batch).map(noteIdPrefix))) {
        const isSeen = isLive && watched !== undefined && key === noteIdPrefix(watched);
        const spans = withArrival(unseen[key] ?? [], { log, sequence, wallMs: stamp.wallMs, isSeen });
        if (spans.length > 0) unseen[key] = spans;
      }
    }
    return unseen;
  }

  #findIn(batches: readonly Batch[], finder: Finder, documents: readonly CatalogueEntry[]): NewsEntry[] {
    const texts = new Map<DocumentId, number>();
    const found = batches.flatMap(batch => {
      const writing = { by: this.#session.replica.deviceOf(batch.replicaId), wallMs: batch.stamp.wallMs };
      return loggedEditsOf([batch]).flatMap(({ documentId, entries }) => {
        if (entries.length === 0) texts.set(documentId, writing.wallMs);
        return entries.flatMap(entry => finder.inEdit(documentId, entry, writing));
      });
    });
    return [...found, ...[...texts].flatMap(([textId, wallMs]) => finder.inText(textId, wallMs, documents))];
  }

  /**
   * Other people's, in the order of delivery, and the clock with them. `count` includes old ones that were not
   * read. Undefined: the disk is being read.
   */
  #unseenBatches(finder: Finder): { batches: Batch[]; count: number; clock: Stored['clock'] } | undefined {
    const { replica } = this.#session;
    const seen = new Map(this.#state.clock);
    const clock = new Map(seen);
    const batches: Batch[] = [];
    let missing = 0;
    for (const [id, length] of replica.clock) {
      if (length <= (seen.get(id) ?? 0) || finder.isOwn(replica.deviceOf(id))) continue;
      missing += length - (seen.get(id) ?? replica.baseOf(id));
      clock.set(id, length);
    }
    for (let logIndex = replica.delivered.length - 1; logIndex >= 0 && batches.length < missing; logIndex--) {
      const batch = replica.delivered.at(logIndex);
      // A newcomer need not read the whole history to learn that it is old.
      if (batch === undefined && (batches.at(-1)?.stamp.wallMs ?? Infinity) < this.#state.sinceMs) break;
      if (batch === undefined) {
        if (!replica.readFurther()) break;
        this.#scanSoon();
        return undefined;
      }
      const name = replica.nameOf(batch);
      if (batch.sequence >= (seen.get(name) ?? 0) && batch.sequence < (clock.get(name) ?? 0))
        batches.push(batch);
    }
    return { batches: batches.reverse(), count: missing, clock: [...clock] };
  }

  /** Loads what another tab has stored. False if there is nothing. */
  #load(): boolean {
    const json = storedPreference(this.#key) ?? this.#json;
    if (json === this.#json) return false;
    this.#json = json;
    try {
      const stored = JSON.parse(json) as Stored;
      if ([stored.clock, stored.changed, stored.entries, stored.known].every(Array.isArray))
        this.#state = stored;
    } catch {
      // Damaged: this tab's state replaces it.
    }
    return true;
  }
  #change(change: Partial<Stored>, fresh: readonly NewsEntry[] = [], isLoaded = false): void {
    const before = this.#state;
    this.#state = { ...before, ...change };
    const json = JSON.stringify(this.#state);
    if (json !== this.#json) keepChoice(this.#key, json);
    this.#json = storedPreference(this.#key) ?? json;
    const shownOf = ({ changed, unseen = {}, entries }: Stored): string =>
      [
        ...changed,
        ...Object.values(unseen)
          .flat()
          .flatMap(({ from, to }) => [from, to]),
        ...entries.flatMap(({ id, text }) => [id, text]),
      ].join();
    if (isLoaded || shownOf(before) !== shownOf(this.#state)) this.#notify(fresh);
  }
  #notify(fresh: readonly NewsEntry[]): void {
    this.#subscribers.notify(fresh);
  }
}

/** Reads from the log what unseen batches have changed in a document. Older history costs nothing. */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { TextTimeline, type Moment } from '../../replica/documents/text-timeline.ts';
import type { LogReader } from '../../space/reading/log-reader.ts';
import { readBatches, readTimeline } from '../../space/reading/read-timeline.ts';
import { span } from '../../sync/numbers.ts';
import type { Batch } from '../../sync/batch.ts';
import { changesIn, type Detail, type SingleChange } from './batch-changes.ts';
import type { SpaceLayout } from './space-layout.ts';
import { boardTree } from '../model/board.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { nodeOfNote } from '../model/notes.ts';
import { nodeOf } from '../model/edits.ts';
import type { Span } from './unseen-spans.ts';
import { pageChangesOf, type PageChange } from './pages/page-changes.ts';
import type { Stretch } from './pages/states.ts';
import type { Value } from '../../crdt/value.ts';
import { isCellKey } from '../../base/cell-keys.ts';

/** What the person wrote while apart stands before the unseen batches, and may have deleted the same words. */
const ownBatchesMax = 2048;

export type Authored = Pick<Moment, 'replicaId' | 'wallMs'>;

export interface Fact extends Authored, Omit<SingleChange, 'subject'> {
  /** The card, column, answer or slot that it is about. */
  readonly key: string | undefined;
  /** Of a renaming or a changed cell, if it is known. */
  readonly formerValue?: Value | undefined;
}

function factsIn(batch: Batch, { replica }: LogReader, layout: SpaceLayout, documentId: DocumentId): Fact[] {
  const { replicaId, stamp } = batch;
  const device = replica.deviceOf(replicaId);
  const keyIn = (detail: Detail | undefined): string | undefined => {
    if (detail?.type !== 'note') return detail && 'key' in detail ? detail.key : undefined;
    const node = nodeOfNote(replica.document(documentId), boardTree, detail.noteId);
    return node && keyOf(node);
  };
  return changesIn(batch, replica, layout, device === undefined ? [] : [device]).flatMap(
    ({ subject, ...change }) =>
      subject === documentId ? { ...change, key: keyIn(change.detail), replicaId, wallMs: stamp.wallMs } : [],
  );
}

/** Equal for facts of which only the later one is worth telling. */
function topicOf({ action, detail, key, replicaId }: Fact): string {
  const place = action === 'restored' ? 'deleted' : action;
  const type = detail?.type === 'deleted' ? 'moved' : detail?.type;
  const whose = detail !== undefined && key === undefined ? replicaId : key;
  return [place, type, whose, detail?.type === 'set' ? detail.field : ''].join();
}

/** Of each topic the last fact. What is new has no other changes, and what came and went has none at all. */
function netOf(facts: readonly Fact[]): Fact[] {
  const last = [...new Map(facts.map(fact => [topicOf(fact), fact])).values()];
  const created = last.filter(({ action }) => action === 'created');
  const deleted = last.filter(({ action }) => action === 'deleted');
  if (created.length + deleted.length > 0)
    return created.length + deleted.length > 1 ? [] : [...created, ...deleted];
  const keysOf = (type: Detail['type']) =>
    new Set(last.flatMap(({ detail, key }) => (detail?.type === type ? key : [])));
  const [added, gone] = [keysOf('added'), keysOf('deleted')];
  const wasListed =
    facts.find(({ action }) => action === 'deleted' || action === 'restored')?.action === 'deleted';
  return last.filter(({ action, detail, key }) => {
    if (action === 'emptied' || (action === 'restored' && wasListed)) return false;
    if (added.has(key)) return !gone.has(key) && detail?.type === 'added';
    return !gone.has(key) || detail?.type === 'deleted';
  });
}

/** The log indexes of a span's batches. None if the log no longer has them, as after an erasure. */
function logIndexesOf({ log }: LogReader, { log: name, from, to }: Span): number[] {
  const end = Math.min(to, log.clock.get(name) ?? 0);
  return from < end ? span(from, end).map(sequence => log.logIndexIn(name, sequence)) : [];
}

/** In the order of delivery. */
export async function readFacts(
  reader: LogReader,
  layout: SpaceLayout,
  documentId: DocumentId,
  spans: readonly Span[],
): Promise<Fact[]> {
  const facts: Fact[] = [];
  const logIndexes = spans.flatMap(one => logIndexesOf(reader, one)).sort((a, b) => a - b);
  for await (const some of reader.read(logIndexes))
    for (const { batch } of some) facts.push(...factsIn(batch, reader, layout, documentId));
  return netOf(facts);
}

/** Names the title or the cell that a fact sets. */
const placeSetBy = ({ detail }: Fact): string | undefined =>
  detail?.type === 'set' && (detail.field === 'title' || isCellKey(detail.field))
    ? `${detail.key} ${detail.field}`
    : undefined;

/** Adds to each new title or cell the value that was last seen. Only for these is the document's older history read. */
export async function withFormerValues(
  reader: LogReader,
  layout: SpaceLayout,
  documentId: DocumentId,
  spans: readonly Span[],
  facts: readonly Fact[],
): Promise<readonly Fact[]> {
  const values = new Map<string | undefined, Value | undefined>(
    facts.map(one => [placeSetBy(one), undefined]),
  );
  values.delete(undefined);
  if (values.size === 0) return facts;
  for await (const some of reader.stream(0, unseenIn(reader, spans).from, documentId))
    for (const fact of some.flatMap(({ batch }) => factsIn(batch, reader, layout, documentId)))
      if (fact.detail?.type === 'set' && values.has(placeSetBy(fact)))
        values.set(placeSetBy(fact), fact.detail.value);
  return facts.map(fact =>
    values.has(placeSetBy(fact)) ? { ...fact, formerValue: values.get(placeSetBy(fact)) } : fact,
  );
}

/** All that happened to a card, oldest first. What one person did to one field in a row is one fact. */
export async function readCardHistory(
  reader: LogReader,
  layout: SpaceLayout,
  boardId: DocumentId,
  key: string,
): Promise<Fact[]> {
  const node = nodeOf(key);
  const found = new Map<number, Fact[]>();
  for (const id of node === undefined ? [] : [boardId, noteIdOf(boardId, node)])
    for await (const some of reader.stream(0, reader.replica.delivered.length, id))
      for (const { batch, logIndex } of some) {
        const facts = factsIn(batch, reader, layout, boardId).filter(fact => fact.key === key);
        const added = facts.filter(({ detail }) => detail?.type === 'added');
        if (facts.length > 0) found.set(logIndex, added.length > 0 ? added : facts);
      }
  const all = [...found].sort(([a], [b]) => a - b).flatMap(([, facts]) => facts);
  const isTyped = ({ detail }: Fact): boolean => detail?.type !== 'moved' && detail?.type !== 'deleted';
  return all.filter((fact, at) => {
    const next = all[at + 1];
    return !isTyped(fact) || next?.replicaId !== fact.replicaId || topicOf(next) !== topicOf(fact);
  });
}

function unseenIn(reader: LogReader, spans: readonly Span[]) {
  const unseen = new Set(spans.flatMap(one => logIndexesOf(reader, one)));
  return {
    unseen,
    from: [...unseen].reduce((least, at) => Math.min(least, at), reader.replica.delivered.length),
  };
}

/** The changes that lead from the text last seen to the present one, but for repairs that change no word. */
export async function readPageChanges(
  reader: LogReader,
  documentId: DocumentId,
  spans: readonly Span[],
): Promise<PageChange<Authored>[]> {
  const batches = unseenIn(reader, spans);
  return changesOfPage(
    await readTimeline(reader, documentId, Math.max(0, batches.from - ownBatchesMax)),
    batches,
  );
}

/** The same for a reader, who is shown no deleted text. */
export async function readAdditions(
  reader: LogReader,
  documentId: DocumentId,
  spans: readonly Span[],
): Promise<PageChange<Authored>[]> {
  const { replica } = reader;
  const batches = unseenIn(reader, spans);
  const timeline = new TextTimeline(replica.text(documentId), documentId, replica, batches.from);
  await readBatches(reader, timeline);
  return changesOfPage(timeline, batches).flatMap(change => {
    const marks = change.marks.flatMap(mark =>
      mark.added.length === 0 ? [] : { ...mark, removed: [], struck: '', edges: ['', ''] as const },
    );
    const kind = change.kind === 'replaced' ? 'wrote' : change.kind;
    return marks.length === 0 || kind.startsWith('deleted')
      ? []
      : { ...change, kind, removed: '', passages: [], marks };
  });
}

/** New words replace deleted ones if the same person wrote them within this time. */
const replacingMs = 60_000;

const areTogether = (removal: Moment, addition: Moment): boolean =>
  removal.isAutomatic === true ||
  addition.isAutomatic === true ||
  (removal.replicaId === addition.replicaId && Math.abs(removal.wallMs - addition.wallMs) < replacingMs);

function changesOfPage(
  timeline: TextTimeline,
  { unseen, from }: ReturnType<typeof unseenIn>,
): PageChange<Authored>[] {
  const isUnseen = (moment: Moment | undefined): boolean =>
    moment !== undefined && (moment.isAutomatic ? moment.at >= from : unseen.has(moment.at));
  const stretches = Array.from(timeline.edited(), ({ id, text, writtenIn, deletedIn }): Stretch<Moment> => {
    const is = deletedIn.length === 0;
    const was = !isUnseen(writtenIn) && deletedIn.every(isUnseen);
    return { id, text, was, is, cause: is ? writtenIn : deletedIn[0] };
  });
  const causeOfNew = (id: OpId): Moment | undefined => {
    const moment = timeline.momentOf(id);
    return isUnseen(moment) ? moment : undefined;
  };
  // What a repair has changed, it has changed because of their edits.
  const last = timeline.moments().findLast(({ at, isAutomatic }) => unseen.has(at) && isAutomatic !== true);
  return withoutRepairs(pageChangesOf(timeline.text, stretches, { areTogether, causeOfNew })).map(change => {
    const causes = change.causes.filter(({ isAutomatic }) => isAutomatic !== true);
    return { ...change, causes: causes.length > 0 || last === undefined ? causes : [last] };
  });
}

const wordsIn = (text: string): string => text.replace(/[\s\p{P}\p{S}]/gu, '');

/** Leaves out what repairs alone have done, if they changed only spaces and marks, or moved words that were seen. */
function withoutRepairs(changes: readonly PageChange<Moment>[]): PageChange<Moment>[] {
  const repairs = new Set(changes.filter(({ causes }) => causes.every(({ isAutomatic }) => isAutomatic)));
  const taken = new Set([...repairs].map(({ removed }) => wordsIn(removed))).add('');
  const put = new Set([...repairs].map(({ added }) => wordsIn(added))).add('');
  const changesNoWord = ({ kind, removed, added }: PageChange): boolean =>
    kind === 'moved' || (put.has(wordsIn(removed)) && taken.has(wordsIn(added)));
  return changes.filter(change => !repairs.has(change) || !changesNoWord(change));
}

export const authorsOf = (changes: readonly Authored[]): ReplicaId[] => [
  ...new Set(changes.map(({ replicaId }) => replicaId)),
];

/** The operations of a log, decoded and apart from the batches that brought them. */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { countersOfBatch, type DocumentBatch } from '../../crdt/document/messages.ts';
import { decodeTextOps, encodeTextOps } from '../../crdt/text/codec.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { countersOf, mergeOps } from '../../crdt/text/op-log.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import {
  documentSection,
  statesSection,
  textSection,
  type Batch,
  type Operations,
  type Section,
} from '../../sync/batch.ts';
import { carriedBy, carriedSection, type Carried } from '../../sync/access/carried.ts';
import type { Reading } from '../../sync/pasts.ts';

/** One author's operations on one document. `end`: the first counter after it. */
export type Change = { readonly carried: Carried; readonly end: number } & (
  | { readonly type: 'text'; readonly ops: readonly TextOp[] }
  | { readonly type: 'document'; readonly batch: DocumentBatch }
  | { readonly type: 'unknown' }
);

/** Keystrokes are joined up to this many bytes. */
const joinedBytesMax = 32 * 1024;

export function textChange(from: Carried, ops: readonly TextOp[]): Change {
  const [{ author, firstCounter }, counters] = [from, countersOf(ops)];
  const carried = { ...from, counters, operations: encodeTextOps(ops, author, firstCounter) };
  return { type: 'text', ops, carried, end: firstCounter + counters };
}

export function documentChange(from: Carried, batch: DocumentBatch): Change {
  const carried = { ...from, firstCounter: 0, operations: documentEngine.write(batch) };
  return { type: 'document', batch, carried, end: batch.firstCounter + countersOfBatch(batch) };
}

/** Undefined for what every replica refuses. */
function decodeChange(
  carried: Carried,
  fork?: { readonly reading: Reading; readonly documents: Documents },
): Change | undefined {
  const { documentId, kind, author, firstCounter, operations, counters } = carried;
  if (kind === textSection) {
    const read = decodeTextOps(operations, author, firstCounter);
    if (!read.ok || countersOf(read.value) !== counters) return undefined;
    const ops = fork ? documentEngine.renamedText(read.value, fork.reading) : read.value;
    return ops && textChange(carried, ops);
  }
  // Readers' states only repeat what the operations hold.
  if (kind === statesSection) return undefined;
  if (kind !== documentSection) return { type: 'unknown', carried, end: Infinity };
  const read = documentEngine.read(operations, author);
  if (!read.ok || counters !== 0) return undefined;
  const batch = fork
    ? documentEngine.renamed(read.value, fork.documents.document(documentId), fork.reading)
    : read.value;
  return batch && documentChange(carried, batch);
}

/** The documents that a log's batches are applied to, one change after the other. */
interface Replay {
  readonly log: BatchLog;
  readonly documents: Documents;
}

/** With `replay`, under the names that apply after forks. Each must then be applied before the next is read. */
export function* changesIn(batch: Batch, replay?: Replay): Iterable<Change> {
  if (batch.body.type !== 'operations') return;
  let { firstCounter } = batch.body;
  for (const section of batch.body.sections) {
    yield* changesOfSection(batch, section, firstCounter, replay);
    firstCounter += section.counters;
  }
}

/** The same for one of its sections, which begins at `firstCounter`. */
export function changesOfSection(
  batch: Batch,
  section: Section,
  firstCounter: number,
  replay?: Replay,
): Change[] {
  if (section.kind === carriedSection)
    return carriedBy(batch, section, replay?.log).flatMap(carried => decodeChange(carried) ?? []);
  const reading = replay?.log.readingOf(batch);
  const fork = replay && reading && { reading, documents: replay.documents };
  const author = reading?.author ?? batch.replicaId;
  const forebears = reading?.forebearsOf(author) ?? [];
  const renamed = fork ? fork.documents.renamedSection(section, fork.reading) : section;
  const change = decodeChange({ ...renamed, author, forebears, firstCounter }, fork);
  return change === undefined ? [] : [change];
}

/** The changes of local edits that are in no batch yet. */
export function ownChangesIn(body: Operations, author: ReplicaId): Change[] {
  let next = body.firstCounter;
  return body.sections.flatMap(section => {
    const firstCounter = next;
    next += section.counters;
    return decodeChange({ ...section, author, forebears: [], firstCounter }) ?? [];
  });
}

/** Returns it as it was applied, which may be under the hashes of deleted keys (ERASE23). Undefined if it is refused. */
export function apply(documents: Documents, change: Change): Change | undefined {
  const applied = documents.applyCarried(change.carried);
  if (typeof applied === 'string') return undefined;
  const translated = applied?.type === 'document' ? applied.translated : undefined;
  return translated === undefined ? change : documentChange(change.carried, translated);
}

/** An author's counters rise within each of these. */
export const streamOf = ({ carried: { documentId, kind, author } }: Change): string =>
  `${documentId} ${String(kind)} ${author}`;

export function byDocument(changes: readonly Change[]): Map<DocumentId, Change[]> {
  const groups = new Map<DocumentId, Change[]>();
  for (const change of changes) {
    const { documentId } = change.carried;
    if (groups.get(documentId)?.push(change) === undefined) groups.set(documentId, [change]);
  }
  return groups;
}

/** Joins what an author typed in a row. `changes`: of one document. */
export function joined(changes: readonly Change[]): Change[] {
  const runs: { first: Carried; author: ReplicaId; end: number; bytes: number; ops: TextOp[] }[] = [];
  for (const change of changes) {
    if (change.type !== 'text') continue;
    const [{ carried, ops, end }, run] = [change, runs.at(-1)];
    const { author, firstCounter, operations } = carried;
    if (
      run?.author === author &&
      run.end === firstCounter &&
      run.bytes + operations.length <= joinedBytesMax
    ) {
      run.ops.push(...ops);
      [run.end, run.bytes] = [end, run.bytes + operations.length];
    } else runs.push({ first: carried, author, end, bytes: operations.length, ops: [...ops] });
  }
  return [
    ...runs.map(({ first, ops }) => textChange(first, mergeOps(ops))),
    ...changes.filter(({ type }) => type !== 'text'),
  ];
}

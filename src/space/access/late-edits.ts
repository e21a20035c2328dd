/**
 * The edits that a removed device made without the knowledge of the admin who removed it. They stay in the
 * log if a member has built on them (LOCK2), so they cannot be left out. They can be undone by new edits
 * (LOCK24).
 */
import {
  decisionRecordIdOf,
  type BatchId,
  type DeviceId,
  type DocumentId,
  type SpaceId,
} from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { cellsOf, isSameValue, type Cell } from '../../crdt/undo/cells.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import type { Value } from '../../crdt/value.ts';
import type { TextTimeline } from '../../replica/documents/text-timeline.ts';
import type { Replica } from '../../replica/replica.ts';
import { documentSection, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { type LogReader, detached } from '../reading/log-reader.ts';
import { readTimeline } from '../reading/read-timeline.ts';
import { cutOf } from './rotation-context.ts';

/** What devices write by themselves, and bookings, which are released on their sheet. */
const automatic =
  /^(claims|devices|mailbox|review.*|person.*|lineage|grants|recovery.*|removedAt|wishes|answers|conflicts)$/;

export interface LateEdit {
  readonly documentId: DocumentId;
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** For `revertEdit` of the document's text. */
  readonly text: TextEdit;
  /** One transaction each, for the values that nobody has changed since. */
  readonly undo: readonly ((document: Document) => void)[];
}

/** One for each document. It streams the whole log, since undoing a value needs the one before it. */
export async function lateEditsOf(
  reader: LogReader,
  spaceId: SpaceId,
  catalogue: Document,
  device: DeviceId,
): Promise<LateEdit[]> {
  const { replica } = reader;
  const known = cutOf(replica, catalogue, device)?.known;
  if (known === undefined) return [];
  const lateIds = new Set<BatchId>();
  const documentIds = new Set<DocumentId>();
  /** The batches that change values. Most change only text. */
  const batches: Batch[] = [];
  let firstLate = Infinity;
  for await (const some of reader.stream(0, replica.delivered.length))
    for (const { batch, logIndex } of some) {
      const { id, replicaId, sequence } = batch;
      if (sectionsOf(batch).some(({ kind }) => kind === documentSection)) batches.push(detached(batch));
      if (replica.deviceOf(replicaId) !== device || sequence < (known.get(replicaId) ?? 0)) continue;
      firstLate = Math.min(firstLate, logIndex);
      lateIds.add(id);
      for (const { documentId } of sectionsOf(batch)) documentIds.add(documentId);
    }
  documentIds.delete(decisionRecordIdOf(nobleCrypto, spaceId));
  const texts = new Map<DocumentId, ReturnType<typeof textChanges>>();
  for (const id of documentIds)
    texts.set(id, textChanges(await readTimeline(reader, id, 0, firstLate), lateIds));
  return [...texts].flatMap(([documentId, { inserted, deleted }]) => {
    const values = valueChanges(replica, documentId, batches, lateIds);
    if (inserted.length + deleted.length + values.length === 0) return [];
    const textOf = (texts: typeof inserted, side: 'before' | 'after'): string[] =>
      [texts.map(({ text }) => text).join(''), ...values.map(one => one.cell.wordsOf(one[side]))].filter(
        one => one.trim() !== '',
      );
    return {
      documentId,
      added: textOf(inserted, 'after'),
      removed: textOf(deleted, 'before'),
      text: {
        inserted: inserted.map(({ id, text }) => ({ target: id, length: text.length })),
        deleted,
        marked: [],
      },
      undo: values.map(
        ({ cell, before }) =>
          document =>
            cell.write(document, before),
      ),
    };
  });
}

const sectionsOf = ({ body }: Batch) => (body.type === 'operations' ? body.sections : []);

function textChanges(timeline: TextTimeline, late: ReadonlySet<BatchId>) {
  const theirs = timeline.moments().map(moment => ({ ...moment, texts: [] }));
  const ranges = timeline.merge({ fork: 0, mine: theirs.filter(({ id }) => !late.has(id)), theirs });
  return {
    inserted: ranges.filter(one => one.theirs && !one.mine),
    deleted: ranges.filter(one => one.mine && !one.theirs),
  };
}

/** Replays the document, and compares it before and after each run of late batches. */
function valueChanges(
  replica: Replica,
  documentId: DocumentId,
  batches: readonly Batch[],
  late: ReadonlySet<BatchId>,
) {
  const scratch = replica.newDocuments();
  const read = () => cellsOf(scratch.document(documentId), key => !automatic.test(key));
  const changes = new Map<string, { cell: Cell; before: Value | undefined; after: Value | undefined }>();
  let start: Map<string, Cell> | undefined;
  const endRun = (): void => {
    if (start === undefined) return;
    const end = read();
    for (const [key, cell] of new Map([...end, ...start])) {
      const [before, after, earlier] = [start.get(key)?.value, end.get(key)?.value, changes.get(key)];
      const continues = earlier !== undefined && isSameValue(earlier.after, before);
      if (!isSameValue(before, after))
        changes.set(key, continues ? { ...earlier, after } : { cell, before, after });
    }
    start = undefined;
  };
  const ignore = (): void => undefined;
  for (const batch of batches) {
    const sections = sectionsOf(batch).filter(
      one => one.documentId === documentId && one.kind === documentSection,
    );
    if (sections.length === 0) continue;
    if (late.has(batch.id)) start ??= read();
    else endRun();
    scratch.apply(
      { ...batch, body: { type: 'operations', firstCounter: 0, sections } },
      ignore,
      ignore,
      replica.readingOf(batch),
    );
  }
  endRun();
  const now = read();
  return [...changes].flatMap(([key, change]) =>
    isSameValue(now.get(key)?.value, change.after) && !isSameValue(change.before, change.after) ? change : [],
  );
}

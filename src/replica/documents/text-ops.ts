/** A batch's operations on each text, under the ids that they have after any fork. */
import type { DocumentId } from '../../base/ids.ts';
import { decodeTextOps } from '../../crdt/text/codec.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { textSection, type Batch } from '../../sync/batch.ts';
import { decodeCarried } from '../../sync/access/carried.ts';
import { renamed } from '../log/renaming.ts';
import type { Reading } from '../../sync/pasts.ts';

export type Batches = readonly Batch[];

export function textOpsIn(
  batch: Batch,
  log: { readingOf(batch: Batch): Reading | undefined },
): Map<DocumentId, TextOp[]> {
  const found = new Map<DocumentId, TextOp[]>();
  if (batch.body.type !== 'operations') return found;
  const reading = log.readingOf(batch);
  let counter = batch.body.firstCounter;
  for (const { kind, documentId, operations, counters } of batch.body.sections) {
    const read =
      kind === textSection
        ? decodeTextOps(operations, reading?.author ?? batch.replicaId, counter)
        : undefined;
    counter += counters;
    const ops = read?.ok === true ? (reading ? renamed(read.value, reading) : read.value) : undefined;
    if (ops !== undefined) found.set(documentId, (found.get(documentId) ?? []).concat(ops));
  }
  return found;
}

/** The texts that these batches change. */
export function textsIn(batches: Batches): Set<DocumentId> {
  const sections = batches.flatMap(({ body }) => (body.type === 'operations' ? body.sections : []));
  return new Set(sections.filter(({ kind }) => kind === textSection).map(({ documentId }) => documentId));
}

/** The text operations that a batch has carried over an erasure, under their original ids. */
export function carriedOpsIn({ body }: Batch): TextOp[] {
  return (body.type === 'operations' ? body.sections : [])
    .flatMap(decodeCarried)
    .flatMap(({ kind, operations, author, firstCounter }) => {
      const read = kind === textSection ? decodeTextOps(operations, author, firstCounter) : undefined;
      return read?.ok === true ? read.value : [];
    });
}

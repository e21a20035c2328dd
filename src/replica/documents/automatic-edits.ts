/**
 * A device signs its repairs like its owner's edits. To tell them apart, each automatic section follows a **marker**:
 * a text section without operations. It applies to no effect, so only readers of markers need to know it.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { encodeTextOps } from '../../crdt/text/codec.ts';
import { textSection, type Batch, type Section } from '../../sync/batch.ts';

export const markerFor = (documentId: DocumentId, author: ReplicaId): Section => ({
  documentId,
  kind: textSection,
  counters: 0,
  operations: encodeTextOps([], author, 0),
});

const isMarker = (section: Section | undefined): boolean =>
  section?.kind === textSection && section.counters === 0;

/** Also true of the marker itself. */
export const isAutomatic = (sections: readonly Section[], index: number): boolean =>
  isMarker(sections[index]) || isMarker(sections[index - 1]);

/** Whether a person edited anything in this batch or, with `documentId`, that document. */
export const hasPersonalEdit = ({ body }: Batch, documentId?: DocumentId): boolean =>
  body.type === 'operations' &&
  body.sections.some(
    (section, index) =>
      section.documentId === (documentId ?? section.documentId) && !isAutomatic(body.sections, index),
  );

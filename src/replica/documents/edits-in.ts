/** Reads what a batch changes, without applying it. */
import type { DocumentId } from '../../base/ids.ts';
import { decodeTextOps } from '../../crdt/text/codec.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { textSection, type Batch } from '../../sync/batch.ts';

export interface Edit {
  readonly documentId: DocumentId;
  /** By the author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** Empty if it changes a document's values, and not its text. */
  readonly textOps: readonly TextOp[];
}

export function editsIn({ body, replicaId, stamp: { wallMs } }: Batch): Edit[] {
  if (body.type !== 'operations') return [];
  let counter = body.firstCounter;
  return body.sections.map(({ documentId, kind, operations, counters }) => {
    const ops = kind === textSection ? decodeTextOps(operations, replicaId, counter) : undefined;
    counter += counters;
    return { documentId, wallMs, textOps: ops?.ok === true ? ops.value : [] };
  });
}

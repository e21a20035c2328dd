/**
 * What a replica needs of documents of named values: all kinds of values and their bytes, and the
 * states of texts. It is a port and not an import, because a page that only writes text needs none
 * of it before its caret is there. The app loads it beside the editor
 * (docs/adr/0019-after-the-first-frame.md).
 *
 * Each document has its own counter, since its versions must name what it knows and nothing else.
 * So its first counter is written before its batch, and a section uses none of the log's counters.
 */
import { Writer, decode, type Decoded } from '../../base/codec.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { batchBodyBytesMax, counterMax } from '../../base/limits.ts';
import type { Context } from '../../crdt/context.ts';
import { bytesOf, decodeDocumentBatch } from '../../crdt/document/batch-codec.ts';
import { Document, type DocumentOptions } from '../../crdt/document/document.ts';
import {
  decodeDocument,
  encodeDocument,
  encodeDocumentInSteps,
  openDocument,
} from '../../crdt/document/state-codec.ts';
import type { DocumentBatch } from '../../crdt/document/messages.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { decodeTextState, encodeTextState } from '../../crdt/text/state-codec.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Reading } from '../../sync/pasts.ts';
import { renamedBatch } from './document-renaming.ts';
import { erasedNameOf, withErasedNames, withoutErasedEdits } from './erased-names.ts';
import { renamedTextId, type KnownDocuments } from './node-renaming.ts';
import { renamed } from '../log/renaming.ts';

export interface DocumentEngine {
  open(context: Context): Document;
  /** Writes a transaction as the operations of a section. */
  write(batch: DocumentBatch): Uint8Array;
  /** Reads any bytes: a transaction of `author`, or the reason why they are none. */
  read(bytes: Uint8Array, author: ReplicaId): Decoded<DocumentBatch>;
  /** Also where an erasure has replaced keys that it uses. `translated` is then what was applied in its place. */
  apply(
    document: Document,
    batch: DocumentBatch,
  ): ReturnType<Document['apply']> & { readonly translated?: DocumentBatch };
  /** Its state, for a snapshot; equal documents have equal bytes. */
  save(document: Document): Uint8Array;
  /** @internal */
  readonly saveInSteps: typeof encodeDocumentInSteps;
  load(bytes: Uint8Array, context: Context): Decoded<Document>;
  /** As `openDocument`. */
  loadLazily(bytes: Uint8Array, context: Context, fail: (reason: string) => never): Document;
  saveText(text: Text): Uint8Array;
  loadText(bytes: Uint8Array, writer: Pick<Context, 'replicaId' | 'counter' | 'stamp'>): Decoded<Text>;
  /**
   * The transaction under the names that apply where logs have branches; undefined if it could mean
   * either branch.
   */
  renamed(batch: DocumentBatch, document: Document, reading: Reading): DocumentBatch | undefined;
  /** The same for a text's operations. */
  renamedText(ops: readonly TextOp[], reading: Reading): TextOp[] | undefined;
  /** The same for a text's id. */
  renamedTextId(textId: DocumentId, documents: KnownDocuments, reading: Reading): DocumentId;
}

/**
 * The log has its batches already, and keeps their order; a second copy of them would help nobody.
 */
const inLog: DocumentOptions = { history: false, isOrdered: true };

export const documentEngine: DocumentEngine = {
  open: context => new Document({ ...context, erasedNameOf }, inLog),
  write: batch => new Writer().varUint(batch.firstCounter).bytes(bytesOf(batch)).finish(),
  read: (bytes, author) => {
    const head = decode(bytes, reader => ({
      firstCounter: reader.varUint(counterMax),
      batch: reader.bytes(Math.min(reader.left, batchBodyBytesMax)),
    }));
    return head.ok ? decodeDocumentBatch(head.value.batch, author, head.value.firstCounter) : head;
  },
  apply(document, batch) {
    const applied = document.apply(batch);
    if (applied.ok) return applied;
    // A carrier has placed its edits already. Placing them again would depend on which other carriers have come.
    const skipped = document.apply(withoutErasedEdits(batch));
    if (skipped.ok) return skipped;
    const translated = withErasedNames(batch, document);
    const placed = document.apply(translated);
    return { ...(placed.ok ? placed : document.apply(withoutErasedEdits(translated))), translated };
  },
  save: encodeDocument,
  load: (bytes, context) => decodeDocument(bytes, { ...context, erasedNameOf }, inLog),
  saveInSteps: encodeDocumentInSteps,
  loadLazily: (bytes, context, fail) => openDocument(bytes, { ...context, erasedNameOf }, inLog, fail),
  saveText: encodeTextState,
  loadText: decodeTextState,
  renamed: renamedBatch,
  renamedText: renamed,
  renamedTextId,
};

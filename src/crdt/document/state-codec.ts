/**
 * A document as bytes without its history; docs/protocols/document.md describes them.
 *
 * The encoding is canonical. Replicas, keys and kinds are sorted, and values that were only read are left
 * out. So documents that applied the same batches have the same bytes, whatever the order. Related things
 * stand together, column by column, so repetition is short and a compressor finds the rest. All bytes are
 * validated (`validate-state.ts`) before anything is built.
 */
import { decode, decodeValidated, Reader, Writer, type Decoded } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Context } from '../context.ts';
import { Replicas } from '../replicas.ts';
import type { Container } from './container.ts';
import { leavingCounter } from './decode-for.ts';
import { Document, type DocumentOptions } from './document.ts';
import { reread } from './reread.ts';
import { StateWriter } from './state-writer.ts';
import { StoredRows } from './stored-rows.ts';
import { documentVersion, validateDocumentState, readReplicas } from './validate-state.ts';
import { atOnce } from '../../base/steps.ts';

/** Encodes a `Document`. */
export function encodeDocument(document: Document): Uint8Array<ArrayBuffer> {
  return atOnce(encodeDocumentInSteps(document));
}

/** Shrinking a smaller document is not worth its index. */
const shrunkBytesMin = 16 * 1024;

/**
 * After an edit, no further step may follow. With `fail`, as for `openDocument`, it also frees most of a large document's
 * memory: its registers are built again from the result when they are needed.
 * @internal
 */
export function* encodeDocumentInSteps(
  document: Document,
  fail?: (reason: string) => never,
  bytesMin = shrunkBytesMin,
): Generator<void, Uint8Array<ArrayBuffer>> {
  const replicas = new Replicas(document.version);
  const columns = new StateWriter(replicas, document.context);
  yield* columns.addInside(document.containers, 0);
  const writer = new Writer().byte(documentVersion).varUint(replicas.ids.length);
  for (const [place, replicaId] of replicas.ids.entries())
    writer
      .id(replicaId)
      .varUint(replicas.ends[place] as number)
      .varUint(document.times.get(replicaId) ?? 0);
  const rowsStart = writer.length;
  const bytes = columns.finish(writer);
  if (fail === undefined || bytes.length < bytesMin) return bytes;
  yield;
  const stored = new StoredRows(bytes, new Reader(bytes).again(rowsStart), replicas, document.context, fail);
  if (stored.unread.size > 0) return bytes;
  document.containers.restore(stored);
  for (const [at, container] of columns.containers.entries()) {
    if (at % 1024 === 0) yield;
    if (document.isEditing) break;
    container.restore(stored, columns.rows[at]);
  }
  return bytes;
}

/**
 * Reads any bytes: the document, to be edited as `context.replicaId`, or the reason why they are
 * none. It also reads what another version had to keep unread, if this version can.
 */
export function decodeDocument(
  bytes: Uint8Array,
  context: Context,
  options: DocumentOptions = {},
): Decoded<Document> {
  return leavingCounter(context, () =>
    decodeValidated(
      bytes,
      reader => validateDocumentState(reader, context),
      reader => readDocument(bytes, reader, context, options, undefined),
    ),
  );
}

/**
 * For bytes that this device has written, and that nobody changes. Each value is checked and built when it is first
 * needed, and `fail` is called then if it is malformed.
 * @internal
 */
export function openDocument(
  bytes: Uint8Array,
  context: Context,
  options: DocumentOptions,
  fail: (reason: string) => never,
): Document {
  const document = decode(bytes, reader => readDocument(bytes, reader, context, options, fail));
  return document.ok ? document.value : fail(document.reason);
}

/** Without `fail`, the bytes were validated, and everything is built at once. */
function readDocument(
  bytes: Uint8Array,
  reader: Reader,
  context: Context,
  options: DocumentOptions,
  fail: ((reason: string) => never) | undefined,
): Document {
  if (reader.byte() !== documentVersion) reader.fail('unknown version');
  const document = new Document(context, options);
  const times = new Map<ReplicaId, number>();
  const replicas = readReplicas(reader, (replicaId, time) => times.set(replicaId, time));
  document.restore(
    new Map(replicas.ids.map((replicaId, place) => [replicaId, replicas.ends[place] as number])),
    times,
  );
  const stored = new StoredRows(bytes, reader, replicas, context, fail ?? (reason => reader.fail(reason)));
  const root = document.containers;
  root.restore(stored);
  for (const [replicaId, end] of document.version) root.live.set(replicaId, end - 1);
  if (fail === undefined || stored.unread.size > 0) build(root, stored, context);
  return document;
}

function build(container: Container, stored: StoredRows, context: Context): void {
  const { id, row } = container;
  container.build();
  for (const { counters, bytes, ...origin } of stored.unread.get(row) ?? [])
    container.keep({ ...origin, entry: { type: 'unread', container: id, counters, bytes } });
  if (container.unread.length > 0) reread(container, context);
  for (const named of container.children.values())
    for (const child of named instanceof Map ? named.values() : [named]) build(child, stored, context);
}

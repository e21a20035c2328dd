/**
 * A pack: up to 2,048 batches in compressed columns, about two bytes a keystroke instead of 190.
 * docs/protocols/packs.md has the bytes.
 *
 * General compression gains little on batches, which are mostly hashes and signatures. A pack leaves
 * out every hash that the reader can compute. An id does not cover its signature, and a log is a hash
 * chain, so the signature of a run's last batch proves the whole run. It proves no prefix: a pack may
 * lose the beginning of a run, but never its end. Automerge's document chunks omit hashes likewise.
 */
import { assert } from '../../base/assert.ts';
import { fromHex, idAt } from '../../base/bytes.ts';
import { decode, Reader, readSome, Writer, type Decoded } from '../../base/codec.ts';
import {
  batchIdBytes,
  idBytes,
  type BatchId,
  type DocumentId,
  type ReplicaId,
  type SpaceId,
} from '../../base/ids.ts';
import {
  batchBodyBytesMax,
  batchSectionsMax,
  clockEntriesMax,
  counterMax,
  packBatchesMax,
  packInflatedBytesMax,
  packRunsMax,
  transferBytesTarget,
} from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import {
  decodeBatch,
  isSigned,
  packTag,
  signatureBytes,
  type Batch,
  type Operations,
  type Pack,
  type Section,
} from '../batch.ts';
import { countersOf } from '../spot.ts';
import { columnsOf, transpose, untranspose, writeColumn } from './columns.ts';
import { packKeyOf } from './key.ts';
import { sha256 } from './sha256.ts';

const packVersion = 1;
const batchVersion = 1;
const operationsKind = 1;
const noSignature = new Uint8Array(signatureBytes);

/** The hash chains among `batches`, in the order of their first batches. */
export function runsIn(batches: readonly Batch[]): [Batch, ...Batch[]][] {
  const runs: [Batch, ...Batch[]][] = [];
  const byLog = new Map<ReplicaId, Batch[][]>();
  for (const batch of batches) {
    const ofLog = byLog.get(batch.replicaId) ?? [];
    const run = ofLog.findLast(one => continues(one[one.length - 1] as Batch, batch));
    if (run !== undefined) run.push(batch);
    else byLog.set(batch.replicaId, [...ofLog, (runs[runs.length] = [batch])]);
  }
  return runs;
}

const continues = (last: Batch, next: Batch): boolean =>
  last.id === next.previous &&
  last.replicaId === next.replicaId &&
  last.incarnation === next.incarnation &&
  last.sequence + 1 === next.sequence;

/** The batches whose signatures a pack carries. If all of these hold, every batch is genuine. */
export function proofsIn(batches: readonly Batch[]): Batch[] {
  return runsIn(batches).flatMap(run =>
    run.filter(({ body }, at) => at === run.length - 1 || body.type !== 'operations'),
  );
}

const contentBytesOf = ({ body, bytes }: Batch): number =>
  body.type === 'operations'
    ? body.sections.reduce((sum, { operations }) => sum + operations.length, 0)
    : bytes.length;

/** How many of the first `batches` fit into one pack. 0 if the first is too large for any. */
export function countFitting(batches: readonly Batch[]): number {
  const lastOf = new Map<ReplicaId, Batch>();
  let [bytes, contentBytes, runs] = [0, 0, 0];
  const end = batches.findIndex((batch, at) => {
    const last = lastOf.get(batch.replicaId);
    lastOf.set(batch.replicaId, batch);
    if (last === undefined || !continues(last, batch)) runs++;
    bytes += batch.bytes.length;
    // Headers and signatures shrink to a few bytes. Content may not shrink at all.
    contentBytes += contentBytesOf(batch);
    if (at > 0 && contentBytes > transferBytesTarget) return true;
    // In the worst case, columns are a little longer than their batches.
    return at === packBatchesMax || runs > packRunsMax || bytes > 0.9 * packInflatedBytesMax;
  });
  return end === -1 ? batches.length : end;
}

/** `batches`: as many as fit, in causal order. Those of `proofsIn` must be signed. */
export function encodePack(crypto: Crypto, batches: readonly Batch[]): Pack {
  assert(batches[0] !== undefined, 'a pack is never empty');
  const runs = runsIn(batches);
  const writer = new Writer().byte(packTag).byte(packVersion).id(batches[0].spaceId).varUint(runs.length);
  const columns = new ColumnWriter();
  const stateOf = new Map<Batch, RunState>();
  for (const [index, run] of runs.entries()) {
    const [{ replicaId, incarnation, sequence, previous }] = run;
    writer.id(replicaId).varUint(incarnation).varUint(sequence).varUint(run.length);
    if (previous !== undefined) writer.id(previous);
    const state = { index, left: run.length, wallMs: 0, counter: 0 };
    for (const batch of run) stateOf.set(batch, state);
  }
  for (const batch of batches) columns.add(batch, stateOf.get(batch) as RunState);
  for (const column of columns.finish()) writeColumn(writer, column);
  const bytes = writer.finish();
  const ranges = runs.map(run => ({ replicaId: run[0].replicaId, from: run[0].sequence, count: run.length }));
  return { key: packKeyOf(crypto.sha256(bytes), ranges), bytes };
}

/** What the next batch of a run is predicted from. */
interface RunState {
  readonly index: number;
  left: number;
  wallMs: number;
  counter: number;
}

/** One more than the increase, or 0 and then the value. Unlike zig-zag, this is exact up to 2^53. */
function writeIncrease(writer: Writer, from: number, to: number): void {
  if (from > 0 && to >= from) writer.varUint(to - from + 1);
  else writer.varUint(0).varUint(to);
}
function readIncrease(reader: Reader, from: number): number {
  const step = reader.varUint();
  return step === 0 ? reader.varUint() : from + (step - 1);
}

class ColumnWriter {
  readonly #graph = new Writer();
  readonly #times = new Writer();
  readonly #shapes = new Writer();
  readonly #literals = new Writer();
  readonly #operations: Uint8Array[] = [];
  readonly #positions = new Map<BatchId, number>();
  readonly #documents = new Map<string, number>();

  add(batch: Batch, run: RunState): void {
    const { id, dependencies, stamp, body } = batch;
    const position = this.#positions.size;
    const distances = dependencies.map(parent => position - (this.#positions.get(parent) ?? position));
    this.#graph.varUint(run.index).varUint(distances.length);
    for (const distance of distances.sort((a, b) => a - b)) this.#graph.varUint(distance);
    for (const parent of dependencies) if (!this.#positions.has(parent)) this.#literals.id(parent);
    this.#positions.set(id, position);
    writeIncrease(this.#times, run.wallMs, stamp.wallMs);
    run.wallMs = stamp.wallMs;
    this.#shapes.varUint(stamp.logical);
    this.#addBody(batch, run);
    if (--run.left > 0 && body.type === 'operations') return;
    assert(isSigned(batch), 'a run ends with a signed batch');
    this.#literals.bytes(batch.signature);
  }

  #addBody(batch: Batch, run: RunState): void {
    const { body } = batch;
    if (body.type !== 'operations') {
      this.#shapes.varUint(body.type === 'certificate' ? 0 : body.kind);
      this.#literals.varBytes(bodyBytesOf(batch));
      return;
    }
    writeIncrease(this.#shapes.varUint(operationsKind), run.counter, body.firstCounter);
    run.counter = body.firstCounter + countersOf(batch);
    this.#shapes.varUint(body.sections.length);
    for (const { documentId, kind, counters, operations } of body.sections) {
      const index = this.#documents.get(documentId) ?? this.#documents.size;
      if (index === this.#documents.size) this.#literals.id(documentId);
      this.#documents.set(documentId, index);
      this.#shapes.varUint(index).varUint(kind).varUint(counters);
      this.#operations.push(operations);
    }
  }

  finish(): Uint8Array[] {
    const lengths = new Writer().varUint(this.#operations.length);
    for (const { length } of this.#operations) lengths.varUint(length);
    const columns = [this.#graph, this.#times, this.#shapes, this.#literals, lengths];
    return [...columns.map(column => column.finish()), transpose(this.#operations)];
  }
}

/** Also of a body that this version cannot read. */
function bodyBytesOf({ bytes }: Batch): Uint8Array {
  const reader = new Reader(bytes);
  reader.bytes(1 + 2 * idBytes);
  reader.varUint();
  if (reader.varUint() > 0) reader.bytes(batchIdBytes);
  reader.bytes(reader.varUint() * batchIdBytes);
  // The two parts of the stamp, and the kind.
  for (let field = 0; field < 3; field++) reader.varUint();
  return reader.varBytes(batchBodyBytesMax);
}

interface ReadRun extends Omit<RunState, 'index'>, Pick<Batch, 'spaceId' | 'replicaId' | 'incarnation'> {
  /** The bytes with which each of its batches begins. */
  readonly prefix: Uint8Array;
  sequence: number;
  previous: BatchId | undefined;
  readonly previousBytes: Uint8Array;
}

interface ReadDocument {
  readonly id: DocumentId;
  readonly bytes: Uint8Array;
}

/** The built-in conversion is faster, where an engine has it. */
const idOf = (digest: Uint8Array & { toHex?: () => string }): BatchId =>
  (digest.toHex?.() ?? idAt(digest, 0, batchIdBytes)) as BatchId;

/**
 * Checks the form only: see `proofsIn`. Each batch refers to its pack, and the signatures that the pack omits
 * are zero.
 */
export function decodePack(crypto: Crypto, bytes: Uint8Array): Decoded<Batch[]> {
  return decode(bytes, (reader: Reader) => {
    if (reader.byte() !== packTag || reader.byte() !== packVersion) reader.fail('unknown pack version');
    if (bytes.length > packInflatedBytesMax) reader.fail('too long');
    const spaceId = reader.id(idBytes) as SpaceId;
    const runs = readSome(reader, packRunsMax, () => {
      const replicaId = reader.id(idBytes) as ReplicaId;
      const incarnation = reader.varUint(counterMax);
      const [from, count] = [reader.varUint(counterMax), reader.varUint() || reader.fail('empty run')];
      const previous = from > 0 ? (reader.id(batchIdBytes) as BatchId) : undefined;
      const prefix = new Writer().byte(batchVersion).id(spaceId).id(replicaId).varUint(incarnation).finish();
      return {
        spaceId,
        replicaId,
        incarnation,
        from,
        count,
        prefix,
        previous,
        previousBytes: previous === undefined ? new Uint8Array(batchIdBytes) : fromHex(previous),
        sequence: from,
        left: count,
        wallMs: 0,
        counter: 0,
      };
    });
    const count = runs.reduce((sum, run) => sum + run.count, 0);
    if (count === 0 || count > packBatchesMax) reader.fail('no batches, or too many');
    const pack = { key: packKeyOf(crypto.sha256(bytes), runs), bytes };
    const columns = new ColumnReader(crypto, reader, count);
    const batches: Batch[] = [];
    for (let room = packInflatedBytesMax; batches.length < count;) {
      const run = runs[columns.graph.varUint()];
      if (run === undefined || run.left-- === 0) reader.fail('no such run');
      const batch = columns.next(run, batches);
      if ((room -= batch.bytes.length) < 0) reader.fail('inflates past the limit');
      batch.pack = pack;
      batches.push(batch);
    }
    columns.end();
    // Otherwise one signature could go unchecked, or a batch be there twice.
    const isDistinct = runs.length === 1 || new Set(batches.map(({ id }) => id)).size === count;
    if (!isDistinct || (runs.length > 1 && runsIn(batches).length !== runs.length))
      reader.fail('runs overlap');
    return batches;
  });
}

class ColumnReader {
  readonly graph: Reader;
  readonly #crypto: Crypto;
  readonly #times: Reader;
  readonly #shapes: Reader;
  readonly #literals: Reader;
  /** The next one last. */
  readonly #operations: Uint8Array[];
  readonly #documents: ReadDocument[] = [];
  readonly #batch = new Writer();
  readonly #body = new Writer();

  constructor(crypto: Crypto, reader: Reader, count: number) {
    this.#crypto = crypto;
    // Enough for keystrokes. Many small buffers are slow to allocate and to collect.
    this.#batch.reserve(100 * count);
    this.#body.reserve(20 * count);
    const next = columnsOf(reader);
    [this.graph, this.#times, this.#shapes, this.#literals] = [next(), next(), next(), next()];
    const column = next();
    const lengths = readSome(column, count * batchSectionsMax, () => column.varUint(batchBodyBytesMax));
    column.end();
    this.#operations = untranspose(next(), lengths).reverse();
  }

  /** The run's next batch. For speed, edits are built here, with the same checks as `decodeBatch`. */
  next(run: ReadRun, before: readonly Batch[]): Batch {
    const { spaceId, replicaId, incarnation, previous } = run;
    const sequence = run.sequence++;
    const writer = this.#batch.bytes(run.prefix).varUint(sequence);
    if (previous !== undefined) writer.bytes(run.previousBytes);
    const dependencies = this.#nextDependencies(before);
    writer.varUint(dependencies.length);
    for (const dependency of dependencies) writer.id(dependency);
    const stamp = {
      wallMs: (run.wallMs = readIncrease(this.#times, run.wallMs)),
      logical: this.#shapes.varUint(),
    };
    const kind = this.#shapes.varUint();
    const body = kind === operationsKind ? this.#nextBody(run) : undefined;
    writer.varUint(stamp.wallMs).varUint(stamp.logical).varUint(kind);
    const { length } = writer.varBytes(
      body ? this.#body.piece() : this.#literals.varBytes(batchBodyBytesMax),
    );
    const bytes = writer
      .bytes(body && run.left > 0 ? noSignature : this.#literals.bytes(signatureBytes))
      .piece();
    const id = (run.previous = idOf(sha256(bytes, length, run.previousBytes)));
    if (body === undefined) {
      // Records stay in memory, and must not hold the whole pack's buffer.
      const decoded = decodeBatch(this.#crypto, bytes.slice());
      return decoded.ok ? decoded.value : this.graph.fail(decoded.reason);
    }
    if (sequence === 0) this.graph.fail('certificate out of place');
    if (sequence > counterMax || stamp.wallMs > Number.MAX_SAFE_INTEGER) this.graph.fail('out of range');
    const signature = bytes.subarray(length);
    // The fields are in the order of `decodeBatch`, so that all batches share one shape.
    return {
      spaceId,
      replicaId,
      incarnation,
      sequence,
      previous,
      dependencies,
      stamp,
      id,
      body,
      signature,
      bytes,
      pack: undefined,
    };
  }

  #nextDependencies(before: readonly Batch[]): BatchId[] {
    const ids: BatchId[] = [];
    for (let left = this.graph.varUint(clockEntriesMax); left > 0; left--) {
      const distance = this.graph.varUint(before.length);
      ids.push(before[before.length - distance]?.id ?? (this.#literals.id(batchIdBytes) as BatchId));
    }
    if (ids.length > 1 && ids.sort().some((id, at) => at > 0 && id === ids[at - 1]))
      this.graph.fail('repeated dependency');
    return ids;
  }

  /** Leaves the body's bytes in `#body`. */
  #nextBody(run: ReadRun): Operations {
    const shapes = this.#shapes;
    const firstCounter = (run.counter = readIncrease(shapes, run.counter));
    // An array that is pushed to reserves seventeen slots.
    const sections = new Array<Section>(shapes.varUint(batchSectionsMax));
    const writer = this.#body.varUint(firstCounter).varUint(sections.length);
    for (let n = 0; n < sections.length; n++) {
      const document = (this.#documents[shapes.varUint(this.#documents.length)] ??= this.#nextDocument());
      const kind = shapes.varUint(0xffff);
      const counters = shapes.varUint(counterMax);
      const operations = this.#operations.pop() ?? shapes.fail('short');
      writer.bytes(document.bytes).varUint(kind).varUint(counters).varBytes(operations);
      sections[n] = { documentId: document.id, kind, counters, operations };
      run.counter += counters;
    }
    if (firstCounter > counterMax || writer.length > batchBodyBytesMax) shapes.fail('out of range');
    return { type: 'operations', firstCounter, sections };
  }

  #nextDocument(): ReadDocument {
    const bytes = this.#literals.bytes(idBytes);
    return { id: idAt(bytes, 0, idBytes) as DocumentId, bytes };
  }

  end(): void {
    for (const column of [this.graph, this.#times, this.#shapes, this.#literals]) column.end();
    if (this.#operations.length > 0) this.graph.fail('trailing bytes');
  }
}

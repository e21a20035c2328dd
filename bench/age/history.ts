/** Generates what people's typing leaves in a store, one signed batch a key, much faster than typing it. */
import { createHash, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import {
  firstPageIdOf,
  replicaIdOf,
  type BatchId,
  type DocumentId,
  type ReplicaId,
} from '../../src/base/ids.ts';
import { packBatchesMax } from '../../src/base/limits.ts';
import type { Crypto } from '../../src/base/ports.ts';
import { SeededRandom } from '../../src/base/random.ts';
import type { SpaceKeys } from '../../src/base/space-keys.ts';
import type { Document } from '../../src/crdt/document/document.ts';
import type { TextChange } from '../../src/crdt/text/messages.ts';
import { documentEngine } from '../../src/replica/documents/document-engine.ts';
import { Documents } from '../../src/replica/documents/documents.ts';
import {
  encodeUnsigned,
  fillSignature,
  signedMessage,
  unsignedBatch,
  type Batch,
  type Certificate,
  type Operations,
  type Pack,
} from '../../src/sync/batch.ts';
import { certificateFor } from '../../src/sync/certificate.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { countFitting, encodePack, proofsIn } from '../../src/sync/packs/pack.ts';
import { namedDocumentIdOf } from '../../src/space/names.ts';
import type { Trace } from '../text/traces.ts';
import { HybridLogicalClock } from '../../src/clocks/hybrid-logical-clock.ts';
import { timeOf } from '../../src/replica/log/own-batches.ts';

const crypto: Crypto = { ...nobleCrypto, sha256: bytes => createHash('sha256').update(bytes).digest() };
/** The second and third writer begin another document after this many keys. */
const keysPerDocument = 4000;
/** Each writer's last day has this many keys, however long the history is. */
const lastDayKeys = 4000;
const dayMs = 24 * 60 * 60 * 1000;

/** The first `count` keys of a trace. After its end, the text is deleted and typed again. */
export function keysOf(trace: Trace, count = trace.patches): TextChange[] {
  const once = trace.transactions.flatMap(({ patches }) =>
    patches.map(([from, deleted, insert]) => ({ from, to: from + deleted, insert })),
  );
  return Array.from({ length: count }, (_, n) => {
    const change = once[n % once.length] as TextChange;
    return n > 0 && n % once.length === 0 ? { ...change, to: trace.end.length } : change;
  });
}

class Typist {
  readonly replicaId: ReplicaId;
  readonly documents: Documents;
  readonly certificate: Certificate;
  readonly privateKey: KeyObject;
  last: Batch | undefined;
  readonly clock = new HybridLogicalClock();
  readonly #keys: SpaceKeys;

  constructor(keys: SpaceKeys) {
    const signing = generateKeyPairSync('ed25519');
    const raw = (key: KeyObject) => new Uint8Array(key.export({ format: 'der', type: 'spki' }).subarray(-32));
    const device = {
      deviceKey: raw(signing.publicKey),
      sealingKey: raw(generateKeyPairSync('x25519').publicKey),
    };
    this.#keys = keys;
    this.privateKey = signing.privateKey;
    this.replicaId = replicaIdOf(crypto, device.deviceKey, keys.spaceId, 0, 0);
    this.certificate = certificateFor(crypto, keys, this.replicaId, device, 0);
    this.documents = new Documents(this.replicaId, documentEngine, {
      stamp: () => ({ wallMs: 0, logical: 0 }),
      forebears: () => [],
    });
  }

  write(body: Certificate | Operations, dependencies: BatchId[], wallMs: number): Batch {
    const { replicaId, last } = this;
    const [sequence, stamp] = [(last?.sequence ?? -1) + 1, this.clock.stamp(timeOf(body, last, wallMs))];
    const header = {
      spaceId: this.#keys.spaceId,
      replicaId,
      incarnation: 0,
      sequence,
      previous: last?.id,
      dependencies,
      stamp,
    };
    const { id, unsigned } = encodeUnsigned(crypto, header, body);
    return (this.last = unsignedBatch(id, header, body, unsigned));
  }
}

/** A change of a page, or a transaction on the document of this name. */
export type Keystroke = TextChange | { readonly name: string; readonly edit: (document: Document) => void };

export interface Generated {
  readonly packs: readonly Pack[];
  /** Of the first page. */
  readonly text: string;
}

/**
 * Each of `writers` types `changes`, at once: the first on the first page, the others over many
 * documents. Keys are 60 to 315 ms apart, evenly spread.
 */
export function generate(keys: SpaceKeys, changes: readonly Keystroke[], writers = 1): Generated {
  const random = new SeededRandom('age');
  const typists = Array.from({ length: writers }, () => new Typist(keys));
  const page = firstPageIdOf(crypto, keys.spaceId);
  let wallMs = Date.UTC(2025, 0);
  const due = typists.map(typist => typist.write(typist.certificate, [], wallMs));
  const packs: Pack[] = [];
  const cut = (): void => {
    const batches = due.splice(0, countFitting(due));
    for (const { id, bytes, replicaId } of proofsIn(batches))
      fillSignature(
        bytes,
        sign(
          null,
          signedMessage(id),
          (typists.find(one => one.replicaId === replicaId) as Typist).privateKey,
        ),
      );
    packs.push(encodePack(crypto, batches));
  };
  let other: DocumentId[] = [];
  for (const [n, change] of changes.entries()) {
    if (n % keysPerDocument === 0)
      other = typists.map((_, at) => namedDocumentIdOf(crypto, keys.spaceId, `${at} ${n}`));
    const seen = typists.map(({ last }) => (last as Batch).id);
    for (const { clock } of typists)
      for (const { last } of typists) clock.observe((last as Batch).stamp, wallMs);
    wallMs += 60 + random.below(256);
    if (n === changes.length - lastDayKeys) wallMs += 2 * dayMs;
    for (const [at, typist] of typists.entries()) {
      if ('edit' in change)
        typist.documents.transact(namedDocumentIdOf(crypto, keys.spaceId, change.name), change.edit);
      else if (at === 0) typist.documents.edit(page, [change], wallMs);
      else
        typist.documents.edit(other[at] as DocumentId, [changes[n % keysPerDocument] as TextChange], wallMs);
      while (typist.documents.hasPending)
        due.push(
          typist.write(
            typist.documents.drainPending(),
            seen.toSpliced(at, 1).sort(),
            wallMs + random.below(1 + 29 * at),
          ),
        );
    }
    if (due.length >= packBatchesMax) cut();
  }
  while (due.length > 0) cut();
  return { packs, text: typists[0]?.documents.contentsOf(page) ?? '' };
}

import * as fc from 'fast-check';
import { deflateSync } from 'fflate';
import { expect, test } from 'vitest';
import { concatBytes, fromHex, toHex } from '../../base/bytes.ts';
import { Reader, Writer } from '../../base/codec.ts';
import type { BatchId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { batchBodyBytesMax, counterMax, packInflatedBytesMax } from '../../base/limits.ts';
import { decodeBatch, encodeUnsigned, isSigned, type Batch } from '../batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { SeededRandom } from '../../base/random.ts';
import { columnsOf, writeColumn } from './columns.ts';
import { countFitting, decodePack, encodePack, proofsIn } from './pack.ts';

const hex = (n: number, bytes: number): string => n.toString(16).padStart(2 * bytes, '0');
const signatureOf = (id: BatchId): Uint8Array => fromHex(id + id);
const anyNumber = fc.oneof(fc.nat(300), fc.maxSafeNat());
const step = fc.record({
  log: fc.nat(2),
  parents: fc.array(fc.nat(40), { maxLength: 3 }),
  stamp: fc.record({ wallMs: anyNumber, logical: anyNumber }),
  kind: fc.constantFrom(1, 1, 1, 1, 2, 900),
  firstCounter: fc.nat(5),
  sections: fc.array(fc.uint8Array({ maxLength: 140, size: 'medium' }), { maxLength: 2 }),
  forks: fc.nat(12).map(n => n === 0),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

function historyOf(steps: readonly Step[]): Batch[] {
  const batches: Batch[] = [];
  const lastOf = new Map<number, Batch>();
  for (const { log, parents, stamp, kind, firstCounter, sections, forks } of steps) {
    const [last, key] = [lastOf.get(log), new Uint8Array(32)];
    const dependencies = [...new Set(parents.map(n => batches[n]?.id ?? (hex(n, 32) as BatchId)))].sort();
    const ids = { spaceId: hex(1, 16) as SpaceId, replicaId: hex(log, 16) as ReplicaId, previous: last?.id };
    const { id, unsigned } = encodeUnsigned(
      nobleCrypto,
      { ...ids, incarnation: log, sequence: (last?.sequence ?? -1) + 1, dependencies, stamp },
      last === undefined
        ? { type: 'certificate', deviceKey: key, sealingKey: key, proof: key, tabIndex: 0 }
        : kind === 1
          ? {
              type: 'operations',
              firstCounter,
              sections: sections.map((operations, at) => ({
                documentId: hex(at + log, 16) as DocumentId,
                kind,
                counters: 1,
                operations,
              })),
            }
          : { type: 'record', kind, bytes: concatBytes(...sections) },
    );
    const batch = decodeBatch(nobleCrypto, concatBytes(unsigned, signatureOf(id)));
    if (!batch.ok) throw new Error(batch.reason);
    if (!forks) lastOf.set(log, batch.value);
    if (batches.every(other => other.id !== id)) batches.push(batch.value);
  }
  return batches;
}
const history = fc
  .tuple(fc.array(step, { minLength: 1, maxLength: 40, size: 'max' }), fc.nat())
  .map(([steps, cut]) => {
    const batches = historyOf(steps);
    return batches.slice(cut % batches.length);
  });
const typing = (count: number, operations = (n: number) => Uint8Array.of(1, 0, 16, 97 + ((n * n) % 26))) =>
  historyOf(
    Array.from({ length: count }, (_, n) => ({
      log: 0,
      parents: [],
      stamp: { wallMs: 200 * n + ((n * n) % 97), logical: 0 },
      kind: 1,
      firstCounter: n,
      sections: [operations(n)],
      forks: false,
    })),
  );

const unsignedOf = (batches: readonly Batch[]) => batches.map(({ bytes }) => toHex(bytes.subarray(0, -64)));
/** Empty if a replica would refuse it. */
function accepted(bytes: Uint8Array): Batch[] {
  const read = decodePack(nobleCrypto, bytes);
  // Signed or not, a batch means the same inside a pack and on its own.
  for (const batch of read.ok ? read.value : [])
    expect(decodeBatch(nobleCrypto, batch.bytes)).toEqual({ ok: true, value: { ...batch, pack: undefined } });
  return read.ok && proofsIn(read.value).every(({ id, signature }) => toHex(signature) === id + id)
    ? read.value
    : [];
}

test(
  '[PACK1] unpacking gives the same unsigned bytes, and records keep their signatures',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(history, batches => {
        const pack = encodePack(nobleCrypto, batches);
        const read = accepted(pack.bytes);
        expect(unsignedOf(read)).toEqual(unsignedOf(batches));
        expect(read.filter(({ body }) => body.type !== 'operations').every(isSigned)).toBe(true);
        expect(read[0]?.pack?.key).toBe(pack.key);
      }),
    );
  },
);

test('[PACK1] no change to a pack gets another batch accepted', { tags: 'rest' }, async () => {
  await fc.assert(
    fc.property(
      history,
      fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 2, maxLength: 2 }),
      (batches, changes) => {
        const { bytes } = encodePack(nobleCrypto, batches);
        for (const [at, value] of changes) {
          expect(unsignedOf(batches)).toEqual(
            expect.arrayContaining(unsignedOf(accepted(bytes.with(at % bytes.length, value)))),
          );
          expect(accepted(bytes.subarray(0, at % bytes.length))).toEqual([]);
        }
      },
    ),
  );
});

const section = { documentId: hex(0, 16), kind: 1, counters: 1, operations: new Uint8Array() };
const edit = (sections: object[], firstCounter = 0) => ({
  body: { type: 'operations', firstCounter, sections },
});

test.each([
  ['an edit in place of the certificate', { sequence: 0, previous: undefined }, { sequence: 1 }],
  ['a number past the limit', { sequence: counterMax }, { sequence: counterMax + 1 }],
  ['a time past the limit', {}, { stamp: { wallMs: 2 ** 53, logical: 0 } }],
  ['a repeated dependency', {}, { dependencies: [hex(1, 32), hex(1, 32)] }],
  ['a counter past the limit', {}, edit([section], counterMax + 1)],
  ['a kind of section past the limit', {}, edit([{ ...section, kind: 0x10000 }])],
  ['a body past the limit', {}, edit([{ ...section, operations: new Uint8Array(batchBodyBytesMax) }])],
])('[PACK1] a pack is refused for %s, as the batch alone would be', (_name, first, second) => {
  const [, one, two] = typing(3);
  const { bytes } = encodePack(nobleCrypto, [
    { ...one, ...first },
    { ...two, ...second },
  ] as Batch[]);
  expect(decodePack(nobleCrypto, bytes).ok).toBe(false);
});

/** Of a pack that begins a log, and has fewer than 128 batches. */
const headerBytes = 38;

test('[PACK1] the decoder survives any columns behind a valid compression', { tags: 'rest' }, async () => {
  const batches = typing(12);
  const { bytes } = encodePack(nobleCrypto, batches);
  const next = columnsOf(new Reader(bytes.subarray(headerBytes)));
  const columns = Array.from({ length: 6 }, next).map(column => [...column.bytes(column.left)]);
  await fc.assert(
    fc.property(fc.nat(5), fc.nat(), fc.nat(2), fc.uint8Array({ maxLength: 9 }), (which, at, cut, put) => {
      const writer = new Writer().bytes(bytes.subarray(0, headerBytes));
      for (const [n, column] of columns.entries())
        writeColumn(
          writer,
          Uint8Array.from(n === which ? column.toSpliced(at % column.length, cut, ...put) : column),
        );
      expect([[], unsignedOf(batches)]).toContainEqual(unsignedOf(accepted(writer.finish())));
    }),
    { numRuns: 400 },
  );
});

test('[PACK1] a pack that inflates past the limit is refused, whatever it declares', { tags: 'slow' }, () => {
  const header = encodePack(nobleCrypto, typing(2)).bytes.subarray(0, headerBytes);
  const bomb = deflateSync(new Uint8Array(8 * packInflatedBytesMax));
  const declaring = (length: number) =>
    decodePack(nobleCrypto, new Writer().bytes(header).varUint(length).varBytes(bomb).finish());
  expect(declaring(8 * packInflatedBytesMax)).toEqual({ ok: false, reason: 'inflates past the limit' });
  expect(declaring(100)).toEqual({ ok: false, reason: 'damaged column' });
  const small = new Writer()
    .bytes(header)
    .varUint(100)
    .varBytes(deflateSync(new Uint8Array(200_000)));
  expect(decodePack(nobleCrypto, small.finish())).toEqual({ ok: false, reason: 'damaged column' });
  const wide = typing(2000, () => new Uint8Array(200));
  expect(decodePack(nobleCrypto, encodePack(nobleCrypto, wide).bytes)).toEqual({
    ok: false,
    reason: 'inflates past the limit',
  });
});

test('[PACK1] a new pack ends at about 60 kB, also of content that does not compress', () => {
  const random = new SeededRandom('packs');
  const batches = typing(80, () => Uint8Array.from({ length: 1000 }, () => random.below(256)));
  const { bytes } = encodePack(nobleCrypto, batches.slice(0, countFitting(batches)));
  expect(accepted(bytes).length).toBeGreaterThan(55);
  expect(bytes.length).toBeLessThan(64_000);
});

test('a keystroke takes less than three bytes', { tags: 'rest' }, () => {
  expect(encodePack(nobleCrypto, typing(2048)).bytes.length).toBeLessThan(3 * 2048);
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toBase64Url, toHex } from '../../base/bytes.ts';
import {
  accessListDevicesMax,
  accessListNameBytesMax,
  concurrentAccessListsMax,
  noteBytesMax,
  olderKeysMax,
  signalBytesMax,
} from '../../base/limits.ts';
import { encodeSignal } from '../../net/signals.ts';
import { decodeBatch } from '../batch.ts';
import { Club } from './club.model.ts';
import { keyForDevice, keyForLink } from './key-rotation.ts';
import { nobleCurves } from './noble-curves.ts';
import { decodeNote, encodeNote, Notes } from './notes.ts';
import { decodeRecord, isSigned, readRecord } from './records.ts';

const club = new Club(nobleCurves);
const [ana, bo, eli] = [club.device('Ana'), club.device('Bo'), club.device('Eli')];
const accessList = club.lock(ana, [bo], [], { keepsLink: true, older: [new Uint8Array(32).fill(1)] });
const batches = [
  accessList.batch,
  bo.link('his', [accessList]),
  eli.enter('his'),
  bo.record({ type: 'receipt', signer: bo.key, under: [accessList.batch.id] }),
];

test('access lists, invitation links, join records and receipts keep their encoding', () => {
  expect(batches.map(({ id, bytes }) => `${String(bytes.length)} ${id}`)).toMatchInlineSnapshot(`
    [
      "407 929874f5781feee2257e7d58d9d94fddb3110400da7624f887fb1024a58db353",
      "238 b38ead0611954d2c906e7f3a2d071275300f1cc4d1e786330296536285319b9f",
      "270 6e524319f533ebe6330b62180e7c40c6277e7dac9dac7e180f1f778e6095b870",
      "206 e58d6fdf82a167e1a77bc3dcca6d9f9cec1bcb8c2759b76f9e4bb017d034a6db",
    ]
  `);
  expect(toHex(club.secretUnder(accessList))).toMatchInlineSnapshot(
    `"3d3ee11c2fbf7f6a6b1e6aa16c382631929874f5781feee2257e7d58d9d94fdd01"`,
  );
});

test('each access record is signed, and is invalid with any bit changed', { tags: 'rest' }, async () => {
  const holds = (bytes: Uint8Array) => {
    const record = decodeRecord(club.crypto, club.spaceId, bytes);
    return record !== undefined && isSigned(nobleCurves, record);
  };
  expect(batches.map(({ bytes }) => holds(bytes))).toEqual([true, true, true, true]);
  await fc.assert(
    fc.property(fc.constantFrom(...batches), fc.nat(), fc.nat(7), ({ bytes }, at, bit) => {
      expect(holds(bytes.map((byte, n) => (n === at % bytes.length ? byte ^ (1 << bit) : byte)))).toBe(false);
    }),
    { numRuns: 100 },
  );
});

test('[LOCK13] any bytes under a record’s kind leave the batch a batch, and nothing is thrown', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...batches),
      fc.uint8Array({ maxLength: 200 }),
      ({ body, ...batch }, bytes) => {
        if (body.type !== 'record') throw new Error('not a record');
        readRecord({ ...batch, body: { ...body, bytes } });
        const damaged = batch.bytes.slice();
        damaged.set(bytes.subarray(0, body.bytes.length), damaged.length - 64 - body.bytes.length);
        expect(decodeBatch(club.crypto, damaged).ok).toBe(true);
        decodeNote(bytes);
      },
    ),
  );
});

test('a link of small order is refused: one signature would let every device in', () => {
  const weak = bo.record({
    type: 'link',
    signer: bo.key,
    under: [accessList.batch.id],
    link: `01${'0'.repeat(62)}`,
  });
  expect(readRecord(weak)).toBeUndefined();
});

test('[LOCK9] [LOCK17] an access list gives its key to the devices on its list and to the link that it keeps, to nobody else', () => {
  const key = club.secretUnder(accessList).subarray(0, 16);
  expect(keyForDevice(club.crypto, accessList, bo.key, bo.agree(accessList))).toEqual(key);
  expect(keyForDevice(club.crypto, accessList, bo.key, eli.agree(accessList))).toBeUndefined();
  expect(keyForDevice(club.crypto, accessList, eli.key, eli.agree(accessList))).toBeUndefined();
  expect(keyForLink(club.crypto, accessList, club.firstSecret)).toEqual(key);
  expect(keyForLink(club.crypto, accessList, new Uint8Array(32))).toBeUndefined();
  expect(toHex(accessList.batch.bytes)).not.toContain(toHex(key));
});

test(
  'the largest access list fits into a catch-up message, and the fullest such message into a signal',
  { tags: 'rest' },
  () => {
    const plain = new Club();
    const founder = plain.device('x'.repeat(accessListNameBytesMax));
    const before = Array.from({ length: concurrentAccessListsMax }, () => plain.lock(founder, []));
    const stay = Array.from({ length: accessListDevicesMax - 1 }, (_, n) => plain.device(String(n)));
    const older = Array.from({ length: olderKeysMax }, () => new Uint8Array(32));
    expect(plain.lock(founder, stay, before, { older }).batch.bytes.length).toBeLessThan(noteBytesMax);
    const note = encodeNote({
      have: before.map(({ batch }) => batch.id).sort(),
      accessLists: [new Uint8Array(noteBytesMax)],
    });
    const signal = encodeSignal({ dial: '', data: { type: 'note', text: toBase64Url(note) } });
    expect(((signal.length + 64) * 4) / 3).toBeLessThan(signalBytesMax);
  },
);

test('an exchange in the signaling room of an old key brings each side the access lists that it lacks, and terminates', () => {
  const plain = new Club();
  const founder = plain.device('Ana');
  const first = plain.lock(founder, []);
  const [one, other] = [plain.lock(founder, [], [first]), plain.lock(founder, [], [first])];
  for (const [left, right, given] of [
    [[first, one], [], 2],
    [[first, one], [first, one], 0],
    [[first, one], [first, other], 3],
  ] as const) {
    const sides = [left, right].map(chain => ({ notes: new Notes(), line: [...chain] }));
    const queue = [{ to: 1, note: sides[0]?.notes.greeting('1', left) }];
    let count = 0;
    for (const { to, note } of queue) {
      const [side, read] = [sides[to], note && decodeNote(encodeNote(note))];
      if (side === undefined || read === undefined || queue.length > 10) throw new Error('no end');
      count += read.accessLists.length;
      for (const known of [first, one, other])
        if (
          !side.line.includes(known) &&
          read.accessLists.some(bytes => toHex(bytes) === toHex(known.batch.bytes))
        )
          side.line.push(known);
      for (const answer of side.notes.answers(String(1 - to), read, side.line))
        queue.push({ to: 1 - to, note: answer });
    }
    expect(new Set(sides[0]?.line)).toEqual(new Set(sides[1]?.line));
    expect(count).toBeLessThanOrEqual(given);
  }
});

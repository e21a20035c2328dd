import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concatBytes, fromHex, toHex } from '../../base/bytes.ts';
import type { ReplicaId, SpaceId } from '../../base/ids.ts';
import { vaultFileBytesMax, vaultFilesMax, vaultFormerKeysMax } from '../../base/limits.ts';
import { decodeLinkFragment, encodeLinkFragment, spaceKeysOf } from '../../base/space-keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { refusalOf } from './admission.ts';
import { decodeEntry, encodeEntry, rekeyed, signedPartOf, type Entry } from './entry.ts';
import { decodeKeepFragment, encodeKeepFragment, roomKeysOf } from './link.ts';
import {
  decodeAnswer,
  decodeRequest,
  encodeMessage,
  type Answer,
  type ListedFile,
  type Request,
} from './messages.ts';
import {
  chainFilesMax,
  chainsOf,
  dropBefore,
  fileEveryMs,
  isDue,
  planOf,
  receiptAfter,
  type Receipt,
} from './plan.ts';

const key = new Uint8Array(32).fill(7);
/** RFC 8032, test 1. */
const owner = fromHex('d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a');
const nameOf = (n: number): string => n.toString(16).padStart(64, '0');
const file = (n: number, isWhole = false, isDamaged = false): ListedFile => {
  return { name: nameOf(n), isWhole, bytes: 100, ageMs: 0, isDamaged };
};
const listing = (...files: ListedFile[]) => ({ files, bytesMax: 1e6 });
const [ana, bo] = ['aa'.repeat(16), 'bb'.repeat(16)] as [ReplicaId, ReplicaId];
const own = (count: number, mark = 'one') => ({ clock: new Map([[ana, count]]), mark });
const receipt = (count: number, ...names: number[]): Receipt => ({
  ...own(count),
  names: names.map(nameOf),
  wallMs: 0,
});

test('[VAULT1] a keep link has its bytes, and is no link of a space, nor the other way round', () => {
  const fragment = encodeKeepFragment({ key, owner });
  expect(fragment).toMatchInlineSnapshot(
    `"AgMHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHB9damAGCsQq31Uv-08lkBzoO4XLz2qYjJa8CGmj3B1Ea"`,
  );
  expect(decodeKeepFragment(fragment)).toEqual({ key, owner });
  expect(decodeLinkFragment(fragment).ok).toBe(false);
  const locked = { spaceId: 'dd'.repeat(16) as SpaceId, seed: new Uint8Array(16) };
  const weak = encodeKeepFragment({ key, owner: new Uint8Array(32) });
  for (const other of [
    encodeLinkFragment(key),
    encodeLinkFragment(key, locked),
    fragment.slice(0, -4),
    weak,
    '',
  ])
    expect(decodeKeepFragment(other)).toBeUndefined();
});

test('[VAULT1] the same bytes as a vault key and as a secret give different rooms and keys', () => {
  const [room, space] = [roomKeysOf(nobleCrypto, key), spaceKeysOf(nobleCrypto, key)];
  expect(room.topic).toMatchInlineSnapshot(
    `"4cf4746abf858e1422250e31567cada42e7787a387b9594cb3e67e7a717f3829"`,
  );
  const all = [room, space].flatMap(({ topic, signaling, authentication }) => [
    topic,
    toHex(signaling),
    toHex(authentication),
  ]);
  expect(new Set(all).size).toBe(6);
});

const requests: Request[] = [
  { type: 'list' },
  { type: 'get', name: nameOf(1), offset: 300 },
  { type: 'put', file: { name: nameOf(9), isWhole: true, bytes: 5 }, offset: 0, piece: Uint8Array.of(1, 2) },
  { type: 'drop', before: nameOf(1) },
  { type: 'rekey', key },
];
const answers: Answer[] = [
  { type: 'listing', ...listing(file(1, true), file(2, false, true)) },
  { type: 'piece', piece: Uint8Array.of(3) },
  { type: 'done' },
  { type: 'refused', reason: 'quota' },
];

test('[VAULT2] messages have their fixed encoding, and each side rejects the kinds that it sends itself', () => {
  expect(
    [...requests, ...answers].map(message => toHex(encodeMessage(message)).replaceAll('0'.repeat(62), '…')),
  ).toMatchInlineSnapshot(`
    [
      "0101",
      "0102…01ac02",
      "0103…09010500020102",
      "0104…01",
      "01050707070707070707070707070707070707070707070707070707070707070707",
      "0106c0843d02…010164…00000200640001",
      "01070103",
      "0108",
      "010905",
    ]
  `);
  for (const value of requests) {
    expect(decodeRequest(encodeMessage(value))).toEqual({ ok: true, value });
    expect(decodeAnswer(encodeMessage(value)).ok).toBe(false);
  }
  for (const value of answers) {
    expect(decodeAnswer(encodeMessage(value))).toEqual({ ok: true, value });
    expect(decodeRequest(encodeMessage(value)).ok).toBe(false);
  }
});

test('[VAULT2] corrupted bytes decode to an error or a message, and limits hold', async () => {
  const samples = fc.constantFrom(...[...requests, ...answers].map(encodeMessage));
  await fc.assert(
    fc.property(samples, fc.nat(), fc.uint8Array({ maxLength: 12 }), (sample, at, noise) => {
      const from = at % sample.length;
      const bytes = concatBytes(sample.subarray(0, from), noise, sample.subarray(from + 1));
      const request = decodeRequest(bytes);
      if (request.ok) expect(encodeMessage(request.value)).toEqual(bytes);
      decodeAnswer(bytes);
      decodeEntry(bytes);
    }),
    { numRuns: 2000 },
  );
  const put = (bytes: number, offset: number, length: number) =>
    decodeRequest(
      encodeMessage({ type: 'put', file: { ...file(1), bytes }, offset, piece: new Uint8Array(length) }),
    ).ok;
  expect([put(5, 3, 2), put(5, 3, 3), put(5, 3, 0), put(vaultFileBytesMax + 1, 0, 1)]).toEqual([
    true,
    false,
    false,
    false,
  ]);
  const many = Array.from({ length: vaultFilesMax + 1 }, (_, n) => file(n));
  expect(decodeAnswer(encodeMessage({ type: 'listing', ...listing(...many) })).ok).toBe(false);
});

test('[VAULT3] everybody in the room lists and gets; only the owner puts, drops and gives a key', () => {
  const judged = (isOwner: boolean) =>
    requests.map(request =>
      refusalOf(request, isOwner, listing({ ...file(1, true), bytes: 301 }), undefined),
    );
  expect(judged(true)).toEqual([undefined, undefined, undefined, undefined, undefined]);
  expect(judged(false)).toEqual([undefined, undefined, 'not-owner', 'not-owner', 'not-owner']);
});

test('[VAULT4] a file is taken in order and within the quota', () => {
  const put = (one: ListedFile, offset = 0): Request => ({
    type: 'put',
    file: one,
    offset,
    piece: Uint8Array.of(1),
  });
  const kept = listing(file(1, true));
  expect(refusalOf(put(file(2)), true, listing(), undefined)).toBe('out-of-turn');
  expect(refusalOf(put(file(1, true)), true, kept, undefined)).toBe('out-of-turn');
  expect(refusalOf(put(file(2), 10), true, kept, { file: file(2), received: 10 })).toBeUndefined();
  expect(refusalOf(put(file(2), 11), true, kept, { file: file(2), received: 10 })).toBe('out-of-turn');
  expect(refusalOf(put({ ...file(2), bytes: 1e9 }, 10), true, kept, { file: file(2), received: 10 })).toBe(
    'out-of-turn',
  );
  expect(refusalOf(put(file(2)), true, { ...kept, bytesMax: 200 }, undefined)).toBeUndefined();
  expect(refusalOf(put(file(2)), true, { ...kept, bytesMax: 199 }, undefined)).toBe('quota');
  const many = Array.from({ length: vaultFilesMax }, (_, n) => file(n + 10));
  expect(refusalOf(put(file(2)), true, listing(...many), undefined)).toBe('quota');
});

test('[VAULT5] backup files are deleted only if a valid full backup follows them', () => {
  const kept = listing(file(1, true), file(2), file(3, true), file(4), file(5, true, true));
  const judged = [2, 3, 5, 6].map(n => refusalOf({ type: 'drop', before: nameOf(n) }, true, kept, undefined));
  expect(judged).toEqual(['no-such-file', undefined, 'no-such-file', 'no-such-file']);
  expect(dropBefore(kept.files)).toBe(nameOf(3));
  expect(dropBefore([file(1, true), file(2), file(5, true, true)])).toBeUndefined();
  expect(chainsOf([file(0), ...kept.files]).map(chain => chain.length)).toEqual([1, 2, 2]);
});

test('[VAULT7] a full backup is followed by incremental ones, and by a full one again when the chain is long and there is room', () => {
  expect(planOf(listing(), undefined, own(1))).toEqual({ type: 'whole', fetchesFirst: false });
  const kept = listing(file(1, true), file(2));
  expect(planOf(kept, receipt(3, 1, 2), own(3))).toEqual({ type: 'nothing' });
  expect(planOf(kept, receipt(3, 1, 2), own(4))).toEqual({ type: 'part', since: own(3).clock });
  const numbers = Array.from({ length: chainFilesMax }, (_, n) => n);
  const long = listing(...numbers.map(n => file(n, n === 0)));
  expect(planOf(long, receipt(3, ...numbers), own(4))).toEqual({ type: 'whole', fetchesFirst: false });
  expect(planOf({ ...long, bytesMax: 15_000 }, receipt(3, ...numbers), own(4)).type).toBe('part');
});

test('[VAULT7] an upload by a lagging tab does not lower the recorded version vector', () => {
  const after = receiptAfter(
    receipt(3, 1),
    file(2),
    {
      clock: new Map([
        [ana, 1],
        [bo, 2],
      ]),
      mark: 'one',
    },
    5,
  );
  expect(after).toEqual({
    names: [nameOf(1), nameOf(2)],
    clock: new Map([
      [ana, 3],
      [bo, 2],
    ]),
    mark: 'one',
    wallMs: 5,
  });
  expect(receiptAfter(after, file(3, true), own(4), 0)).toEqual(receipt(4, 3));
});

test('[VAULT7] a file is due ten minutes after the last one, and at once under a new key', () => {
  const kept = receipt(3, 1);
  expect([0, fileEveryMs - 1, fileEveryMs, -fileEveryMs].map(ms => isDue(kept, own(4), ms))).toEqual([
    false,
    false,
    true,
    true,
  ]);
  expect([
    isDue(kept, own(3), fileEveryMs),
    isDue(kept, own(3, 'two'), 0),
    isDue(undefined, own(3), 0),
  ]).toEqual([false, true, true]);
});

const storeAt = (revision: number, epochId = 'first') => ({ ...own(3), store: { epochId, revision } });
const withStore = (bytes: number): Receipt => ({
  ...receipt(3, 1, 2),
  store: { ...storeAt(5).store, bytes },
});

test('[VAULT19] a file is due for a later state of the store, or one of another epoch', () => {
  const holdings = [own(3), storeAt(4), storeAt(5), storeAt(6), storeAt(2, 'second')];
  expect(holdings.map(one => isDue(withStore(10), one, fileEveryMs))).toEqual([
    false,
    false,
    false,
    true,
    true,
  ]);
  expect(isDue(receipt(3, 1), storeAt(1), fileEveryMs)).toBe(true);
  expect(receiptAfter(withStore(10), file(3), own(4), 0).store).toEqual(withStore(10).store);
  expect(receiptAfter(withStore(10), file(3), storeAt(6), 0, 7).store).toMatchObject({
    revision: 6,
    bytes: 17,
  });
  expect(receiptAfter(withStore(10), file(3, true), storeAt(6), 0, 7).store?.bytes).toBe(7);
});

test('[VAULT19] [VAULT8] copies of the store do not pile up, and one that the device lacks is fetched first', () => {
  const kept = listing(file(1, true), file(2));
  expect(planOf(kept, withStore(100), storeAt(6)).type).toBe('part');
  expect(planOf(kept, withStore(101), storeAt(6))).toEqual({ type: 'whole', fetchesFirst: false });
  for (const lacking of [own(3), storeAt(4)])
    expect(planOf(kept, withStore(10), { ...lacking, mark: 'two' })).toEqual({
      type: 'whole',
      fetchesFirst: true,
    });
});

test('[VAULT8] a chain in doubt is replaced, and what the device cannot vouch for is fetched first', () => {
  const plans = [
    planOf(listing(file(1, true)), receipt(3, 1, 2), own(3)),
    planOf(listing(file(1, true), file(2, false, true)), receipt(3, 1, 2), own(3)),
    planOf(listing(file(1, true)), receipt(3, 1), own(3, 'two')),
    planOf(listing(file(1, true)), undefined, own(3)),
    planOf(listing(file(1, true), file(2)), receipt(3, 1), own(3)),
    planOf(listing(file(1, true)), receipt(3, 1), own(2, 'two')),
  ];
  expect(plans).toEqual(
    [false, false, false, true, true, true].map(fetchesFirst => ({ type: 'whole', fetchesFirst })),
  );
});

const entry: Entry = { key, owner, host: ana, mark: 'cc'.repeat(16), isRekeyed: false, former: [] };

test('[VAULT10] a vault entry has its fixed encoding, and its signature is for one space', () => {
  const next = rekeyed(entry, new Uint8Array(32).fill(8), 'ee'.repeat(16));
  expect(toHex(encodeEntry(next))).toBe(
    `01${'08'.repeat(32)}${toHex(owner)}${ana}${'ee'.repeat(16)}0101${toHex(key)}`,
  );
  const signature = new Uint8Array(64);
  expect(decodeEntry(concatBytes(encodeEntry(next), signature))).toEqual({
    ok: true,
    value: { entry: next, signature },
  });
  expect(decodeEntry(concatBytes(encodeEntry({ ...next, owner: new Uint8Array(32) }), signature)).ok).toBe(
    false,
  );
  expect(signedPartOf(ana as string as SpaceId, entry)).not.toEqual(
    signedPartOf(bo as string as SpaceId, entry),
  );
});

test('[VAULT11] however many key rotations a vault misses, its key is remembered', () => {
  let now = entry;
  for (let n = 10; n < 30; n++) now = rekeyed(now, new Uint8Array(32).fill(n), entry.mark);
  expect(now.former).toHaveLength(vaultFormerKeysMax);
  expect([now.former[0], now.former.at(-1)]).toEqual([key, new Uint8Array(32).fill(28)]);
});

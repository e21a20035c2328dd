import { deflateSync } from 'fflate';
import { expect, test } from 'vitest';
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { aesGcm } from '../../space/web/aes-gcm.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { nobleCurves as curves } from '../../sync/access/noble-curves.ts';
import { parseAnswer, type GuestAnswer } from './answer.ts';
import { decodeFragment, derive, encodeFragment, encrypt, signatureBytes } from './keys.ts';
import { openAnswer, encryptAnswer } from './encrypted-answer.ts';
import { endingOf, openView, encryptView, type View } from './view.ts';

const keyOf = (byte: number) => new Uint8Array(32).fill(byte);
const tools = { curves, cipher: aesGcm, randomBytes: () => keyOf(9) };
const link = { secret: keyOf(1), publisher: curves.signingKeyOf(keyOf(2)) };
const item = 'ab'.repeat(8);
const answer: GuestAnswer = { revision: 1, name: 'Pia', replies: { [item]: 'y' }, requests: [] };

test('a truncated or extended guest link is rejected', () => {
  const fragment = encodeFragment(link);
  expect(decodeFragment(fragment)).toEqual(link);
  for (const broken of ['', fragment.slice(0, -3), `${fragment}AAAA`, `B${fragment.slice(1)}`, '%%'])
    expect(decodeFragment(broken)).toBeUndefined();
});

test('[GUEST3] only the publishing key makes a view or an ending', async () => {
  const view = { title: 'Party' } as View;
  const open = async (key: Uint8Array) => [
    await openView(tools, link, await encryptView(tools, link, key, view)),
    await openView(tools, link, endingOf(tools, key)),
  ];
  expect(await open(keyOf(2))).toEqual([view, 'ended']);
  expect(await open(keyOf(3))).toEqual(['damaged', 'damaged']);
});

test('[GUEST3] a view of version 1 opens, and one of a later version asks for an update', async () => {
  const open = async (version: number) => {
    const body = await encrypt(tools, link.secret, deflateSync(utf8('{"title":"Party"}')), version);
    return openView(tools, link, concatBytes(curves.sign(keyOf(2), derive('view', body)), body));
  };
  expect([await open(1), await open(2), await open(3)]).toEqual([
    { title: 'Party' },
    { title: 'Party' },
    'newer',
  ]);
  expect((await encryptView(tools, link, keyOf(2), {} as View))[signatureBytes]).toBe(2);
});

test('[GUEST2] [GUEST4] an answer opens only whole, with the inbox’s key, and for its own link', async () => {
  const bytes = await encryptAnswer(tools, link, keyOf(4), curves.encryptionKeyOf(keyOf(5)), answer);
  const open = (encrypted = bytes, secret = keyOf(5), keys = link) =>
    openAnswer(tools, keys, encrypted, key => curves.agree(secret, key));
  expect((await open())?.answer).toEqual(answer);
  // Version 1 is released: these must not change.
  expect([(await open())?.id, toHex(nobleCrypto.sha256(bytes))]).toMatchInlineSnapshot(`
    [
      "9e579e57cd116d69eb6a259e855de7b5",
      "e42bf24d71efacc001747b91e7bafa015a0519e212856f2e46e115f09f0a25b8",
    ]
  `);
  expect(await open(bytes, link.secret)).toBeUndefined();
  expect(await open(bytes, keyOf(5), { ...link, publisher: keyOf(6) })).toBeUndefined();
  for (const length of [0, 20, 70, bytes.length - 1])
    expect(await open(bytes.slice(0, length))).toBeUndefined();
});

test.each<object>([
  { revision: 0 },
  { revision: 1.5 },
  { revision: 2041 },
  { revision: '1' },
  { name: ' \u202e' },
  { name: ['Pia'] },
  { replies: null },
  { replies: { constructor: 'y' } },
  { replies: { [item]: 'yes' } },
  { requests: [null] },
  { requests: [{ item, place: -1, since: 1 }] },
  { requests: Array(41).fill({ item, place: 0, since: 1 }) },
])('[GUEST4] malformed answer %# is skipped', change => {
  expect(parseAnswer(JSON.stringify({ ...answer, ...change }))).toBeUndefined();
});

test('[GUEST16] an answer may name the published view that it refers to, and counts without one', () => {
  const parsed = (view: unknown) => parseAnswer(JSON.stringify({ ...answer, view }));
  expect(parsed(1_800_000_000_000)).toStrictEqual({ ...answer, view: 1_800_000_000_000 });
  for (const view of [undefined, null, -1, '7', {}]) expect(parsed(view)).toStrictEqual(answer);
});

test('[GUEST16] each request may name the published view that it refers to, and counts without one', () => {
  const request = { item: 'ab'.repeat(8), place: 0, since: 1 };
  const parsed = (view: unknown) =>
    parseAnswer(JSON.stringify({ ...answer, requests: [{ ...request, view }] }))?.requests;
  expect(parsed(7)).toStrictEqual([{ ...request, view: 7 }]);
  for (const view of [undefined, null, -1, '7', {}]) expect(parsed(view)).toStrictEqual([request]);
});

/** A device's transfers against the server's own host, over a line that breaks after any number of bytes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import {
  decodeAnswer,
  encodeAnswer,
  encodeRequest,
  partIdOf,
  signedPut,
  type Put,
  type Request,
} from '../../services/mailbox/messages.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import { Transfers } from '../../services/mailbox/transfers.ts';
import { run } from '../../space/mailbox/run.ts';
import { signatureOf } from '../signer.ts';
import { VirtualHost } from '../year/host.ts';

const bytesPerMs = 40;
const token = new Uint8Array(32).fill(7);
const seed = new Uint8Array(32).fill(9);

function putOf(length: number, salt: number): Put {
  const bytes = Uint8Array.from({ length }, (_, at) => (at * 31 + (at >> 8) + salt) & 0xff);
  const put = {
    type: 'put',
    token,
    owner: toHex(seed),
    isLock: false,
    replaces: [],
    seenLocks: [],
    bytes,
  } as const;
  return { ...put, signature: signatureOf(seed, signedPut(put, partIdOf(nobleCrypto, put.owner, bytes))) };
}

/** `stretches`: the bytes that the line carries between its drops, again and again. `hosts` take turns. */
function lineTo(stretches: readonly number[], hostCount = 1) {
  const line = { nowMs: 0, carried: 0, drops: 0, requests: 0 };
  const clock = { monotonicMs: () => line.nowMs, wallMs: () => line.nowMs };
  const hosts = Array.from({ length: hostCount }, () => new VirtualHost(clock));
  const transfers = new Transfers(nobleCrypto, { nowMs: () => line.nowMs, roundTripMs: () => 400 });
  let left = stretches[0]!;
  /** What gets through of it. */
  const carry = (bytes: Uint8Array): Uint8Array => {
    const through = bytes.subarray(0, left);
    line.carried += through.length;
    line.nowMs += 200 + through.length / bytesPerMs;
    left =
      through.length < bytes.length ? stretches[++line.drops % stretches.length]! : left - through.length;
    return through;
  };
  const send = async (request: Request): Promise<Reply> => {
    const broken = { type: 'refused', reason: 'unreachable', wasSilent: false } as const;
    const body = encodeRequest(request);
    if (carry(body).length < body.length) return { ...broken, arrived: new Uint8Array() };
    const { mailboxes } = hosts[line.requests++ % hostCount]!;
    const answer = encodeAnswer(await mailboxes.answer(body, 'phone', () => undefined));
    const arrived = carry(answer);
    const decoded = decodeAnswer(arrived);
    return decoded.ok ? decoded.value : { ...broken, arrived };
  };
  return { line, hosts, request: (request: Request) => run(transfers.request(request, send)) };
}

test('[MAIL32] [MAIL33] parts go up and come down whole, and each drop wastes little', async () => {
  const sizes = fc.array(fc.constantFrom(300, 20_000, 60_000, 262_160, 700_000), {
    minLength: 1,
    maxLength: 4,
  });
  const stretches = fc.array(fc.integer({ min: 30_000, max: 400_000 }), { minLength: 1, maxLength: 5 });
  await fc.assert(
    fc.property(sizes, stretches, async (lengths, between) => {
      const { line, request } = lineTo(between);
      const puts = lengths.map(putOf);
      const missing = lengths.reduce((sum, length) => sum + length, 0);
      // Each turn is a round of the schedule, which tries again after a failure.
      for (const put of puts)
        for (let rounds = 0; (await request(put)).type !== 'stored'; rounds++) expect(rounds).toBeLessThan(3);
      // A piece is what the line carries in two seconds.
      expect(line.carried).toBeLessThan(1.01 * missing + 2000 + line.drops * 2500 * bytesPerMs);

      Object.assign(line, { carried: 0, drops: 0 });
      const fetched = new Map<string, Uint8Array>();
      while (fetched.size < puts.length) {
        const known = [...fetched.keys()];
        const reply = await request({
          type: 'fetch',
          token,
          isVisit: true,
          wantsBytes: true,
          known,
          isPaged: true,
        });
        if (reply.type !== 'parts') throw new Error(JSON.stringify(reply));
        for (const { id, bytes } of reply.parts) if (bytes !== undefined) fetched.set(id, bytes);
      }
      for (const [id, bytes] of fetched) expect(partIdOf(nobleCrypto, toHex(seed), bytes)).toBe(id);
      expect(line.carried).toBeLessThan(missing + 2000 + line.drops * 500);
    }),
    { numRuns: 12 },
  );
});

test('[MAIL33] a part is stored although each of its pieces reaches another process', async () => {
  const { request } = lineTo([Infinity], 3);
  expect(await request(putOf(700_000, 0))).toEqual({ type: 'stored' });
});

test('[MAIL33] a stranger’s piece costs the uploader only a second try', async () => {
  const { hosts, request } = lineTo([100_000, 1, 1, 1, Infinity]);
  const put = putOf(262_160, 0);
  expect(await request(put)).toMatchObject({ reason: 'unreachable' });
  const id = partIdOf(nobleCrypto, put.owner, put.bytes);
  await hosts[0]!.request({ type: 'piece', token, id, offset: 0, bytes: new Uint8Array(70_000) }, 'stranger');
  expect(await request(put)).toEqual({ type: 'stored' });
});

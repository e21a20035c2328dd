/** The host of mailboxes, over real HTTP and on both stores. */
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../../bench/server.ts';
import { decodeAnswer, decodeRequest, encodeRequest } from '../../src/services/mailbox/messages.ts';
import { Harness } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { readOptions, shownLocation } from '../options.mjs';
import { Mailboxes } from './mailboxes.ts';
import {
  damageParts,
  describeStores,
  nameOf,
  namesIn,
  newFolder,
  setLastVisit,
  usePostgres,
} from './stores.testing.ts';
import { Uploader } from './uploader.testing.ts';

const harness = new Harness({ withoutStun: true });
let location: string;
const warn = vi.fn();
beforeEach(() => void warn.mockClear());
afterEach(() => harness.stop());

const host = async (limits: Partial<ServerLimits> = {}): Promise<number> =>
  (await harness.started({ limits, warn, openMailboxes: parts => Mailboxes.open(location, parts) })).port;
const kB = (count: number): Buffer => randomBytes(1024 * count);
const post = (port: number, body: Uint8Array<ArrayBuffer>, headers = {}) =>
  fetch(`http://127.0.0.1:${String(port)}/mailbox?protocol=3`, { method: 'POST', body, headers });
const main = ['signaling-server/main.ts', '--host', '127.0.0.1', '--no-stun'];

describeStores(usePostgres(), newStore => {
  beforeEach(async () => {
    location = await newStore();
  });

  test('[MAIL1] mailboxes are off by default, and for pages of a foreign origin; a look makes none', async () => {
    await expect(new Uploader((await harness.started()).port).fetch()).rejects.toThrow('not-offered');
    const port = await host();
    const look = encodeRequest({
      type: 'fetch',
      token: kB(1).subarray(0, 32),
      isVisit: true,
      wantsBytes: true,
      known: [],
    });
    expect((await post(port, look, { origin: 'https://elsewhere.example' })).status).toBe(204);
    expect((await post(port, look)).status).toBe(200);
    expect(await namesIn(location)).toEqual([]);
  });

  test('[MAIL1] bytes that are no request are refused with a reason', async () => {
    const port = await host();
    const reasonOf = async (body: Uint8Array<ArrayBuffer>) => {
      const response = await post(port, body);
      return [response.status, decodeAnswer(new Uint8Array(await response.arrayBuffer()))];
    };
    expect(await reasonOf(Uint8Array.of(1, 1, 7))).toMatchObject([400, { value: { reason: 'malformed' } }]);
    expect(await reasonOf(new Uint8Array(1_000_000))).toMatchObject([
      413,
      { value: { reason: 'too-large' } },
    ]);
    await fc.assert(
      fc.property(fc.uint8Array({ max: 3, maxLength: 200, size: 'max' }), bytes => {
        for (const decode of [decodeRequest, decodeAnswer])
          expect(decode(Uint8Array.of(1, ...bytes))).toHaveProperty('ok');
      }),
    );
  });

  test(
    '[MAIL2] a fetch lists every part, and sends those that are not known, a page at a time',
    { tags: 'rest' },
    async () => {
      const ana = new Uploader(await host());
      const parts = [kB(700), kB(700), kB(700), kB(1)];
      for (const part of [...parts, ...parts.slice(3)]) expect(await ana.put(part)).toBe('stored');
      const sent = async (known: string[]) =>
        (await ana.fetch({ known })).map(({ id, bytes }) => bytes && ana.idOf(bytes) === id);
      expect(await ana.ids()).toEqual(parts.map(part => ana.idOf(part)));
      expect(await sent([])).toEqual([true, true, undefined, undefined]);
      expect(await sent((await ana.ids()).slice(0, 2))).toEqual([undefined, undefined, true, true]);
    },
  );

  test('[MAIL3] the token allows no deleting: only the key that signed a part replaces it', async () => {
    const port = await host();
    const ana = new Uploader(port);
    const eli = new Uploader(port, ana.token);
    const [first, merged] = [kB(1), kB(2)];
    await ana.put(first);
    const replaces = [ana.idOf(first)];
    expect(await eli.put(kB(1), { replaces })).toBe('not-owner');
    expect(await eli.put(kB(1), { replaces, isLock: true })).toBe('not-owner');
    expect(await eli.put(kB(1), { replaces, owner: ana.owner })).toBe('signature');
    expect(await eli.put(kB(1), { owner: `01${'00'.repeat(31)}` })).toBe('signature');
    expect(await ana.ids()).toEqual(replaces);
    expect(await ana.put(merged, { replaces })).toBe('stored');
    expect(await ana.ids()).toEqual([ana.idOf(merged)]);
  });

  test(
    '[MAIL4] a full mailbox still takes the access list of an uploader, and nobody uploads without having seen it',
    { tags: 'rest' },
    async () => {
      const port = await host({ mailboxMegabytes: 0.25 });
      const ana = new Uploader(port);
      const eli = new Uploader(port, ana.token);
      await ana.put(kB(1));
      while ((await eli.put(kB(1))) === 'stored');
      expect(await new Uploader(port, ana.token).put(kB(1), { isLock: true })).toBe('mailbox-full');
      expect(await eli.put(kB(48), { isLock: true })).toBe('stored');
      const [lock, later] = [kB(48), kB(48)];
      for (const bytes of [lock, later]) expect(await ana.put(bytes, { isLock: true })).toBe('stored');
      const locks = (await ana.fetch()).filter(({ isLock }) => isLock).map(({ id }) => id);
      expect(locks).toEqual([expect.any(String), ana.idOf(later)]);
      const own = (await eli.fetch())
        .filter(part => part.owner === eli.owner && !part.isLock)
        .map(({ id }) => id);
      expect(await eli.put(kB(1), { replaces: own, seenLocks: locks.slice(0, 1) })).toBe('unseen-lock');
      expect(await eli.put(kB(1), { replaces: own, seenLocks: locks })).toBe('stored');
    },
  );

  test.each([
    ['mailbox-full', { mailboxMegabytes: 1 }],
    ['address-full', { mailboxMegabytesPerAddress: 1 }],
    ['host-full', { mailboxMegabytesInAll: 1 }],
  ] as const)(
    '[MAIL5] %s is reported, also to concurrent uploads and after a restart',
    async (reason, limits) => {
      const port = await host(limits);
      const { token } = new Uploader(port);
      const uploader = (at: number) => new Uploader(at, reason === 'mailbox-full' ? token : undefined);
      const answers = await Promise.all([1, 2, 3, 4].map(() => uploader(port).put(kB(400))));
      expect(answers.sort()).toEqual([reason, reason, 'stored', 'stored']);
      expect(await uploader(await host(limits)).put(kB(400))).toBe(reason);
    },
  );

  test('[MAIL5] each address has a quota and a rate of its own, which downloads count towards', async () => {
    const limits = {
      mailboxMegabytesPerAddress: 0.5,
      mailboxBytesBurst: 700 * 1024,
      mailboxBytesPerSecond: 1,
    };
    const { port } = await harness.started({
      limits,
      trustedHops: 1,
      openMailboxes: parts => Mailboxes.open(location, parts),
    });
    const ana = new Uploader(port);
    expect(await ana.put(kB(400))).toBe('stored');
    expect(await ana.put(kB(100))).toBe('address-full');
    await expect(ana.fetch()).rejects.toThrow('rate');
    expect(await ana.from('192.0.2.7').put(kB(400))).toBe('stored');
  });

  test('[MAIL5] with mailboxDays a mailbox expires without a visit, and a mere look is none', async () => {
    const port = await host();
    const [visited, looked, recent] = [new Uploader(port), new Uploader(port), new Uploader(port)];
    for (const [one, days] of [
      [visited, 61],
      [looked, 61],
      [recent, 59],
    ] as const) {
      await one.put(kB(1));
      await setLastVisit(location, nameOf(one), days);
    }
    await visited.fetch();
    await looked.fetch({ isVisit: false });
    // The first sweep runs beside the start.
    await host({ mailboxDays: 60 });
    await vi.waitFor(async () => expect(await namesIn(location)).toHaveLength(2), 30_000);
    expect(await Promise.all([visited, looked, recent].map(async one => (await one.ids()).length))).toEqual([
      1, 0, 1,
    ]);
  });

  test('a repeated refusal is logged once, with the limit behind it', async () => {
    const ana = new Uploader(await host({ mailboxMegabytes: 1 }));
    for (let count = 0; count < 3; count++) await ana.put(kB(600));
    expect(warn.mock.calls).toEqual([
      [expect.stringContaining('mailbox-full. The limit is mailboxMegabytes=1.')],
    ]);
  });

  test('a part one byte over its limit is too large, and the log offers no option for it', async () => {
    const ana = new Uploader(await host());
    expect(await ana.put(randomBytes(768 * 1024 + 1))).toBe('too-large');
    expect(await ana.put(randomBytes(48 * 1024 + 1), { isLock: true })).toBe('too-large');
    expect(await ana.put(kB(768))).toBe('stored');
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/too-large.*786432.*No option/)]]);
  });

  test('two processes on one store serve the same mailboxes, and learn of each other’s bytes', async () => {
    const limits = { mailboxMegabytesInAll: 1, mailboxSweepMs: 20 };
    const [one, other] = [await host(limits), await host(limits)];
    const ana = new Uploader(one);
    const bo = new Uploader(other, ana.token);
    await Promise.all([ana.put(kB(400)), bo.put(kB(400))]);
    expect(await ana.ids()).toHaveLength(2);
    expect((await bo.ids()).sort()).toEqual((await ana.ids()).sort());
    await vi.waitFor(async () => expect(await new Uploader(other).put(kB(400))).toBe('host-full'), 30_000);
  });

  test(
    '[MAIL2] every acknowledged upload survives kill -9 in the middle of uploads',
    { tags: 'slow', timeout: 120_000 },
    async () => {
      const port = await freePort();
      const server = await startServer([...main, '--mailboxes', location], port);
      const uploaders = [1, 2, 3, 4].map(() => ({ uploader: new Uploader(port), stored: [] as string[] }));
      let count = 0;
      await Promise.all(
        uploaders.map(async ({ uploader, stored }) => {
          for (let bytes = kB(8); (await uploader.put(bytes)) === 'stored'; bytes = kB(8)) {
            stored.push(uploader.idOf(bytes));
            if (++count === 40) process.kill(server.pid, 'SIGKILL');
          }
        }),
      ).finally(() => server.close());
      expect(count).toBeGreaterThanOrEqual(40);
      const again = await host();
      for (const { uploader, stored } of uploaders) {
        const parts = await new Uploader(again, uploader.token).fetch();
        expect(parts.map(({ bytes }) => bytes && uploader.idOf(bytes)).slice(0, stored.length)).toEqual(
          stored,
        );
      }
    },
  );

  test('[MAIL2] a damaged upload is deleted when it is read, and its space is freed', async () => {
    const ana = new Uploader(await host({ mailboxMegabytes: 1 }));
    await ana.put(kB(600));
    await damageParts(location, nameOf(ana));
    expect(await ana.fetch()).toEqual([]);
    expect(await ana.ids()).toEqual([]);
    expect(await ana.put(kB(600))).toBe('stored');
  });

  test('[MAIL5] a refused put leaves no mailbox behind', async () => {
    expect(await new Uploader(await host({ mailboxMegabytes: 0.1 })).put(kB(200))).toBe('mailbox-full');
    expect(await namesIn(location)).toEqual([]);
  });
});

describe('only in a folder', () => {
  beforeEach(() => {
    location = newFolder();
  });

  test('--mailboxes takes a folder, and says so if it cannot be used', { tags: 'rest' }, () => {
    expect(readOptions([], { PEERLOOM_MAILBOXES: '/srv/mail' })).toMatchObject({
      value: { mailboxLocation: '/srv/mail' },
    });
    expect(readOptions(['--mailboxes'], {})).toEqual({ ok: false, reason: '--mailboxes needs a folder.' });
    const file = join(location, 'file');
    writeFileSync(file, '');
    const { status, stderr } = spawnSync(process.execPath, [...main, '--port', '0', '--mailboxes', file], {
      encoding: 'utf8',
    });
    expect([status, stderr]).toEqual([1, expect.stringContaining(`can’t keep mailboxes in ${file}`)]);
  });

  test('the log names the number of parts, the rate or the memory, whichever has refused', async () => {
    const ana = new Uploader(await host());
    await ana.put(kB(1));
    for (let number = 2; number <= 4096; number++) {
      const file = `${String(number)}-${String(number).padStart(32, '0')}-${ana.owner}-${'0'.repeat(12)}-1.part`;
      writeFileSync(join(location, nameOf(ana), file), '');
    }
    expect(await ana.put(kB(1))).toBe('mailbox-full');
    for (const limits of [{ mailboxBytesBurst: 1 }, { mailboxBufferedBytes: 1 }])
      expect(await new Uploader(await host(limits)).put(kB(1))).toBe('rate');
    expect(warn.mock.calls.flat()).toEqual([
      expect.stringContaining('mailbox-full. A mailbox holds 4096 parts. No option'),
      expect.stringContaining('rate. The limit is mailboxBytesBurst=1 or'),
      expect.stringContaining('rate. The limit is mailboxBufferedBytes=1.'),
    ]);
  });

  test('a connection that drops with answers queued frees their memory', { tags: 'rest' }, async () => {
    const port = await host({ mailboxBufferedBytes: 48 * 1024 * 1024 });
    const ana = new Uploader(port);
    for (const part of [kB(768), kB(768)]) await ana.put(part);
    const body = encodeRequest({
      type: 'fetch',
      token: ana.token,
      isVisit: true,
      wantsBytes: true,
      known: [],
    });
    const head = `POST /mailbox?protocol=3 HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${String(body.length)}\r\n\r\n`;
    const socket = connect(port, '127.0.0.1').pause();
    for (let count = 0; count < 40; count++) socket.write(Buffer.concat([Buffer.from(head), body]));
    await vi.waitFor(
      () => expect(warn).toHaveBeenCalledWith(expect.stringContaining('BufferedBytes')),
      30_000,
    );
    socket.destroy();
    await vi.waitFor(() => Promise.all(Array.from({ length: 14 }, () => ana.fetch())), 10_000);
  });

  test('[MAIL2] a disk that refuses is reported', async () => {
    const ana = new Uploader(await host());
    await ana.put(kB(1));
    rmSync(join(location, 'incoming'), { recursive: true });
    writeFileSync(join(location, 'incoming'), '');
    expect(await ana.put(kB(1))).toBe('disk');
    expect(await ana.ids()).toHaveLength(1);
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/^The mailboxes’ disk has failed: E[A-Z]+\.$/)]]);
  });

  test('uploads go on after the folder was emptied', async () => {
    const ana = new Uploader(await host());
    await ana.put(kB(1));
    rmSync(location, { recursive: true });
    expect(await ana.put(kB(1))).toBe('stored');
    expect(await ana.ids()).toHaveLength(1);
  });

  test('an unreadable mailbox is refused and logged, and the others are served and counted', async () => {
    const limits = { mailboxMegabytesInAll: 1 };
    const ana = new Uploader(await host(limits));
    await ana.put(kB(600));
    const broken = new Uploader(0);
    writeFileSync(join(location, nameOf(broken)), '');
    const port = await host(limits);
    expect(await new Uploader(port).put(kB(600))).toBe('host-full');
    expect(warn).toHaveBeenCalledWith(
      expect.stringContaining('A mailbox can’t be read, and is skipped: ENOTDIR'),
    );
    expect(await new Uploader(port, ana.token).ids()).toHaveLength(1);
    await expect(new Uploader(port, broken.token).ids()).rejects.toThrow('disk');
  });
});

test.for([
  ['postgres://loom:secret@db.example.org/loom', undefined],
  ['postgresql:///loom?host=/run/postgresql', undefined],
  ['postgres://loom:secret@/loom?host=/run/postgresql', undefined],
  ['postgres://loom:5/secret@db.example.org/loom', undefined],
  ['postgres://loom:sec#ret@db.example.org/loom', 'Percent-encode'],
  ['postgres://loom:sec/ret@db.example.org/loom', 'Percent-encode'],
  ['postgres:/loom:secret@db.example.org/loom', 'begins with postgres://'],
  ['mysql://loom:secret@db.example.org/loom', 'begins with postgres://'],
] as const)('--mailboxes %s is taken for no folder, and no refusal repeats it', ([address, refusal]) => {
  const read = readOptions(['--mailboxes', address], {});
  if (refusal === undefined) expect(read).toMatchObject({ value: { mailboxLocation: address } });
  else expect(read).toEqual({ ok: false, reason: expect.stringContaining(refusal) as unknown });
  expect(read.ok ? shownLocation(address) : read.reason).not.toMatch(/sec.?ret/);
});

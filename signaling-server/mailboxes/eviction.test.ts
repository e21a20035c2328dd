/** A full server, on both stores. */
import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { requestOf } from '../../src/space/web/mailbox-http.ts';
import { Harness } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { runMailboxesCommand } from './command.ts';
import { chooseEvicted } from './eviction.ts';
import { Mailboxes } from './mailboxes.ts';
import { describeStores, nameOf, namesIn, newFolder, setLastVisit, usePostgres } from './stores.testing.ts';
import { Uploader } from './uploader.testing.ts';

const warn = vi.fn();
const harness = new Harness({ withoutStun: true, trustedHops: 1, warn });
let location: string;
afterEach(() => harness.stop());

/** With its reserved room, a mailbox with one such part counts as one unit. */
const unitMegabytes = 1 / 8;
const units = (count: number): Buffer => randomBytes((count * 128 - 48) * 1024);

/** Resolves after its first sweep. Its limits are in units. */
async function host(inAll: number, perAddress = 100, more: Partial<ServerLimits> = {}): Promise<number> {
  const limits = {
    mailboxMegabytesInAll: inAll * unitMegabytes,
    mailboxMegabytesPerAddress: perAddress * unitMegabytes,
    ...more,
  };
  const { port } = await harness.started({
    limits,
    openMailboxes: async parts => {
      const mailboxes = await Mailboxes.open(location, parts);
      await mailboxes.sweep();
      return mailboxes;
    },
  });
  return port;
}

interface Stored {
  readonly idleDays: number;
  /** One unit from each. */
  readonly from?: readonly string[];
  readonly isPointer?: true;
}
const [school, home, stranger] = ['192.0.2.1', '192.0.2.2', '192.0.2.3'];

/** `left` lists those that the store still has. */
async function stored<Label extends string>(mailboxes: Record<Label, Stored>) {
  const port = await host(100);
  const uploaders = {} as Record<Label, Uploader>;
  const labels = Object.keys(mailboxes) as Label[];
  for (const label of labels) {
    const { idleDays, from = [home], isPointer } = mailboxes[label];
    const token = randomBytes(32);
    for (const address of from) {
      uploaders[label] = new Uploader(port, token).from(address);
      expect(await uploaders[label].put(units(1), isPointer && { isPointer })).toBe('stored');
    }
    await setLastVisit(location, nameOf({ token }), idleDays);
  }
  const left = async (): Promise<Label[]> => {
    const names = await namesIn(location);
    return labels.filter(label => names.includes(nameOf(uploaders[label])));
  };
  return { uploaders, left };
}
const upload = (port: number, count = 1, address = stranger) =>
  new Uploader(port).from(address).put(units(count));

describeStores(usePostgres(), newStore => {
  beforeEach(async () => {
    warn.mockClear();
    location = await newStore();
  });

  test('[MAIL5] the longest idle goes first, pointers last, none before 60 days, and none while there is room', async () => {
    const { left } = await stored({
      recent: { idleDays: 59.99 },
      pointer: { idleDays: 900, isPointer: true },
      summer: { idleDays: 61 },
      year: { idleDays: 400 },
      winter: { idleDays: 100 },
    });
    const port = await host(6);
    for (const expected of [
      ['recent', 'pointer', 'summer', 'year', 'winter'],
      ['recent', 'pointer', 'summer', 'winter'],
      ['recent', 'pointer', 'summer'],
      ['recent', 'pointer'],
      ['recent'],
    ])
      expect([await upload(port), await left()]).toEqual(['stored', expected]);
    expect([await upload(port), await left()]).toEqual(['host-full', ['recent']]);
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(/deleted to make room.*mailboxMegabytesInAll/));
  });

  test('[MAIL5] a put that is refused anyway deletes nothing', async () => {
    const { left } = await stored({ idle: { idleDays: 90 }, used: { idleDays: 0, from: [school, school] } });
    const port = await host(3, 2, { mailboxMegabytes: 3 * unitMegabytes });
    expect(await upload(port, 1, school)).toBe('address-full');
    expect(await upload(port, 2)).toBe('host-full');
    expect(await upload(port, 4)).toBe('mailbox-full');
    expect(await left()).toEqual(['idle', 'used']);
  });

  test('[MAIL5] a full quota is freed from the mailboxes that its address alone has stored', async () => {
    const { left } = await stored({
      others: { idleDays: 500 },
      shared: { idleDays: 400, from: [school, home] },
      pointer: { idleDays: 300, from: [school], isPointer: true },
      newer: { idleDays: 70, from: [school] },
      older: { idleDays: 80, from: [school] },
    });
    const port = await host(6, 4);
    for (const expected of [['pointer', 'newer'], ['pointer'], []])
      expect([await upload(port, 1, school), await left()]).toEqual([
        'stored',
        ['others', 'shared', ...expected],
      ]);
    expect(await upload(port, 1, school)).toBe('address-full');
  });

  test('[MAIL5] a visit since the last sweep saves a mailbox, and a put never evicts its own', async () => {
    const { uploaders, left } = await stored({
      visited: { idleDays: 300 },
      own: { idleDays: 200 },
      other: { idleDays: 100 },
    });
    const port = await host(3);
    await uploaders.visited.at(port).fetch();
    expect(await uploaders.own.at(port).put(units(1))).toBe('stored');
    expect(await left()).toEqual(['visited', 'own']);
    expect(await uploaders.own.at(port).ids()).toHaveLength(2);
  });

  test('[GUEST13] puts at once evict only what they need, and guests’ cancellations never fail', async () => {
    const { left } = await stored(
      Object.fromEntries(Array.from({ length: 6 }, (_, at) => [String(at), { idleDays: 70 + at }])),
    );
    const port = await host(7.5);
    const { token } = new Uploader(port);
    const guests = Array.from({ length: 4 }, () => new Uploader(port, token).from(school));
    const answer = (at: number) => guests.map(guest => guest.at(at).put(randomBytes(900), { isLock: true }));
    await Promise.all(answer(port));
    const allStored = async (puts: Promise<string>[]) =>
      expect(new Set(await Promise.all(puts))).toEqual(new Set(['stored']));
    await allStored([...[1, 2, 3, 4].map(() => upload(port)), ...answer(port)]);
    expect(await left()).toEqual(['0', '1']);
    // Also far beyond both limits.
    await allStored(answer(await host(1, 1)));
    expect(await left()).toEqual(['0', '1']);
  });

  test('[MAIL5] a process uses the room that another has made', async () => {
    const { left } = await stored({ large: { idleDays: 90, from: [home, home] }, small: { idleDays: 80 } });
    for (const port of [await host(3), await host(3)]) expect(await upload(port)).toBe('stored');
    expect(await left()).toEqual(['small']);
  });

  test('[MAIL5] a visit marks a pointer too, and a copy keeps the mark', async () => {
    const { uploaders } = await stored({ pointer: { idleDays: 0 }, space: { idleDays: 70 } });
    await uploaders.pointer.fetch({ isPointer: true });
    await setLastVisit(location, nameOf(uploaders.pointer), 90);
    const [backup, restored] = [newFolder(), await newStore()];
    for (const [from, to] of [
      [location, backup],
      [backup, restored],
    ] as const)
      expect(await runMailboxesCommand(['copy', from, to], {}, { print: warn, warn })).toBe(0);
    location = restored;
    expect(await upload(await host(2))).toBe('stored');
    expect(await namesIn(location)).toContain(nameOf(uploaders.pointer));
    expect(await namesIn(location)).not.toContain(nameOf(uploaders.space));
  });

  test('[MAIL5] with mailboxDays nothing goes earlier, and each answer says which rule holds', async () => {
    const { left } = await stored({ idle: { idleDays: 100 }, expired: { idleDays: 400, isPointer: true } });
    const ruleAt = (port: number) =>
      requestOf(
        `ws://127.0.0.1:${String(port)}/signal`,
        { type: 'fetch', token: randomBytes(32), isVisit: false, wantsBytes: false, known: [] },
        new AbortController().signal,
      );
    expect(await ruleAt(await host(100))).toMatchObject({ keptDays: 60, expires: false });
    const port = await host(1, 100, { mailboxDays: 365 });
    expect(await ruleAt(port)).toMatchObject({ keptDays: 365, expires: true });
    await expect.poll(left, { timeout: 30_000 }).toEqual(['idle']);
    expect([await upload(port), await left()]).toEqual(['host-full', ['idle']]);
  });
});

test('[MAIL5] the chosen mailboxes make the room, and would not without the last of them', async () => {
  const mailboxes = fc.array(fc.record({ bytes: fc.integer({ min: 1, max: 9 }), isOwn: fc.boolean() }));
  const excess = fc.integer({ min: -5, max: 25 });
  await fc.assert(
    fc.property(mailboxes, excess, excess, async (all, payerBytes, hostBytes) => {
      const idle = all.map((one, at) => ({ ...one, name: String(at) }));
      const sumOf = (some: typeof idle): number => some.reduce((sum, { bytes }) => sum + bytes, 0);
      const isEnough = (some: typeof idle): boolean =>
        sumOf(some) >= hostBytes && sumOf(some.filter(({ isOwn }) => isOwn)) >= payerBytes;
      const needed = { name: '0', payer: 'own', payerBytesMax: 0, hostBytesMax: 0, idleBeforeMs: 0 };
      const chosen = await chooseEvicted(needed, { payerBytes, hostBytes }, payer =>
        idle.filter(({ isOwn }) => payer === undefined || isOwn),
      );
      expect(isEnough(chosen ?? idle.slice(1))).toBe(chosen !== undefined);
      expect(chosen ?? []).not.toContain(idle[0]);
      if (chosen !== undefined && chosen.length > 0) expect(isEnough(chosen.slice(0, -1))).toBe(false);
    }),
  );
});

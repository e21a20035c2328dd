/**
 * From one copy into a file, and from the file into others, on real stores and without a network.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { afterAll, expect, test } from 'vitest';
import { firstPageIdOf } from '../src/base/ids.ts';
import { covers } from '../src/clocks/vector-clock.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { AlwaysOn } from './always-on.ts';
import { exportTo, importFrom } from './backup.ts';
import { openBackup, encryptBackup } from '../src/space/backup/encrypted-backup.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-backup-'));
afterAll(async () => {
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});
const secret = new Uint8Array(32).fill(3);
const opened = (name: string, of: Uint8Array = secret) =>
  AlwaysOn.open({ secret: of, signalingUrls: [], dataDir: join(root, name), name, offline: true });
const pageOf = ({ runtime: { keys } }: AlwaysOn) => firstPageIdOf(nobleCrypto, keys.spaceId);
const textOf = (peer: AlwaysOn) => peer.replica.text(pageOf(peer)).toString();

async function write(peer: AlwaysOn, ...texts: string[]): Promise<void> {
  for (const insert of texts) {
    peer.runtime.driver.edit(pageOf(peer), [{ from: 0, to: 0, insert }]);
    await expect.poll(() => peer.unstored === 0 && !peer.replica.isBatching, { interval: 1 }).toBe(true);
  }
}

test(
  '[PEER4] a space goes into a file and out of it again, and an import merges and never overwrites',
  { tags: 'rest' },
  async () => {
    const file = join(root, 'space.peerloom');
    const ana = await opened('ana');
    await write(ana, ...Array.from({ length: 30 }, (_, n) => `Line ${String(n)}.\n`));
    await exportTo(file, ana.runtime);

    const bo = await opened('bo');
    await write(bo, 'Bo was here.\n');
    const before = new Map(bo.replica.clock);
    const taken = await importFrom(file, bo.runtime);
    expect(taken).toEqual({ ok: true, added: 31 });
    expect(covers(bo.replica.durableClock, ana.replica.durableClock)).toBe(true);
    expect(covers(bo.replica.durableClock, before)).toBe(true);
    expect(textOf(bo)).toContain('Bo was here.');
    expect(textOf(bo)).toContain('Line 0.');
    // A second import changes nothing.
    expect(await importFrom(file, bo.runtime)).toEqual({ ok: true, added: 0 });

    // And back: then both are equal, down to the ids.
    await exportTo(file, bo.runtime);
    expect((await importFrom(file, ana.runtime)).ok).toBe(true);
    expect(textOf(ana)).toBe(textOf(bo));
    expect(ana.replica.durableClock).toEqual(bo.replica.durableClock);
    expect(ana.replica.durableRoot).toEqual(bo.replica.durableRoot);
    const ids = async (peer: AlwaysOn) => (await peer.store.load()).batches.map(({ batchId }) => batchId);
    expect(await ids(ana)).toEqual(await ids(bo));
    await ana.close();
    await bo.close();
  },
);

test('[PEER4] selected changes carry by hand what one side lacks, and refused parts are reported', async () => {
  const ana = await opened('cy');
  await write(ana, 'one ', 'two ', 'three ');
  const since = new Map([[ana.replica.replicaId, 3]]);
  const batches = [...ana.replica.batchesBeyond(since)];
  expect(batches.length).toBe(1);
  const backup = { spaceId: ana.runtime.keys.spaceId, since, clock: ana.replica.durableClock, batches };
  const file = join(root, 'some.peerloom');
  writeFileSync(file, await encryptBackup(nobleCrypto, ana.runtime.keys.storage, backup));
  const whole = join(root, 'whole.peerloom');
  await exportTo(whole, ana.runtime);
  await ana.close();
  const bo = await opened('dee');
  // What these changes build on is missing until the rest arrives.
  const early = importFrom(file, bo.runtime);
  expect((await importFrom(whole, bo.runtime)).ok).toBe(true);
  expect((await early).ok).toBe(true);
  expect(textOf(bo)).toBe('three two one ');
  await bo.close();
});

test('[PEER4] a file that was changed, cut, reassembled or made for another space is refused whole', async () => {
  const ana = await opened('eve');
  await write(ana, 'x'.repeat(200_000));
  const file = join(root, 'hostile.peerloom');
  await exportTo(file, ana.runtime);
  const { storage } = ana.runtime.keys;
  await ana.close();
  const bytes = new Uint8Array(readFileSync(file));
  const refusal = async (changed: Uint8Array, key = storage) => {
    const result = await openBackup(nobleCrypto, key, changed);
    return result.ok ? 'ok' : result.reason;
  };
  expect(await refusal(bytes)).toBe('ok');
  const [header, encrypted] = [65, 64 * 1024 + 16];
  for (const at of [20, 40, header, header + encrypted, bytes.length - 1]) {
    const flipped = bytes.slice();
    flipped[at]! ^= 1;
    expect(['seal', 'another-space']).toContain(await refusal(flipped));
  }
  expect(await refusal(bytes.subarray(0, header + encrypted))).toBe('seal');
  expect(await refusal(bytes.subarray(0, bytes.length - 1))).toBe('seal');
  const first = bytes.subarray(header, header + encrypted);
  const second = bytes.subarray(header + encrypted, header + 2 * encrypted);
  const swapped = bytes.slice();
  swapped.set(second, header);
  swapped.set(first, header + encrypted);
  expect(await refusal(swapped)).toBe('seal');
  expect(await refusal(bytes, new Uint8Array(32))).toBe('another-space');
  expect(await refusal(new Uint8Array(1000))).toBe('not-a-backup');
});

test.each(['damaged', 'deleted', 'last'])(
  '[PEER4] a copy that has lost a record (%s) does not replace a whole file',
  { tags: 'rest' },
  async loss => {
    const file = join(root, `${loss}.peerloom`);
    const before = await opened(loss);
    await write(before, 'one ', 'two ', 'three ');
    await exportTo(file, before.runtime);
    const whole = readFileSync(file);
    await before.close();
    const db = new ClassicLevel<Buffer, Buffer>(join(root, loss, 'spaces', before.runtime.spaceId), {
      keyEncoding: 'buffer',
      valueEncoding: 'buffer',
    });
    const [key, record] = (await db.iterator().all()).find(([, value]) =>
      value.includes(loss === 'last' ? 'three ' : 'two '),
    )!;
    record[40]! ^= 1;
    await (loss === 'damaged' ? db.put(key, record) : db.del(key));
    await db.close();

    const peer = await opened(loss);
    await expect(exportTo(file, peer.runtime)).rejects.toThrow(
      loss === 'last' ? 'is behind the existing file by 1 change.' : 'is damaged',
    );
    expect(readFileSync(file)).toEqual(whole);
    expect(
      (await openBackup(nobleCrypto, peer.runtime.keys.storage, readFileSync(`${file}.incomplete`))).ok,
    ).toBe(true);
    expect((await importFrom(file, peer.runtime)).ok).toBe(true);
    await exportTo(file, peer.runtime);
    await peer.close();
  },
);

test(
  'an export counts the changes inside compressed packs, as its import does',
  { tags: 'slow' },
  async () => {
    const file = join(root, 'packed.peerloom');
    const ana = await opened('packed');
    await write(ana, ...Array.from({ length: 2100 }, () => 'x'));
    await expect.poll(() => ana.store.packKeys(), { timeout: 60_000 }).not.toEqual([]);
    const count = await exportTo(file, ana.runtime);
    const bo = await opened('unpacked');
    expect(await importFrom(file, bo.runtime)).toEqual({ ok: true, added: count });
    await Promise.all([ana.close(), bo.close()]);
  },
);

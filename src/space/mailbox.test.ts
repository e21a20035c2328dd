/** Programs that are never open at the same time: real folders, and the real server in a process of its own. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { diskOf, randomWords, Search } from '../../headless/vault-search.testing.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import { concatBytes, fromHex } from '../base/bytes.ts';
import { deviceIdOf } from '../base/ids.ts';
import { spaceKeysOf } from '../base/space-keys.ts';
import { compactAtParts } from '../services/mailbox/exchange.ts';
import { mailboxKeysOf, maskDeviceKey, vouchedMessage, voucherBytes } from '../services/mailbox/keys.ts';
import { decodeBatch } from '../sync/batch.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { openWorkspace } from '../workspace/index.ts';
import { openBackup } from './backup/encrypted-backup.ts';
import { driveExample, runExample } from './examples.testing.ts';
import { invitationOf } from './link.ts';
import { openSpace, type Space } from './node.ts';
import { soon } from './spaces.testing.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-mailbox-'));
const hostFolder = join(root, 'host');
let server: ChildProcess;
let port = 0;
let logs = '';
let open: Space | undefined;

beforeAll(async () => {
  const args = ['--port', '0', '--host', '127.0.0.1', '--no-stun', '--mailboxes', hostFolder];
  server = spawn(process.execPath, ['signaling-server/main.ts', ...args]);
  for (const stream of [server.stdout, server.stderr])
    stream?.on('data', (chunk: Buffer) => (logs += String(chunk)));
  await vi.waitFor(() => expect(logs).toContain('Ctrl+C'), soon);
  port = Number(/127\.0\.0\.1:(\d+)/.exec(logs)?.[1]);
}, soon.timeout);
afterEach(() => open?.close());
afterAll(async () => {
  server.kill();
  await once(server, 'exit');
  rmSync(root, { recursive: true, force: true });
});

/**
 * Closes whatever is open. Unless `isOffline`, it then follows key rotations until it has been through the
 * mailbox.
 */
async function visit(device: string, link?: string, isOffline = false): Promise<Space> {
  await open?.close();
  const signaling = isOffline ? [] : [`ws://127.0.0.1:${String(port)}/signal`];
  const space = await openSpace({
    folder: join(root, device),
    signaling,
    mailbox: isOffline ? 'if-on' : true,
    autoReopen: false,
    ...(link && { link }),
  });
  open = space;
  await space.mailbox.sync();
  if (!space.locks.state.isMoving) return space;
  await vi.waitFor(() => expect(space.status.mustReopen).toBe(true), soon);
  return visit(device, link);
}
const append = ({ page }: Space, text: string): void => page.insert(page.toString().length, text);

/** What anybody with this link can get from the host. */
async function contentsOf(link: string) {
  const keys = mailboxKeysOf(nobleCrypto, spaceKeysOf(nobleCrypto, invitationOf(link).secret).storage);
  const client = new Uploader(port, keys.token);
  const parts = await client.fetch();
  const batches: Uint8Array[] = [];
  for (const { bytes = new Uint8Array() } of parts) {
    const opened = await openBackup(nobleCrypto, keys.encryption, bytes.subarray(voucherBytes));
    if (opened.ok) batches.push(...opened.backup.batches);
  }
  return { keys, client, parts, batches, text: Buffer.concat(batches).toString('latin1') };
}
const loseParts = (name: string, owner = ''): void => {
  for (const file of readdirSync(join(hostFolder, name)))
    if (file.includes(owner)) rmSync(join(hostFolder, name, file));
};

test(
  '[MAIL11] the host’s disk and logs hold none of a thousand words, and no space, batch or device id',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const words = randomWords(1000);
    const ana = await visit('ana');
    const { link } = ana;
    append(ana, words.slice(0, 500).join(' '));
    append(await visit('bo', link), ` ${words.slice(500).join(' ')}`);
    expect((await visit('ana', link)).page.toString()).toBe(words.join(' '));

    const { batches } = await contentsOf(link);
    const ids = batches.flatMap(bytes => {
      const batch = decodeBatch(nobleCrypto, bytes);
      if (!batch.ok || batch.value.body.type !== 'certificate') return [];
      const { deviceKey } = batch.value.body;
      return [
        batch.value.replicaId,
        Buffer.from(deviceKey).toString('hex'),
        deviceIdOf(nobleCrypto, deviceKey),
      ];
    });
    expect(ids).toHaveLength(6);
    const { spaceId } = spaceKeysOf(nobleCrypto, invitationOf(link).secret);
    const search = new Search({ words, spaceId, replicaIds: ids, batches });
    const metrics = await (await fetch(`http://127.0.0.1:${String(port)}/metrics`)).text();
    expect(search.in([...diskOf(hostFolder), Buffer.from(logs + metrics)])).toEqual({});
    // The search does find them where they are.
    expect(search.in(batches.map(bytes => Buffer.from(bytes)))).toMatchObject({ word: 1000, 'space id': 1 });
  },
);

test(
  '[MAIL30] a replaced mailbox loses the parts of a device that has not come back, and the new one has its changes',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const ana = await visit('ana');
    const { link } = ana;
    await ana.mailbox.sync();
    append(await visit('away', link), 'left behind');
    const founder = await visit('ana', link);
    expect((await contentsOf(link)).text).toContain('left behind');
    await founder.locks.lock({ stay: [], name: 'Ana' });
    const { link: next } = await visit('ana', link);
    expect((await contentsOf(link)).text).not.toContain('left behind');
    expect((await contentsOf(next)).text).toContain('left behind');
  },
);

test(
  '[MAIL7] devices put back what the host has lost, skip bad parts, and merge their own',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    let ana = await visit('ana');
    const { link } = ana;
    for (let count = 0; count < compactAtParts + 2; count++) {
      append(ana, 'a');
      expect(await ana.mailbox.sync()).toMatchObject({ isCurrent: true, failure: undefined });
    }
    const { keys, client, parts } = await contentsOf(link);
    expect(parts.length).toBeLessThan(compactAtParts / 2);
    loseParts(keys.name, parts[0]?.id);
    await client.put(new Uint8Array(500));
    expect((await visit('bo', link)).page.toString()).toBe('');
    ana = await visit('ana', link);
    expect(ana.mailbox.status.isCurrent).toBe(true);
    expect((await visit('bo', link)).page.toString()).toBe('a'.repeat(compactAtParts + 2));
  },
);

test(
  '[MAIL6] a new device gets a history of several megabytes, in whatever order it is listed',
  { tags: 'slow', timeout: 120_000 },
  async () => {
    const ana = await visit('ana');
    const text = randomWords(20_000).join(' ');
    for (let count = 0; count < 12; count++) {
      ana.document(String(count)).text('text').insert(0, text);
      await ana.token();
    }
    expect((await ana.mailbox.sync()).isCurrent).toBe(true);
    const folder = join(hostFolder, (await contentsOf(ana.link)).keys.name);
    for (const file of readdirSync(folder))
      renameSync(
        join(folder, file),
        join(
          folder,
          file.replace(/^\d+/, number => String(1000 - Number(number))),
        ),
      );
    const bo = await visit('bo', ana.link);
    expect(bo.document('11').text('text').toString() === text).toBe(true);
  },
);

test('[MAIL12] switching the mailbox off reaches the other devices, and nothing is uploaded after that', async () => {
  const ana = await visit('ana');
  const { link } = ana;
  await ana.mailbox.sync();
  ana.mailbox.setOn(false);
  await ana.mailbox.sync();
  append(ana, 'private');
  const bo = await visit('bo', link);
  append(bo, 'private');
  expect(await bo.mailbox.sync()).toMatchObject({ isOn: false, isOffered: true, isCurrent: false });
  expect((await contentsOf(link)).text).not.toContain('private');
}, 120_000);

test(
  '[MAIL9] [MAIL10] a removed member gets nothing from a device that has the access list, even one that was away',
  { tags: 'rest', timeout: 180_000 },
  async () => {
    let ana = await visit('ana');
    const { link } = ana;
    append(ana, 'before ');
    append(await visit('eli', link), 'eli ');
    ana = await visit('ana', link);
    const [eli] = await ana.locks.candidates();
    // Cy comes through the mailbox, and Ana has not polled since.
    append(await visit('cy', link), 'cy ');
    append(await visit('cy', link, true), 'written-offline ');
    await open?.close();
    ana = open = await openSpace({
      folder: join(root, 'ana'),
      link,
      signaling: [`ws://127.0.0.1:${String(port)}/signal`],
      mailbox: true,
      autoReopen: false,
    });
    const stay = (await ana.locks.candidates())
      .map(({ deviceId }) => deviceId)
      .filter(id => id !== eli?.deviceId);
    expect(stay).toHaveLength(1);
    expect(await ana.locks.lock({ stay, name: 'Ana' })).toEqual({ ok: true });
    append(ana, 'written-while-moving ');
    await vi.waitFor(() => expect(ana.status.mustReopen).toBe(true), soon);
    append(await visit('ana', link), 'written-after ');

    const cy = await visit('cy', link);
    expect(cy.page.toString()).toContain('written-after');
    const removed = await visit('eli', link);
    expect(() => append(removed, 'removed ')).toThrow('was removed');
    // As an editor does, which goes on taking keys.
    removed.page.session.write([{ from: 0, to: 0, insert: 'removed ' }]);
    expect(await removed.mailbox.sync()).toMatchObject({ failure: 'locked', isCurrent: false });
    expect(removed.locks.state.leftOut?.name).toBe('Ana');
    expect(removed.page.toString()).not.toContain('written');
    const old = await contentsOf(link);
    expect(old.text).not.toContain('written');
    // Those who stay have withdrawn their parts.
    expect(old.text).not.toContain('before');
    const text = (await visit('ana', link)).page.toString();
    expect(text).toContain('written-offline');
    expect(text).not.toContain('removed');
  },
);

test(
  '[MAIL8] a reader uploads nothing, and writers do not rely on what a changed client uploads',
  { tags: 'rest', timeout: 180_000 },
  async () => {
    let ana = await visit('ana');
    const { link } = ana;
    append(ana, 'for readers');
    await ana.locks.lock({ stay: [], name: 'Ana', keepsLink: true });
    await vi.waitFor(() => expect(ana.status.mustReopen).toBe(true), soon);
    ana = await visit('ana', link);
    const reading = ana.locks.link('read') ?? '';
    const rae = await visit('rae', reading);
    expect(rae.page.toString()).toBe('for readers');
    rae.mailbox.setOn(false);
    await rae.close();
    const { keys, client, parts: all } = await contentsOf(reading);
    const parts = all.filter(({ size }) => size > 0);
    expect(new Set(parts.map(({ owner }) => owner)).size).toBe(1);
    expect(await client.put(new Uint8Array(), { replaces: parts.map(({ id }) => id) })).toBe('not-owner');

    // Copies of Ana's parts, properly vouched for by a device that may not write.
    const voucher = concatBytes(
      maskDeviceKey(nobleCrypto, keys, client.owner, fromHex(client.owner)),
      client.sign(vouchedMessage(nobleCrypto, keys, client.owner)),
    );
    for (const { bytes = voucher } of parts)
      await client.put(concatBytes(voucher, bytes.subarray(voucherBytes)));
    loseParts(keys.name, parts[0]?.owner);
    expect((await visit('ana', link)).mailbox.status.isCurrent).toBe(true);
    const replaces = (await client.fetch()).filter(({ owner }) => owner === client.owner).map(({ id }) => id);
    expect(await client.put(voucher, { replaces })).toBe('stored');
    expect((await visit('late', reading)).page.toString()).toBe('for readers');
  },
);

test('the bot and the export script need only the mailbox', { tags: 'slow' }, async () => {
  const ana = await visit('night');
  const { link } = ana;
  (await openWorkspace(ana)).create('board', 'Jobs');
  await ana.whenDelivered({ mailbox: true });
  await ana.close();
  await driveExample('card-bot.ts', [link, 'Jobs'], ({ stdin }) =>
    Promise.resolve(void stdin?.write('Disk is full\n')),
  );
  const out = join(root, 'export');
  await runExample('export-space.ts', link, out);
  const file = readdirSync(out).find(name => name.startsWith('Jobs'))!;
  expect(readFileSync(join(out, file), 'utf8')).toContain('Disk is full');
});

test("'if-on' does not switch the mailbox on", async () => {
  const signaling = [`ws://127.0.0.1:${String(port)}/signal`];
  open = await openSpace({ folder: join(root, 'if-on'), signaling, mailbox: 'if-on' });
  expect(await open.mailbox.sync()).toMatchObject({ isOffered: true, isOn: false });
});

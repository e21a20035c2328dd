/** `peerloom mailboxes`, beside a running server. */
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { releasedFragment, releasedPath } from '../../e2e/released/unpack.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { encodeLinkFragment, spaceKeysOf } from '../../src/base/space-keys.ts';
import {
  encodeFragment,
  inboxTokenOf,
  queueTokenOf,
  viewTokenOf,
} from '../../src/services/guest-links/keys.ts';
import { fileMailboxKeysOf, mailboxKeysOf } from '../../src/services/mailbox/keys.ts';
import { Harness } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { runMailboxesCommand } from './command.ts';
import { copyStore } from './copy.ts';
import { openStore, storeAt } from './location.ts';
import { Mailboxes } from './mailboxes.ts';
import {
  describeStores,
  describeWithPostgres,
  nameOf,
  namesIn,
  newFolder,
  setLastVisit,
  usePostgres,
} from './stores.testing.ts';
import { Uploader } from './uploader.testing.ts';

const postgres = usePostgres();
const harness = new Harness({ withoutStun: true });
afterEach(() => harness.stop());

const host = async (location: string, limits: Partial<ServerLimits> = {}): Promise<number> =>
  (await harness.started({ limits, openMailboxes: parts => Mailboxes.open(location, parts) })).port;

async function peerloom(args: string[], location?: string): Promise<{ status: number; said: string }> {
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);
  const status = await runMailboxesCommand(args, { PEERLOOM_MAILBOXES: location }, { print: say, warn: say });
  return { status, said: lines.join('\n') };
}
const saying = (status: number, words: string) => ({
  status,
  said: expect.stringContaining(words) as unknown,
});

const guestKeys = { secret: randomBytes(32), publisher: randomBytes(32) };
const secret = randomBytes(32);
const spaceKeys = mailboxKeysOf(nobleCrypto, spaceKeysOf(nobleCrypto, secret).storage);
const guestLink = `https://example.org/guest.html#${encodeFragment(guestKeys)}`;
const guestTokens = [viewTokenOf(guestKeys), inboxTokenOf(guestKeys), queueTokenOf(guestKeys)];
const links = [
  ['guest link', guestLink, guestTokens],
  [
    'personal link in brackets',
    `<https://example.org/guest.html#${encodeFragment({ ...guestKeys, seed: secret })}>.`,
    guestTokens,
  ],
  [
    'link to a member’s document',
    `https://example.org/s#${encodeLinkFragment(secret)}/${'0'.repeat(32)}`,
    [spaceKeys.token, fileMailboxKeysOf(nobleCrypto, spaceKeys).token],
  ],
] as const;

describeStores(postgres, newStore => {
  let location: string;
  let port: number;
  beforeEach(async () => {
    location = await newStore();
    port = await host(location);
  });

  test('usage lists stored and counted bytes, by mailbox and by address', async () => {
    const [small, large] = [new Uploader(port), new Uploader(port)];
    await small.put(randomBytes(100));
    await large.put(randomBytes(100 * 1024));
    const { said } = await peerloom(['usage'], location);
    expect(said).toContain('Stored: 100.1 KiB. Counted towards the limits: 200.0 KiB.');
    expect(said).toMatch(
      new RegExp(
        `${nameOf(large).slice(0, 16)} +1 +100.0 KiB +148.0 KiB +[-\\d]+\n${nameOf(small).slice(0, 16)} +1 +100 B`,
      ),
    );
    expect(await peerloom(['usage', '--address', '::ffff:127.0.0.1'], location)).toEqual({ status: 0, said });
    expect(await peerloom(['usage', '--address', '192.0.2.7'], location)).toEqual(saying(0, 'Mailboxes: 0.'));
  });

  test.for(links)(
    '[MAIL28] a blocked %s is deleted and refused at once, and no other',
    async ([, link, tokens]) => {
      const reported = tokens.map(token => new Uploader(port, token));
      const other = new Uploader(port);
      for (const one of [...reported, other]) await one.put(randomBytes(100));
      expect(await peerloom(['block', link], location)).toEqual(
        saying(0, `Parts deleted: ${String(tokens.length)},`),
      );
      for (const one of reported) {
        expect(await one.put(randomBytes(100), { isLock: true })).toBe('blocked');
        await expect(one.fetch()).rejects.toThrow('blocked');
      }
      expect(await other.ids()).toHaveLength(1);
      expect(await peerloom(['usage'], location)).toEqual(
        saying(0, `Parts: 1. Blocked mailboxes: ${String(tokens.length)}.`),
      );
      expect(await peerloom(['block', link], location)).toEqual(saying(0, 'Nothing was stored for it here'));
    },
  );

  test('[MAIL28] a block outlasts expiry, a backup, and a copy of that backup', async () => {
    const [publisher, forgotten] = [new Uploader(port, guestTokens[0]), new Uploader(port)];
    await forgotten.put(randomBytes(100));
    await peerloom(['block', guestLink], location);
    for (const one of [publisher, forgotten]) await setLastVisit(location, nameOf(one), 400);
    await host(location, { mailboxDays: 60 });
    await vi.waitFor(async () => expect(await namesIn(location)).not.toContain(nameOf(forgotten)), 30_000);
    const [backup, restored] = [newFolder(), await newStore()];
    expect(await peerloom(['backup', backup], location)).toEqual(saying(0, 'Blocked mailboxes: 3.'));
    expect((await peerloom(['copy', backup, restored])).status).toBe(0);
    for (const store of [location, backup, restored])
      expect(await publisher.at(await host(store)).put(randomBytes(100))).toBe('blocked');
  });

  test(
    'a backup has every mailbox while their parts are being replaced',
    { tags: 'rest', timeout: 60_000 },
    async () => {
      const busy = await host(location, { mailboxBytesBurst: 1e12 });
      const writers = Array.from({ length: 6 }, () => new Uploader(busy));
      const replace = (one: Uploader) => one.put(randomBytes(2000), { isLock: true });
      await Promise.all(writers.map(replace));
      const done = new AbortController();
      const writing = writers.map(async one => {
        for (let puts = 0; puts < 5000 && !done.signal.aborted; puts++)
          expect(await replace(one)).toBe('stored');
      });
      const backups = Array.from({ length: 8 }, newFolder);
      for (const backup of backups)
        expect(await peerloom(['backup', backup], location)).toEqual(saying(0, 'Mailboxes: 6.'));
      done.abort();
      await Promise.all(writing);
      for (const backup of backups) {
        const restored = await host(backup);
        for (const one of writers) expect(await one.at(restored).fetch()).not.toEqual([]);
      }
    },
  );

  test('a copy keeps order, visits and quotas, also of a folder that several processes have shared', async () => {
    const shared = newFolder();
    const ana = new Uploader(await host(shared));
    for (const size of [300_000, 300_001, 300_002]) await ana.put(randomBytes(size));
    const ids = await ana.ids();
    const [, second = '', third = ''] = readdirSync(join(shared, nameOf(ana))).map(file =>
      join(shared, nameOf(ana), file),
    );
    // One number twice, and one part twice.
    cpSync(second, second.replace(/2-(?=\w{32}-)/, '3-'));
    cpSync(third, third.replace(/3-(?=\w{32}-)/, '4-'));
    await setLastVisit(shared, nameOf(ana), 30);
    const day = new Date(statSync(join(shared, nameOf(ana))).mtimeMs).toISOString().slice(0, 10);
    await harness.stop();
    expect(await peerloom(['copy', shared, location])).toEqual(saying(0, 'Parts: 3,'));
    expect(await peerloom(['usage'], location)).toEqual(saying(0, day));
    const copy = await host(location, { mailboxMegabytesPerAddress: 1 });
    expect(await ana.at(copy).ids()).toEqual(ids);
    expect(await new Uploader(copy).put(randomBytes(300_000))).toBe('address-full');
    expect(await peerloom(['copy', shared, location])).toEqual(saying(1, 'it has mailboxes already'));
  });

  test.for(['replaced', 'blocked'])(
    'a large mailbox is copied in pages, and as of one moment if its first part is %s meanwhile',
    { tags: 'rest', timeout: 60_000 },
    async change => {
      const ana = new Uploader(port);
      for (let count = 0; count < 12; count++) await ana.put(randomBytes(768 * 1024));
      const target = await newStore();
      const [from, to] = [await storeAt(location, 'source'), await storeAt(target, 'target')];
      const read = from.read.bind(from);
      const partsRead: number[] = [];
      from.read = async (name, choose) => {
        const parts = await read(name, choose);
        if (typeof parts === 'string') return parts;
        if (partsRead.push(parts.filter(({ bytes }) => bytes).length) !== 2) return parts;
        if (change === 'blocked') await from.block(name);
        else await ana.put(randomBytes(100), { replaces: [parts[0]!.id] });
        return parts;
      };
      await copyStore(from, to, expect.fail as () => void).finally(() =>
        Promise.all([from.close(), to.close()]),
      );
      expect(Math.max(...partsRead)).toBe(5);
      const copy = ana.at(await host(target));
      if (change === 'blocked') await expect(copy.ids()).rejects.toThrow('blocked');
      else expect(await copy.ids()).toEqual(await ana.ids());
      expect(await peerloom(['usage'], target)).toEqual(await peerloom(['usage'], location));
    },
  );

  test('a copy that is interrupted is never served', async () => {
    const target = await newStore();
    const store = await storeAt(target, 'target');
    async function* mailboxes() {
      yield await Promise.resolve({
        name: '00'.repeat(32),
        visitedMs: 0,
        isBlocked: true,
        isPointer: false,
        parts: [],
        drops: [],
      });
      throw new Error('interrupted');
    }
    await expect(store.fill(new Map(), mailboxes())).rejects.toThrow('interrupted');
    await store.close();
    if (existsSync(target)) await expect(openStore(target)).rejects.toThrow('was not finished');
    else expect(await namesIn(target)).toEqual([]);
  });

  test('a location that no server has used is not taken for an empty store', async () => {
    const unused = await newStore();
    for (const args of [['usage'], ['block', guestLink], ['backup', newFolder()]])
      expect(await peerloom(args, unused)).toEqual(saying(1, 'no server has stored mailboxes there'));
  });
});

test('a backup that lacks an unreadable mailbox has the others, names it, and fails', async () => {
  const [folder, backup] = [newFolder(), newFolder()];
  const ana = new Uploader(await host(folder));
  await ana.put(randomBytes(100));
  writeFileSync(join(folder, 'ab'.repeat(32)), '');
  expect(await peerloom(['backup', backup, '--mailboxes', folder])).toEqual(saying(1, 'ab'.repeat(32)));
  expect(await namesIn(backup)).toEqual([nameOf(ana)]);
  rmSync(join(backup, nameOf(ana)), { recursive: true });
  writeFileSync(join(backup, 'letter.txt'), '');
  expect(await peerloom(['backup', backup], folder)).toEqual(saying(1, 'it holds other files'));
});

test.for([
  [[], 'Usage:'],
  [['usage', '--adress', '::1'], '--adress'],
  [['usage'], 'Name the store with --mailboxes'],
  [['usage', '--mailboxes', 'm', '--address', 'school'], 'needs an IP address'],
  [['block', '--mailboxes', 'm', 'https://example.org/guest.html'], 'all that follows its "#"'],
  [['backup', '--mailboxes', 'm', 'postgres://db/loom'], 'backup needs a folder'],
  [['copy', 's3://bucket', 'm'], 'begins with postgres://'],
] as const)('peerloom mailboxes %j says: %s', async ([args, words]) => {
  expect(await peerloom([...args])).toEqual(saying(1, words));
});

describeWithPostgres('released folders', () => {
  const contentsOf = (folder: string) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter(file => statSync(join(folder, file)).isFile() && !file.startsWith('incoming'))
      .sort()
      .map(file => [file, readFileSync(join(folder, file), 'hex')]);

  test.for(['c81ba9bf', 'faf9f73f', '755f7a18'])(
    '%s’s is the same after PostgreSQL and back',
    async commit => {
      const [folder, back] = [releasedPath(commit, 'mailboxes'), newFolder()];
      const url = await (await postgres()).newDatabase();
      expect((await peerloom(['copy', folder, url])).status).toBe(0);
      expect((await peerloom(['copy', url, back])).status).toBe(0);
      expect(contentsOf(back)).toEqual(contentsOf(folder));
      // A link of a space with an access list, as that release made it.
      expect(await peerloom(['block', releasedFragment(commit, 'edit')], url)).toEqual(
        saying(0, 'Parts deleted'),
      );
    },
  );
});

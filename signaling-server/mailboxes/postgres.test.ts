/** What PostgreSQL adds to the suite in mailboxes.test.ts: one order across processes, and outages. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { releasedPath } from '../../e2e/released/unpack.ts';
import { pushKeysOf } from '../../src/services/push/client.ts';
import { alice, ask, Harness } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { Ringer } from '../push/ringer.ts';
import { openStore, storeAt } from './location.ts';
import { Mailboxes } from './mailboxes.ts';
import { runTool, sql } from './postgres-server.testing.ts';
import { Charges, hashing, type Decide } from './store.ts';
import { describeWithPostgres, nameOf, newFolder, usePostgres } from './stores.testing.ts';
import { Uploader } from './uploader.testing.ts';
import { partIdOf } from '../../src/services/mailbox/messages.ts';

const postgres = usePostgres();
const warn = vi.fn();
const harness = new Harness({ withoutStun: true, warn });
let url: string;

const start = (limits: Partial<ServerLimits> = {}, location = url) =>
  harness.started({
    limits,
    openMailboxes: parts => Mailboxes.open(location, parts),
    openPush: parts => Ringer.open({ ...parts, contact: 'mailto:ana@example.org', isAllowed: () => false }),
  });
const keysAt = ({ port }: { port: number }) => pushKeysOf(`http://127.0.0.1:${String(port)}/`);

describeWithPostgres('PostgreSQL', () => {
  beforeEach(async () => {
    warn.mockClear();
    url = await (await postgres()).newDatabase();
  });
  afterEach(() => harness.stop());

  test('[MAIL4] of 200 racing replacements through three processes, each leaves one stored upload', async () => {
    const servers = await Promise.all([start(), start(), start()]);
    const ana = new Uploader(servers[0].port);
    for (let round = 0; round < 200; round++) {
      const puts = servers.map(({ port }) => ana.at(port).put(randomBytes(100), { isLock: true }));
      expect(await Promise.all(puts)).toEqual(['stored', 'stored', 'stored']);
      expect(await ana.ids()).toHaveLength(1);
    }
  }, 60_000);

  test('processes that start together make one schema and one set of push keys, and say so once', async () => {
    const [one, two] = await Promise.all([start(), start()]);
    expect(await keysAt(one)).toHaveProperty('vapidKey');
    expect(await keysAt(two)).toEqual(await keysAt(one));
    expect(warn.mock.calls).toEqual([[expect.stringContaining('new ones were made')]]);
  });

  test('[MAIL5] an address’s quota holds for puts at once through several processes', async () => {
    const servers = await Promise.all([1, 2, 3].map(() => start({ mailboxMegabytesPerAddress: 1 })));
    const puts = [...servers, ...servers].map(({ port }) => new Uploader(port).put(randomBytes(400_000)));
    expect((await Promise.all(puts)).filter(answer => answer === 'stored')).toHaveLength(2);
  });

  test('[MAIL5] after any concurrent puts, blocks, sweeps and evictions, the usage rows equal the stored uploads', async () => {
    const stores = [await openStore(url), await openStore(url)] as const;
    for (const store of stores) onTestFinished(() => store.close());
    const step = fc.record({
      type: fc.constantFrom('put', 'put', 'put', 'replace', 'replace', 'block', 'sweep', 'evict'),
      store: fc.constantFrom(0, 1),
      mailbox: fc.nat(3),
      size: fc.constantFrom(0, 10, 5000),
      isLock: fc.boolean(),
      owner: fc.constantFrom('aa'.repeat(32), 'bb'.repeat(32)),
      address: fc.constantFrom('192.0.2.1', '192.0.2.2', '192.0.2.3'),
    });
    const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async steps => {
      const prefix = randomBytes(31).toString('hex');
      const run = steps.map(({ type, store, mailbox, size, isLock, owner, address }) => {
        const name = `${prefix}0${String(mailbox)}`;
        const bytes = randomBytes(size);
        const decide: Decide = ({ parts, payer }) => {
          const number = (parts.at(-1)?.number ?? 0) + 1;
          const id = partIdOf(hashing, owner, bytes);
          const drops = parts.filter(part => type === 'replace' && part.owner === owner);
          return { add: { number, id, owner, payer, isLock, size, bytes }, drops };
        };
        const needed = {
          name: '',
          payer: '',
          payerBytesMax: 0,
          hostBytesMax: 60_000,
          idleBeforeMs: Date.now() + 1e7,
        };
        if (type === 'evict') return stores[store].evict(needed);
        if (type === 'block') return stores[store].block(name);
        if (type === 'sweep')
          return stores[store].sweep(
            { idleBeforeMs: Date.now() + 1e7, expires: true },
            expect.fail as () => void,
          );
        return stores[store].change(name, address, decide);
      });
      await Promise.all(run);
      const charges = new Charges();
      for await (const { parts } of stores[0].scan(expect.fail as () => void)) charges.move([], parts);
      const usage = async () => {
        const text = 'select * from peerloom_usage where bytes <> 0';
        const rows = await sql<{ payer: Buffer; bytes: string }>(url, text);
        return new Map(rows.map(({ payer, bytes }) => [payer.toString('hex'), Number(bytes)]));
      };
      expect(await usage()).toEqual(charges.byPayer);
      // The database's own count is the same, also if two processes repair a wrong one at once.
      await sql(url, 'update peerloom_usage set bytes = 7');
      await Promise.all(
        stores.map(store => store.sweep({ idleBeforeMs: 0, expires: false }, expect.fail as () => void)),
      );
      expect(await usage()).toEqual(charges.byPayer);
    });
    await fc.assert(property, { numRuns: 20 });
  }, 60_000);

  test('[MAIL2] while PostgreSQL is down requests are refused and rooms work, and no acknowledged put is lost', async () => {
    const database = await postgres();
    // An operator's setting that would acknowledge commits before they are on the disk.
    await sql(url, `alter database ${new URL(url).pathname.slice(1)} set synchronous_commit = off`);
    const early = await start();
    const keys = await keysAt(early);
    const ana = new Uploader(early.port);
    const stored = Array.from({ length: 20 }, () => randomBytes(100));
    for (const bytes of stored) expect(await ana.put(bytes)).toBe('stored');
    await database.crash();
    let late;
    try {
      late = await start();
      for (const server of [early, late]) {
        expect(await ana.at(server.port).put(randomBytes(100))).toBe('disk');
        await expect(ana.at(server.port).fetch()).rejects.toThrow('disk');
        await harness.joined(server, alice);
      }
      expect((await ask(late, '/readyz')).status).toBe(503);
      expect(warn).toHaveBeenCalledWith(
        expect.stringMatching(/database has failed \(ECONNREFUSED\): connect \w+ 127/),
      );
    } finally {
      await database.start();
    }
    for (const server of [early, late]) {
      expect(await ana.at(server.port).ids()).toEqual(stored.map(bytes => ana.idOf(bytes)));
      expect(await new Uploader(server.port).put(randomBytes(100))).toBe('stored');
      expect(await keysAt(server)).toEqual(keys);
    }
  }, 60_000);

  test('a health check is answered while the database answers nothing', async () => {
    const sockets: Socket[] = [];
    const line = createServer(near => {
      const far = connect(Number(new URL(url).port), '127.0.0.1');
      for (const [from, to] of [
        [near, far],
        [far, near],
      ] as const)
        from.on('error', () => to.destroy()).pipe(to);
      sockets.push(near, far);
    });
    await once(line.listen(0, '127.0.0.1'), 'listening');
    const server = await start(
      {},
      url.replace(/:\d+\//, `:${String((line.address() as AddressInfo).port)}/`),
    );
    line.removeAllListeners('connection').on('connection', socket => sockets.push(socket));
    for (const socket of sockets) socket.unpipe();
    // Until the last probe is too old, and a new one hangs.
    await vi.waitFor(async () => {
      expect((await ask(server, '/healthz')).status).toBe(200);
      expect(sockets.some(({ readableLength }) => readableLength > 0)).toBe(true);
    }, 30_000);
    expect((await ask(server, '/healthz')).body.toString()).toContain('"draining":false');
    expect(warn).not.toHaveBeenCalledWith(expect.stringContaining('database has failed'));
    line.close();
    for (const socket of sockets) socket.destroy();
  }, 60_000);

  test('a database that is read-only serves what it has, and is not ready', async () => {
    const ana = new Uploader((await start()).port);
    await ana.put(randomBytes(100));
    await sql(url, `alter database ${new URL(url).pathname.slice(1)} set default_transaction_read_only = on`);
    const server = await start();
    expect(await ana.at(server.port).fetch()).toHaveLength(1);
    expect(await ana.at(server.port).put(randomBytes(100))).toBe('disk');
    expect((await ask(server, '/readyz')).status).toBe(503);
  });

  test('a wrong database or user, and tables of a later version, stop the start with the cause', async () => {
    await expect(openStore(`${url}x`)).rejects.toThrow('does not exist');
    await expect(openStore(url.replace('peerloom@', 'nobody@'))).rejects.toThrow('"nobody"');
    await (await openStore(url)).close();
    await sql(url, 'update peerloom_schema set version = 3');
    await expect(openStore(url)).rejects.toThrow('version 3');
  });

  test('the tables of 1.5.0 are read as they are by a command, and migrated whole by a server', async () => {
    const dump = join(newFolder(), 'dump.sql');
    writeFileSync(dump, gunzipSync(readFileSync(releasedPath('92b35a42', 'mailboxes.sql.gz'))));
    await runTool('psql', '--set=ON_ERROR_STOP=1', '--file', dump, url);
    const contents = async (location: string) => {
      const store = await storeAt(location, 'source');
      const all = new Map<string, unknown>();
      for await (const { name } of store.scan(expect.fail as () => void))
        all.set(name, await store.read(name, parts => parts));
      await store.close();
      return all;
    };
    const version = () => sql(url, 'select version from peerloom_schema');
    const released = await contents(releasedPath('92b35a42', 'mailboxes'));
    expect(released.size).toBeGreaterThan(0);
    expect([await contents(url), await version()]).toEqual([released, [{ version: 1 }]]);
    const [{ port }] = await Promise.all([start(), start()]);
    await expect.poll(version, { timeout: 30_000 }).toEqual([{ version: 2 }]);
    expect(await contents(url)).toEqual(released);
    expect(await new Uploader(port).put(randomBytes(100), { isPointer: true })).toBe('stored');
    expect(warn).not.toHaveBeenCalledWith(expect.stringContaining('failed'));
  }, 60_000);

  test('the tables of version 2 keep their names and columns', async () => {
    const ana = new Uploader((await start()).port);
    await ana.put(Buffer.from('part'));
    const columns = await sql<{ line: string }>(
      url,
      `select table_name || ': ' || string_agg(column_name || ' ' || udt_name, ', ' order by ordinal_position) as line
       from information_schema.columns where table_schema = 'public' group by table_name order by 1`,
    );
    expect(columns.map(({ line }) => line)).toEqual([
      'peerloom_mailbox: name bytea, visited_at timestamptz, is_blocked bool, is_pointer bool',
      'peerloom_marker: id text, renewed_at timestamptz',
      'peerloom_part: mailbox bytea, id bytea, number int8, owner bytea, payer bytea, is_lock bool, size int4, bytes bytea',
      'peerloom_schema: version int4',
      'peerloom_setting: key text, value bytea',
      'peerloom_usage: payer bytea, bytes int8',
    ]);
    expect(await sql(url, 'select mailbox, number, bytes from peerloom_part')).toEqual([
      { mailbox: Buffer.from(nameOf(ana), 'hex'), number: '1', bytes: Buffer.from('part') },
    ]);
  });
});

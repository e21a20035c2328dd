/** What goes wrong around PostgreSQL: long locks, frozen processes, restores and a host's mistakes. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import pg from 'pg';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { ask, Harness } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import type { SignalingServer } from '../server.ts';
import { runMailboxesCommand } from './command.ts';
import { openStore } from './location.ts';
import { Mailboxes } from './mailboxes.ts';
import { runTool, sql } from './postgres-server.testing.ts';
import { describeWithPostgres, nameOf, newFolder, usePostgres } from './stores.testing.ts';
import { Uploader } from './uploader.testing.ts';

const postgres = usePostgres();
const warn = vi.fn();
const harness = new Harness({ withoutStun: true, trustedHops: 1, warn });
const soon = { timeout: 30_000 };
let url: string;

const start = (limits: Partial<ServerLimits> = {}, location = url) =>
  harness.started({
    limits: { drainMs: 10, ...limits },
    openMailboxes: parts => Mailboxes.open(location, parts),
  });
const readiness = async (server: SignalingServer) => (await ask(server, '/readyz')).body.toString().trim();
const databaseName = (): string => new URL(url).pathname.slice(1);
const backends = async (condition = 'true'): Promise<number> =>
  (
    await sql(
      url,
      `select from pg_stat_activity where application_name = 'peerloom' and datname = $1 and ${condition}`,
      [databaseName()],
    )
  ).length;

/** An operator's transaction, which stays open until the returned function is called. */
async function holding(text: string): Promise<() => Promise<unknown>> {
  const client = new pg.Client(url);
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(`begin; ${text}`);
  return () => client.query('commit');
}

/** A way to the database. From the first message with `words` on, its process seems frozen: it sends nothing more. */
async function lineFreezingAt(
  words: string,
): Promise<{ url: string; arm: () => void; frozen: Promise<unknown> }> {
  const sockets: Socket[] = [];
  let state: 'open' | 'armed' | 'frozen' = 'open';
  const line = createServer(near => {
    const far = connect(Number(new URL(url).port), '127.0.0.1');
    far.on('error', () => undefined).pipe(near);
    near
      .on('error', () => undefined)
      .on('data', (chunk: Buffer) => {
        if (state === 'frozen') return;
        far.write(chunk);
        if (state !== 'armed' || !chunk.includes(words)) return;
        state = 'frozen';
        line.emit('frozen');
      });
    sockets.push(near, far);
  });
  await once(line.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    line.close();
    for (const socket of sockets) socket.destroy();
  });
  return {
    url: url.replace(/:\d+\//, `:${String((line.address() as AddressInfo).port)}/`),
    arm: () => (state = 'armed'),
    frozen: once(line, 'frozen'),
  };
}

describeWithPostgres('PostgreSQL', () => {
  beforeEach(async () => {
    warn.mockClear();
    url = await (await postgres()).newDatabase();
  });
  afterEach(() => harness.stop());

  test('a crowd at a locked mailbox waits on one connection, and other mailboxes are served', async () => {
    const { port } = await start();
    const ana = new Uploader(port);
    await ana.put(randomBytes(100));
    const release = await holding('select from peerloom_mailbox for update');
    const crowd = Array.from({ length: 30 }, () => new Uploader(port, ana.token).put(randomBytes(100)));
    await expect.poll(() => backends("wait_event_type = 'Lock'"), soon).toBe(1);
    expect(await new Uploader(port).put(randomBytes(100))).toBe('stored');
    expect(await ana.ids()).toHaveLength(1);
    expect(await backends("wait_event_type = 'Lock'")).toBeLessThanOrEqual(1);
    await release();
    expect(new Set(await Promise.all(crowd))).toEqual(new Set(['stored']));
  });

  test('a process that freezes as it charges an address holds up no other put of that address', async () => {
    const line = await lineFreezingAt('insert into peerloom_usage as old');
    const [frozen, healthy] = [await start({}, line.url), await start()];
    line.arm();
    void new Uploader(frozen.port).put(randomBytes(100));
    await line.frozen;
    // Its commit was in the same message.
    await expect.poll(() => sql(url, 'select from peerloom_part where size = 100'), soon).toHaveLength(1);
    expect(await new Uploader(healthy.port).put(randomBytes(100))).toBe('stored');
  });

  test(
    'a process that freezes with a mailbox’s lock loses it before another’s put gives up',
    { tags: 'slow', timeout: 60_000 },
    async () => {
      const line = await lineFreezingAt('insert into peerloom_part');
      const [frozen, healthy] = [await start({}, line.url), await start()];
      const ana = new Uploader(frozen.port);
      line.arm();
      void ana.put(randomBytes(100));
      await line.frozen;
      expect(await ana.at(healthy.port).put(randomBytes(100))).toBe('stored');
    },
  );

  test('a stop does not wait for a locked table, and leaves no backend waiting', async () => {
    const server = await start();
    await holding('lock table peerloom_part');
    const ana = new Uploader(server.port);
    const requests = Promise.allSettled([ana.put(randomBytes(100)), ana.fetch()]);
    await expect.poll(() => backends("wait_event_type = 'Lock'"), soon).toBeGreaterThan(0);
    await server.close();
    await requests;
    await expect.poll(() => backends(), soon).toBe(0);
    expect(warn).not.toHaveBeenCalled();
  });

  test(
    'without the synchronous standby it is not ready, goes on reading, and keeps to ten connections',
    { tags: 'slow', timeout: 120_000 },
    async () => {
      const server = await start();
      const ana = new Uploader(server.port);
      await ana.put(randomBytes(100));
      const configure = async (standby: string): Promise<void> => {
        await sql(url, `alter system set synchronous_standby_names = '${standby}'`);
        await sql(url, 'select pg_reload_conf()');
      };
      await configure('gone');
      try {
        await expect.poll(() => readiness(server), soon).toContain('no answer');
        const puts = Array.from({ length: 20 }, (_, at) =>
          new Uploader(server.port).from(`192.0.2.${String(at)}`).put(randomBytes(100)),
        );
        await expect.poll(() => backends("wait_event = 'SyncRep'"), soon).toBe(7);
        expect(await ana.fetch()).toHaveLength(1);
        expect(new Set(await Promise.all(puts))).toEqual(new Set(['disk']));
        expect(await backends("wait_event = 'SyncRep'")).toBeLessThanOrEqual(7);
      } finally {
        await configure('');
      }
      await expect.poll(() => readiness(server), soon).toBe('ready');
    },
  );

  test('it is not ready while only large parts fail, as on a full disk, and a probe leaves nothing', async () => {
    const server = await start();
    await sql(url, 'alter table peerloom_part add constraint room check (size < 1000)');
    expect(await new Uploader(server.port).put(randomBytes(5000))).toBe('disk');
    expect(await readiness(server)).not.toBe('ready');
    await expect.poll(() => readiness(server), soon).toContain('23514');
    await sql(url, 'alter table peerloom_part drop constraint room');
    await expect.poll(() => readiness(server), soon).toBe('ready');
    for (const table of ['mailbox', 'part', 'usage'])
      expect(await sql(url, `select from peerloom_${table}`)).toEqual([]);
  });

  test('[MAIL2] a running server neither spoils a restore nor serves half of it', async () => {
    const server = await start({ mailboxSweepMs: 50 });
    const ana = new Uploader(server.port);
    await ana.put(randomBytes(100));
    const dump = `${newFolder()}/dump`;
    await runTool('pg_dump', '--format=custom', '--file', dump, url);
    const admin = (await postgres()).urlOf('postgres');
    await sql(admin, `drop database ${databaseName()} with (force)`);
    await sql(admin, `create database ${databaseName()}`);
    for (const section of ['pre-data', 'data', 'post-data']) {
      expect(await ana.put(randomBytes(100))).toBe('disk');
      await expect(ana.fetch()).rejects.toThrow('disk');
      expect(await readiness(server)).not.toBe('ready');
      await runTool('pg_restore', '--exit-on-error', `--section=${section}`, '--dbname', url, dump);
    }
    expect(await ana.ids()).toHaveLength(1);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('Restore the tables'));
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('a restore is under way'));

    // The manual's command.
    expect(await ana.put(randomBytes(100))).toBe('stored');
    await runTool(
      'pg_restore',
      '--clean',
      '--if-exists',
      '--single-transaction',
      '--no-owner',
      '--dbname',
      url,
      dump,
    );
    expect(await ana.ids()).toHaveLength(1);
  }, 60_000);

  test('[MAIL5] mailboxes that were deleted by hand give their room back at the next sweep', async () => {
    const limits = { mailboxMegabytesPerAddress: 1, mailboxSweepMs: 20 };
    const [{ port }] = await Promise.all([start(limits), start(limits)]);
    const [kept, deleted] = [new Uploader(port), new Uploader(port)];
    for (const one of [kept, deleted]) await one.put(randomBytes(400_000));
    expect(await kept.put(randomBytes(400_000))).toBe('address-full');
    await sql(url, `delete from peerloom_mailbox where name = '\\x${nameOf(deleted)}'`);
    await expect
      .poll(() => sql(url, 'select bytes from peerloom_usage'), soon)
      .toEqual([{ bytes: String(400_000 + 48 * 1024) }]);
    expect(await kept.put(randomBytes(400_000))).toBe('stored');
  });

  test('the database’s own styles of dates and bytes change nothing', async () => {
    for (const setting of ["datestyle = 'SQL, DMY'", "timezone = 'Asia/Kathmandu'", 'bytea_output = escape'])
      await sql(url, `alter database ${databaseName()} set ${setting}`);
    const ana = new Uploader((await start()).port);
    await ana.put(randomBytes(100));
    expect(await ana.fetch()).toHaveLength(1);
    const print = vi.fn();
    for (const args of [['usage'], ['backup', newFolder()]])
      expect(await runMailboxesCommand(args, { PEERLOOM_MAILBOXES: url }, { print, warn })).toBe(0);
    expect(print).toHaveBeenCalledWith(expect.stringMatching(/ 20\d\d-\d\d-\d\d\n/));
  });

  test('a missing or wrong password, and TLS that cannot work, stop the start with the driver’s reason', async () => {
    await sql(url, "create user guarded password 'secret'");
    const guarded = (password: string): string => url.replace('peerloom@', `guarded${password}@`);
    await expect(openStore(guarded(''))).rejects.toThrow('password');
    await expect(openStore(guarded(':wrong'))).rejects.toThrow('password authentication failed');
    await expect(openStore(`${url}?sslmode=verify-full`)).rejects.toThrow('SSL');
    await expect(openStore(`${url}?sslmode=verify-full&sslrootcert=missing.pem`)).rejects.toThrow(
      'missing.pem',
    );
  });
});

/** The packaged server under strain: one of three processes frozen, and the copy of a very large mailbox. Linux only. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { PostgresServer, sql } from '../../signaling-server/mailboxes/postgres-server.testing.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import { mailboxPartBytesMax } from '../../src/base/limits.ts';
import { ROOT, rowOf, type Row, type Target } from '../report.ts';
import { serve } from './stores.ts';

const frozenMs = 30_000;
const largeBytes = 1024 ** 3;
const residentBytesMax = 200_000_000;

/** Crowds upload through the process until it is frozen with a lock. All clients have one address, and so one quota. */
async function whileOneIsFrozen(url: string) {
  const [frozen, ...healthy] = await Promise.all([serve(url), serve(url), serve(url)]);
  const done = new AbortController();
  const crowded = Array.from({ length: 4 }, () => new Uploader(frozen.port));
  const keepUploading = async (guest: Uploader): Promise<void> => {
    while (!done.signal.aborted) await guest.put(randomBytes(1000), { isLock: true });
  };
  const crowd = crowded.flatMap(({ token }) =>
    Array.from({ length: 5 }, () => keepUploading(new Uploader(frozen.port, token))),
  );
  const holdsLock = async (): Promise<boolean> =>
    (
      await sql(
        url,
        "select from pg_stat_activity where state = 'idle in transaction' and backend_xid is not null",
      )
    ).length > 0;
  const outcomes = { other: [] as number[], same: [] as number[], refused: 0 };
  const time = async (waits: number[], request: Promise<boolean>): Promise<void> => {
    const beganMs = performance.now();
    if (!(await request)) outcomes.refused++;
    waits.push(performance.now() - beganMs);
  };
  const put = async (one: Uploader) => (await one.put(randomBytes(1000), { isLock: true })) === 'stored';
  const fetch = async (one: Uploader) => (await Promise.allSettled([one.fetch()]))[0].status === 'fulfilled';
  try {
    do {
      process.kill(frozen.pid, 'SIGCONT');
      await wait(1000);
      process.kill(frozen.pid, 'SIGSTOP');
      await wait(50);
    } while (!(await holdsLock()));
    const others = healthy.map(({ port }) => new Uploader(port));
    const requests: Promise<void>[] = [];
    const endMs = performance.now() + frozenMs;
    while (performance.now() < endMs) {
      await wait(200);
      for (const one of others)
        requests.push(time(outcomes.other, put(one)), time(outcomes.other, fetch(one)));
      for (const { port } of healthy)
        for (const one of crowded) requests.push(time(outcomes.same, put(one.at(port))));
    }
    await Promise.all(requests);
    return outcomes;
  } finally {
    done.abort();
    process.kill(frozen.pid, 'SIGCONT');
    await Promise.all(crowd);
    await Promise.all([frozen, ...healthy].map(server => server.close()));
  }
}

async function fillLarge(folder: string): Promise<void> {
  const server = await serve(
    folder,
    '--limit',
    'mailboxMegabytes=2048',
    '--limit',
    'mailboxBytesPerSecond=999999999',
  );
  try {
    const uploader = new Uploader(server.port);
    for (let bytes = 0; bytes < largeBytes; bytes += mailboxPartBytesMax) {
      const answer = await uploader.put(randomBytes(mailboxPartBytesMax));
      if (answer !== 'stored') throw new Error(`an upload was refused: ${answer}`);
    }
  } finally {
    await server.close();
  }
}

/** The most resident memory that `peerloom mailboxes` has had. Its `maxRSS` would include that of this process. */
async function peakBytesOf(...args: string[]): Promise<number> {
  const report = `data:text/javascript,import fs from 'node:fs';
    process.on('exit', () => console.log(fs.readFileSync('/proc/self/status', 'utf8')))`;
  const child = spawn(
    process.execPath,
    ['--import', report, join('dist-node', 'mailboxes.js'), 'mailboxes', ...args],
    {
      cwd: ROOT,
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let said = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said += text));
  await once(child, 'close');
  if (!said.includes('with 1.0 GiB')) throw new Error(`the copy is not whole: ${said}`);
  return 1024 * Number(/VmHWM:\s*(\d+)/.exec(said)?.[1]);
}

export async function measureFailures(): Promise<{ rows: Row[]; targets: Target[] }> {
  const postgres = await PostgresServer.start();
  const root = mkdtempSync(join(tmpdir(), 'peerloom-bench-'));
  const rows: Row[] = [];
  const targets: Target[] = [];
  const add = (subject: string, measure: string, unit: Row['unit'], value: number, limit?: number): void => {
    rows.push(rowOf({ subject, measure, library: 'mailbox', unit }, [value], undefined));
    if (limit !== undefined)
      targets.push({ name: `${subject}: ${measure}`, value, limit, holds: value <= limit });
  };
  try {
    const { other, same, refused } = await whileOneIsFrozen(await postgres.newDatabase());
    const frozen = 'one of three processes frozen for 30 s';
    add(frozen, 'requests', 'count', other.length + same.length);
    add(frozen, 'refused', 'count', refused, 0);
    add(frozen, 'longest wait, other mailboxes', 'ms', Math.max(...other));
    add(frozen, 'longest wait, its mailboxes', 'ms', Math.max(...same));

    const [folder, backup] = [join(root, 'large'), join(root, 'backup')];
    const url = await postgres.newDatabase();
    await fillLarge(folder);
    for (const [measure, ...args] of [
      ['backup of a folder', 'backup', backup, '--mailboxes', folder],
      ['copy into PostgreSQL', 'copy', folder, url],
      ['backup of PostgreSQL', 'backup', backup, '--mailboxes', url],
    ] as const) {
      add('a mailbox of 1 GiB', measure, 'bytes', await peakBytesOf(...args), residentBytesMax);
      rmSync(backup, { recursive: true, force: true });
    }
  } finally {
    await postgres.remove();
    rmSync(root, { recursive: true, force: true });
  }
  return { rows, targets };
}

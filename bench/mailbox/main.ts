/**
 * `npm run bench -- mailbox`: how long a guest waits for verified, editable text from a mailbox and from
 * a live peer, and what a thousand mailboxes cost the server in memory. `--costs` runs only the
 * rows in virtual time: traffic, parts and delays. `--stores` runs only the folder beside PostgreSQL,
 * and `--failures` a frozen process and a very large copy. See bench/README.md.
 */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { build } from 'vite';
import { buildCommands } from '../../scripts/build-package.mjs';
import { whyMissing } from '../../scripts/programs.mjs';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import {
  conclude,
  ROOT,
  rowOf,
  targetOf,
  warnWhenBusy,
  wholeOption,
  type Row,
  type Target,
} from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';
import { measureFailures } from './failures.ts';
import { timeGuests } from './guests.ts';
import { compareStores } from './stores.ts';
import {
  idleHour,
  linkedMembers,
  openingAfterRotations,
  pastWriters,
  waitingMs,
} from '../../src/sim/mailbox/costs.ts';

const { values } = parseArgs({
  options: {
    costs: { type: 'boolean', default: false },
    stores: { type: 'boolean', default: false },
    failures: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '7' },
  },
});
const runs = wholeOption('runs', values.runs);
const histories = [100, 3000];
const mailboxes = 1000;
const residentBytesMax = 50_000_000;

const residentBytes = (pid: number): number =>
  1024 * Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }));

/** The packaged server, on a new folder. All clients have one address, so its limits are lifted. */
async function withServer<T>(use: (port: number, pid: number) => Promise<T>): Promise<T> {
  const [folder, port] = [mkdtempSync(join(tmpdir(), 'peerloom-bench-')), await freePort()];
  const limits = ['requestsBurst', 'mailboxBytesBurst'].flatMap(name => ['--limit', `${name}=999999999`]);
  const server = await startServer(
    [join('dist-node', 'peerloom.js'), '--mailboxes', folder, ...limits],
    port,
  );
  try {
    return await use(port, server.pid);
  } finally {
    await server.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The most that the server's memory grows while eight clients at a time fill the mailboxes and read them. */
async function memoryGrowth(port: number, pid: number): Promise<number> {
  const before = residentBytes(pid);
  let [most, next] = [before, 0];
  const client = async (): Promise<void> => {
    for (let number = next++; number < mailboxes; number = next++) {
      const uploader = new Uploader(port);
      for (const kB of [64, 4, 4]) {
        const answer = await uploader.put(randomBytes(1024 * kB));
        if (answer !== 'stored') throw new Error(`an upload was refused: ${answer}`);
      }
      if ((await uploader.fetch()).length !== 3) throw new Error('a mailbox has lost a part');
      if (number % 20 === 19) most = Math.max(most, residentBytes(pid));
    }
  };
  await Promise.all(Array.from({ length: 8 }, client));
  return most - before;
}

const rows: Row[] = [];
const targets: Target[] = [];
function addCost(subject: string, measure: string, unit: Row['unit'], value: number, limit?: number): void {
  rows.push(rowOf({ subject, measure, library: 'mailbox', unit }, [value], undefined));
  if (limit !== undefined)
    targets.push({ name: `${subject}: ${measure}`, value, limit, holds: value <= limit });
}

async function buildServer(): Promise<void> {
  const missing = whyMissing('postgresql');
  if (missing !== undefined) throw new Error(`${missing}. As root, "npm run test:programs" installs it.`);
  warnWhenBusy();
  await build({ root: ROOT, logLevel: 'error' });
  await buildCommands();
}
if (values.failures) {
  await buildServer();
  conclude({ suite: 'mailbox', ...(await measureFailures()) }, values.json);
  process.exit();
}
if (values.stores) {
  await buildServer();
  conclude({ suite: 'mailbox', ...(await compareStores(runs)) }, values.json);
  process.exit();
}

const idle = await idleHour(300);
addCost('an idle tab after 300 writers', 'traffic an hour', 'bytes', idle.bytes, 300_000);
addCost('an idle tab after 300 writers', 'requests an hour', 'count', idle.requests);
const past = await pastWriters(2000);
addCost('2,000 past writers', 'who did not fit', 'count', 2000 - past.stored, 0);
addCost('2,000 past writers', 'parts', 'count', past.parts);
const opening = await openingAfterRotations(30);
addCost('opening after 30 locks', 'requests', 'count', opening.requests, 12);
addCost('opening after 30 locks', 'traffic', 'bytes', opening.bytes);
const linked = await linkedMembers(8);
addCost('8 linked members', 'edits downloaded again', 'bytes', linked.partBytes, 0);
addCost('8 linked members', 'acknowledgements downloaded', 'bytes', linked.acknowledgementBytes);
addCost('a waiting tab', 'learns of a part', 'ms', await waitingMs(true), 2000);
addCost('a waiting tab', 'the same without a socket', 'ms', await waitingMs(false));
if (values.costs) {
  conclude({ suite: 'mailbox', rows, targets }, values.json);
  process.exit();
}

await buildServer();
for (const batches of histories) {
  const times = await withServer(port => {
    const url = `http://localhost:${String(port)}/`;
    return timeGuests(
      { mailbox: { url, hasMailbox: true }, 'live peer': { url, hasMailbox: false } },
      batches,
      runs,
    );
  });
  const subject = `a page of ${String(batches)} batches`;
  const [mailbox, peer] = (['mailbox', 'live peer'] as const).map(library =>
    rowOf(
      { subject, measure: 'until verified and editable', library, unit: 'ms' },
      times[library],
      undefined,
    ),
  ) as [Row, Row];
  rows.push(mailbox, peer);
  const target = targetOf(`${subject}: mailbox ÷ live peer`, mailbox, peer, 1.5);
  if (target !== undefined) targets.push(target);
}
const growth = await withServer(memoryGrowth);
const subject = `${String(mailboxes)} mailboxes`;
rows.push(
  rowOf(
    { subject, measure: 'growth of resident memory', library: 'mailbox', unit: 'bytes' },
    [growth],
    undefined,
  ),
);
targets.push({
  name: `${subject}, bytes`,
  value: growth,
  limit: residentBytesMax,
  holds: growth < residentBytesMax,
});
const compared = await compareStores(runs);
conclude(
  { suite: 'mailbox', rows: [...rows, ...compared.rows], targets: [...targets, ...compared.targets] },
  values.json,
);
process.exit();

/** The folder beside PostgreSQL, each with 10,000 mailboxes: the server's start, a joiner, and a crowd of guests. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { PostgresServer } from '../../signaling-server/mailboxes/postgres-server.testing.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import { toHex } from '../../src/base/bytes.ts';
import { GuestClient } from '../../src/guests/client.ts';
import { viewTokenOf } from '../../src/services/guest-links/keys.ts';
import { signPut, store, type Host } from '../../src/services/guest-links/parts.ts';
import { encryptView, type View } from '../../src/services/guest-links/view.ts';
import { aesGcm } from '../../src/space/web/aes-gcm.ts';
import { requestOf } from '../../src/space/web/mailbox-http.ts';
import { nobleCurves } from '../../src/sync/access/noble-curves.ts';
import { Samples, targetOf, type Row, type Target } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';
import { timeGuests } from './guests.ts';

const mailboxes = 10_000;
const crowd = 300;
const crowdMs = 60_000;
const joinerBatches = 3000;
const stores = ['folder', 'PostgreSQL'] as const;
const full = '10,000 mailboxes';
const started = 'start, until a put is stored';
/** All clients have one address. */
const limits = ['requestsBurst', 'mailboxBytesBurst', 'mailboxMegabytesPerAddress'].flatMap(name => [
  '--limit',
  `${name}=999999999`,
]);

export async function serve(location: string, ...args: string[]) {
  const port = await freePort();
  const server = await startServer(
    [join('dist-node', 'peerloom.js'), '--mailboxes', location, ...limits, ...args],
    port,
  );
  return { ...server, port, url: `http://localhost:${String(port)}/` };
}

async function put(port: number): Promise<void> {
  const answer = await new Uploader(port).put(randomBytes(4096));
  if (answer !== 'stored') throw new Error(`an upload was refused: ${answer}`);
}

async function timeStart(location: string): Promise<number> {
  const beganMs = performance.now();
  const server = await serve(location);
  try {
    await put(server.port);
    return performance.now() - beganMs;
  } finally {
    await server.close();
  }
}

/** Returns how long each guest has waited for the server, to open a sheet and ask for a place. */
async function timeCrowd(url: string): Promise<number[]> {
  const tools = { curves: nobleCurves, cipher: aesGcm, randomBytes };
  const key = randomBytes(32);
  const link = { secret: randomBytes(32), publisher: nobleCurves.signingKeyOf(key) };
  const slot = { id: 'a'.repeat(16), label: 'Evening', places: crowd, free: crowd, names: [] };
  const view: View = {
    sequence: 1,
    atMs: Date.now(),
    subject: '',
    inboxKey: toHex(nobleCurves.encryptionKeyOf(key)),
    title: 'Parents’ evening',
    showsNames: false,
    isFull: false,
    content: { kind: 'sheet', limit: 1, items: [slot] },
    receipts: {},
    read: [],
  };
  const host: Host = request => requestOf(url, request, new AbortController().signal);
  await store(host, signPut(nobleCurves, key, viewTokenOf(link), await encryptView(tools, link, key, view)));
  const waits = await Promise.all(
    Array.from({ length: crowd }, async (_, at) => {
      await wait((at * crowdMs) / crowd);
      let waitedMs = 0;
      const timed: Host = request => {
        const sentMs = performance.now();
        return host(request).finally(() => (waitedMs += performance.now() - sentMs));
      };
      const guest = new GuestClient({ ...tools, host: timed, storage: new Map() }, link);
      await guest.refresh();
      await guest.book(`Guest ${String(at)}`, slot.id);
      if (guest.delivery !== 'sent') throw new Error(`a guest’s answer was not sent: ${guest.failure ?? ''}`);
      return waitedMs;
    }),
  );
  const last = new GuestClient({ ...tools, host, storage: new Map() }, link);
  await last.refresh();
  if (last.waitingFor(slot.id).length !== crowd) throw new Error('the queue has lost a request');
  return waits;
}

export async function compareStores(runs: number): Promise<{ rows: Row[]; targets: Target[] }> {
  const postgres = await PostgresServer.start();
  const root = mkdtempSync(join(tmpdir(), 'peerloom-bench-'));
  const samples = new Samples();
  const add = (subject: string, measure: string, library: string, values: readonly number[]): void => {
    for (const value of values) samples.add({ subject, measure, library, unit: 'ms' }, value);
    process.stderr.write(`${subject}, ${measure}, ${library}\n`);
  };
  try {
    const empty = { folder: join(root, 'empty'), PostgreSQL: await postgres.newDatabase() };
    const filled = { folder: join(root, 'filled'), PostgreSQL: await postgres.newDatabase() };
    await timeStart(empty.PostgreSQL);
    const servers = { folder: await serve(filled.folder), PostgreSQL: await serve(filled.PostgreSQL) };
    try {
      for (const name of stores) {
        const beganMs = performance.now();
        const client = async (): Promise<void> => {
          for (let count = 0; count < mailboxes / 8; count++) await put(servers[name].port);
        };
        await Promise.all(Array.from({ length: 8 }, client));
        add(full, 'filling, by eight clients', name, [performance.now() - beganMs]);
      }
      const sources = {
        folder: { url: servers.folder.url, hasMailbox: true },
        PostgreSQL: { url: servers.PostgreSQL.url, hasMailbox: true },
      };
      const joiners = await timeGuests(sources, joinerBatches, runs);
      for (const name of stores) {
        add(full, 'a joiner of 3,000 batches', name, joiners[name]);
        add(full, 'one of 300 guests in a minute', name, await timeCrowd(servers[name].url));
      }
    } finally {
      await Promise.all(stores.map(name => servers[name].close()));
    }
    for (let run = 0; run < runs; run++)
      for (const name of stores) {
        add('an empty store', started, name, [await timeStart(empty[name])]);
        add(full, started, name, [await timeStart(filled[name])]);
      }
  } finally {
    await postgres.remove();
    rmSync(root, { recursive: true, force: true });
  }
  const joiner = (name: string) => samples.row(full, 'a joiner of 3,000 batches', name);
  const start = (subject: string) => samples.row(subject, started, 'PostgreSQL');
  const targets = [
    targetOf('a joiner: PostgreSQL ÷ folder', joiner('PostgreSQL'), joiner('folder'), 1.2),
    // Two starts of one server differ by a tenth.
    targetOf('a start on PostgreSQL: 10,000 mailboxes ÷ none', start(full), start('an empty store'), 1.1),
  ];
  return { rows: samples.rows(), targets: targets.filter(target => target !== undefined) };
}

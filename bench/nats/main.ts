/**
 * `npm run bench -- nats`: two server processes and a real nats-server between them, while sockets,
 * NATS and a process fail in turn. See bench/README.md.
 */
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { NatsServer } from '../../signaling-server/nats/nats-server.testing.ts';
import { conclude, quantile, rowOf, warnWhenBusy, wholeOption, type Target, type Row } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer, type RunningServer } from '../server.ts';
import { Crowd } from './crowd.ts';
import { Pair } from './pair.ts';
import { errorMessage } from '../../src/base/errors.ts';

const backWithinMs = 60_000;
const besideMs = 10_000;

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    sockets: { type: 'string', default: '10000' },
    'away-seconds': { type: 'string', default: '60' },
  },
});
const sockets = 2 * Math.ceil(wholeOption('sockets', values.sockets, 2) / 2);
const awayMs = 1000 * wholeOption('away-seconds', values['away-seconds']);
warnWhenBusy();

const rows: Row[] = [];
const targets: Target[] = [];
function note(subject: string, measure: string, valueMs: number): void {
  process.stderr.write(`${subject}, ${measure}: ${valueMs.toFixed(1)} ms\n`);
  rows.push(rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, [valueMs], undefined));
}
function noteLatencies(subject: string, latenciesMs: readonly number[]): void {
  note(subject, 'signal p50', quantile(latenciesMs, 0.5));
  note(subject, 'signal p99', quantile(latenciesMs, 0.99));
}
/** From the start of `event` until every peer has heard from its partner. */
async function noteReturn(subject: string, crowd: Crowd, event: () => unknown): Promise<void> {
  const startMs = performance.now();
  await event();
  await crowd.allBack();
  const value = performance.now() - startMs;
  note(subject, `all ${sockets} back`, value);
  targets.push({ name: `${subject}, ms`, value, limit: backWithinMs, holds: value <= backWithinMs });
}

const nats = await NatsServer.start();
const [first, second] = [await freePort(), await freePort()];
const servers = new Map<number, RunningServer>();
/** Either process can hold all sockets. All limits per address stay. */
async function start(port: number): Promise<void> {
  const limits = ['sockets', 'rooms'].flatMap(name => ['--limit', `${name}=${sockets + 100}`]);
  const options = ['--host', '127.0.0.1', '--no-stun', '--nats', nats.url, ...limits];
  servers.set(port, await startServer([join('signaling-server', 'main.ts'), ...options], port));
}
function kill(port: number): void {
  const server = servers.get(port);
  if (server !== undefined) process.kill(server.pid, 'SIGKILL');
  servers.delete(port);
}

let crowd: Crowd | undefined;
try {
  await Promise.all([first, second].map(start));
  const [fast, slow] = [await Pair.open(first, second), await Pair.open(first, second)];
  noteLatencies('a room across processes', await fast.latenciesMs(besideMs));
  const [beside] = await Promise.all([fast.latenciesMs(besideMs), slow.flood(besideMs)]);
  noteLatencies('beside a slow room', beside);
  for (const pair of [fast, slow]) pair.close();

  // While both processes live, the two peers of each room are on different ones.
  const all = (crowd = new Crowd(sockets, n => (n % 2 === 1 && servers.has(second) ? second : first)));
  await noteReturn('all sockets new', all, () => undefined);
  await noteReturn('all sockets cut', all, () => {
    all.cutAll();
  });

  const local = await Pair.open(first, first);
  await nats.kill();
  noteLatencies('a room on one process, NATS away', await local.latenciesMs(awayMs));
  await noteReturn('NATS started again', all, () => nats.start());

  const abandoned = await Pair.open(first, second);
  const killedMs = performance.now();
  const leftMs = abandoned.left().then(() => performance.now() - killedMs);
  await Promise.all([leftMs, noteReturn('a process killed', all, kill.bind(null, second))]);
  note('a process killed', 'its peer has left', await leftMs);
  conclude({ suite: 'nats', rows, targets }, values.json);
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
} finally {
  crowd?.close();
  await Promise.all([...servers.values()].map(server => server.close()));
  await nats.kill();
}

/**
 * `npm run bench -- mesh [--peers N] [--processes N] [--messages N] [--json]`: replicas in Node
 * processes, on real WebRTC, in one space. How far each is linked, how long a message takes to be
 * with everyone, and how often it comes twice; then three in ten are killed at once, and every
 * later message must be with all the rest.
 */
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { activeMax } from '../../src/membership/config.ts';
import { bundle } from '../bundle.ts';
import { conclude, quantile, rowOf, warnWhenBusy, wholeOption, type Target, type Row } from '../report.ts';
import type { Answer, Ask, MemberState } from './words.ts';
import { errorMessage } from '../../src/base/errors.ts';

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    peers: { type: 'string', default: '100' },
    processes: { type: 'string', default: '10' },
    messages: { type: 'string', default: '20' },
  },
});
const killedShare = 0.3;
const gatherMsMax = 240_000;
const messageMsMax = 60_000;
const betweenMs = 500;

const say = (line: string): void => void process.stderr.write(`${line}\n`);

class Worker {
  readonly members: number;
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;

  constructor(script: string, args: readonly string[], members: number) {
    this.members = members;
    this.#child = spawn(process.execPath, [script, ...args], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#child.stdin.on('error', () => undefined);
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }
  async ask<T extends Answer['type']>(ask: Ask, type: T): Promise<Extract<Answer, { type: T }>> {
    this.#child.stdin.write(`${JSON.stringify(ask)}\n`);
    const next = await this.#lines.next();
    if (next.done === true) throw new Error('a process of members ended');
    const answer = JSON.parse(next.value) as Answer;
    if (answer.type !== type) throw new Error(`asked for ${type}, and was told ${next.value}`);
    return answer as Extract<Answer, { type: T }>;
  }
  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const ended = once(this.#child, 'exit');
    this.#child.kill('SIGKILL');
    await ended;
  }
}

async function stateOf(workers: readonly Worker[]): Promise<MemberState[]> {
  const states = await Promise.all(workers.map(worker => worker.ask({ type: 'state' }, 'state')));
  return states.flatMap(({ members }) => members);
}

function isConnected(states: readonly MemberState[]): boolean {
  const byId = new Map(states.map(state => [state.replicaId, state]));
  const reached = new Set(states.slice(0, 1).map(({ replicaId }) => replicaId));
  for (const id of reached)
    for (const other of byId.get(id)?.linked ?? []) if (byId.has(other)) reached.add(other);
  return reached.size === states.length;
}

/** Until everyone believes in so many. */
async function gathered(workers: readonly Worker[], count: number): Promise<number> {
  const beganMs = performance.now();
  for (;;) {
    const states = await stateOf(workers);
    const known = states.map(({ present }) => present);
    if (states.length === count && known.every(present => present === count))
      return performance.now() - beganMs;
    if (performance.now() - beganMs > gatherMsMax)
      throw new Error(
        `after ${String(gatherMsMax / 1000)} s they believe in ${String(Math.min(...known))} to ${String(Math.max(...known))} of ${String(count)}`,
      );
    await wait(500);
  }
}

interface Heard {
  readonly latenciesMs: number[];
  /** Of the slowest member, by message. */
  readonly lastMs: number[];
  readonly duplicates: number;
  /** Pairs of a message and a member that it never came to. */
  readonly missed: number;
}

/** Messages of one member after another; each is waited for. */
async function messages(workers: readonly Worker[], count: number, name: string): Promise<Heard> {
  const heard = { latenciesMs: [] as number[], lastMs: [] as number[], missed: 0 };
  const total = workers.reduce((sum, { members }) => sum + members, 0);
  await Promise.all(workers.map(worker => worker.ask({ type: 'pushes' }, 'pushes')));
  for (let n = 0; n < count; n++) {
    const token = `<${name}${String(n)}>`;
    const writer = workers[n % workers.length];
    if (writer === undefined) throw new Error('nobody is left');
    const { atMs } = await writer.ask({ type: 'write', index: n % writer.members, token }, 'written');
    const untilMs = performance.now() + messageMsMax;
    let seen: (number | null)[] = [];
    do {
      await wait(betweenMs);
      seen = (await Promise.all(workers.map(worker => worker.ask({ type: 'seen', token }, 'seen')))).flatMap(
        answer => answer.atMs,
      );
    } while (seen.includes(null) && performance.now() < untilMs);
    const times = seen.filter(time => time !== null).map(time => time - atMs);
    heard.missed += total - times.length;
    // The writer has it at once.
    heard.latenciesMs.push(...times.sort((a, b) => a - b).slice(1));
    heard.lastMs.push(Math.max(...times));
  }
  const pushed = await Promise.all(workers.map(worker => worker.ask({ type: 'pushes' }, 'pushes')));
  const pushes = pushed.reduce((sum, { count }) => sum + count, 0);
  return { ...heard, duplicates: (pushes - count * (total - 1)) / count };
}

async function main(): Promise<void> {
  warnWhenBusy();
  const peers = wholeOption('peers', values.peers, 2);
  const processes = Math.min(peers, wholeOption('processes', values.processes));
  const count = wholeOption('messages', values.messages);
  const script = await bundle('bench/mesh/worker.ts', 'mesh-worker');
  const server = await createSignalingServer({
    distDir: '/nowhere',
    host: '127.0.0.1',
    port: 0,
    limits: { socketsPerAddress: 2 * peers + 16 },
  });
  const secret = Buffer.from(crypto.getRandomValues(new Uint8Array(32))).toString('hex');
  const url = `ws://127.0.0.1:${String(server.port)}/signal`;
  const rows: Row[] = [];
  const targets: Target[] = [];
  const row = (
    measure: string,
    unit: 'ms' | 'count',
    figures: readonly number[],
    subject = `${String(peers)} peers`,
  ) => rows.push(rowOf({ subject, measure, library: 'peerloom', unit }, figures, undefined));
  const must = (name: string, value: number, limit: number) =>
    targets.push({ name, value, limit, holds: value <= limit });
  let workers: Worker[] = [];
  try {
    workers = Array.from({ length: processes }, (_, n) => {
      const members = Math.floor((peers * (n + 1)) / processes) - Math.floor((peers * n) / processes);
      return new Worker(script, [secret, url, String(1000 * n), String(members)], members);
    });
    row('all know all', 'ms', [await gathered(workers, peers)]);
    say('gathered');
    // Views settle: a member that was asked by many parts with some.
    await wait(10_000);
    await messages(workers, 3, 'warm');
    const states = await stateOf(workers);
    const degrees = states.map(({ linked }) => linked.length);
    row('links of a member', 'count', degrees);
    must('links of a member', Math.max(...degrees), activeMax);
    must('members that are not connected with the rest', isConnected(states) ? 0 : 1, 0);
    const heard = await messages(workers, count, 'm');
    say('heard');
    row('a message at a member, median', 'ms', [quantile(heard.latenciesMs, 0.5)]);
    row('a message at a member, p95', 'ms', [quantile(heard.latenciesMs, 0.95)]);
    row('a message at a member, p99', 'ms', [quantile(heard.latenciesMs, 0.99)]);
    row('a message everywhere', 'ms', heard.lastMs);
    row('pushed twice, a message', 'count', [heard.duplicates]);
    // An author's first message is flooded, which builds its tree. Now the same authors write again.
    const again = await messages(workers, count, 'a');
    row('a later message at a member, median', 'ms', [quantile(again.latenciesMs, 0.5)]);
    row('a later message at a member, p95', 'ms', [quantile(again.latenciesMs, 0.95)]);
    row('pushed twice, a later message', 'count', [again.duplicates]);
    must('members that a message did not come to', heard.missed + again.missed, 0);

    const killed = workers.slice(0, Math.max(1, Math.round(killedShare * processes)));
    workers = workers.slice(killed.length);
    await Promise.all(killed.map(worker => worker.kill()));
    const gone = killed.reduce((sum, { members }) => sum + members, 0);
    const subject = `${String(gone)} of ${String(peers)} killed`;
    // At once, while nobody knows yet.
    const after = await messages(workers, count, 'k');
    say('heard after the kill');
    row('a message at a member, median', 'ms', [quantile(after.latenciesMs, 0.5)], subject);
    row('a message at a member, p95', 'ms', [quantile(after.latenciesMs, 0.95)], subject);
    row('a message everywhere', 'ms', after.lastMs, subject);
    must('members that a later message did not come to', after.missed, 0);
    row('all know who is left', 'ms', [await gathered(workers, peers - gone)], subject);
    await wait(5000);
    must(
      'members that are not connected with the rest, after the kill',
      isConnected(await stateOf(workers)) ? 0 : 1,
      0,
    );
  } finally {
    await Promise.all(workers.map(worker => worker.kill()));
    await server.close();
  }
  conclude({ suite: 'mesh', rows, targets }, values.json);
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}

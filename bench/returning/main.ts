/**
 * `npm run bench -- returning`: what the signaling server carries and spends when devices come online together,
 * each with a word that the others lack. It has its default limits, and all come from one address. See bench/README.md.
 */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { nodePlatform } from '../../src/net/node-webrtc/node-platform.ts';
import { relayPlatform } from '../../src/net/node-webrtc/relay-platform.ts';
import { firstAllowance } from '../../src/net/webrtc/tunnel/tunnel.ts';
import { Member } from '../mesh/member.ts';
import { conclude, limitOf, Samples, wholeOption } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    only: { type: 'string', default: '2,30,1000' },
  },
});
/** One process cannot make the direct links of a thousand, so those stay relayed. */
const cases = [
  { subject: 'one meeting', spaces: 1, size: 2, webRtc: nodePlatform },
  { subject: 'a class of 30', spaces: 1, size: 30, webRtc: nodePlatform },
  { subject: '1,000 in spaces of 4', spaces: 250, size: 4, webRtc: relayPlatform },
].filter(({ spaces, size }) => values.only.split(',').includes(String(spaces * size)));
const patienceMs = 300_000;
const library = 'peerloom';
const heldUp = 'frames paused or dropped';
const samples = new Samples();

async function readServer(port: number, pid: number) {
  const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  const sum = (names: string): number =>
    [...text.matchAll(new RegExp(`^peerloom_signaling_(?:${names})_total\\S* (\\d+)$`, 'gm'))].reduce(
      (total, [, count]) => total + Number(count),
      0,
    );
  return {
    frames: sum('frames'),
    bytes: sum('frame_bytes'),
    heldUp: sum('frames_paused|frames_dropped'),
    processorMs: Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8')) / 1e6,
  };
}

async function measure({ subject, spaces, size, webRtc }: (typeof cases)[number]): Promise<void> {
  const port = await freePort();
  const server = await startServer(['signaling-server/main.ts', '--host', '127.0.0.1'], port);
  const members: Member[] = [];
  try {
    for (let space = 0; space < spaces; space++) {
      const secret = randomBytes(32);
      for (let at = 0; at < size; at++) {
        const member = await Member.open(secret, `ws://127.0.0.1:${port}/signal`, members.length, webRtc);
        member.runtime.setOnline(false);
        member.write(`<w${at}>`);
        members.push(member);
      }
    }
    process.stderr.write(`${subject}: open\n`);
    await wait(1000);
    const before = await readServer(port, server.pid);
    const endMs = Date.now() + patienceMs;
    for (const { runtime } of members) runtime.setOnline(true);
    while (members.some(({ seenMs }) => seenMs.size < size)) {
      if (Date.now() > endMs) throw new Error(`${subject}: not all have every word`);
      await wait(20);
    }
    process.stderr.write(`${subject}: in sync after ${Date.now() + patienceMs - endMs} ms\n`);
    await wait(firstAllowance.forMs);
    const after = await readServer(port, server.pid);
    const add = (name: keyof typeof after, measure: string, unit: 'bytes' | 'count' | 'ms'): void =>
      samples.add({ subject, library, measure, unit }, after[name] - before[name]);
    add('frames', 'frames', 'count');
    add('bytes', 'carried', 'bytes');
    add('processorMs', 'processor time', 'ms');
    add('heldUp', heldUp, 'count');
    await wait(firstAllowance.forMs);
    const later = (await readServer(port, server.pid)).bytes - after.bytes;
    samples.add({ subject, library, measure: 'carried in the next 3 s', unit: 'bytes' }, later);
  } finally {
    await Promise.all(members.map(({ runtime }) => runtime.close()));
    await server.close();
  }
}

for (let run = 0; run < wholeOption('runs', values.runs); run++) for (const one of cases) await measure(one);
const targets = cases.map(({ subject }) => limitOf(samples.row(subject, heldUp, library), 0));
conclude(
  { suite: 'returning', rows: samples.rows(), targets: targets.flatMap(one => one ?? []) },
  values.json,
);
process.exit();

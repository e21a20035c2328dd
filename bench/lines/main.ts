/**
 * `npm run bench -- lines`: what a person waits for on a line of 100 ms and 4 Mbit/s, with default
 * settings and empty caches, beside y-webrtc. See bench/README.md.
 */
import { join, resolve } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Browser } from 'playwright';
import { errorMessage } from '../../src/base/errors.ts';
import { keysOf } from '../age/history.ts';
import { launchBrowser } from '../browser.ts';
import { buildApp } from '../bundle.ts';
import {
  conclude,
  limitOf,
  quantile,
  ROOT,
  Samples,
  targetOf,
  warnWhenBusy,
  wholeOption,
} from '../report.ts';
import { readTrace } from '../text/traces.ts';
import type { Device } from './device.ts';
import { Guest } from './guest.ts';
import { peerloomRoom, yWebrtcRoom, type Room, type Setting } from './rooms.ts';

const conformance = process.env.PEERLOOM_CONFORMANCE ?? join(ROOT, '..', 'shared', 'conformance');
const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    requests: { type: 'boolean', default: false },
    trace: { type: 'string', default: join(conformance, 'traces', 'automerge-paper.json.gz') },
    runs: { type: 'string', default: '5' },
    keys: { type: 'string', default: '5000' },
    history: { type: 'string', default: '40000' },
    only: { type: 'string', default: 'join,typing,languages,network,slow' },
    stay: { type: 'string', default: '300' },
    checkout: { type: 'string' },
    beside: { type: 'string' },
    throttle: { type: 'string', default: '1' },
  },
});

const samples = new Samples();
const throttleRate = wholeOption('throttle', values.throttle);
const say = (line: string): void => void process.stderr.write(`${line}\n`);
const keysFor = (option: 'keys' | 'history') =>
  keysOf(readTrace(values.trace), wholeOption(option, values[option], 1024));

async function measureJoining(setting: Setting, guests: Browser, runs: number): Promise<void> {
  const keys = keysFor('keys');
  const [theirs, usual, relayed, bare] = await Promise.all([
    yWebrtcRoom(setting, keys),
    peerloomRoom(setting, keys, { hasMailbox: true }),
    peerloomRoom(setting, keys, { hasMailbox: true }),
    peerloomRoom(setting, keys, { hasMailbox: false }),
  ]);
  const cases: JoinCase[] = [
    { subject: 'invitation', library: 'y-webrtc', room: theirs },
    { subject: 'invitation', library: 'peerloom', room: usual },
    { subject: 'invitation, no mailbox', library: 'peerloom', room: bare },
    { subject: 'invitation, no UDP', library: 'peerloom', room: relayed, blocksUdp: true },
  ];
  if (values.beside !== undefined)
    for (const hasMailbox of [true, false]) {
      const room = await peerloomRoom({ ...setting, checkout: resolve(values.beside) }, keys, { hasMailbox });
      const subject = hasMailbox ? 'invitation' : 'invitation, no mailbox';
      cases.push({ subject, library: 'other version', room });
    }
  await timeJoins(guests, runs, cases);
}

/** The guest types from the moment that the text shows, while the rest of the app loads, and again later. */
async function measureTyping(setting: Setting, guests: Browser, runs: number): Promise<void> {
  const room = await peerloomRoom(setting, keysFor('keys'), { hasMailbox: true });
  const afterText = async (device: Device): Promise<void> => {
    for (const subject of ['the first seconds', 'later']) {
      const delaysMs = await device.pressKeys(40);
      const row = { subject, library: 'peerloom', unit: 'ms' } as const;
      samples.add({ ...row, measure: 'key to screen, p95' }, quantile(delaysMs, 0.95));
      say(`${subject}: ${delaysMs.map(Math.round).join(' ')}`);
      await device.cacheApp();
      await wait(2000);
    }
  };
  for (let run = 1; run <= runs; run++) {
    await (await Guest.join(guests, room, { throttleRate, afterText })).leave();
    await room.member.page.evaluate('peerloom.session.mailbox.sync()');
  }
}

async function measureLanguages(setting: Setting, guests: Browser, runs: number): Promise<void> {
  const roomOf = (checkout: string) =>
    peerloomRoom({ ...setting, checkout }, keysFor('keys'), { hasMailbox: true });
  const cases: JoinCase[] = [
    { subject: 'in English', library: 'peerloom', room: await roomOf(setting.checkout) },
    { subject: 'in German', library: 'peerloom', room: await roomOf(setting.checkout), locale: 'de-DE' },
  ];
  if (values.beside !== undefined)
    cases.push({
      subject: 'in English',
      library: 'other version',
      room: await roomOf(resolve(values.beside)),
    });
  await timeJoins(guests, runs, cases);
}

interface JoinCase {
  readonly subject: string;
  readonly library: string;
  /** Not shared with another case: each guest adds a writer, whose log the next one has to load. */
  readonly room: Room;
  readonly blocksUdp?: boolean;
  readonly locale?: string;
}

async function timeJoins(guests: Browser, runs: number, cases: readonly JoinCase[]): Promise<void> {
  // Run 0 warms up the servers, which compress each file once, and the members.
  for (let run = 0; run <= runs; run++)
    for (const { room, blocksUdp = false, locale, ...row } of cases) {
      room.line.blocksUdp = blocksUdp;
      const guest = await Guest.join(guests, room, { locale, throttleRate });
      await guest.leave();
      // Otherwise the next guest would be timed on the last one's word, which only a link could bring.
      if (room.hasMailbox) await room.member.page.evaluate('peerloom.session.mailbox.sync()');
      if (run === 0) continue;
      const { textMs, editMs, requests, workersMs } = guest.arrival;
      samples.add({ ...row, measure: 'text', unit: 'ms' }, textMs);
      samples.add({ ...row, measure: 'first edit arrives', unit: 'ms' }, editMs);
      samples.add({ ...row, measure: 'in Workers until then', unit: 'ms' }, workersMs);
      samples.add({ ...row, measure: 'requests', unit: 'count' }, requests.length);
      say(
        `${run}/${runs} ${row.subject}, ${row.library}: text ${textMs.toFixed(0)}, edit ${editMs.toFixed(0)}`,
      );
      if (values.requests)
        for (const { fromMs, toMs, path, bytes } of requests)
          say(`  ${fromMs}-${toMs} ms ${path} ${bytes} B`);
    }
}

/** Without a mailbox, which could carry the edits while there is no link. */
async function measureNetwork(setting: Setting, guests: Browser, runs: number): Promise<void> {
  const guest = await Guest.join(guests, await peerloomRoom(setting, keysFor('keys'), { hasMailbox: false }));
  // By then the app has loaded the rest of itself.
  await wait(8000);
  const row = { measure: 'edits flow', library: 'peerloom', unit: 'ms' } as const;
  for (let run = 1; run <= runs; run++) {
    samples.add({ ...row, subject: 'Wi-Fi to mobile' }, await guest.changeNetwork());
    await wait(1000);
    samples.add({ ...row, subject: 'waking' }, await guest.sleep());
    await wait(1000);
    say(`${run}/${runs} changes of network`);
  }
  await guest.leave();
}

/** With the app loaded, and without a mailbox. Which side dials is chance. */
async function measureSlowLines(setting: Setting, guests: Browser, runs: number): Promise<void> {
  const room = await peerloomRoom(setting, keysFor('keys'), { hasMailbox: false });
  room.line.setRoundTripMs(0);
  const guest = await Guest.join(guests, room);
  await guest.device.cacheApp();
  for (const seconds of [2, 5])
    for (const blocksUdp of [true, false]) {
      const subject = `round trips of ${seconds} s${blocksUdp ? ', no UDP' : ''}`;
      room.line.blocksUdp = blocksUdp;
      for (let run = 1; run <= runs; run++) {
        const ms = await guest.reopen(1000 * seconds);
        samples.add({ subject, measure: 'edits flow', library: 'peerloom', unit: 'ms' }, ms);
        say(`${run}/${runs} ${subject}: ${ms}`);
      }
    }
  const drops = await guest.countDrops(1000 * wholeOption('stay', values.stay));
  samples.add(
    { subject: 'round trips of 5 s', measure: 'links lost', library: 'peerloom', unit: 'count' },
    drops,
  );
  await guest.leave();
}

function targets() {
  const ours = (subject: string, measure: string) => samples.row(subject, measure, 'peerloom');
  const theirs = (measure: string) => samples.row('invitation', measure, 'y-webrtc');
  const edit = 'first edit arrives';
  const key = 'key to screen, p95';
  const most =
    throttleRate === 1
      ? { text: 0.9, noMailbox: 1.0, edit: 0.95 }
      : { text: 1.0, noMailbox: 1.25, edit: 1.15 };
  return [
    targetOf('text ÷ y-webrtc', ours('invitation', 'text'), theirs('text'), most.text),
    targetOf(
      'text without a mailbox ÷ y-webrtc',
      ours('invitation, no mailbox', 'text'),
      theirs('text'),
      most.noMailbox,
    ),
    targetOf('a key in the first seconds ÷ later', ours('the first seconds', key), ours('later', key), 2),
    limitOf(ours('invitation', 'requests'), 20),
    targetOf('first edit ÷ y-webrtc', ours('invitation', edit), theirs(edit), most.edit),
    targetOf(
      'first edit without UDP ÷ with',
      ours('invitation, no UDP', edit),
      ours('invitation', edit),
      1.1,
    ),
    limitOf(ours('Wi-Fi to mobile', 'edits flow'), 4000),
    limitOf(ours('waking', 'edits flow'), 4000),
    limitOf(ours('round trips of 2 s', 'edits flow'), 35_000),
    limitOf(ours('round trips of 5 s', 'edits flow'), 90_000),
    limitOf(ours('round trips of 5 s', 'links lost'), 0),
  ].filter(target => target !== undefined);
}

const parts = new Map([
  ['join', measureJoining],
  ['typing', measureTyping],
  ['languages', measureLanguages],
  ['network', measureNetwork],
  ['slow', measureSlowLines],
]);

async function main(): Promise<void> {
  const runs = wholeOption('runs', values.runs);
  const chosen = values.only.split(',').map(name => {
    const part = parts.get(name);
    if (part === undefined)
      throw new Error(`--only takes some of ${[...parts.keys()].join(', ')}; got "${name}".`);
    return part;
  });
  warnWhenBusy();
  if (values.checkout === undefined) await buildApp();
  const checkout = resolve(values.checkout ?? ROOT);
  const speed = { roundTripMs: 100, bitsPerSecond: 4e6 };
  for (const measure of chosen) {
    // With mDNS names, each candidate would be announced on the machine's real network.
    const launch = () => launchBrowser(['WebRtcHideLocalIpsWithMdns']);
    const [browser, guests] = await Promise.all([launch(), launch()]);
    const closers: (() => unknown)[] = [() => browser.close(), () => guests.close()];
    try {
      await measure({ browser, speed, checkout, atEnd: close => closers.push(close) }, guests, runs);
    } finally {
      for (const close of closers.toReversed()) await close();
    }
  }
  conclude({ suite: 'lines', rows: samples.rows(), targets: targets() }, values.json);
}

try {
  await main();
} catch (error) {
  say(errorMessage(error));
  process.exitCode = 1;
}

/** Programs in Node behind a line: through the relay and the mailbox, beside Yjs with y-websocket. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { Line, type LineSpeed } from '../lines/line.ts';
import { startHost } from '../lines/rooms.ts';
import { quantile } from '../report.ts';
import type { Cell } from './cell.ts';
import {
  afterPortal,
  afterSilence,
  flap,
  orInfinity,
  recoveryMsMax,
  speedOf,
  speeds,
  timeTransfer,
  type Pair,
  type TransferLine,
} from './faults.ts';
import type { Commands, Opening } from './program.worker.ts';
import { startYjsServer } from './yjs-server.ts';

class Program {
  readonly #worker: Worker;
  readonly #waiting = new Map<number, PromiseWithResolvers<unknown>>();

  constructor({ checkout, atEnd }: Cell, opening: Pick<Opening, 'server' | 'link' | 'mailbox'>) {
    const folder = mkdtempSync(join(tmpdir(), 'peerloom-field-'));
    atEnd(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
    const workerData: Opening = { ...opening, checkout, folder };
    this.#worker = new Worker(new URL('program.worker.ts', import.meta.url), { workerData });
    this.#worker.on('message', ({ id, value }: { id: number; value: unknown }) =>
      this.#waiting.get(id)?.resolve(value),
    );
    this.#worker.on('error', error => this.#waiting.forEach(({ reject }) => reject(error)));
    atEnd(() => this.#worker.terminate());
  }

  call<Name extends keyof Commands>(name: Name, ...args: Parameters<Commands[Name]>) {
    const [id, answer] = [this.#waiting.size, Promise.withResolvers<unknown>()];
    this.#waiting.set(id, answer);
    this.#worker.postMessage({ id, name, args });
    return answer.promise as Promise<Awaited<ReturnType<Commands[Name]>>>;
  }
}

async function meetingPlace(cell: Cell, speed: LineSpeed, mailbox = false) {
  const { checkout, atEnd } = cell;
  const yjs = checkout === undefined ? await startYjsServer() : undefined;
  atEnd(() => yjs?.close());
  const port = yjs?.port ?? (await startHost({ checkout: checkout ?? '', atEnd }));
  const line = new Line(speed);
  atEnd(() => line.close());
  const ports = { far: port, near: await line.tcpPortFor(port) };
  const open = (side: 'near' | 'far', link?: string) =>
    new Program(cell, { server: `ws://127.0.0.1:${String(ports[side])}`, link, mailbox });
  return { line, open };
}

/** Each has 1.5 MB that do not compress. */
export const loads = {
  '300 notes': { count: 300, bytes: 5000 },
  '6 photos': { count: 6, bytes: 250_000 },
  '1,500 notes in packs': { count: 1500, bytes: 1000 },
  'a file': { count: 0, bytes: 1_500_000 },
} as const;
export const routes = ['relay', 'mailbox', 'upload'] as const;

export async function transfer(
  cell: Cell,
  load: keyof typeof loads,
  route: (typeof routes)[number],
  lineName: TransferLine,
): Promise<void> {
  const { line, open } = await meetingPlace(cell, speedOf(lineName), route !== 'relay');
  const { count, bytes } = loads[load];
  const ana = open(route === 'upload' ? 'near' : 'far');
  const link = await ana.call('link');
  const write = async (): Promise<void> => {
    await (count === 0 ? ana.call('addFile', bytes) : ana.call('addNotes', count, bytes));
    if (route !== 'relay') await ana.call('delivered');
  };
  const read = (bo = open('near', link)) => (count === 0 ? bo.call('hasFile') : bo.call('hasNotes', count));
  if (route !== 'upload') {
    await write();
    // Packing and archiving go on in the background.
    await wait(8000);
  }
  if (route === 'mailbox') await ana.call('close');
  const { ms, bytes: carried } = await timeTransfer(line, lineName, route === 'upload' ? write : read);
  cell.add(`time, ${lineName}`, 'ms', ms);
  cell.add(`bytes, ${lineName}`, 'bytes', carried);
}

async function linkedPair(cell: Cell, speed: LineSpeed) {
  const { line, open } = await meetingPlace(cell, speed);
  const ana = open('far');
  const bo = open('near', await ana.call('link'));
  let words = 0;
  const pass = async (from: Program, to: Program, word = `w${String(++words)}`): Promise<number> => {
    await from.call('say', word);
    return to.call('hears', word);
  };
  const pair: Pair = {
    line,
    exchangeWords: async () => Math.max(...(await Promise.all([pass(ana, bo), pass(bo, ana)]))),
  };
  await pair.exchangeWords();
  await wait(3000);
  return { ...pair, ana, bo, pass };
}

/** The machine has no address for a second, and then another. */
export async function handover(cell: Cell): Promise<void> {
  const pair = await linkedPair(cell, speeds.mobile);
  await pair.bo.call('setAddress', undefined);
  const back = () => pair.bo.call('setAddress', '198.51.100.1');
  cell.add('edits flow', 'ms', await afterSilence(pair, 1000, back));
}
/** A router has forgotten the connections, and nothing tells the program. */
export async function unannounced(cell: Cell): Promise<void> {
  cell.add('edits flow', 'ms', await afterSilence(await linkedPair(cell, speeds.mobile), 1000));
}
export async function portal(cell: Cell): Promise<void> {
  cell.add('edits flow', 'ms', await afterPortal(await linkedPair(cell, speeds.mobile), cell.run));
}
export async function windows(cell: Cell): Promise<void> {
  cell.addWindows(await flap(await linkedPair(cell, speeds.mobile), cell.run, cell.windows));
}

/** Yjs has no files, so its 1.5 MB are a value, and the keys are those of the same writer. */
export async function keysBesideFile(cell: Cell): Promise<void> {
  const { ana, bo, pass } = await linkedPair(cell, speeds.slow);
  const { bytes } = loads['a file'];
  await (cell.checkout === undefined ? ana.call('addNotes', 1, bytes) : ana.call('addFile', bytes));
  if (cell.checkout !== undefined) void bo.call('hasFile');
  const delaysMs: number[] = [];
  for (const endMs = Date.now() + 30_000; Date.now() < endMs;) {
    const typedMs = Date.now();
    delaysMs.push((await orInfinity(recoveryMsMax, pass(ana, bo))) - typedMs);
    await wait(700);
  }
  cell.add('key, p95', 'ms', quantile(delaysMs, 0.95));
}

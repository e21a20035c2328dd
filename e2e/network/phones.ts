/**
 * The phones of a lecture. Each process has ten at most: with many more its one thread answers late, and
 * others take its phones for gone.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Answer, Ask, Asked } from './phone-process.ts';
import type { PhoneState } from './phone.ts';

const togetherMax = 10;

interface Waiting {
  readonly resolve: (states: readonly PhoneState[]) => void;
  readonly reject: (error: Error) => void;
}

class PhoneProcess {
  count = 0;
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, Waiting>();
  #asked = 0;

  constructor() {
    this.#child = fork('e2e/network/phone-process.ts', { execArgv: [] });
    this.#child.on('message', ({ id, states }: Answer) => {
      this.#waiting.get(id)?.resolve(states);
      this.#waiting.delete(id);
    });
    this.#child.on('exit', () => {
      for (const { reject } of this.#waiting.values()) reject(new Error('a process of phones ended'));
    });
  }

  ask(ask: Ask): Promise<readonly PhoneState[]> {
    const asked: Asked = { id: ++this.#asked, ask };
    return new Promise((resolve, reject) => {
      this.#waiting.set(asked.id, { resolve, reject });
      this.#child.send(asked);
    });
  }
  async close(): Promise<void> {
    if (this.#child.exitCode !== null) return;
    const ended = once(this.#child, 'exit');
    this.#child.kill('SIGKILL');
    await ended;
  }
}

export class Phones {
  readonly #processes: PhoneProcess[];
  /** Where each is, in the order in which they came. */
  readonly #places: { readonly process: PhoneProcess; readonly index: number }[] = [];

  constructor(count: number) {
    this.#processes = Array.from({ length: Math.ceil(count / togetherMax) }, () => new PhoneProcess());
  }

  get count(): number {
    return this.#places.length;
  }
  /** Sits down in `row`, and lets the lecturer part it. */
  async open(link: string, port: number, row: number): Promise<void> {
    const process = this.#processes[this.count % this.#processes.length];
    if (process === undefined) throw new Error('no phones were asked for');
    this.#places.push({ process, index: process.count++ });
    await process.ask({ type: 'open', link, port, seed: this.count, row });
  }
  /** In the order in which they came. */
  async states(): Promise<readonly PhoneState[]> {
    const states = new Map<PhoneProcess, readonly PhoneState[]>();
    await Promise.all(
      this.#processes.map(async process => states.set(process, await process.ask({ type: 'states' }))),
    );
    return this.#places.flatMap(({ process, index }) => states.get(process)?.[index] ?? []);
  }
  async write(phone: number, words: string): Promise<void> {
    const { process, index } = this.#places[phone] ?? {};
    if (process !== undefined && index !== undefined) await process.ask({ type: 'write', index, words });
  }
  async close(): Promise<void> {
    await Promise.all(this.#processes.map(process => process.close()));
  }
}

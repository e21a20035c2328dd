/**
 * What tabs asked of their group and were told, written down in the tabs themselves, as one history
 * for the checker.
 */
import type { History } from '../../src/toolkit/consistency/linearizability/operation.ts';
import type {
  CasInput,
  CasOutput,
} from '../../src/toolkit/consistency/linearizability/models/compare-and-set.ts';
import { HistoryRecorder } from '../../src/toolkit/consistency/linearizability/recorder.ts';
import type { Booker } from './booking.ts';

/** Times are the machine's, which all tabs share. */
export interface Done {
  readonly input: CasInput;
  /** Undefined: nobody was told. */
  readonly output: CasOutput | undefined;
  readonly fromMs: number;
  readonly toMs: number;
}

/** How often a tab was told each of these so far. */
export interface Told {
  swapped: number;
  confirmed: number;
  taken: number;
}

declare global {
  var stopWork: (() => void) | undefined;
  var told: Told | undefined;
}

/**
 * In its tab, until it is told to stop: swaps and reads of one register, and a booking of every
 * slot in turn, which all tabs want at once. A booking is a swap of a slot that nobody has:
 * *confirmed* has swapped, *taken* was refused.
 */
export const work = (one: Booker, mark: string): Promise<Done[]> =>
  one.page.evaluate(async mark => {
    const client = globalThis.peerloom?.session.group.client;
    if (client === undefined) throw new Error('no group');
    const slotEveryMs = 300;
    const nowMs = () => performance.timeOrigin + performance.now();
    const text = (value: Uint8Array | undefined) =>
      value === undefined ? null : new TextDecoder().decode(value);
    const done: Done[] = [];
    const told = (globalThis.told = { swapped: 0, confirmed: 0, taken: 0 });
    let isOver = false;
    const stopped = new Promise<void>(resolve => (globalThis.stopWork = resolve)).then(
      () => void (isOver = true),
    );
    let known: { value: string | null; revision: number } = { value: null, revision: 0 };
    let booked = 0;
    const read = () =>
      new Promise<CasOutput | undefined>(resolve => {
        client.get('r', answer => {
          if (!answer.ok) {
            resolve(undefined);
            return;
          }
          known = { value: text(answer.value?.value), revision: answer.value?.revision ?? 0 };
          resolve({ type: 'value', value: known.value });
        });
      });
    const swap = (to: string) =>
      new Promise<CasOutput | undefined>(resolve => {
        client.compareAndSet('r', known.revision, new TextEncoder().encode(to), answer => {
          if (!answer.ok) {
            resolve(undefined);
            return;
          }
          const { succeeded, found, revision } = answer.value;
          known = succeeded
            ? { value: to, revision }
            : { value: text(found?.value), revision: found?.revision ?? 0 };
          resolve({ type: succeeded ? 'swapped' : 'refused' });
        });
      });
    const book = (resource: string, requestId: string) =>
      new Promise<CasOutput | undefined>(resolve => {
        client.book(requestId, { resource, places: 1, place: 1 }, answer => {
          const state = answer.ok && answer.value.type === 'decided' ? answer.value.state.type : undefined;
          if (state === 'confirmed') resolve({ type: 'swapped' });
          else resolve(state === 'taken' ? { type: 'refused' } : undefined);
        });
      });
    for (let n = 0; !isOver; n++) {
      const fromMs = nowMs();
      const slot = Math.floor(fromMs / slotEveryMs);
      const to = `${mark}${String(n)}`;
      let input: CasInput;
      let asked: Promise<CasOutput | undefined>;
      if (slot > booked) {
        booked = slot;
        const key = `slot ${String(slot)}`;
        input = { type: 'cas', key, from: null, to };
        asked = book(key, to);
      } else if (n % 3 === 0) {
        input = { type: 'read', key: 'r' };
        asked = read();
      } else {
        input = { type: 'cas', key: 'r', from: known.value, to };
        asked = swap(to);
      }
      const output = await Promise.race([stopped.then(() => undefined), asked]);
      done.push({ input, output, fromMs, toMs: nowMs() });
      if (output?.type === 'swapped') told[input.key === 'r' ? 'swapped' : 'confirmed']++;
      if (output?.type === 'refused' && input.key !== 'r') told.taken++;
      await new Promise(resolve => setTimeout(resolve, 20));
    }
    return done;
  }, mark);

/** All together. */
export async function toldTo(all: readonly Booker[]): Promise<Told> {
  const sum = { swapped: 0, confirmed: 0, taken: 0 };
  for (const one of all) {
    const told = await one.page.evaluate(() => globalThis.told);
    for (const kind of ['swapped', 'confirmed', 'taken'] as const) sum[kind] += told?.[kind] ?? 0;
  }
  return sum;
}

export const stop = (one: Booker): Promise<void> => one.page.evaluate(() => globalThis.stopWork?.());

/** What each of them did, in the order in which it happened. */
export function historyOf(done: readonly (readonly Done[])[]): History<CasInput, CasOutput> {
  const recorder = new HistoryRecorder<CasInput, CasOutput>();
  const events = done.flatMap((operations, process) =>
    operations.flatMap((operation, n) => [
      { atMs: operation.fromMs, process, begins: true, ...operation, n },
      { atMs: operation.toMs, process, begins: false, ...operation, n },
    ]),
  );
  events.sort((a, b) => a.atMs - b.atMs || a.n - b.n || Number(b.begins) - Number(a.begins));
  for (const { process, begins, input, output, atMs } of events) {
    if (begins) recorder.invoked(process, input, atMs);
    else if (output === undefined) recorder.lost(process);
    else recorder.answered(process, output, atMs);
  }
  return recorder.history();
}

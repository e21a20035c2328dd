/**
 * A lever that cuts one tab off: it stops delivery in both directions within 200 ms, is seen by the
 * other side within five seconds, and is over within five seconds of its end.
 *
 * Each side writes a numbered word again and again and notes when. Whatever of the words arrived
 * was written before the cut, or in the 200 ms after it: so a machine that is late to show
 * something does not matter, and one that lets something through does.
 */
import type { DocumentId } from '../../src/base/ids.ts';
import { beatsUntilPeerIs, connectedOf, countBeats, type Tab } from '../support/tab.ts';
import { expect, test } from '../support/test.ts';
import { healingBeatsMax } from '../support/writer.ts';

const deliveryMsMax = 200;
const everyMs = 40;
/** A page that no editor shows, so that nothing but the two replicas write it. */
const words = 'ab'.repeat(16) as DocumentId;

interface Said {
  /** By the clock of the machine, which both sides share: when each was written. */
  readonly writtenMs: number[];
  timer: number;
  /** When the lever was used in this page: a click, or the browser's event. */
  cutMs: number | undefined;
  /** When it was used last. */
  turnedMs?: number;
}
declare global {
  var said: Said | undefined;
}

/** Writes `mark` and a number behind everything, again and again. */
function begin(tab: Tab, mark: string): Promise<void> {
  return tab.evaluate(
    ([mark, everyMs, id]) => {
      const page = globalThis.peerloom?.session.pageOf(id);
      if (page === undefined) throw new Error('no session');
      const write = (): void => {
        const end = page.text().length;
        page.edit([{ from: end, to: end, insert: ` ${mark}${String(said.writtenMs.length)}.` }]);
        said.writtenMs.push(Date.now());
      };
      const said: Said = { writtenMs: [], timer: window.setInterval(write, everyMs), cutMs: undefined };
      globalThis.said = said;
    },
    [mark, everyMs, words] as const,
  );
}
/** From now on the first `offline` is the cut, or the first click on a switch. */
function awaitCut(tab: Tab): Promise<void> {
  return tab.evaluate(() => {
    const cut = (event: Event): void => {
      const isLever = event
        .composedPath()
        .some(one => one instanceof Element && one.getAttribute('role') === 'switch');
      if (globalThis.said === undefined || (event.type === 'click' && !isLever)) return;
      globalThis.said.cutMs ??= Date.now();
      globalThis.said.turnedMs = Date.now();
    };
    for (const type of ['click', 'offline', 'online']) addEventListener(type, cut, { capture: true });
  }, null);
}
function end(tab: Tab): Promise<Said> {
  return tab.evaluate(() => {
    if (globalThis.said === undefined) throw new Error('nothing was begun');
    clearInterval(globalThis.said.timer);
    return globalThis.said;
  }, null);
}
const textOf = (tab: Tab): Promise<string> =>
  tab.evaluate(id => globalThis.peerloom?.session.pageOf(id).text() ?? '', words);
/** How many beats after `countBeats` this word was there. */
function beatsUntil(tab: Tab, word: string): Promise<number> {
  return tab.evaluate(
    async ([word, id]) => {
      while (globalThis.peerloom?.session.pageOf(id).text().includes(word) !== true)
        await new Promise(resolve => setTimeout(resolve, 20));
      return globalThis.beats?.count ?? NaN;
    },
    [word, words] as const,
  );
}
/** The beats of `tab` that passed while the test was still on its way to Ana's lever. */
async function beatsBeforeTurn(tab: Tab, ana: Tab): Promise<number> {
  const turnedMs = await ana.evaluate(() => globalThis.said?.turnedMs ?? 0, null);
  return tab.evaluate(ms => globalThis.beats?.atMs.filter(atMs => atMs < ms).length ?? 0, turnedMs);
}
/** The numbers of those that are here. */
async function arrived(tab: Tab, mark: string): Promise<number[]> {
  return [...(await textOf(tab)).matchAll(new RegExp(`${mark}(\\d+)\\.`, 'g'))].map(([, n]) => Number(n));
}

/** The browser's word alone, as a laptop gives it that lost its network. */
export function networkEvent(tab: Tab, on: boolean): Promise<void> {
  return tab.evaluate(on => {
    Object.defineProperty(navigator, 'onLine', { configurable: true, get: () => on });
    dispatchEvent(new Event(on ? 'online' : 'offline'));
  }, on);
}

/** They are connected with each other and nobody else. `turn`: the lever in Ana's tab. */
export async function pull(ana: Tab, bo: Tab, turn: (on: boolean) => Promise<void>): Promise<void> {
  await Promise.all([begin(ana, 'a'), begin(bo, 'b')]);
  await expect.poll(async () => (await arrived(bo, 'a')).length).toBeGreaterThan(5);
  await expect.poll(async () => (await arrived(ana, 'b')).length).toBeGreaterThan(5);
  await awaitCut(ana);
  await countBeats(bo);
  await turn(false);
  const suspected = (await beatsUntilPeerIs(bo, 'silent')) - (await beatsBeforeTurn(bo, ana));
  expect(suspected).toBeLessThanOrEqual(healingBeatsMax);
  await expect.poll(() => connectedOf(bo)).toBe(0);
  const [anas, bos] = await Promise.all([end(ana), end(bo)]);
  const cutMs = anas.cutMs ?? NaN;
  const late = [
    ...(await arrived(bo, 'a')).map(n => (anas.writtenMs[n] ?? NaN) - cutMs),
    ...(await arrived(ana, 'b')).map(n => (bos.writtenMs[n] ?? NaN) - cutMs),
  ];
  expect(Math.max(...late)).toBeLessThanOrEqual(deliveryMsMax);
  // Both went on writing.
  for (const { writtenMs } of [anas, bos]) expect((writtenMs.at(-1) ?? 0) - cutMs).toBeGreaterThan(1000);

  await Promise.all([countBeats(ana), countBeats(bo)]);
  await turn(true);
  const beatsToHeal = async (tab: Tab, word: string): Promise<number> =>
    (await beatsUntil(tab, word)) - (await beatsBeforeTurn(tab, ana));
  const healed = await Promise.all([
    beatsToHeal(ana, ` b${String(bos.writtenMs.length - 1)}.`),
    beatsToHeal(bo, ` a${String(anas.writtenMs.length - 1)}.`),
  ]);
  test.info().annotations.push({
    type: 'beats of 250 ms',
    description: `seen after ${String(suspected)}, healed after ${healed.join(' and ')}; the last word that arrived was written ${String(Math.max(...late))} ms after the cut`,
  });
  expect(Math.max(...healed)).toBeLessThanOrEqual(healingBeatsMax);
  for (const tab of [ana, bo]) await expect.poll(() => connectedOf(tab)).toBe(1);
  await expect.poll(async () => new Set(await Promise.all([ana, bo].map(textOf))).size).toBe(1);
  expect((await arrived(ana, 'a')).length).toBe(anas.writtenMs.length);
  expect((await arrived(ana, 'b')).length).toBe(bos.writtenMs.length);
}

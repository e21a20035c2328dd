/**
 * Twelve people write one page for ten minutes. At the end of each minute they pause: then all have
 * the same text, nobody has more than eight links, and no page's heap has grown by more than what
 * the log itself, which is kept for good, can be blamed for. PEERLOOM_SOAK_PEERS and
 * PEERLOOM_SOAK_MINUTES make it smaller.
 */
import { SeededRandom } from '../../src/base/random.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

const peers = Number(process.env.PEERLOOM_SOAK_PEERS ?? 12);
const minutes = Number(process.env.PEERLOOM_SOAK_MINUTES ?? 10);
const degreeMax = 8;
/** A word from everybody in about this time. */
const everyMs = 4000;
const small = { viewport: { width: 700, height: 300 } };
/**
 * What the engine and the interface take for themselves varies by about this, after a collection.
 */
const heapNoiseBytes = 4_000_000;

interface Minute {
  readonly heap: readonly number[];
  readonly degrees: readonly number[];
  readonly batches: number;
  readonly units: number;
}

/** Bytes that live on after a collection. */
async function heapOf({ page }: Writer): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('HeapProfiler.enable');
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devtools.send('Runtime.getHeapUsage');
  await devtools.detach();
  return usedSize;
}
const degreeOf = ({ page }: Writer): Promise<number> =>
  page.evaluate(
    () =>
      globalThis.peerloom?.session.status().peers.filter(({ state }) => state === 'connected').length ?? NaN,
  );
const batchesOf = ({ page }: Writer): Promise<number> =>
  page.evaluate(() =>
    [...(globalThis.peerloom?.session.replica.clock.values() ?? [])].reduce((a, b) => a + b, 0),
  );

test(
  `${String(peers)} peers write for ${String(minutes)} minutes`,
  { tag: '@slow', lock: '-exclusive-' },
  async ({ browser, server }) => {
    test.setTimeout((30 + minutes) * 60_000);
    const first = await Writer.open(await browser.newContext(small), server.url, 'Peer 0');
    await first.type('Begun. ');
    const link = await first.shareLink();
    const writers = [first];
    for (let n = 1; n < peers; n++)
      writers.push(await Writer.open(await browser.newContext(small), link, `Peer ${String(n)}`));
    await allEqual(writers, text => text === 'Begun. ');
    const random = new SeededRandom(2026);
    const written: Minute[] = [];
    for (let minute = 1; minute <= minutes; minute++) {
      const until = Date.now() + 60_000;
      const words: string[] = [];
      while (Date.now() < until) {
        const writer = writers[random.below(writers.length)] ?? first;
        const word = `w${String(minute)}x${String(words.length)} `;
        await writer.editor.focus();
        await writer.page.keyboard.press(random.below(2) === 0 ? 'ControlOrMeta+End' : 'ControlOrMeta+Home');
        await writer.page.keyboard.insertText(word);
        words.push(word.trim());
        await writer.page.waitForTimeout(everyMs / writers.length);
      }
      const text = await allEqual(writers, all => words.every(word => all.includes(word)));
      const heap: number[] = [];
      for (const writer of writers) heap.push(await heapOf(writer));
      const degrees = await Promise.all(writers.map(degreeOf));
      const now = { heap, degrees, batches: await batchesOf(first), units: text.length };
      written.push(now);
      const mb = (bytes: number): string => (bytes / 1e6).toFixed(1);
      console.log(
        `minute ${String(minute)}: equal, ${String(now.units)} units, ${String(now.batches)} batches; degree ${String(Math.min(...degrees))}–${String(Math.max(...degrees))}; heap ${mb(Math.min(...heap))}–${mb(Math.max(...heap))} MB`,
      );
      expect(Math.max(...degrees)).toBeLessThanOrEqual(degreeMax);
      expect(Math.min(...degrees)).toBeGreaterThan(0);
    }
    // What is opened once, such as an engine's own caches, is there after the second minute.
    const [, settled] = written;
    const last = written.at(-1);
    if (settled !== undefined && last !== undefined)
      for (const [n, bytes] of last.heap.entries())
        expect(bytes - (settled.heap[n] ?? 0)).toBeLessThan(
          heapNoiseBytes + 4000 * (last.batches - settled.batches),
        );
    expect(writers.flatMap(({ errors }) => errors)).toEqual([]);
  },
);

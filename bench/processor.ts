/** Processor time and memory of a browser, and a slower machine to run it on. The times and `confineTo` need Linux. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import process from 'node:process';
import type { Browser, Page } from 'playwright';
import { errorMessage } from '../src/base/errors.ts';

/** Milliseconds on a processor so far, by `PROCESS TYPE/THREAD NAME/THREAD ID`. */
type ThreadTimes = ReadonlyMap<string, number>;

function threadTimesOf(processes: readonly { id: number; type: string }[]): ThreadTimes {
  const times = new Map<string, number>();
  for (const { id, type } of processes) {
    try {
      for (const thread of readdirSync(`/proc/${id}/task`)) {
        const read = (file: string) => readFileSync(`/proc/${id}/task/${thread}/${file}`, 'utf8').trim();
        const name = Number(thread) === id ? 'main' : read('comm').replaceAll('/', ' ');
        times.set(`${type}/${name}/${thread}`, parseInt(read('schedstat'), 10) / 1e6);
      }
    } catch {
      // The process or thread has ended.
    }
  }
  return times;
}

async function threadTimesIn(browser: Browser): Promise<ThreadTimes> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return threadTimesOf(processInfo);
}

/**
 * Runs `work`, and returns the milliseconds that the browser's threads ran meanwhile, by
 * `PROCESS TYPE/THREAD NAME`. Empty on a system without `/proc`.
 */
export async function processorTimeDuring(
  browser: Browser,
  work: () => Promise<void>,
): Promise<ReadonlyMap<string, number>> {
  const before = await threadTimesIn(browser);
  await work();
  const spent = new Map<string, number>();
  for (const [thread, ms] of await threadTimesIn(browser)) {
    const kind = thread.slice(0, thread.lastIndexOf('/'));
    spent.set(kind, (spent.get(kind) ?? 0) + ms - (before.get(thread) ?? 0));
  }
  return spent;
}

/** Proportional set sizes, so that what processes share counts once. */
export async function memoryOf(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const kilobytesOf = (id: number): number =>
    Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8'))?.[1]);
  return processInfo.reduce((sum, { id }) => sum + 1024 * kilobytesOf(id), 0);
}

/** Returns a function that says how many milliseconds the Workers that start from now on have run. */
export async function watchNewWorkers(browser: Browser): Promise<() => Promise<number>> {
  const before = await threadTimesIn(browser);
  return async () =>
    [...(await threadTimesIn(browser))]
      .filter(([thread]) => thread.includes('/DedicatedWorker') && !before.has(thread))
      .reduce((sum, [, ms]) => sum + ms, 0);
}

/** The fastest of a few rounds of arithmetic in the page, in ms. */
const busyLoopMs = (page: Page): Promise<number> =>
  page.evaluate(`Math.min(...[1, 2, 3].map(() => {
    const beganMs = performance.now();
    for (let step = 0; step < 3e6; step++) globalThis.busyLoop = Math.sqrt(step);
    return performance.now() - beganMs;
  }))`);

/**
 * Slows the main thread of `page` by `rate`, as DevTools do. Its Workers and the browser's own threads keep their
 * speed. A navigation may move the page to another process, so the returned function ends the throttling and throws if
 * it no longer applied.
 */
export async function throttle(page: Page, rate: number): Promise<() => Promise<void>> {
  if (rate === 1) return () => Promise.resolve();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  return async () => {
    const throttledMs = await busyLoopMs(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    const measured = throttledMs / (await busyLoopMs(page));
    if (measured < Math.sqrt(rate))
      throw new Error(`The page ran ${measured.toFixed(1)} times slower, and --throttle asks for ${rate}.`);
  };
}

/** Confines this process, and all that it starts, to the processors of a `taskset` list such as `0`. */
export function confineTo(cpus: string | undefined): void {
  if (cpus === undefined) return;
  try {
    execFileSync('taskset', ['--all-tasks', '--pid', '--cpu-list', cpus, String(process.pid)], {
      stdio: 'pipe',
    });
  } catch (cause) {
    throw new Error(`--cpus needs taskset, and a list such as 0 or 0-1: ${errorMessage(cause)}`, { cause });
  }
}

/** Processor time of a browser, and a slower machine to run it on. Both need Linux. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import process from 'node:process';
import type { Browser } from 'playwright';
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

/**
 * Runs `work`, and returns the milliseconds that the browser's threads ran meanwhile, by
 * `PROCESS TYPE/THREAD NAME`. Empty on a system without `/proc`.
 */
export async function processorTimeDuring(
  browser: Browser,
  work: () => Promise<void>,
): Promise<ReadonlyMap<string, number>> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  const before = threadTimesOf(processInfo);
  await work();
  const spent = new Map<string, number>();
  for (const [thread, ms] of threadTimesOf(processInfo)) {
    const kind = thread.slice(0, thread.lastIndexOf('/'));
    spent.set(kind, (spent.get(kind) ?? 0) + ms - (before.get(thread) ?? 0));
  }
  return spent;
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

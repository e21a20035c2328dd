/**
 * The CPU time of the processes that a piece of work starts, with all their descendants. The kernel
 * credits a process only with the children that it has waited for, which leaves out most of Chromium.
 * So this also samples /proc. It can miss the last second of a process.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import { readdirSync, readFileSync } from 'node:fs';
import process from 'node:process';

const SAMPLE_MS = 1000;
/** Linux's USER_HZ. */
const TICKS_PER_SECOND = 100;

/**
 * The children of the work that is being measured. Several pieces of work may run at once.
 * @type {AsyncLocalStorage<import('node:child_process').ChildProcess[]>}
 */
const started = new AsyncLocalStorage();
subscribe('child_process', message => started.getStore()?.push(message.process));

/** The fields are those of proc_pid_stat(5). Undefined if the process has ended. */
function readStat(pid) {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const fields = text
      .slice(text.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
    return {
      pid,
      parent: fields[1],
      ownTicks: fields[11] + fields[12],
      waitedTicks: fields[13] + fields[14],
    };
  } catch {
    return undefined;
  }
}

/** Updates `tree`, a map from process ids to their last sample and their own tree. Ended processes stay. */
function record(tree, members, all) {
  for (const stat of members) {
    const children = tree.get(stat.pid)?.children ?? new Map();
    tree.set(stat.pid, { ...stat, children });
    record(
      children,
      all.filter(({ parent }) => parent === stat.pid),
      all,
    );
  }
}

/** The kernel's count for the children and the sampled one are both lower bounds. */
function ticksOf(tree) {
  let ticks = 0;
  for (const { ownTicks, waitedTicks, children } of tree.values())
    ticks += ownTicks + Math.max(waitedTicks, ticksOf(children));
  return ticks;
}

/**
 * @template T
 * @param {() => Promise<T>} work
 * @returns {Promise<{ value: T, cpuSeconds?: number }>} `cpuSeconds` only on Linux
 */
export async function measureCpu(work) {
  if (process.platform !== 'linux') return { value: await work() };
  const children = [];
  const tree = new Map();
  const timer = setInterval(() => {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    const all = pids.flatMap(pid => readStat(pid) ?? []);
    const own = all.filter(
      ({ pid, parent }) => parent === process.pid && children.some(child => child.pid === pid),
    );
    record(tree, own, all);
  }, SAMPLE_MS);
  try {
    const value = await started.run(children, work);
    return { value, cpuSeconds: ticksOf(tree) / TICKS_PER_SECOND };
  } finally {
    clearInterval(timer);
  }
}

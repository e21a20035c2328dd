/**
 * What a piece of code costs, counted and not timed. It counts how often the code read from its
 * bytes, how often each block of the library ran, and how many bytes it allocated, including what
 * was collected in between. Blocks come from V8's precise coverage, which makes it ten times as
 * slow, and bytes from V8's sampling of allocations. The measured code itself needs no changes. A
 * count is the same on a busy machine; the bytes are an estimate, which is good for large numbers.
 *
 * V8 only counts blocks in functions that it compiled while counting was on. It does not count a
 * short function at all if optimized code has inlined it. So counting is switched on once, before
 * the first call of the code to be counted, and stays on, and optimizing is switched off.
 */
import { Session, type HeapProfiler } from 'node:inspector';
import { setFlagsFromString } from 'node:v8';
import { assert } from '../../base/assert.ts';
import { Reader } from '../../base/codec.ts';

assert(process.env.PEERLOOM_OWN_PROCESS === 'yes', 'the test is among COUNTING in vitest.config.ts');

const session = new Session();
session.connect();
// Counts only the library's own files, not the tests, which mostly compare.
const isCounted = (url: string): boolean =>
  /\/src\/(base|clocks|crdt)\/.*(?<!\.(test|model|testing))\.ts/.test(url);

let isCounting = false;

/** Call this before any library code runs whose steps you want to know. */
export function countSteps(): void {
  setFlagsFromString('--no-opt');
  setFlagsFromString('--no-maglev');
  session.post('Profiler.enable');
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  isCounting = true;
}

/** How many blocks of the library ran. */
export function stepsOf(run: () => void): number {
  assert(isCounting, 'steps were counted from the beginning');
  takeSteps();
  run();
  return takeSteps();
}

/** The count since the last call. */
function takeSteps(): number {
  let steps = 0;
  session.post('Profiler.takePreciseCoverage', (error, { result }) => {
    if (error !== null) throw error;
    for (const { url, functions } of result)
      if (isCounted(url)) for (const { ranges } of functions) for (const { count } of ranges) steps += count;
  });
  return steps;
}

/** How many bytes were allocated on the heap. */
export function bytesOf(run: () => void): number {
  session.post('HeapProfiler.enable');
  session.post('HeapProfiler.startSampling', {
    samplingInterval: 2048,
    includeObjectsCollectedByMajorGC: true,
    includeObjectsCollectedByMinorGC: true,
  } as HeapProfiler.StartSamplingParameterType);
  run();
  let bytes = 0;
  const add = ({ selfSize, children }: HeapProfiler.SamplingHeapProfileNode): void => {
    bytes += selfSize;
    children.forEach(add);
  };
  session.post('HeapProfiler.stopSampling', (error, { profile }) => {
    if (error !== null) throw error;
    add(profile.head);
  });
  return bytes;
}

/**
 * How many reads from bytes any decoder has made so far. Each loop of a decoder reads, so a single
 * input can be checked against its length at no cost.
 */
let reads = 0;

function countCalls<T extends object>(prototype: T, names: readonly (keyof T)[]): void {
  for (const name of names) {
    const method = prototype[name] as (...args: unknown[]) => unknown;
    const counted = function (this: unknown, ...args: unknown[]): unknown {
      reads++;
      return method.apply(this, args);
    };
    Object.defineProperty(prototype, name, { value: counted });
  }
}
countCalls(Reader.prototype, ['byte', 'varUint', 'bytes', 'id', 'text']);

export function readsOf(run: () => void): number {
  const before = reads;
  run();
  return reads - before;
}

/** What a member costs on a real disk, for tests and for `npm run bench -- growth`. */
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Space } from '../../space/space.ts';
import type { KeyValueStore } from './api.ts';

export const patient = { signal: new AbortController().signal };

export const countsWrites = existsSync('/proc/self/io');
/** By this process, so LevelDB's own copying counts. */
export const writtenBytes = (): number =>
  Number(/wchar: (\d+)/.exec(readFileSync('/proc/self/io', 'utf8'))?.[1]);

export const clustersFolderOf = (space: Space): string =>
  join(space.runtime.platform.disk.dataDir!, 'clusters');

export function diskBytes(space: Space): number {
  const folder = clustersFolderOf(space);
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map(name => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, bytes) => sum + bytes, 0);
}

/** With array buffers, after garbage collection. */
export async function heapBytes(): Promise<number> {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  for (let round = 0; round < 2; round++) {
    await setImmediate();
    collect();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Writes random values to the keys numbered `from` up to `to`, twenty at a time. */
export async function fill(
  store: KeyValueStore,
  from: number,
  to: number,
  valueBytes: number,
): Promise<void> {
  for (let at = from; at < to; at += 20)
    await Promise.all(
      Array.from({ length: 20 }, (_, n) => store.put(`key ${at + n}`, randomBytes(valueBytes), patient)),
    );
}

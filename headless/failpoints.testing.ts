/**
 * What the subjects of `npm run crash-points` share: their arguments, their output, and the injected fault.
 */
import { writeSync } from 'node:fs';
import process from 'node:process';
import { utf8 } from '../src/base/bytes.ts';
import type { StoragePoint } from '../src/storage/failpoints.ts';

const [, , folder = '', action = 'none', point = '', times = '1', seed = '1', plant = ''] = process.argv;
/** A full disk stays full for this many tries. */
const fullFor = 3;

/** Writes the whole line, even if the parent reads slowly and the pipe is full. */
export function report(line: object): void {
  const bytes = utf8(`${JSON.stringify(line)}\n`);
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(1, bytes, at);
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) throw error;
    }
  }
}
export const counts: Partial<Record<StoragePoint, number>> = {};

function diskFull(): Error {
  return Object.assign(new Error('No space left on device'), { code: 'ENOSPC' });
}

export function reach(at: StoragePoint): Promise<void> {
  const count = (counts[at] = (counts[at] ?? 0) + 1);
  const first = Number(times);
  // The points after a failed commit are reached only if a commit fails.
  const follows = /^commit\.(failed|reopen)/.test(point) && at === 'commit.strict' && count % 4 === 2;
  if (follows || (action === 'full' && at === point && count >= first && count < first + fullFor))
    return Promise.reject(diskFull());
  if (action === 'kill' && at === point && count === first) {
    process.kill(process.pid, 'SIGKILL');
    return new Promise(() => undefined);
  }
  return Promise.resolve();
}

export { folder, plant, point, seed };

/** Runs the programs of `examples/` for tests. */
import { execFile, type ChildProcess } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** Runs a program of `examples/` in an empty folder. Resolves with its output once it has ended by itself. */
export const runExample = (name: string, ...args: string[]): Promise<string> =>
  driveExample(name, args, () => Promise.resolve());

/** Like `runExample`. Its input ends when `drive` has. */
export async function driveExample(
  name: string,
  args: readonly string[],
  drive: (child: ChildProcess) => Promise<void>,
): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), 'peerloom-example-'));
  try {
    const sources = new URL('source-imports.testing.ts', import.meta.url).href;
    const command = ['--import', sources, join(root, 'examples', name), ...args];
    const running = promisify(execFile)(process.execPath, command, { cwd });
    const driving = drive(running.child).finally(() => running.child.stdin?.end());
    return (await Promise.all([running, driving]))[0].stdout;
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** Runs a program of `examples/` in an empty folder. Resolves with its output once it has ended by itself. */
export async function runExample(name: string, ...args: string[]): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), 'peerloom-example-'));
  try {
    const command = ['--import', import.meta.resolve('tsx'), join(root, 'examples', name), ...args];
    const env = { ...process.env, TSX_TSCONFIG_PATH: join(root, 'tsconfig.node.json') };
    return (await promisify(execFile)(process.execPath, command, { cwd, env })).stdout;
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

/**
 * Runs the project's tools. Each is started with Node from its own package rather than through npm
 * or a shell, so that nothing but the tool itself writes to the terminal.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { killTree } from './kill-tree.mjs';

export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));
/** What ends a tool with the process that has started it. */
const TIED = new URL('tied.mjs', import.meta.url).href;
/** Tools and tests make short-lived garbage, so collecting it less often saves CPU time. `GOGC` does that for tools in Go. */
export const LARGE_NURSERY = '--max-semi-space-size=96';

/**
 * The script behind a tool's command, as its package.json names it.
 * @param {string} packageName
 * @param {string} command
 */
export function binOf(packageName, command) {
  const folder = join(ROOT, 'node_modules', packageName);
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return join(folder, typeof bin === 'string' ? bin : bin[command]);
}

/**
 * Runs a tool to its end. `shown` hands it this terminal; otherwise its output is collected. Never
 * rejects: a tool that cannot be started is one that failed. One that takes longer than
 * `minutesMax` hangs: it is ended with all that it started, since a browser left behind would hold
 * this terminal open. One that is `tied` ends with this process, however that ends.
 * @param {string} script
 * @param {readonly string[]} args
 * @param {{ shown?: boolean, env?: Record<string, string>, minutesMax?: number, tied?: boolean }} [options]
 * @returns {Promise<{ ok: boolean, code: number | null, output: string, seconds: number }>}
 */
export function run(script, args, { shown = false, env = {}, minutesMax, tied = false } = {}) {
  const started = performance.now();
  // Tools take CI for a terminal with colours; in a file they are noise.
  const colour = process.stdout.isTTY && !process.env['NO_COLOR'] ? { FORCE_COLOR: '1' } : { NO_COLOR: '1' };
  return new Promise(resolve => {
    const told = shown ? 'inherit' : 'pipe';
    const child = spawn(
      process.execPath,
      [LARGE_NURSERY, ...(tied ? ['--import', TIED] : []), script, ...args],
      {
        cwd: ROOT,
        env: { GOGC: '400', ...process.env, ...colour, ...env },
        stdio: [tied ? 'pipe' : shown ? 'inherit' : 'ignore', told, told],
        // The leader of a group of its own, which can be ended as one. On Windows it would lose its console.
        detached: minutesMax !== undefined && process.platform !== 'win32',
      },
    );
    const stop = minutesMax === undefined ? () => {} : endInTime(child, minutesMax);
    let output = '';
    child.stdout?.on('data', chunk => (output += chunk));
    child.stderr?.on('data', chunk => (output += chunk));
    const end = (code, said) => {
      stop();
      resolve({ ok: code === 0, code, output: output + said, seconds: (performance.now() - started) / 1000 });
    };
    child.on('error', error => end(null, error.message));
    child.on('close', (code, signal) => end(code, signal ? `ended by ${signal}` : ''));
  });
}

/**
 * Ends the group of a process that takes too long, and with this process: a group of its own does
 * not hear Ctrl+C.
 * @param {import('node:child_process').ChildProcess} child
 * @param {number} minutesMax
 */
function endInTime(child, minutesMax) {
  const kill = () => killTree(child);
  const interrupted = () => {
    kill();
    process.exit(130);
  };
  const timer = setTimeout(() => {
    process.stdout.write(`\nnot finished after ${String(minutesMax)} minutes: ended\n`);
    kill();
  }, minutesMax * 60_000);
  process.once('SIGINT', interrupted);
  process.once('SIGTERM', interrupted);
  return () => {
    clearTimeout(timer);
    process.off('SIGINT', interrupted);
    process.off('SIGTERM', interrupted);
    // What it left running would go on without an owner.
    kill();
  };
}

/** @param {number} seconds */
export function inSeconds(seconds) {
  return `${seconds.toFixed(1)} s`;
}

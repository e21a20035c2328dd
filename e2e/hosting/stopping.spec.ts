/**
 * Whatever ends a command, as people start it, ends all of it: its port and its folder can be had
 * again.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeLinkFragment } from '../../src/base/space-keys.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, test } from '../support/test.ts';

const answers = (port: number) =>
  fetch(`http://127.0.0.1:${String(port)}/healthz`).then(
    () => true,
    () => false,
  );

/**
 * Runs a command until it answers on its port, ends the process that was started, and waits for the
 * port to be free.
 */
async function endedBy(signal: NodeJS.Signals, command: string, args: readonly string[], port: number) {
  // The leader of a group, so that a test that fails leaves nothing.
  const child = spawn(command, args, {
    env: { ...process.env, PORT: String(port) },
    detached: true,
    stdio: 'ignore',
  });
  const ended = once(child, 'exit');
  try {
    // Longer than others wait: it builds the app first, should that be out of date.
    await expect.poll(() => answers(port), { timeout: 120_000 }).toBe(true);
    child.kill(signal);
    await ended;
    await expect.poll(() => answers(port), { timeout: 10_000 }).toBe(false);
  } finally {
    try {
      process.kill(-(child.pid ?? 0), 'SIGKILL');
    } catch {
      // Nobody is left in it.
    }
  }
}

test.skip(process.platform === 'win32', 'Windows has neither signals nor process groups');

const signals = ['SIGTERM', 'SIGKILL', 'SIGHUP'] as const;

test('npm start that is told to end, killed or left by its terminal leaves no server behind @rest', async () => {
  await Promise.all(signals.map(async signal => endedBy(signal, 'npm', ['start'], await freePort())));
});

test('npm run dev that is killed leaves neither server nor builder behind', { tag: '@slow' }, async () => {
  await endedBy('SIGKILL', 'npm', ['run', 'dev'], await freePort());
});

test(
  'npx peerloom-peer that is told to end, killed or left by its terminal lets go of its folder',
  { tag: '@slow' },
  async () => {
    const dataDir = await mkdtemp(join(tmpdir(), 'peerloom-stopping-'));
    const nobody = `http://127.0.0.1:${String(await freePort())}/s#${encodeLinkFragment(new Uint8Array(32))}`;
    try {
      // One after the other in one folder: a process that is left would refuse it to the next.
      for (const signal of signals) {
        const port = await freePort();
        const args = ['peerloom-peer', '--link', nobody, '--data', dataDir, '--vitals', String(port)];
        await endedBy(signal, 'npx', args, port);
      }
    } finally {
      await rm(dataDir, { recursive: true, force: true });
    }
  },
);

import { spawnSync } from 'node:child_process';
import process from 'node:process';

/**
 * Kills a child that was spawned `detached`, with all that it has started. Windows has no process
 * groups, so there it is the child's tree, and only while the child lives: its id may be reused.
 * @param {import('node:child_process').ChildProcess} child
 */
export function killTree({ pid, exitCode, signalCode }) {
  if (pid === undefined) return;
  try {
    if (process.platform !== 'win32') process.kill(-pid, 'SIGKILL');
    else if (exitCode === null && signalCode === null)
      spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  } catch {
    // It has ended already.
  }
}

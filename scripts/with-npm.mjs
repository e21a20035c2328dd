/**
 * Ends this process when npm, which has started it, is gone. npm runs a command in a shell and
 * hands signals to that: the shell dies of them and tells nobody, and of a SIGKILL npm itself tells
 * nobody. What is left would hold its port or its folder without an owner.
 *
 * There is no message to wait for, so it looks: a process whose parent has ended has another one.
 * SIGHUP says it, as when a terminal is closed; a process that needs a moment to end listens for
 * that.
 */
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { clearInterval, setInterval } from 'node:timers';

const lookEveryMs = 500;

/**
 * `command`: how npm names what it runs. Does nothing when this process was started by anything
 * else.
 */
export function endWithNpm(command) {
  // Whatever npm starts inherits the variable; only its own command is named there.
  if (!(process.env['npm_lifecycle_script'] ?? '').includes(command)) return;
  const before = parents();
  const looking = setInterval(() => {
    if (parents() === before) return;
    clearInterval(looking);
    process.kill(process.pid, 'SIGHUP');
  }, lookEveryMs);
  looking.unref();
}

/** The parent, and behind a shell that waits for this process its own, where the system tells. */
function parents() {
  const parent = process.ppid;
  try {
    const isShell = readFileSync(`/proc/${parent}/cmdline`, 'utf8').split('\0')[1] === '-c';
    // "pid (name) state ppid …", and a name may hold anything.
    const [, theirs] = /.*\) \S (\d+)/s.exec(readFileSync(`/proc/${parent}/stat`, 'utf8')) ?? [];
    return isShell ? `${parent} ${theirs}` : `${parent}`;
  } catch {
    return `${parent}`;
  }
}

/** Runs a plan on real processes, in any language. Their timing differs from run to run. */
import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { killTree } from '../../scripts/kill-tree.mjs';
import { Network } from './network.ts';
import type { Plan } from './plan.ts';
import { Trial, type Outcome } from './trial.ts';

/** `command`: an executable file, or a line for the shell. */
export async function runInRealTime(command: string, plan: Plan): Promise<Outcome> {
  const network = new Network(plan, true);
  const trial = new Trial(network);
  const startMs = performance.now();
  const isFile = command.length < 256 && statSync(command, { throwIfNoEntry: false })?.isFile() === true;
  let wake: (() => void) | undefined;
  const input = (apply: () => void): void => {
    if (trial.isOver) return;
    network.nowMs = performance.now() - startMs;
    apply();
    wake?.();
  };

  const children = plan.nodes.map(node => {
    // In a process group of its own, so that whatever it starts ends with it.
    const child = spawn(isFile ? resolve(command) : command, {
      shell: !isFile,
      detached: process.platform !== 'win32',
    });
    const crash = (how: string): void =>
      input(() => {
        network.fail(node, 'crash', `Crash: ${node} ${how}.`, network.logTail(node, 16));
      });
    for (const stream of ['stdout', 'stderr'] as const)
      child[stream]
        .setEncoding('utf8')
        .on('data', (chunk: string) => input(() => network.print(node, stream, chunk)));
    child.on('error', ({ message }) => crash(`could not start (${message}). It must be executable`));
    child.on('close', (status, signal) => crash(`exited with ${signal ?? `status ${String(status)}`}`));
    // A broken pipe shows as an exit, or as missing replies.
    child.stdin.on('error', () => undefined);
    network.receivers.set(node, line => child.stdin.write(`${line}\n`));
    return child;
  });
  const stop = (): void => children.forEach(killTree);
  process.once('exit', stop);

  while (!trial.isOver) {
    network.nowMs = performance.now() - startMs;
    if (network.nextMs <= network.nowMs) network.step();
    else {
      const timer = setTimeout(() => wake?.(), network.nextMs - network.nowMs);
      await new Promise<void>(woken => (wake = woken));
      clearTimeout(timer);
    }
  }
  process.off('exit', stop);
  stop();
  const outcome = trial.outcome();
  return { ...outcome, run: { ...outcome.run, seed: null } };
}

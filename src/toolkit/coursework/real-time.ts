/** Runs a plan on real processes, in any language. Their timing differs from run to run. */
import { once } from 'node:events';
import { killTree } from '../../../scripts/kill-tree.mjs';
import { errorMessage } from '../../base/errors.ts';
import { Network } from './network.ts';
import { startProcess, type Command } from './node-process.ts';
import type { Plan } from './plan.ts';
import { Trial, type Outcome } from './trial.ts';

/** The runner reads the clock at least this often, so a longer gap is its own delay. */
const tickMs = 20;
/** When the runner is later than this, the run's clock stops: a node must not time out for it. */
const lagMaxMs = 100;
/** A shell's statuses for a command that is not executable, or not found. */
const notStarted = new Set<unknown>([126, 127]);

/** Rejects if the command cannot be started. */
export async function runInRealTime(program: Command, plan: Plan): Promise<Outcome> {
  const network = new Network(plan, true);
  const trial = new Trial(network);
  const processes = plan.nodes.map(node => ({ node, ...startProcess(program) }));
  const startMs = performance.now();
  let behindMs = 0;
  let startError: string | undefined;
  let wake: (() => void) | undefined;

  function readClock(): void {
    const nowMs = performance.now() - startMs - behindMs;
    const latestMs = Math.min(network.nowMs, network.nextMs) + lagMaxMs;
    behindMs += Math.max(0, nowMs - latestMs);
    network.nowMs = Math.max(network.nowMs, Math.min(nowMs, latestMs));
  }
  const isOver = (): boolean => trial.isOver || startError !== undefined;
  function input(apply: () => void): void {
    if (isOver()) return;
    readClock();
    apply();
    wake?.();
  }

  for (const { node, child, stdin, ...output } of processes) {
    let hasPrinted = false;
    output.stdout.once('data', () => (hasPrinted = true));
    for (const stream of ['stdout', 'stderr'] as const)
      output[stream]
        .setEncoding('utf8')
        .on('data', (chunk: string) => input(() => network.print(node, stream, chunk)));
    const exited = (): void => {
      const log = network.logTail(node, 16);
      const how = child.signalCode ?? `status ${String(child.exitCode)}`;
      if (notStarted.has(child.exitCode) && !hasPrinted) startError = log.at(-1) ?? how;
      else network.fail(node, 'crash', `Crash: ${node} exited with ${how}.`, log);
    };
    Promise.all([child, output.stdout, output.stderr].map(part => once(part, 'close'))).then(
      () => input(exited),
      (error: unknown) => input(() => (startError = errorMessage(error))),
    );
    // A broken pipe shows as an exit, or as missing replies.
    stdin.on('error', () => undefined);
    network.receivers.set(node, line => stdin.write(`${line}\n`));
  }
  function stop(): void {
    for (const { child, stdin, stdout, stderr } of processes) {
      killTree(child);
      for (const stream of [stdin, stdout, stderr]) stream.destroy();
    }
  }
  process.once('exit', stop);

  while (!isOver()) {
    readClock();
    if (network.nextMs <= network.nowMs) network.step();
    else {
      const timer = setTimeout(() => wake?.(), Math.min(tickMs, network.nextMs - network.nowMs));
      await new Promise<void>(woken => (wake = woken));
      clearTimeout(timer);
    }
  }
  process.off('exit', stop);
  stop();
  if (startError !== undefined)
    throw new Error(
      `--bin ${program.command} could not start (${startError}). It must exist and be executable.`,
    );
  const outcome = trial.outcome();
  return { ...outcome, behindMs, run: { ...outcome.run, seed: null } };
}

/**
 * Runs plans on JavaScript nodes in virtual time. A step hands one node its input or a timer, and then
 * waits one turn of the real event loop, in which all its promises and ticks settle. A node has no other
 * source of events, so a plan always runs the same way.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { inspect } from 'node:util';
import { parentPort, workerData } from 'node:worker_threads';
import { SeededRandom } from '../../../base/random.ts';
import { Network } from '../network.ts';
import type { Plan } from '../plan.ts';
import { clip } from '../protocol.ts';
import { Trial, type Outcome } from '../trial.ts';
import { createEnvironment } from './environment.ts';
import type { Host } from './host.ts';
import { loadProgram } from './loader.ts';

export interface Job {
  readonly file: string;
  readonly plan: Plan;
  readonly isRecording: boolean;
  /** A step from which an earlier attempt never returned. The run fails there instead of taking it. */
  readonly fatal?: { readonly step: number; readonly text: string };
}

/** Shared with the watchdog: the number of the step in progress, or 0 while no node runs. */
const progress = workerData as Int32Array;

/** As behind a pipe, messages that arrive while a node wakes up are read as one chunk. */
const wakeUpMs = 0.1;

type ErrorEvent = 'uncaughtException' | 'unhandledRejection';
/** Blames an error on the node whose step is in progress. */
let blame: ((error: unknown, event?: ErrorEvent) => void) | undefined;

/** An error as Node prints it, without the runner's own stack frames. */
function linesOf(error: unknown): string[] {
  const isOwnFrame = /^\s+at .*(?:node:|file:|<anonymous>\)|src.coursework)/;
  const lines = (Error.isError(error) ? String(error.stack) : inspect(error)).split('\n');
  return lines.filter(line => line.trim() !== '' && !isOwnFrame.test(line)).slice(0, 6);
}

function startNode(network: Network, node: string, { file, plan, fatal }: Job): void {
  let cause = '';

  function crash(error: unknown, event: ErrorEvent = 'uncaughtException'): void {
    let unhandled = error;
    try {
      if ([event, 'uncaughtException'].some(name => environment.process.emit(name, error))) return;
    } catch (thrown) {
      unhandled = thrown;
    }
    const lines = linesOf(unhandled);
    const runtime = /ReferenceError: (Bun|Deno) is/.exec(lines.join())?.[1];
    if (runtime !== undefined) refuse(runtime);
    const how = event === 'uncaughtException' ? 'threw an exception' : 'left a rejected promise unhandled';
    network.fail(node, 'crash', `Crash: ${node} ${how} ${cause}.`, lines);
  }
  function refuse(feature: string): void {
    const text = `The node uses ${feature}, which cannot run in virtual time. Run it in real time with --bin COMMAND.`;
    network.fail(node, 'needs-bin', text);
  }
  /** Unwinds the node's stack once the run has failed. */
  function halt(): never {
    throw new Error('The run is over.');
  }
  function step(why: string, run: () => void): void {
    const { events } = network.counts;
    if (fatal?.step === events) {
      network.fail(node, 'endless-loop', fatal.text, [`stuck ${why}`]);
      return;
    }
    cause = why;
    blame = crash;
    Atomics.store(progress, 0, events);
    try {
      run();
    } catch (error) {
      crash(error);
    }
  }

  const host: Host = {
    file,
    pid: 1000 + plan.nodes.indexOf(node),
    random: new SeededRandom(`node ${node} ${plan.seed}`),
    isLogging: network.isRecording,
    nowMs: () => network.nowMs,
    schedule: (inMs, callback) => network.schedule(inMs, () => step('in a timer', callback)),
    print: (stream, text) => (network.failure === undefined ? network.print(node, stream, text) : halt()),
    exit(status) {
      network.fail(
        node,
        'crash',
        `Crash: ${node} exited with status ${status} ${cause}.`,
        network.logTail(node, 6),
      );
      return halt();
    },
    refuse(feature) {
      refuse(feature);
      return halt();
    },
  };
  const environment = createEnvironment(host);
  network.schedule(0, () => step('while starting', () => void loadProgram(host, environment).catch(crash)));

  const unread: string[] = [];
  function read(): void {
    const lines = unread.splice(0);
    const several = lines.length > 1 ? `${lines.length} lines in one chunk of stdin, the first being ` : '';
    step(`while handling ${several}${clip(lines[0] ?? '')}`, () =>
      environment.process.stdin.push(`${lines.join('\n')}\n`),
    );
  }
  network.receivers.set(node, line => {
    if (unread.length === 0) network.schedule(wakeUpMs, read);
    unread.push(line);
  });
}

async function run(job: Job): Promise<Outcome> {
  const network = new Network(job.plan, job.isRecording);
  for (const node of job.plan.nodes) startNode(network, node, job);
  const trial = new Trial(network);
  while (!trial.isOver) {
    network.step();
    if (Atomics.load(progress, 0) === 0) continue;
    await nextTurn();
    Atomics.store(progress, 0, 0);
  }
  return trial.outcome();
}

for (const event of ['uncaughtException', 'unhandledRejection'] as const)
  process.on(event, (error: unknown) => {
    // Outside a step it is the runner's own error, and ends the Worker.
    if (Atomics.load(progress, 0) === 0) throw error;
    blame?.(error, event);
  });
parentPort?.on('message', (job: Job) => void run(job).then(outcome => parentPort?.postMessage(outcome)));

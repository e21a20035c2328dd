/** Plays seeds in processes of their own, one a core. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { ROOT } from '../run.mjs';

/**
 * Starts the simulator. `lines`: the objects that it prints. They end with an error if it fails, unless it was killed.
 * @param {string} script
 * @param {readonly string[]} args
 */
function start(script, args) {
  const child = spawn(process.execPath, ['--max-semi-space-size=32', script, ...args], { cwd: ROOT });
  let complaint = '';
  child.stderr.on('data', chunk => (complaint += chunk));
  // Writing to a process that has ended fails. `lines` reports why it ended.
  child.stdin.on('error', () => undefined);
  /** @type {Promise<string | undefined>} */
  const failure = new Promise(resolve => {
    child.on('error', error => resolve(`the simulator did not start: ${error.message}`));
    child.on('close', code =>
      resolve(
        code === 0 || child.killed
          ? undefined
          : `the simulator ended with status ${code}: ${complaint.slice(-2000)}`,
      ),
    );
  });
  const printed = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  async function* read() {
    for await (const text of printed) yield JSON.parse(text);
    const reason = await failure;
    if (reason !== undefined) throw new Error(reason);
  }
  return { child, lines: read() };
}

/**
 * Runs one command of the simulator, and resolves with the objects that it printed.
 * @param {string} script
 * @param {readonly string[]} args
 */
export async function runSim(script, args) {
  const { child, lines } = start(script, args);
  child.stdin.end();
  const all = [];
  for await (const line of lines) all.push(line);
  return all;
}

/**
 * A process that plays seeds of any scenario, one at a time. Starting and warming it up costs more than most seeds.
 * @param {string} script
 */
export function startPlayer(script) {
  const { child, lines } = start(script, ['play']);
  return {
    /**
     * Resolves with the outcome, or with undefined if the player is stopped first.
     * @param {{ scenario: string, minutes: number, seed: number }} run
     */
    async play(run) {
      child.stdin.write(`${JSON.stringify(run)}\n`);
      return (await lines.next()).value;
    },
    stop: () => void child.kill(),
  };
}

/**
 * `seeds` of them, `from` on: whichever process is free plays the next, since one may take a
 * hundred times as long as another. Those in `played` are left out; `forS` seconds from now no more
 * are begun. `stop`: one violation is enough.
 */
export async function playSeeds(
  script,
  {
    scenario,
    minutes,
    from,
    seeds,
    played = new Set(),
    forS = Infinity,
    processes = availableParallelism(),
    stop = false,
    onSeed = () => undefined,
  },
) {
  const untilMs = performance.now() + 1000 * forS;
  const players = Array.from({ length: Math.min(processes, seeds) }, () => startPlayer(script));
  const stopAll = () => players.forEach(player => player.stop());
  const outcomes = [];
  let next = from;
  const nextSeed = () => {
    while (played.has(next)) next++;
    return next < from + seeds && performance.now() < untilMs ? next++ : undefined;
  };
  const keepPlaying = async player => {
    for (let seed = nextSeed(); seed !== undefined; seed = nextSeed()) {
      const outcome = await player.play({ scenario, minutes, seed });
      if (outcome === undefined) return;
      outcomes.push(outcome);
      onSeed(outcome);
      if (stop && outcome.invariant !== undefined) stopAll();
    }
  };
  await Promise.all(players.map(keepPlaying)).finally(stopAll);
  return outcomes;
}

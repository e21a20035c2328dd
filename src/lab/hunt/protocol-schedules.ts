/**
 * Random schedules for a hunt on a bare protocol. They know its requests, and nothing of any bug. A request that
 * is not possible when its time comes is refused, and the hunt leaves it out.
 */
import { SeededRandom } from '../../base/random.ts';
import type { Action, Experiment, Step } from '../../recording/experiment.ts';
import { ask } from '../experiments/ask.ts';
import type { Bug } from './bugs.ts';
import { ground, groundOf } from './ground.ts';

const { devices: names } = ground;
/** Longer than a message of `protocols/paxos.ts` takes. */
const paxosStepMs = 200;
/** A request and its answer in `protocols/raft-log.ts`. */
const raftTripMs = 480;

/** The devices in a random order. */
function shuffled(random: SeededRandom): readonly [number, number, number] {
  const first = random.below(3);
  const second = (first + 1 + random.below(2)) % 3;
  return [first, second, 3 - first - second];
}

/** Rising ballots, each with a majority of promises. Its accepts reach one or two acceptors, at once or a ballot later. */
function ballots(random: SeededRandom): readonly Step[] {
  const requests: (readonly [device: number, request: string])[] = [];
  let late: typeof requests = [];
  for (let round = 1; round <= 5; round++) {
    const proposer = random.below(3);
    const send = (from: number, type: string, to: number) =>
      [from, `send ${type} ${round}.${names[proposer] ?? ''} to ${names[to] ?? ''}`] as const;
    requests.push([proposer, `pick round ${round}`]);
    for (const acceptor of shuffled(random).slice(0, 2))
      requests.push(send(proposer, 'prepare', acceptor), send(acceptor, 'promise', proposer));
    const accepts = shuffled(random)
      .slice(0, 1 + random.below(2))
      .map(to => send(proposer, 'accept', to));
    const isLate = random.below(4) === 0;
    requests.push(...late, ...(isLate ? [] : accepts));
    late = isLate ? accepts : [];
  }
  return requests.map(([device, request], at) => ask(500 + paxosStepMs * at, device, request));
}

/** Two rivals take turns: one campaigns while the other is down, is cut off after some round trips, and crashes. */
function turns(random: SeededRandom): readonly Step[] {
  const [first, second, voter] = shuffled(random);
  const steps: Step[] = [];
  let atMs = 200;
  const then = (afterMs: number, action: Action): void => {
    steps.push({ atMs: (atMs += afterMs), ...action });
  };
  then(0, { type: 'kill', device: second });
  for (let turn = 0; turn < 6; turn++) {
    const device = turn % 2 === 0 ? first : second;
    const link = { type: 'link', from: device, to: voter, bothWays: false } as const;
    if (random.below(3) === 0)
      for (const type of ['kill', 'start'] as const) then(100, { type, device: voter });
    then(100, { ...link, state: 'whole' });
    then(0, { type: 'start', device });
    then(100, { type: 'ask', device, request: 'time out' });
    // A server that returns first campaigns in a term whose votes are taken.
    if (turn > 0 && random.below(4) > 0) then(600, { type: 'ask', device, request: 'time out' });
    then(raftTripMs / 2 + raftTripMs * Math.max(0, random.below(5) - 1), { ...link, state: 'cut' });
    atMs += raftTripMs;
    if (random.below(4) === 0) then(0, { type: 'ask', device, request: 'write x' });
    then(100, { type: 'kill', device });
  }
  return steps;
}

export function protocolScheduleOf(bug: Bug, seed: string): Experiment {
  const steps = (bug.protocol === 'paxos' ? ballots : turns)(new SeededRandom(seed));
  return { ...groundOf(bug), steps, forMs: (steps.at(-1)?.atMs ?? 0) + 1000 };
}

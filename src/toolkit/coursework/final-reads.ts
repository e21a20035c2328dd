/**
 * The end of a run, on a healthy network. It goes in rounds: each node is asked the operations that are
 * left, until one fails. So a follower that never answers costs one timeout a round, not one a key.
 */
import type { Client } from './client.ts';
import type { Network } from './network.ts';
import type { Request } from './protocol.ts';
import type { Call } from './workloads/workload.ts';

/** How many rounds in a row may serve nothing. With their pauses, they outlast an election. */
const idleRoundsMax = 3;
/** The same, once nodes that may refuse have served something: among many keys, some are refused by chance. */
const idleRoundsMaxWhenAlive = 10;
const pauseMs = 3000;

interface FinalReads {
  readonly clients: readonly Client[];
  readonly operations: readonly Request[];
  /** One node's answer to an operation is enough. */
  readonly mayRefuse: boolean;
  /** Calls `done` with the call that failed, if one did. */
  readonly perform: (client: Client, operation: Request, done: (failed?: Call) => void) => void;
}

/** Calls `finish` with the last failed attempt, if an operation had to be given up. */
export function runFinalReads(
  network: Network,
  { clients, operations, mayRefuse, perform }: FinalReads,
  finish: (stuck?: Call) => void,
): void {
  const shared = new Set(operations);
  const readers = clients.map(client => ({ client, left: mayRefuse ? shared : new Set(operations) }));
  const countLeft = (): number => readers.reduce((sum, { left }) => sum + left.size, 0);
  // Back to back, the requests could make a correct node exceed --message-limit.
  const gapMs = Math.min(100, 1000 / network.plan.rate);
  let idleRounds = 0;
  let stuck: Call | undefined;

  function ask(reader: (typeof readers)[number], queue: Request[], done: () => void): void {
    const operation = queue.shift();
    if (operation === undefined) done();
    else
      perform(reader.client, operation, failed => {
        if (failed === undefined) reader.left.delete(operation);
        else stuck = failed;
        if (failed !== undefined || queue.length === 0) done();
        else network.schedule(gapMs, () => ask(reader, queue, done));
      });
  }

  function startRound(): void {
    const leftBefore = countLeft();
    let busy = readers.length;
    for (const [at, reader] of readers.entries()) {
      // Nodes start at different keys, so that they do not contend.
      const queue = [...reader.left];
      queue.push(...queue.splice(0, Math.floor((queue.length * at) / readers.length)));
      ask(reader, queue, () => {
        if (--busy === 0) endRound(leftBefore);
      });
    }
  }

  function endRound(leftBefore: number): void {
    const isAlive = shared.size < operations.length;
    idleRounds = countLeft() < leftBefore ? 0 : idleRounds + 1;
    if (countLeft() === 0) finish();
    else if (idleRounds === (isAlive ? idleRoundsMaxWhenAlive : idleRoundsMax)) finish(stuck);
    else network.schedule(idleRounds === 0 ? gapMs : pauseMs, startRound);
  }

  startRound();
}

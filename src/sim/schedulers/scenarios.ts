/** Random transactions in random interleavings on each scheduler, judged by the history checker. */
import { SeededRandom } from '../../base/random.ts';
import { must, violationOf, type Outcome } from '../checker.ts';
import {
  checkTransactions,
  describeAnomaly,
  violations,
  type IsolationLevel,
} from '../../toolkit/consistency/transactions/check.ts';
import { fromSeeds, type Scenario } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import type { Scheduler } from '../../toolkit/consistency/schedulers/scheduler.ts';
import { Session, type Operation } from './session.ts';
import { SnapshotIsolation } from '../../toolkit/consistency/schedulers/snapshot-isolation.ts';
import { TwoPhaseLocking } from '../../toolkit/consistency/schedulers/two-phase-locking.ts';

const serializable = 'histories are serializable';
const stepMs = 100;

function scenario(
  name: string,
  plays: string,
  create: () => Scheduler,
  promised: IsolationLevel,
  needs: readonly string[],
): Scenario {
  const mustBreak = promised === 'strong-snapshot-isolation';
  return {
    name,
    plays,
    invariant: serializable,
    mustBreak,
    needs: fromSeeds(10, 'commits', ...needs),
    swarm: { seeds: 40, minutes: 1 },
    run: (seed, minutes, trace) => run(create(), promised, seed, minutes, trace),
  };
}

export const schedulerScenarios = [
  scenario(
    'two-phase-locking',
    'transactions under strict two-phase locking with deadlock detection',
    () => new TwoPhaseLocking(),
    'strict-serializable',
    ['waits', 'deadlock'],
  ),
  scenario(
    'ssi',
    'the same under serializable snapshot isolation',
    () => new SnapshotIsolation({ serializable: true }),
    'serializable',
    ['write-conflict', 'dangerous-structure'],
  ),
  scenario(
    'write-skew',
    'the same under plain snapshot isolation, which allows write skew and nothing worse',
    () => new SnapshotIsolation({ serializable: false }),
    'strong-snapshot-isolation',
    [],
  ),
];

function run(
  scheduler: Scheduler,
  promised: IsolationLevel,
  seed: string,
  minutes: number,
  trace?: (line: string) => void,
): Outcome {
  const random = new SeededRandom(`schedulers ${seed}`);
  const [session, hash] = [new Session(scheduler), new TraceHash()];
  const counts = {
    events: 0,
    commits: 0,
    waits: 0,
    deadlock: 0,
    'write-conflict': 0,
    'dangerous-structure': 0,
  };
  const keys = Array.from({ length: 2 + random.below(7) }, (_, n) => `k${n}`);
  const clients = 2 + random.below(5);
  const running: { readonly id: string; readonly left: Operation[]; isWaiting: boolean }[] = [];
  let [transactions, elements] = [0, 0];
  const pickOperation = (): Operation => {
    const key = keys[random.below(keys.length)] ?? '';
    return random.below(5) < 3 ? ['r', key] : ['append', key, ++elements];
  };
  const violation = violationOf(() => {
    do {
      while (running.length < clients && counts.events * stepMs < minutes * 60_000)
        running.push({
          id: `T${++transactions}`,
          left: Array.from({ length: 1 + random.below(4) }, pickOperation),
          isWaiting: false,
        });
      const at = random.below(running.length);
      const transaction = running[at];
      if (transaction === undefined) break;
      const [{ id, left }, operation] = [transaction, transaction.left[0]];
      const result = session.step(id, operation);
      counts.events++;
      hash.word(4 * at + result.type.length);
      trace?.(`${id} ${operation?.join(' ') ?? 'commit'}: ${JSON.stringify(result)}`);
      if (result.type === 'wait') {
        counts.waits++;
        transaction.isWaiting = true;
        must(
          running.some(({ isWaiting }) => !isWaiting),
          'no deadlock lasts',
          () => `${id} waits for ${result.holders.join()}`,
        );
        continue;
      }
      for (const one of running) one.isWaiting = false;
      if (result.type === 'abort') counts[result.reason]++;
      else if (operation === undefined) counts.commits++;
      if (result.type === 'abort' || left.shift() === undefined) running.splice(at, 1);
    } while (running.length > 0 || counts.events * stepMs < minutes * 60_000);
    // A last read reveals the order of all versions.
    for (const key of keys) session.step('last', ['r', key]);
    session.step('last');
    const verdict = checkTransactions(session.history);
    for (const level of [promised, 'serializable'] as const) {
      const found = violations(verdict, level);
      must(
        found.length === 0,
        level.includes('snapshot') ? 'histories are snapshot isolated' : serializable,
        () => found.map(describeAnomaly).join('\n'),
      );
    }
  });
  return { seed, violation, atMs: counts.events * stepMs, counts, hash: hash.toString() };
}

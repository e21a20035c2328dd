/** Voldemort's read repairs, Riak's rules for a read, and the staleness figures of Bailis et al. */
import type { ReplicaId } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { covers } from '../../../src/clocks/vector-clock.ts';
import type { Quorum } from '../../../src/toolkit/replication/quorum/config.ts';
import { readRepairs } from '../../../src/toolkit/replication/quorum/read-repair.ts';
import { estimateStaleness, type Staleness } from '../../../src/toolkit/replication/quorum/staleness.ts';
import { isEnough, verdictOf, type Tally } from '../../../src/toolkit/replication/quorum/tally.ts';
import type { JudgeCases } from '../cases.ts';
import { compare, type Difference } from '../stories.ts';

type VersionVector = Readonly<Record<string, number>>;
interface Copy {
  readonly replica: number;
  readonly version: VersionVector;
}
interface Repairs {
  readonly have: readonly Copy[];
  readonly repairs: readonly Copy[];
}
interface ReadCase extends Partial<Tally> {
  readonly n: number;
  readonly r: number;
  readonly enough?: boolean;
  readonly reply?: unknown;
}
interface Delay {
  readonly pareto?: { readonly weight?: number; readonly least: number; readonly shape: number };
  readonly exponential?: { readonly perMs: number };
}
interface Model extends Quorum, Record<'write' | 'acknowledge' | 'ask' | 'answer', Delay> {
  readonly moreOneWayMs?: number;
  readonly published: Staleness;
}

export const judgeQuorums: JudgeCases = (_file, text) => {
  const data = JSON.parse(text) as Repairs | Model | { readonly cases: readonly ReadCase[] };
  if ('have' in data) return [judgeRepairs(text, data)];
  if ('published' in data) return [judgeStaleness(data)];
  if ('cases' in data) return data.cases.map(one => judgeRead(text, one));
  throw new Error('a file without "have", "published" or "cases"');
};

const clockOf = (version: VersionVector) => new Map(Object.entries(version) as [ReplicaId, number][]);

function judgeRepairs(text: string, { have, repairs }: Repairs): Difference | undefined {
  const replies = new Map<number, VersionVector[]>();
  for (const { replica, version } of have) replies.set(replica, [...(replies.get(replica) ?? []), version]);
  const sent = [...readRepairs(replies, (a, b) => covers(clockOf(a), clockOf(b)))].flatMap(
    ([replica, versions]) => versions.map(version => ({ replica, version })),
  );
  const lineOf = ({ replica, version }: Copy): string => {
    const entries = Object.entries(version).filter(([, count]) => count > 0);
    return `${replica} gets ${entries
      .map(entry => entry.join(':'))
      .sort()
      .join(' ')}`;
  };
  return compare(text, repairs, repairs.map(lineOf).sort(), sent.map(lineOf).sort());
}

function judgeRead(text: string, read: ReadCase): Difference | undefined {
  const none = { fromHome: 0, answers: 0, answersFromHome: 0, deleted: 0, notFound: 0, failures: 0 };
  const tally = { ...none, failuresMax: Infinity, ...read, wanted: read.r };
  if (read.enough !== undefined) return compare(text, read, read.enough, isEnough(tally));
  const verdict = verdictOf(tally);
  const actual =
    'wanted' in verdict
      ? {
          missing: verdict.type === 'too-few-homes' ? 'fromHome' : 'r',
          wanted: verdict.wanted,
          had: verdict.had,
        }
      : { [verdict.type === 'met' ? 'value' : 'notFound']: true };
  return compare(text, read, typeof read.reply === 'string' ? { [read.reply]: true } : read.reply, actual);
}

/** Within 1.5 percentage points of the share, and 20 % of the 99.9th percentile. */
function judgeStaleness(model: Model): Difference | undefined {
  const { n, moreOneWayMs = 0, published } = model;
  const random = new SeededRandom('staleness');
  const draw = ({ pareto, exponential }: Delay): number => {
    if (pareto !== undefined && (exponential === undefined || random.fraction() < (pareto.weight ?? 1)))
      return pareto.least / (1 - random.fraction()) ** (1 / pareto.shape);
    return -Math.log(1 - random.fraction()) / (exponential?.perMs ?? Number.NaN);
  };
  const actual = estimateStaleness(model, () => {
    const [writer, reader] = [random.below(n), random.below(n)];
    return Array.from({ length: n }, (_, replica) => {
      const [toWriter, toReader] = [
        replica === writer ? 0 : moreOneWayMs,
        replica === reader ? 0 : moreOneWayMs,
      ];
      return {
        write: draw(model.write) + toWriter,
        acknowledge: draw(model.acknowledge) + toWriter,
        ask: draw(model.ask) + toReader,
        answer: draw(model.answer) + toReader,
      };
    });
  });
  const isClose =
    Math.abs(actual.consistentAtOnce - published.consistentAtOnce) <= 0.015 &&
    Math.abs(actual.ms999 - published.ms999) <= 0.2 * published.ms999;
  return isClose
    ? undefined
    : { line: 1, expected: JSON.stringify(published), actual: JSON.stringify(actual) };
}

import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../base/random.ts';
import { checkLevel, consistencyLevels, type ConsistencyLevel } from './axioms.ts';
import { checkTransactions, nameOf, violations } from './check.ts';
import type { Element, MicroOperation, RecordedTransaction } from './history.ts';

/** `a x 1` appends, `w x 1` writes, `r x 1,2` reads a list or a value, `r x` nothing. */
function transaction(text: string, at: number): RecordedTransaction {
  const ops = text.split('; ').map((op): MicroOperation => {
    const [type, key = '', value] = op.split(' ');
    if (type !== 'r') return [type === 'a' ? 'append' : 'w', key, Number(value)];
    return ['r', key, value?.split(',').map(Number) ?? null];
  });
  return { id: `T${at + 1}`, status: 'ok', ops };
}
const history = (...texts: string[]) => texts.map(transaction);
const found = (of: readonly RecordedTransaction[]) => [
  ...new Set(checkTransactions(of).anomalies.map(nameOf)),
];

describe('the dependency graph', () => {
  test.each([
    [[], 'a x 1', 'r x 1; a x 2', 'r x 1,2'],
    [['G0'], 'a x 1; a y 1', 'a x 2; a y 2', 'r x 1,2; r y 2,1'],
    [['G1c'], 'a x 1; r y 1', 'a y 1; r x 1'],
    [['G-single-item'], 'a x 1; a y 1', 'r x 1; r y'],
    [['G-nonadjacent-item'], 'a x 1', 'a y 1', 'r x 1; r y', 'r y 1; r x'],
    [['lost-update', 'G2-item'], 'r x; a x 1', 'r x; a x 2'],
    [['G1b', 'G-single-item'], 'a x 1; a x 2', 'r x 1'],
    [['internal'], 'a x 1; r x'],
    [['future-read'], 'r x 1; a x 1'],
    [['garbage-read'], 'r x 7'],
    [['duplicate-elements'], 'a x 1', 'r x 1,1'],
    [['incompatible-order'], 'a x 1', 'a x 2', 'r x 1', 'r x 2'],
  ])('finds %j', (expected, ...texts) => {
    expect(found(history(...texts.flat()))).toEqual(expected);
  });

  test('explains write skew by its shortest cycle, a sentence an edge', () => {
    const verdict = checkTransactions(
      history('r x; a y 1', 'r y; a z 1', 'r z; a x 1', 'r u; a v 1', 'r v; a u 1'),
    );
    expect(violations(verdict, 'snapshot-isolation')).toEqual([]);
    expect(violations(verdict, 'serializable').map(({ explanation }) => explanation)).toEqual([
      [
        'T4 read [] from u, without the 1 that T5 appended.',
        'T5 read [] from v, without the 1 that T4 appended.',
      ],
    ]);
  });

  test('a transaction in doubt counts only once it is seen, and one that failed must not be', () => {
    const timed = (status: RecordedTransaction['status'], ...reads: string[]) =>
      history('a x 1', ...reads).map((one, at) => ({
        ...one,
        invoked: at,
        returned: at,
        ...(at === 0 && { status }),
      }));
    expect(found(timed('ok', 'r x'))).toEqual(['G-single-item-realtime']);
    expect(found(timed('info', 'r x', 'r x 1'))).toEqual([]);
    expect(found(timed('info', 'r x 1', 'r x'))).toEqual(['G-single-item-realtime']);
    expect(found(timed('fail', 'a x 2', 'r x 1,2'))).toEqual(['G1a', 'dirty-update']);
  });

  test('refuses a history whose writes are not unique', () => {
    expect(() => checkTransactions(history('a x 1', 'a x 1'))).toThrow('T1 and T2 both write 1 to x');
  });
});

/** Up to six transactions that each read a snapshot of some age, and a last one that reads all. */
function randomHistory(seed: number): RecordedTransaction[] {
  const random = new SeededRandom(`history ${seed}`);
  const keys = ['x', 'y', 'z'];
  const states: Record<string, Element[]>[] = [{ x: [], y: [], z: [] }];
  let element = 0;
  const transactions = Array.from({ length: 2 + random.below(5) }, (_, at): RecordedTransaction => {
    const next = structuredClone(states[at]!);
    const view = structuredClone(states[Math.max(0, at - random.below(3))]!);
    if (random.below(6) === 0) view.x = [...next.x!];
    const ops = Array.from({ length: 1 + random.below(3) }, (): MicroOperation => {
      const key = keys[random.below(3)]!;
      if (random.below(2) === 0) return ['r', key, [...view[key]!]];
      element++;
      for (const state of [view, next]) state[key]!.push(element);
      return ['append', key, element];
    });
    states.push(next);
    return { id: `T${at}`, status: 'ok', ops, invoked: at - random.below(3), returned: at + random.below(2) };
  });
  const ops = keys.map((key): MicroOperation => ['r', key, states.at(-1)![key]!]);
  return [...transactions, { id: 'last', status: 'ok', ops, invoked: 9, returned: 9 }];
}

/** Tries every serial order. */
function hasSerialOrder(left: readonly RecordedTransaction[], isStrict: boolean, before = {}): boolean {
  if (left.length === 0) return true;
  return left.some(next => {
    if (isStrict && left.some(other => other.returned! < next.invoked!)) return false;
    const state: Record<string, Element[]> = { x: [], y: [], z: [], ...before };
    for (const [type, key, value] of next.ops)
      if (type !== 'r') state[key] = [...state[key]!, value];
      else if (String(value) !== String(state[key])) return false;
    return hasSerialOrder(
      left.filter(other => other !== next),
      isStrict,
      state,
    );
  });
}

test('for up to seven transactions the graph agrees with trying all orders', { tags: 'slow' }, () => {
  const outcomes = new Set<string>();
  for (let seed = 0; seed < 2000; seed++) {
    const drawn = randomHistory(seed);
    const verdict = checkTransactions(drawn);
    const holds = (['serializable', 'strict-serializable'] as const).map(
      level => violations(verdict, level).length === 0,
    );
    expect(holds, `seed ${seed}`).toEqual([hasSerialOrder(drawn, false), hasSerialOrder(drawn, true)]);
    outcomes.add(String(holds));
  }
  expect(outcomes.size).toBe(3);
});

describe('the axioms', () => {
  const inSessions = (...sessions: string[][]) =>
    sessions.flatMap((texts, process) =>
      texts.map((text, at) => ({ ...transaction(text, 2 * process + at), process })),
    );
  const weaker: readonly (readonly [ConsistencyLevel, ConsistencyLevel])[] = [
    ...consistencyLevels.slice(1, 7).map((level, at) => [consistencyLevels[at]!, level] as const),
    ...consistencyLevels.slice(7).map(level => ['causal', level] as const),
  ];

  test('a level implies those below it, and each step down admits more', { tags: 'slow' }, () => {
    const separated = new Set<string>();
    for (let seed = 0; seed < 1500; seed++) {
      const random = new SeededRandom(`axioms ${seed}`);
      const written: Record<string, (Element | null)[]> = { x: [null], y: [null] };
      const drawn = Array.from({ length: 3 + random.below(3) }, (_, at): RecordedTransaction => {
        const reads = ['x', 'y'].filter(() => random.below(2) === 0);
        const writes = ['x', 'y'].filter(() => random.below(3) === 0);
        const ops = reads.map((key): MicroOperation => [
          'r',
          key,
          written[key]![random.below(written[key]!.length)]!,
        ]);
        for (const key of writes) ops.push(['w', key, written[key]!.push(written[key]!.length) - 1]);
        return { id: `T${at}`, status: 'ok', ops, process: random.below(4), invoked: at, returned: at };
      });
      for (const [strong, weak] of weaker) {
        const [isStrong, isWeak] = [strong, weak].map(level => checkLevel(drawn, level).type === 'holds');
        expect(!isStrong || isWeak, `seed ${seed}: ${strong} without ${weak}`).toBe(true);
        if (isWeak && !isStrong) separated.add(weak);
      }
    }
    expect([...separated].sort()).toEqual(weaker.map(([, weak]) => weak).sort());
  });

  test('a violation is explained, and a search that gives up says so', () => {
    expect(checkLevel(inSessions(['w x 1', 'r x']), 'read-your-writes')).toEqual({
      type: 'violated',
      explanation: [
        'The initial state precedes T1.',
        'T2 must see the write of T1 to x and read nothing, so T1 precedes the initial state.',
      ],
    });
    const skew = inSessions(['r x; w y 1'], ['r y; w x 1']);
    expect(checkLevel(skew, 'snapshot-isolation').type).toBe('holds');
    expect(checkLevel(skew, 'serializable').type).toBe('violated');
    expect(checkLevel(skew, 'serializable', 2).type).toBe('unknown');
  });
});

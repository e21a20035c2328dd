import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { MicroOperation, RecordedTransaction } from '../../toolkit/consistency/transactions/history.ts';
import { separations, type Separation } from '../experiments/model-map.ts';
import { judgeModels } from './models.ts';

// The story's "Try it" variants show that no edge can be reversed.
test('every edge in the map of consistency models is an implication', { tags: 'rest' }, () => {
  const edges = Object.values<Separation>(separations).flatMap(separation => separation.edges);
  for (let seed = 0; seed < 400; seed++) {
    const random = new SeededRandom(`map ${seed}`);
    const versions = { x: 0, y: 0 };
    const history = Array.from({ length: 4 }, (_, at): RecordedTransaction => {
      const keys = () => (['x', 'y'] as const).filter(() => random.below(2) === 0);
      const reads = keys().map((key): MicroOperation => ['r', key, random.below(versions[key] + 1)]);
      const ops = [...reads, ...keys().map((key): MicroOperation => ['w', key, ++versions[key]])];
      return {
        id: `T${at}`,
        status: 'ok',
        ops,
        process: random.below(3),
        invoked: at,
        returned: at + random.below(2),
      };
    });
    const verdicts = judgeModels(history);
    const broken = edges.filter(
      ([stronger, weaker]) => verdicts[stronger] === 'holds' && verdicts[weaker] !== 'holds',
    );
    expect(broken, `seed ${seed}`).toEqual([]);
  }
});

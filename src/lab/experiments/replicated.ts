/** What the stories on `protocols/replication.ts` share. */
import type { Experiment, Settings, Step } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Expectation } from '../story.ts';

const defaults = { n: 3, r: 2, w: 2, regions: 1, repair: 'on', latency: 0, lag: 0 };

export function replicated(
  id: string,
  devices: readonly string[],
  settings: Settings,
  forMs: number,
  steps: readonly Step[],
): Experiment {
  const rules = { protocol: { name: 'replication', settings: { ...defaults, ...settings } } };
  return { version: 1, seed: id, devices, rules, text: '', places: [], forMs, steps, story: id };
}

/** The last request that is named `request` gets this answer. */
export const answers = (request: string, words: string): Expectation => ({
  words: `the last "${request}" is answered with "${words}"`,
  isSo: ({ bookings }) => bookings.findLast(({ place }) => place === request)?.words === words,
});

/** The texts in the rows of the final picture's block `at`, by their heads or labels. */
export function finalRows({ frames }: Recording, at = 0): ReadonlyMap<string, readonly string[]> {
  const block = frames?.at(-1)?.blocks[at];
  const textOf = (cell: unknown): string =>
    typeof cell === 'string' ? cell : (cell as { text: string }).text;
  if (block?.type === 'bars') return new Map(block.rows.map(({ label, text }) => [label, [text]]));
  return new Map(
    block?.type === 'table' ? block.rows.map(({ head, cells }) => [textOf(head), cells.map(textOf)]) : [],
  );
}

export const library = 'The library *peerloom/replication*.';
export const dynamo = 'DeCandia et al., *Dynamo: Amazon’s Highly Available Key-value Store*, 2007.';

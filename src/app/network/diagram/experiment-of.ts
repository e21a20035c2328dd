/**
 * What a tab saw of its last minute, as an experiment of the Lab: who was linked when, what was cut,
 * and who wrote when. Words stay in the space, and others stand in their place.
 *
 * A tab knows its own links only. Between the others the Lab has every link whole, and what comes of
 * it there is a play of its own. Pure.
 */
import type { Experiment, Step } from '../../../recording/experiment.ts';
import { devicesMax, nameMax, stepsMax } from '../../../recording/read-experiment.ts';
import type { Recording } from '../../../recording/recording.ts';

/** Until then the devices of an experiment meet, and one of them leads. */
const metMs = 4000;
/** After the last event one wants to see what comes of it. */
const afterMs = 4000;
const replacements = 'the tide turns at six and nobody is late for the boat that waits at the pier'.split(
  ' ',
);

/** Where a moment of the recording is in its experiment. */
export const momentOf = ({ beginsMs }: Pick<Recording, 'beginsMs'>, ms: number): number =>
  Math.round(Math.max(0, ms - beginsMs)) + metMs;

/** `names`: as others call them. */
export function experimentOf(recording: Recording, names: readonly string[]): Experiment {
  const { beginsMs, endsMs, links, knots, messages } = recording;
  const { voters = [] } = recording.experiment.rules;
  const loudest = names
    .map((_, device) => device)
    .slice(1)
    .toSorted((a, b) => countOf(messages, b) - countOf(messages, a))
    .slice(0, devicesMax - 1);
  // In the order in which the tab shows them.
  const cast = [0, ...loudest.toSorted((a, b) => a - b)];
  const at = (ms: number): number => momentOf(recording, ms);
  const cuts: Step[] = [];
  for (const { from, to, atMs, state } of links) {
    if (from !== 0 || !cast.includes(to)) continue;
    const isFirst = atMs <= beginsMs;
    if (isFirst && state === 'whole') continue;
    cuts.push({
      ...{ type: 'link', from: 0, to: cast.indexOf(to), bothWays: true },
      ...{ atMs: at(atMs), state: state === 'whole' ? 'whole' : 'cut' },
    });
  }
  const written = knots
    .filter(({ kind, about = 0 }) => (kind === 'writes' || kind === 'merges') && cast.includes(about))
    .map(({ about = 0, atMs }, n): Step => {
      const insert = ` ${replacements[n % replacements.length] ?? ''}`;
      // Behind everything, however long the page is by then.
      return { type: 'write', atMs: at(atMs), device: cast.indexOf(about), at: 2 ** 31, remove: 0, insert };
    });
  // Of very many words each second one, or each third, tells the same.
  const nth = Math.ceil(written.length / (stepsMax - cuts.length));
  const steps = [...cuts, ...written.filter((_, n) => n % nth === 0)];
  const chosen = voters.map(voter => cast.indexOf(voter)).filter(voter => voter !== -1);
  return {
    version: 1,
    seed: 'life',
    devices: cast.map(device => (names[device] ?? '').slice(0, nameMax)),
    rules: { voters: chosen.length > 0 ? chosen : cast.map((_, device) => device) },
    text: 'Here stood a page.',
    places: ['10:00', '11:00'],
    forMs: at(endsMs) + afterMs,
    steps: steps.toSorted((a, b) => a.atMs - b.atMs),
  };
}

const countOf = (messages: Recording['messages'], device: number): number =>
  messages.filter(({ from, to }) => from === device || to === device).length;

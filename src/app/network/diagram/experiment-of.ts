/**
 * Converts this tab's last minute into a Lab experiment: who was linked when, what was cut, and who wrote
 * when. The space's text is not exported; placeholder words replace it.
 *
 * A tab knows only its own links. The Lab assumes that all links between the others are up, so its run may
 * differ from what happened. Pure.
 */
import type { Experiment, Step } from '../../../recording/experiment.ts';
import { devicesMax, nameMax, stepsMax } from '../../../recording/read-experiment.ts';
import type { Recording } from '../../../recording/recording.ts';

/** Time for an experiment's devices to connect and elect a leader. */
const metMs = 4000;
/** Time after the last event, to show its consequences. */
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
      // At the end of the page, however long it is by then.
      return { type: 'write', atMs: at(atMs), device: cast.indexOf(about), at: 2 ** 31, remove: 0, insert };
    });
  // With very many writes, every second or third is enough.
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

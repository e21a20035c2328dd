/** The Lab's experiment “Gossip with suspicion: SWIM”, with its story. */
import type { Span } from '../../recording/picture.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { isEver } from './expectations.ts';
import { byDevice } from './views.ts';

const [ana, dov] = [0, 3];
const [cutMs, pauseMs, crashMs] = [5000, 12_000, 20_000];

/** What a device believes of Dov. */
function opinionOf({ recording }: Timeline, ms: number, device: DeviceIndex): Span {
  const last = recording.knots.findLast(
    knot =>
      knot.device === device &&
      knot.about === dov &&
      knot.atMs <= ms &&
      (knot.kind === 'suspects' || knot.kind === 'trusts'),
  );
  if (last?.kind !== 'suspects') return { text: 'alive', tone: 'safe' };
  return last.words.endsWith('dead')
    ? { text: 'dead', tone: 'broken' }
    : { text: 'suspect', tone: 'waiting' };
}
const deathsIn = ({ knots }: Recording): readonly number[] =>
  knots.flatMap(({ words, atMs }) => (words === 'declares Dov dead' ? atMs : []));

/** The app's own membership: a cut link, a pause and a crash. */
export const story: Story = {
  id: 'suspicion',
  title: 'Gossip with suspicion: SWIM',
  subtitle: 'Ask the others first',
  module: 'cheat-sheet',
  terms: ['Gossip with suspicion', 'SWIM', 'Indirect probe', 'Incarnation'],
  goal: 'Explain how indirect probes and suspicion keep a live member from being declared dead.',
  setup: [
    {
      atMs: 5100,
      text: 'Four devices watch each other’s heartbeats. The link between **Ana** and **Dov** fails. All other links work.',
    },
  ],
  question: 'Ana hears nothing from Dov. Is he declared dead?',
  answers: [
    { words: 'Yes, by Ana alone.', isRight: false, reply: 'She asks the others before she accuses anyone.' },
    {
      words: 'Yes, by all. Ana tells them.',
      isRight: false,
      reply: 'Then one bad link would throw a member out.',
    },
    { words: 'No.', isRight: true, reply: 'The others still hear him, and say so.' },
  ],
  explanation: [
    {
      atMs: 7410,
      text: 'Ana asks Bo and Cleo to probe Dov for her: an *indirect probe*, as in *SWIM*. They reach him, so she does not accuse him.',
      highlight: /^(probe|ack)/,
      sinceMs: 7200,
    },
    {
      atMs: 15_300,
      text: 'The link is mended. Now Dov’s phone is paused, and nobody reaches him. He is only *suspect*, and that spreads by gossip.',
      isKey: true,
    },
    {
      atMs: 17_000,
      text: 'Dov resumes and hears of the suspicion. He refutes it with a higher *incarnation* number, which only he may raise.',
    },
    {
      atMs: 26_000,
      text: 'At 20 s he really crashes. Nobody refutes the suspicion, the others confirm it, and he is declared dead.',
    },
  ],
  concept: {
    called:
      'This is **gossip with suspicion**: a member is suspect before it is dead, and has time to object.',
    paper: 'Das, Gupta and Motivala, *SWIM*, 2002. Dadgar, Phillips and Currey, *Lifeguard*, 2018.',
    usedIn: 'The list of who is online, and the choice of links.',
    source: 'src/membership/suspicion.ts',
  },
  tries: [
    {
      title: 'Pause Dov for longer',
      text: 'He resumes only at 19 s. Is a live member declared dead now?',
      atMs: 11_500,
      change: {
        drop: ({ type }) => type === 'thaw' || type === 'kill',
        add: [{ atMs: 19_000, type: 'thaw', device: dov }],
      },
      expect: {
        words: 'he is declared dead, and then heard again',
        isSo: recording =>
          deathsIn(recording).length > 0 &&
          isEver({ device: ana, kind: 'trusts', about: dov, fromMs: 19_000 })(recording),
      },
    },
  ],
  questions: [
    {
      asks: 'Why may only Dov raise his incarnation number?',
      answer: 'It proves that the news comes from him, and is newer than the suspicion.',
    },
  ],
  view: {
    kinds: ['members'],
    hidesRoles: true,
    badges: (timeline, ms, device) =>
      device === dov ? [] : [{ label: 'Dov is', ...opinionOf(timeline, ms, device) }],
    panel: (timeline, ms) => [
      byDevice(
        timeline,
        ms,
        { title: 'What each believes of Dov', columns: ['state', 'phi on its own link'] },
        ({ device, phi }) =>
          device === dov
            ? ['', '']
            : [
                opinionOf(timeline, ms, device),
                phi[dov] === undefined ? 'no link' : phi[dov] >= 99 ? '99+' : phi[dov].toFixed(1),
              ],
      ),
    ],
  },
  experiment: {
    version: 1,
    seed: 'suspicion',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
    rules: { voters: [ana] },
    text: '',
    places: [],
    forMs: 27_000,
    steps: [
      { atMs: cutMs, type: 'link', from: ana, to: dov, state: 'cut', bothWays: true },
      { atMs: 10_000, type: 'heal' },
      { atMs: pauseMs, type: 'freeze', device: dov },
      { atMs: 15_800, type: 'thaw', device: dov },
      { atMs: crashMs, type: 'kill', device: dov },
    ],
    story: 'suspicion',
  },
  mustHappen: [
    {
      words: 'a cut link makes nobody suspect Dov',
      isSo: recording => !isEver({ device: ana, kind: 'suspects', about: dov, untilMs: pauseMs })(recording),
    },
    {
      words: 'the pause does',
      isSo: isEver({ device: ana, kind: 'suspects', about: dov, fromMs: pauseMs, untilMs: 15_300 }),
    },
    {
      words: 'all three declare him dead, and only after the crash',
      isSo: recording =>
        deathsIn(recording).length === 3 &&
        deathsIn(recording).every(atMs => atMs > crashMs && atMs < 26_000),
    },
  ],
  hash: '9d0d09ce75927715',
};

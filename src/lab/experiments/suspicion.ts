/** The Lab's experiment “Gossip with suspicion: SWIM”, with its story. */
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { endsWith, isEver } from './expectations.ts';

const [ana, dov] = [0, 3];
const [cutMs, pauseMs, crashMs] = [5000, 12_000, 20_000];

const deathsIn = ({ knots }: Recording): readonly number[] =>
  knots.flatMap(({ words, atMs }) => (words === 'declares Dov dead' ? atMs : []));

/** A cut link, a pause and a crash. */
export const story: Story = {
  id: 'suspicion',
  title: 'Gossip with suspicion: SWIM',
  subtitle: 'Ask the others first',
  module: 'cheat-sheet',
  terms: ['Gossip with suspicion', 'SWIM', 'Indirect probe', 'Incarnation'],
  goal: 'Explain how indirect probes and suspicion keep a live member from being declared dead.',
  setup: [
    {
      atMs: 5300,
      highlight: /^ping$/,
      sinceMs: 5000,
      text: 'In *SWIM* each member pings one other every second, and expects an ack. The link between **Ana** and **Dov** fails. All other links work.',
    },
  ],
  question: 'Ana’s ping to Dov gets no ack. Is he declared dead?',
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
      atMs: 5750,
      text: 'Ana sends Bo and Cleo a ping-req: an *indirect probe*. They ping Dov and pass his ack on, so she does not suspect him.',
      highlight: /\(Dov\)/,
      sinceMs: 5500,
    },
    {
      atMs: 15_300,
      text: 'The link is mended. Now Dov’s phone is paused, and nobody reaches him. He is only *suspect*, in incarnation 0. That news spreads on the pings and acks.',
      isKey: true,
    },
    {
      atMs: 18_000,
      text: 'Dov resumes and hears of the suspicion. He refutes it with *incarnation* 1, which only he may raise. “Alive 1” overrides “suspect 0” in every list.',
    },
    {
      atMs: 29_000,
      text: 'At 20 s he really crashes. Nobody refutes the suspicion within five seconds, so he is declared dead.',
    },
  ],
  concept: {
    called:
      'This is **gossip with suspicion**: a member is suspect before it is dead, and has time to object.',
    paper: 'Das, Gupta and Motivala, *SWIM*, 2002.',
    differs:
      'Peerloom watches each link’s heartbeats with phi, and probes only when in doubt. As in Lifeguard, a suspicion ends sooner when others confirm it. A member that was declared dead can return.',
    usedIn: 'The list of who is online, and the choice of links.',
    source: 'src/membership/suspicion.ts',
  },
  tries: [
    {
      title: 'Pause Dov for longer',
      text: 'He resumes only at 22 s. Is a live member declared dead now?',
      atMs: 11_500,
      change: {
        drop: ({ type }) => type === 'thaw' || type === 'kill',
        add: [{ atMs: 22_000, type: 'thaw', device: dov }],
      },
      expect: endsWith(/^Dov is declared dead, but has not crashed/),
    },
  ],
  questions: [
    {
      asks: 'Why may only Dov raise his incarnation number?',
      answer: 'It proves that the news comes from him, and is newer than the suspicion.',
    },
  ],
  view: { kinds: ['members'] },
  experiment: {
    version: 1,
    seed: 'suspicion',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
    rules: { protocol: { name: 'swim', settings: {} } },
    text: '',
    places: [],
    forMs: 30_000,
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
      words: 'at 18 s every list has Dov alive in incarnation 1',
      isSo: ({ frames = [] }) =>
        JSON.stringify(frames.findLast(({ atMs }) => atMs <= 18_000)).split('alive 1').length === 5,
    },
    {
      words: 'a cut link makes nobody suspect Dov',
      isSo: recording => !isEver({ device: ana, kind: 'suspects', untilMs: pauseMs })(recording),
    },
    {
      words: 'the pause does',
      isSo: isEver({ device: ana, kind: 'suspects', fromMs: pauseMs, untilMs: 15_300 }),
    },
    {
      words: 'all three declare him dead, and only after the crash',
      isSo: recording =>
        deathsIn(recording).length === 3 &&
        deathsIn(recording).every(atMs => atMs > crashMs && atMs < 29_000),
    },
  ],
  hash: '9daea9f1c8b8e99d',
};

/** The Lab's experiment “Failure detection: phi accrual against a timeout”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';

const [bo, cleo] = [1, 2];
const crashMs = 40_000;

/** A fixed timeout against phi accrual, on one steady and one jittery link. */
export const story: Story = {
  id: 'slow-is-not-dead',
  title: 'Failure detection: phi accrual against a timeout',
  subtitle: 'A slow one is not dead',
  module: 'cheat-sheet',
  terms: ['Phi accrual', 'Heartbeat', 'Failure detector', 'Timeout'],
  goal: 'Explain why no fixed timeout suits every link, and what phi measures.',
  setup: [
    {
      atMs: 5000,
      text: '**Bo** and **Cleo** each send **Ana** a *heartbeat* every second. Bo’s link is steady. Cleo’s mobile link delays heartbeats by up to 2.6 s.',
      highlight: /heartbeat/,
      sinceMs: 3500,
    },
    {
      atMs: 6000,
      text: 'Ana’s *failure detector* is a *timeout*: whoever is silent for two seconds is suspected. She wants no false alarms, and to notice a crash within three seconds.',
    },
  ],
  question: 'Which fixed timeout gives her both?',
  answers: [
    { words: 'Two seconds.', isRight: false, reply: 'Cleo’s gaps are often longer than that.' },
    {
      words: 'Four seconds.',
      isRight: false,
      reply: 'No false alarms, but a crash of Bo’s takes more than three seconds to notice.',
    },
    {
      words: 'None.',
      isRight: true,
      reply: 'A timeout that is quick for Bo’s link is too short for Cleo’s.',
    },
  ],
  explanation: [
    {
      atMs: 39_000,
      text: 'The timeout keeps suspecting Cleo, who is alive. *Phi accrual* learns each link’s intervals, and asks how unlikely a silence is. By the paper, phi 8 is one in a hundred million; these bars allow 0.8 s on top.',
    },
    {
      atMs: 42_700,
      text: 'At 40 s Bo crashes. On his steady link even a short silence is unlikely, so phi crosses its threshold soon.',
      isKey: true,
    },
    {
      atMs: 45_000,
      text: 'A timeout of four seconds has no false alarms either. It is slower than phi for Bo, but would be quicker for Cleo. No detector is both quick and never wrong. Phi picks a timeout for each link.',
      change: { settings: { timeoutMs: 4000 } },
    },
  ],
  concept: {
    called:
      'This is the **phi accrual failure detector**: a timeout that adapts to each link. It pays by being slower where a link is erratic.',
    paper: 'Hayashibara, Défago, Yared and Katayama, *The φ Accrual Failure Detector*, 2004.',
    differs:
      'In the paper each application picks its own threshold. Peerloom uses 8, and asks other members before it suspects one. It adds 0.8 s to the mean interval, counts the deviation as at least 0.1 s, and approximates the normal tail, so its phi is not the paper’s probability. Phi too has false alarms in some runs.',
    usedIn: 'On every link, to show who is online.',
    source: 'src/membership/phi-accrual.ts',
  },
  tries: [
    {
      title: 'Use a timeout of three seconds',
      text: 'Is the middle way better than phi in either column?',
      atMs: 38_000,
      change: { settings: { timeoutMs: 3000 } },
      expect: endsWith(/^Phi: 0 false alarms, crash noticed after 2\.\d s\. Timeout of 3\.0 s: [1-9]/),
    },
    {
      title: 'Crash Cleo instead',
      text: 'Phi has learned to be patient with her link. Is it still quicker than a timeout of four seconds?',
      atMs: 39_000,
      change: {
        drop: ({ type }) => type === 'kill',
        add: [{ atMs: crashMs, type: 'kill', device: cleo }],
        settings: { timeoutMs: 4000 },
        forMs: 52_000,
      },
      expect: endsWith(
        /^Phi: 0 false alarms, crash noticed after 6\.\d s\. Timeout of 4\.0 s: 0 false alarms, crash noticed after 5/,
      ),
    },
  ],
  questions: [
    {
      asks: 'What does it cost to suspect too soon, and too late?',
      answer: 'Too soon: a needless election. Too late: everyone waits for a device that will not answer.',
    },
  ],
  view: { kinds: ['heartbeat'] },
  controls: [{ setting: 'timeoutMs', label: 'Timeout in ms', options: [1500, 2000, 2500, 3000, 3500, 4000] }],
  experiment: {
    version: 1,
    seed: 'slow 3',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { protocol: { name: 'detectors', settings: { timeoutMs: 2000, jitterMs: 2600 } } },
    text: '',
    places: [],
    forMs: 46_000,
    steps: [{ atMs: crashMs, type: 'kill', device: bo }],
    story: 'slow-is-not-dead',
  },
  mustHappen: [endsWith(/^Phi: 0 false alarms, crash noticed after 2\.\d s\. Timeout of 2\.0 s: [1-9]/)],
  hash: '3b6961954bc2aa04',
};

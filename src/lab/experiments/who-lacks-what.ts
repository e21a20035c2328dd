/** The Lab's experiment “Anti-entropy: version vectors and Merkle trees”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Story } from '../story.ts';
import { endsReading } from './expectations.ts';
import { byDevice, merkleTrees } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const text = 'Gulls ';
const seen = { type: 'write', device: bo, at: text.length, remove: 0, insert: '|' } as const;
const gulls = 20;
const write = (atMs: number, insert: string): Step =>
  // Before everything else, so that no stroke moves it.
  ({ atMs, type: 'write', device: ana, at: 0, remove: 0, insert });
const wakeMs = 11_000;

/** Version vectors find most of what is missing; a Merkle tree finds what they cannot see. */
export const story: Story = {
  id: 'who-lacks-what',
  title: 'Anti-entropy: version vectors and Merkle trees',
  subtitle: 'Who lacks what',
  module: 'anti-entropy',
  terms: ['Anti-entropy', 'Merkle tree', 'Version vector'],
  goal: 'Explain how two replicas find their difference without sending all their data.',
  setup: [
    {
      atMs: 5900,
      text: '**Bo** logs twenty gulls on a shared page, and **Ana** a seal and a heron. Each device counts the edits that it has from each author: its *version vector*.',
    },
    {
      atMs: 9600,
      text: 'Bo and Cleo go offline. Ana’s laptop dies, and she restores this morning’s backup. Then she logs a whale and an owl, as her second and third edit once more.',
    },
  ],
  question: 'All three count three edits by Ana. What happens when they meet?',
  answers: [
    {
      words: 'Nothing. The counts agree.',
      isRight: false,
      reply: 'They do. But Ana’s third edit is a heron on two devices and an owl on the third.',
    },
    {
      words: 'The seal and the heron are lost.',
      isRight: false,
      reply: 'Bo and Cleo still have both, and no replica outranks another.',
    },
    {
      words: 'They notice, and all get all four.',
      isRight: true,
      reply: 'Besides its vector, each device sends a hash of everything that it has.',
    },
  ],
  explanation: [
    {
      atMs: 11_500,
      text: 'The vectors show that Ana lacks Bo’s twenty edits. She asks for them by number, and gets them.',
      highlight: /^(request|batches)/,
      sinceMs: 11_000,
    },
    {
      atMs: 12_130,
      text: 'Now the vectors are equal, and the pages are not. But the roots of the *Merkle trees* differ, so the devices compare the sixteen branches below.',
      highlight: /^merkle/,
      sinceMs: 12_000,
      isKey: true,
    },
    {
      atMs: 12_255,
      text: 'They descend only into the branches that differ, find the four edits, and send just those.',
      highlight: /^(want|batches)/,
    },
    {
      atMs: 13_500,
      text: 'The roots are equal again, and so are the pages. The line below says what it cost.',
    },
  ],
  concept: {
    called:
      'This is **anti-entropy**: replicas compare summaries and repair the difference. A Merkle tree makes the cost follow the difference, not the data.',
    paper: 'DeCandia et al., *Dynamo: Amazon’s Highly Available Key-value Store*, 2007, section 4.7.',
    usedIn: 'Every heartbeat carries the Merkle root.',
    source: 'src/sync/merkle-walk.ts',
  },
  tries: [
    {
      title: 'Leave out the backup',
      text: 'Ana keeps her laptop, so no log forks. The vectors find everything, and no tree is walked.',
      atMs: 9000,
      change: { drop: ({ type }) => type === 'restore' },
      expect: {
        words: 'all have everything without a Merkle walk',
        isSo: recording =>
          !recording.messages.some(({ words }) => words.startsWith('merkle')) &&
          endsReading(recording, 'text').every(page => page.includes('Owl')),
      },
    },
  ],
  questions: [
    {
      asks: 'Why not send one hash of everything, and all data if it differs?',
      answer:
        'It shows that something differs, but not where. The tree narrows it down in a logarithmic number of steps.',
    },
  ],
  view: {
    kinds: ['text'],
    hidesRoles: true,
    isPictureCentral: true,
    badges: (timeline, ms, device) => {
      const known = timeline.knowledge(device, ms);
      return [
        { label: 'Vector', text: `[${known?.clock.slice(0, 3).join(' ') ?? ''}]` },
        { text: known?.text.replace(/Gulls.*/, '') ?? '', tone: 'lit' as const },
      ].filter(badge => badge.text !== '');
    },
    panel: (timeline, ms) => [
      ...(timeline.knowledge(ana, ms)?.merkle === undefined ? [] : [merkleTrees(timeline, ms, [ana, bo])]),
      byDevice(
        timeline,
        ms,
        { title: 'Version vectors', columns: timeline.devices.map(name => `by ${name}`) },
        ({ clock }) => clock.slice(0, 3).map(String),
      ),
    ],
  },
  experiment: {
    version: 1,
    seed: 'birds',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { voters: [bo] },
    text,
    places: [],
    forMs: 18_000,
    steps: [
      ...Array.from({ length: gulls }, (_, n) => ({ ...seen, atMs: 4000 + 50 * n })),
      write(5200, 'Seal. '),
      write(5500, 'Heron. '),
      { atMs: 6000, type: 'kill', device: bo },
      { atMs: 6000, type: 'kill', device: cleo },
      { atMs: 6500, type: 'restore', device: ana },
      write(9000, 'Whale! '),
      write(9300, 'Owl? '),
      { atMs: wakeMs, type: 'start', device: bo },
      { atMs: wakeMs, type: 'start', device: cleo },
    ],
    story: 'who-lacks-what',
  },
  mustHappen: [
    {
      words: 'at 11.6 seconds all have the same numbers, and not the same page',
      isSo: ({ knowledge }) => {
        const known = [ana, bo, cleo].map(device =>
          knowledge.findLast(one => one.device === device && one.atMs <= 11_600),
        );
        return known.every(one => one?.clock.join() === '3,20,0') && known[0]?.text !== known[1]?.text;
      },
    },
    {
      words: 'in the end all have all four, and each gull',
      isSo: recording =>
        endsReading(recording, 'text').every(
          page =>
            ['Seal', 'Heron', 'Whale', 'Owl'].every(word => page.includes(word)) &&
            page.split('|').length === gulls + 1,
        ),
    },
    {
      words: 'the gulls are asked for by numbers, the rest by a walk down the tree',
      isSo: ({ messages }) => {
        const sent = messages.filter(({ sentMs }) => sentMs > wakeMs).map(({ words }) => words);
        const [request, walk, want] = [/^request/, /^merkle: \d+ hashes/, /^want/].map(word =>
          sent.findIndex(words => word.test(words)),
        );
        return request !== -1 && walk !== -1 && (want ?? -1) > (walk ?? 0);
      },
    },
    {
      words: 'the verdict says what it took',
      isSo: ({ verdicts }) => (verdicts.at(-1)?.words ?? '').includes('bytes'),
    },
  ],
  hash: '2a138f2bc5a23fca',
};

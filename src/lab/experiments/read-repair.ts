/** The Lab's experiment “Read repair”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { answers, dynamo, library, replicated } from './replicated.ts';

const [ana, cleo, dov] = [0, 2, 3];
/** Ana writes without having read Dov's value. */
const concurrent: Change = { add: [ask(2600, ana, 'write rum')] };

/** A replica misses a write, and the next read brings it up to date. */
export const story: Story = {
  id: 'read-repair',
  title: 'Read repair',
  subtitle: 'The reader tidies up',
  module: 'anti-entropy',
  terms: ['Read repair', 'Dotted version vector', 'Siblings'],
  goal: 'Explain how a read finds and repairs a stale replica, and how versions are compared.',
  setup: [
    {
      atMs: 1200,
      text: '**Ana**, **Bo** and **Cleo** store the key. **Dov** writes “tea” to all three.',
      highlight: /^put/,
    },
    {
      atMs: 5200,
      text: 'Cleo is down while Dov replaces it with “milk”. Two replicas are enough for the write. Cleo restarts with the old value, and does not know that.',
      highlight: /^put/,
    },
  ],
  question: 'Dov now reads, and the replicas disagree. What happens?',
  answers: [
    {
      words: 'The majority wins.',
      isRight: false,
      reply: 'Nobody votes. One newer version beats any number of older ones.',
    },
    {
      words: 'He takes the newest, and sends it to Cleo.',
      isRight: true,
      reply: 'He has just seen who lacks it.',
    },
    { words: 'The read fails.', isRight: false, reply: 'The versions say which value replaced which.' },
  ],
  explanation: [
    {
      atMs: 6125,
      text: 'Each value has a *dotted version vector*: a dot that names the write, and the context that its writer had seen. The context of “milk” contains the dot of “tea”, so Dov sends Cleo “milk”.',
      highlight: /^(got|repair)/,
      isKey: true,
    },
    {
      atMs: 6400,
      text: 'That is *read repair*. It costs one message, and the reader does not wait for it.',
      highlight: /^repair/,
      sinceMs: 6000,
    },
    {
      atMs: 6400,
      text: 'Suppose Ana had also written “rum”, without reading first. Neither context contains the other’s dot, so both values stay as *siblings*, until a client merges them.',
      highlight: /^repair/,
      sinceMs: 6000,
      change: concurrent,
    },
  ],
  concept: {
    called:
      'This is **read repair**. It heals only keys that somebody reads; the others need hints or Merkle trees.',
    paper: `${dynamo} Preguiça et al., *Dotted Version Vectors*, 2010.`,
    differs:
      'Dynamo gives each version a plain vector clock. The library uses dotted version vectors, which keep concurrent writes through one coordinator apart.',
    usedIn: library,
    source: 'src/toolkit/replication/quorum/read-repair.ts',
  },
  tries: [
    {
      title: 'Turn read repair off',
      text: 'The read is still right. What about Cleo?',
      atMs: 5800,
      change: { settings: { repair: 'off' } },
      expect: endsWith(/Stale reads: 0 of 1\. Replicas up to date: 2 of 3/),
    },
    {
      title: 'Read at Cleo, with R = 1',
      text: 'She answers from her own disk at once. Do the later replies still repair her?',
      atMs: 5800,
      change: { settings: { r: 1 }, drop: ({ atMs }) => atMs === 6000, add: [ask(6000, cleo, 'read')] },
      expect: endsWith(/Stale reads: 1 of 1\. Replicas up to date: 3 of 3/),
    },
    {
      title: 'Write concurrently',
      text: 'Ana writes “rum” without reading first. What does Dov’s read return?',
      atMs: 2400,
      change: concurrent,
      expect: answers('read', 'milk, rum'),
    },
  ],
  questions: [
    {
      asks: 'Why must a delete leave a tombstone?',
      answer:
        'Otherwise a replica that missed the delete would have the newest version, and read repair would spread it.',
    },
  ],
  controls: [{ setting: 'repair', label: 'Read repair', options: ['on', 'off'] }],
  experiment: replicated(
    'read-repair',
    ['Ana', 'Bo', 'Cleo', 'Dov'],
    { mode: 'strict', picture: 'versions' },
    7500,
    [
      ask(1000, dov, 'write tea'),
      { atMs: 2000, type: 'kill', device: cleo },
      ask(2300, dov, 'write milk'),
      { atMs: 5000, type: 'start', device: cleo },
      ask(6000, dov, 'read'),
    ],
  ),
  mustHappen: [answers('read', 'milk'), endsWith(/Replicas up to date: 3 of 3/)],
  hash: 'd074d98fcee64e09',
};

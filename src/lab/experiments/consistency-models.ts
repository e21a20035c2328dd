/** The Lab's experiment “Consistency models: a map”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Change, Expectation, Story } from '../story.ts';
import { ask } from './ask.ts';
import { separations, type Separation } from './model-map.ts';

const devices = ['Store', 'Ana', 'Bo', 'Cleo'];

function stepsOf({ history }: Separation): Step[] {
  let atMs = 200;
  return history.map(line => {
    const [, together, name = '', request = ''] = /^(&?)(\w+) (.*)$/.exec(line) ?? [];
    atMs += together === '' ? 800 : 80;
    return ask(atMs, devices.indexOf(name), request);
  });
}
const showing = (separation: Separation): Change => ({ drop: () => true, add: stepsOf(separation) });

function claimOf({ edges, violates }: Separation): string {
  const separated = edges.map(([stronger, weaker]) => `${stronger} from ${weaker}`).join(', ');
  return [violates && `It violates ${violates}.`, separated && `It separates ${separated}.`]
    .filter(Boolean)
    .join(' ');
}

const separates = (separation: Separation): Expectation => ({
  words: claimOf(separation),
  isSo: ({ frames = [] }) => {
    const [map] = frames.at(-1)?.blocks ?? [];
    const toneOf = (model: string) =>
      map?.type === 'graph' ? map.nodes.find(({ text }) => text === model)?.tone : undefined;
    const { edges, violates } = separation;
    return (
      (violates === undefined || toneOf(violates) === 'broken') &&
      edges.every(([stronger, weaker]) => toneOf(stronger) === 'broken' && toneOf(weaker) === 'safe')
    );
  },
});

/** The models as a partial order. Every verdict on the map is the checker's. */
export const story: Story = {
  id: 'consistency-models',
  title: 'Consistency models: a map',
  subtitle: 'From strict serializable to eventual',
  module: 'consistency',
  terms: [
    'Strict serializable',
    'Sequential consistency',
    'Causal consistency',
    'Session guarantees',
    'Read committed',
  ],
  goal: 'Place a history on the map of models, and name a history that separates two of them.',
  setup: [
    {
      atMs: 1600,
      text: 'A model is the set of histories that it allows. *Strict serializable* allows the fewest. **Ana** writes version 1 of x, and her write returns.',
      highlight: /^w/,
      sinceMs: 1000,
    },
    {
      atMs: 1900,
      text: 'Afterwards **Bo** reads x. The store will give him version 0, from before her write.',
      highlight: /^r/,
    },
  ],
  question: 'Is that history serializable?',
  answers: [
    {
      words: 'Yes.',
      isRight: true,
      reply: 'Put Bo first. Serializable does not ask that the order follows real time.',
    },
    {
      words: 'No, the read is stale.',
      isRight: false,
      reply: 'That violates only the models that respect real time.',
    },
  ],
  explanation: [
    {
      atMs: 2600,
      text: 'Only strict serializable and linearizable forbid a stale read. Plain serializable accepts any one order. *Sequential consistency* asks for one order that keeps each session’s own.',
    },
    {
      atMs: 2600,
      text: 'Here each sees their own write first. No single order explains both, but *causal consistency* allows it: neither write depends on the other.',
      change: showing(separations.fork),
      isKey: true,
    },
    {
      atMs: 5000,
      text: 'Cleo sees Bo’s answer, and then not Ana’s question. That is not causal. Each of the *session guarantees* allows it alone: read your writes, monotonic reads, monotonic writes, writes follow reads. The four together do not: they make up causal consistency.',
      change: showing(separations.effect),
    },
    {
      atMs: 2600,
      text: 'The order is partial. Write skew is not serializable, yet linearizable once split into single reads and writes. The stale read was the opposite. Under “Try it”, every arrow has a history that separates its ends, down to *read committed*.',
      change: showing(separations.skew),
    },
  ],
  concept: {
    called:
      '**Consistency models** form a partial order. Eventual consistency stands apart. It is a liveness property: reads agree once writes have stopped. A store that keeps a weak model may still answer an old state for ever.',
    paper: 'Biswas and Enea, *On the Complexity of Checking Transactional Consistency*, 2019.',
    differs:
      'The paper’s levels keep the order of each session, and so does Peerloom’s checker. The map calls them “session serializable” and “session SI”, and adds plain serializability, which ignores that order. The paper’s read committed also forbids seeing one write of a transaction and then missing another, so the map calls it monotonic atomic view. Ordinary read committed forbids only dirty reads and writes.',
    usedIn:
      'Documents are causal. space.store is strict serializable, and its session tokens give the four guarantees.',
    source: 'src/toolkit/consistency/transactions/axioms.ts',
  },
  tries: Object.values<Separation>(separations).map(separation => ({
    title: separation.title,
    text: `${separation.text} ${claimOf(separation)}`,
    atMs: 900,
    change: showing(separation),
    expect: separates(separation),
  })),
  questions: [
    {
      asks: 'Which models on the map can a device keep while it is offline and still writes?',
      answer:
        'Transactional causal and all below it, some only with a sticky session: the client stays with one replica. The others need one order, which needs coordination.',
    },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'consistency-models',
    devices,
    rules: { protocol: { name: 'models', settings: {} } },
    text: '',
    places: [],
    forMs: 6000,
    steps: stepsOf(separations.stale),
    story: 'consistency-models',
  },
  mustHappen: [separates(separations.stale)],
  hash: 'e46da9f484cfc602',
};

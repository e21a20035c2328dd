/** The Lab's experiment “Sagas: compensation”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const trip = 0;
const choreographed = { settings: { form: 'choreographed' } };
const undone = endsWith(/^All is undone\. Nothing is held/);

/** A saga that compensates, with an orchestrator and without one. */
export const story: Story = {
  id: 'saga',
  title: 'Sagas: compensation',
  subtitle: 'Half booked',
  module: 'transactions',
  terms: ['Saga', 'Compensation', 'Orchestration', 'Choreography'],
  goal: 'Explain how a saga gets all or nothing without locks, and what others can see meanwhile.',
  setup: [
    {
      atMs: 2400,
      text: 'A trip needs a boat, a cabin and a payment, from three services with no common log. A *saga* commits one step after the other. Boat and cabin are booked.',
      highlight: /^book/,
      sinceMs: 1000,
    },
  ],
  question: 'The payment will be refused. What happens to the boat?',
  answers: [
    {
      words: 'It is rolled back.',
      isRight: false,
      reply: 'It has committed, and others have seen it. There is nothing to roll back.',
    },
    {
      words: 'A new transaction gives it back.',
      isRight: true,
      reply: 'That transaction is its compensation.',
    },
    {
      words: 'It stays booked.',
      isRight: false,
      reply: 'Only if its compensation fails, and then the saga says so.',
    },
  ],
  explanation: [
    {
      atMs: 5700,
      text: 'The orchestrator runs a *compensation* for each step, the last first. Its progress is in its store, so it survives a crash. That is *orchestration*. Meanwhile the boat looked taken: a saga has no isolation.',
      highlight: /^undo/,
      isKey: true,
    },
    {
      atMs: 4500,
      text: 'In *choreography* nobody directs. Each service commits its step together with an event for its neighbour. The failure travels back the same way, and each compensates itself.',
      change: choreographed,
      highlight: /(booked|failed|wanted)$/,
      sinceMs: 1000,
    },
  ],
  concept: {
    called:
      'A **saga** is a sequence of local transactions, each with a compensation. In the end all are done, all are undone, or a person is told.',
    paper: 'Garcia-Molina and Salem, *Sagas*, 1987.',
    differs:
      'The paper’s sagas run in one database, and compensate only the steps that have committed. Peerloom’s span services, and also compensate the step that failed, since it may yet arrive.',
    usedIn: 'store.saga, for programs that change several spaces.',
    source: 'src/replica/store/saga-state.ts',
  },
  tries: [
    {
      title: 'The payment is accepted',
      text: 'Nothing is compensated.',
      atMs: 900,
      change: { settings: { last: 'accepts' } },
      expect: endsWith(/^All is done/),
    },
    {
      title: 'The orchestrator crashes',
      text: 'It dies before the cabin’s answer, and asks again when it is back. Is the cabin booked twice?',
      atMs: 1500,
      change: {
        add: [
          { atMs: 2200, type: 'kill', device: trip },
          { atMs: 3000, type: 'start', device: trip },
        ],
        forMs: 11_000,
      },
      expect: undone,
    },
    {
      title: 'The boat cannot be given back',
      text: 'Its device is gone when the compensation comes.',
      atMs: 2500,
      change: { add: [{ atMs: 3000, type: 'kill', device: 1 }], forMs: 10_000 },
      expect: endsWith(/^The trip has failed.*Held: Boat\./),
    },
    {
      title: 'Choreography',
      text: 'The same outcome without an orchestrator.',
      atMs: 900,
      change: choreographed,
      expect: undone,
    },
  ],
  questions: [
    {
      asks: 'Where does a step belong that cannot be undone, such as sending a mail?',
      answer: 'Behind the last step that can be refused, the pivot. From there on, steps are only retried.',
    },
    {
      asks: 'A saga has no isolation. How can others tell that the boat may yet be given back?',
      answer:
        'By a *semantic lock*: the step marks its record as pending, and the saga’s end or its compensation clears the mark. Others wait, or treat the record as provisional.',
    },
    {
      asks: 'Why is the refused payment compensated too?',
      answer: 'An earlier attempt of it may still be on its way. The compensation bars it.',
    },
  ],
  controls: [
    { setting: 'form', label: 'Form', options: ['orchestrated', 'choreographed'] },
    { setting: 'last', label: 'The bank', options: ['refuses', 'accepts'] },
  ],
  experiment: {
    version: 1,
    seed: 'saga',
    devices: ['Trip', 'Boat', 'Cabin', 'Payment'],
    rules: { protocol: { name: 'trip', settings: { form: 'orchestrated', last: 'refuses' } } },
    text: '',
    places: [],
    forMs: 7000,
    steps: [ask(1000, trip, 'book a trip')],
    story: 'saga',
  },
  mustHappen: [undone],
  hash: 'cec745366fe4ac1b',
};

/** The Lab's experiment “Transactional outbox: no lost message”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [shops, mailer] = [[0, 1], 2];
const both = (atMs: number, type: 'kill' | 'start'): Step[] => shops.map(device => ({ atMs, type, device }));
const lateCrash = { drop: ({ type }: Step) => type === 'kill', add: both(2000, 'kill') };

/** The same crash in a dual write and with an outbox. */
export const story: Story = {
  id: 'outbox',
  title: 'Transactional outbox: no lost message',
  subtitle: 'Ordered, and never told',
  module: 'transactions',
  terms: ['Transactional outbox', 'Dual write'],
  goal: 'Show where a dual write loses a message, and why an outbox needs an idempotent receiver.',
  setup: [
    {
      atMs: 1200,
      text: 'Two shops each commit an order, and owe a mail for it. **Ana** sends hers after the commit: a *dual write*. **Bo** commits the mail with the order, into a *transactional outbox*.',
    },
    { atMs: 2000, text: 'Both crash after the commit, before anything is sent.' },
  ],
  question: 'They restart. Whose mail goes out?',
  answers: [
    { words: 'Both.', isRight: false, reply: 'Nothing on Ana’s disk says that a mail is owed.' },
    { words: 'Only Bo’s.', isRight: true, reply: 'His message is on disk, because his order is.' },
    { words: 'Neither.', isRight: false, reply: 'Bo’s relay finds the message in his store.' },
  ],
  explanation: [
    {
      atMs: 6500,
      text: 'Bo’s relay sends the message, and deletes it after the answer. Ana has an order without a mail. Sending first would not help her: a crash then leaves a mail without an order.',
      highlight: /^(mail|sent)/,
      isKey: true,
    },
    {
      atMs: 6500,
      text: 'If Bo crashes just before the answer, he sends the message again. The mailer stored its id in the transaction of its effect, and ignores the duplicate.',
      change: lateCrash,
      highlight: /^(mail|seen)/,
      sinceMs: 3000,
    },
  ],
  concept: {
    called:
      'A **transactional outbox** makes a change and its message one commit. Delivery is at least once; a receiver that remembers ids makes the effect happen once.',
    paper: 'Kleppmann, Beresford and Svingen, *Online Event Processing*, 2019.',
    differs:
      'The paper derives all changes from one event log. An outbox gets the same effect from a store’s own transaction, and a relay.',
    usedIn: 'tx.publish, store.relay and tx.once, for example to feed a webhook.',
    source: 'src/replica/store/outbox.ts',
  },
  tries: [
    {
      title: 'Crash before the answer',
      text: 'The message is delivered twice. How many mails go out?',
      atMs: 900,
      change: lateCrash,
      expect: endsWith(/outbox: 0; it has sent 1, and 1 came twice/),
    },
    {
      title: 'The mailer is down',
      text: 'Nobody crashes at the shops, but the first attempt finds no mailer.',
      atMs: 400,
      change: {
        drop: ({ type }) => type !== 'ask',
        add: [
          { atMs: 500, type: 'kill', device: mailer },
          { atMs: 2500, type: 'start', device: mailer },
        ],
      },
      expect: endsWith(/dual write: 1\. By the outbox: 0; it has sent 1/),
    },
  ],
  questions: [
    {
      asks: 'Why must the receiver store the id in the same transaction as the effect?',
      answer:
        'Otherwise it has a dual write of its own: a crash between the two repeats the effect, or loses it.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'outbox',
    devices: ['Ana', 'Bo', 'Mailer'],
    rules: { protocol: { name: 'outbox', settings: {} } },
    text: '',
    places: [],
    forMs: 7500,
    steps: [
      ...shops.map(device => ask(1000, device, 'order')),
      ...both(1300, 'kill'),
      ...both(2800, 'start'),
    ],
    story: 'outbox',
  },
  mustHappen: [endsWith(/dual write: 1\. By the outbox: 0; it has sent 1, and 0 came twice/)],
  hash: 'd8273c1693900a64',
};

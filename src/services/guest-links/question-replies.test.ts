import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { questionTagOf } from '../../base/sheet-reply.ts';
import { parseAnswer } from './answer.ts';

const word = fc.constantFrom('cake', '=1+1', '12', 'Käse', '🧀', '寿司', 'שלום', '"a"', '<b>');
const text = fc.array(word, { minLength: 1, maxLength: 8 }).map(words => words.join(' '));
const requests = [1, 2, 3].map(since => ({ item: 'ab'.repeat(8), place: 0, since }));
const parsed = (fields: object) =>
  parseAnswer(JSON.stringify({ revision: 9, name: 'Pia', requests, replies: {}, ...fields }));

test('[GUEST20] [GUEST29] a reply keeps its text and its question, also when it is emptied', async () => {
  const reply = fc.record({
    text: fc.oneof(text, fc.constant('')),
    isShared: fc.boolean(),
    question: text.map(questionTagOf),
  });
  await fc.assert(
    fc.property(reply, reply, (first, third) => {
      const questionReplies = { 1: first, 3: third };
      expect(parsed({ questionReplies })?.questionReplies).toEqual(questionReplies);
    }),
  );
});

test('[GUEST4] a reply is one line, belongs to a request, and is private unless it says otherwise', () => {
  const questionReplies = { 1: { text: 'a\nb', isShared: 'yes' }, 7: { text: 'stray', isShared: true } };
  expect(parsed({ questionReplies })?.questionReplies).toEqual({ 1: { text: 'a b', isShared: false } });
  expect(parsed({ questionReplies: { 1: { text: 7 } } })).toBeUndefined();
});

test.each([
  ['1.3', { '0032204bc3a47365': 'n', '0120f09fa7800a0a': 'n' }, { 2: { text: 'Käse 🧀', isShared: false } }],
  [
    '1.4',
    { '0031204272656164': 'n', '010a2b310a322041': 'n', '0220736563726574': 'n' },
    { 1: { text: 'Bread', isShared: true }, 2: { text: 'A secret', isShared: false } },
  ],
  [
    '1.5',
    { '003120466967730a': 'n', '012a312078310a3d': 'n', '02332079320a0a0a': 'n' },
    { 1: { text: 'Figs', isShared: true, question: 'x1' }, 3: { text: '', isShared: false, question: 'y2' } },
  ],
])(
  '[GUEST20] the replies that version %s wrote into keys are read as the field',
  (_version, replies, questionReplies) => {
    expect(parsed({ replies })).toEqual({ revision: 9, name: 'Pia', requests, replies: {}, questionReplies });
  },
);

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAnswer } from './answer.ts';
import { decodeReplies, encodeReplies } from './question-replies.ts';

const word = fc.constantFrom('cake', '=1+1', '12', 'Käse', '🧀', '寿司', 'שלום', '"a"', '<b>');
const reply = fc.array(word, { minLength: 1, maxLength: 8 }).map(words => words.join(' '));

test('[GUEST20] replies pass through the fields of an answer that released writers keep', () => {
  fc.assert(
    fc.property(fc.array(reply, { maxLength: 8 }), texts => {
      const replies = new Map(texts.map((text, at) => [at + 1, text]));
      const json = JSON.stringify({
        revision: 9,
        name: 'Pia',
        requests: [],
        replies: encodeReplies(replies),
      });
      expect(decodeReplies(parseAnswer(json)!)).toEqual(replies);
    }),
  );
});

test('[GUEST20] a line break starts no other reply, and bytes that are no text give none', () => {
  expect([...decodeReplies({ replies: encodeReplies(new Map([[1, 'a\n2 b']])) })]).toEqual([[1, 'a 2 b']]);
  expect(decodeReplies({ replies: { ffffffffffffffff: 'y' } }).size).toBe(0);
});

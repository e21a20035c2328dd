import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromHex } from '../../base/bytes.ts';
import { questionTagOf } from '../../base/sheet-reply.ts';
import { parseAnswer } from './answer.ts';
import { decodeReplies, encodeReplies } from './question-replies.ts';

const word = fc.constantFrom('cake', '=1+1', '12', 'Käse', '🧀', '寿司', 'שלום', '"a"', '<b>');
const reply = fc.array(word, { minLength: 1, maxLength: 8 }).map(words => words.join(' '));

test('[GUEST20] replies pass through the fields of an answer that released writers keep', () => {
  fc.assert(
    fc.property(fc.array(fc.record({ text: reply, isShared: fc.boolean() }), { maxLength: 8 }), given => {
      const replies = new Map(given.map(({ text, isShared }, at) => [at + 1, { text, isShared }]));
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
  const replies = encodeReplies(new Map([[1, { text: 'a\n2 b\n+1', isShared: false }]]));
  expect([...decodeReplies({ replies })]).toEqual([[1, { text: 'a 2 b +1', isShared: false }]]);
  expect(decodeReplies({ replies: { ffffffffffffffff: 'y' } }).size).toBe(0);
});

test('[GUEST29] a reply keeps its question, also when it is emptied, and has no mark by which 1.4 would publish it', () => {
  const tagged = fc.record({
    text: fc.oneof(reply, fc.constant('')),
    isShared: fc.boolean(),
    question: reply.map(questionTagOf),
  });
  fc.assert(
    fc.property(fc.array(tagged, { maxLength: 6 }), given => {
      const replies = new Map(given.map((one, at) => [at + 1, { ...one }]));
      const encoded = encodeReplies(replies);
      expect(decodeReplies({ replies: encoded })).toEqual(replies);
      const body = new TextDecoder().decode(
        fromHex(
          Object.keys(encoded)
            .sort()
            .map(key => key.slice(2))
            .join(''),
        ),
      );
      expect(body).not.toMatch(/^\+/m);
    }),
  );
});

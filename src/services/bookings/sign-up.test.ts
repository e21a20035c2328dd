import { expect, test } from 'vitest';
import { questionTagOf } from '../../base/sheet-reply.ts';
import { PlainValues } from '../../app/testing/plain-values.ts';
import {
  earlierQuestionOf,
  memberReplyOf,
  questionValues,
  setMemberReply,
  sharesReplies,
} from './sign-up.ts';

const requestId = `${'ab'.repeat(16)}.${'cd'.repeat(8)}`;

test('[GUEST29] a shared reply of version 1.4 belongs to its question, and not to the next', () => {
  const values = new PlainValues();
  const { document } = values;
  values.transact(({ root }) => {
    for (const key of ['question', 'sharedQuestion']) root.set(key, 'Dish?');
    document.map('wishes').map(requestId).set('reply', 'Figs');
    document.map('wishes').map(requestId).set('replyShared', true);
  });
  const reply = memberReplyOf(document, requestId);
  expect([reply, earlierQuestionOf(document, reply)]).toEqual([{ text: 'Figs', isShared: true }, undefined]);
  values.transact(({ root }) => {
    const change = { question: 'Phone?', isShared: true, isCorrection: false };
    for (const [key, value] of Object.entries(questionValues(document, change))) root.set(key, value);
  });
  expect(earlierQuestionOf(document, reply)).toBe('Dish?');
  const changed = { text: '555', isShared: false, question: questionTagOf('Phone?') };
  values.transact(() => setMemberReply(document, requestId, changed));
  expect(memberReplyOf(document, requestId)).toEqual(changed);
});

test('[GUEST20] a later question that version 1.5 shared stays shared until that is switched off', () => {
  const values = new PlainValues();
  const { document } = values;
  values.transact(({ root }) => {
    for (const key of ['question', 'sharedLaterQuestion']) root.set(key, 'Phone?');
  });
  expect(sharesReplies(document)).toBe(true);
  values.transact(({ root }) => {
    const change = { question: 'Phone?', isShared: false, isCorrection: false };
    for (const [key, value] of Object.entries(questionValues(document, change))) root.set(key, value);
  });
  expect(sharesReplies(document)).toBe(false);
});

import { expect, test, vi } from 'vitest';
import { notices } from '../../workspace/model/agreed.ts';
import { ruleNotices } from './poll/rule-notices.ts';
import { words } from './notice-words.ts';
import { shownNotice } from './notices.ts';

test.each([
  ['renamed', notices.renamed('The “big” hall', 'Hall', 'booked')],
  ['changed', notices.changed('Hall', '', 'voted for')],
  ['moved', notices.moved('Monday', 'Friday', 'voted for')],
  ['deleted', notices.deleted('Hall', 'booked')],
  ['restored', notices.restored('Hall', 'voted for')],
] as const)('a stored notice "%s" is worded anew, the same in English', (action, stored) => {
  const message = vi.spyOn(words, action);
  expect(shownNotice(stored)).toBe(stored);
  expect(message).toHaveBeenCalledOnce();
  message.mockRestore();
});

test('notices of rules, and unknown ones, keep their English', () => {
  const stored = [...Object.values(ruleNotices), 'did something new.'];
  expect(stored.map(shownNotice)).toEqual(stored);
});

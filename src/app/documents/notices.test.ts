import { expect, test } from 'vitest';
import { notices } from '../../workspace/model/agreed.ts';
import { shownNotice } from './notices.ts';
import { ruleNotice } from './poll/rule-notices.ts';

test.each([
  notices.renamed('The “big” hall”, which you booked. It is now “', 'Hall', 'booked'),
  notices.changed('Hall', '', 'voted for'),
  notices.moved('Monday', 'Friday', 'voted for'),
  notices.deleted('Hall', 'booked'),
  notices.restored('Hall', 'voted for'),
  ...(['several', 'single', 'tally', 'votes'] as const).map(ruleNotice),
])('the code $code alone gives the sentence that is stored for older versions', ({ text, code }) => {
  expect(shownNotice({ text: 'reworded', code })).toBe(text);
});

test.each([{}, { code: [] }, { code: ['cancelled', 'Hall'] }, { code: ['rule', 'constructor'] }])(
  'a notice of an older or a later version keeps its sentence: %j',
  more => {
    expect(shownNotice({ text: 'did something.', ...more })).toBe('did something.');
  },
);

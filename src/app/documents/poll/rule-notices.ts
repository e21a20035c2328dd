/** The stored notices that tell voters about a change of a poll's rules. */
import type { Notice } from '../../../workspace/model/agreed.ts';
import type { RuleChange } from '../../../workspace/model/poll.ts';

const texts: Readonly<Record<RuleChange, string>> = {
  several: 'allowed several choices after voting began. All votes stay, and people can add more.',
  single:
    'allowed one choice only after voting began. A vote for several answers is kept, but doesn’t count until that person picks one.',
  tally:
    'switched from votes to counters. The votes are kept, but don’t count until the poll uses votes again.',
  votes:
    'switched from counters to votes. The counts are kept, but aren’t shown until the poll uses counters again.',
};

export const ruleNotice = (change: RuleChange): Notice => ({ text: texts[change], code: ['rule', change] });

/** UI strings for each change of a poll's rules: its menu item, what it does to the votes, and its trace. */
import { t } from '../../../ui/messages.ts';
import { nameOf } from '../../../ui/names.ts';

export const ruleStrings = {
  several: {
    label: t('poll.rules.several.label', 'Allow several choices'),
    effect: t('poll.rules.several.effect', 'All votes stay, and people can add more.'),
    did: (name: string) =>
      t('poll.rules.several.did', '{name} allowed several choices after voting began.', {
        name: nameOf(name),
      }),
  },
  single: {
    label: t('poll.rules.single.label', 'Allow one choice only'),
    effect: t(
      'poll.rules.single.effect',
      'A vote for several answers is kept, but doesn’t count until that person picks one.',
    ),
    did: (name: string) =>
      t('poll.rules.single.did', '{name} allowed one choice only after voting began.', {
        name: nameOf(name),
      }),
  },
  tally: {
    label: t('poll.rules.tally.label', 'Use counters'),
    effect: t(
      'poll.rules.tally.effect',
      'The votes are kept, but don’t count until the poll uses votes again.',
    ),
    did: (name: string) =>
      t('poll.rules.tally.did', '{name} switched from votes to counters.', { name: nameOf(name) }),
  },
  votes: {
    label: t('poll.rules.votes.label', 'Use votes'),
    effect: t(
      'poll.rules.votes.effect',
      'The counts are kept, but aren’t shown until the poll uses counters again.',
    ),
    did: (name: string) =>
      t('poll.rules.votes.did', '{name} switched from counters to votes.', { name: nameOf(name) }),
  },
};

/** UI strings for notices, which are shown below their author's name. */
import { t } from '../../ui/messages.ts';

export const strings = {
  renamed: (isBooked: boolean, from: string, to: string) =>
    t(
      'news.notice.renamed',
      '{isBooked, select, true {renamed “{from}”, which you booked.} other {renamed “{from}”, which you voted for.}} It is now “{to}”.',
      { isBooked, from, to },
    ),
  changed: (isBooked: boolean, from: string, to: string) =>
    t(
      'news.notice.changed',
      '{isBooked, select, true {changed “{from}”, which you booked.} other {changed “{from}”, which you voted for.}} It is now “{to}”.',
      { isBooked, from, to },
    ),
  moved: (_isBooked: boolean, from: string, to: string) =>
    t('news.notice.moved', 'moved “{from}”, which you voted for. It is now “{to}”. Please answer again.', {
      from,
      to,
    }),
  deleted: (isBooked: boolean, title: string) =>
    t(
      'news.notice.deleted',
      '{isBooked, select, true {deleted “{title}”, which you booked.} other {deleted “{title}”, which you voted for.}}',
      { isBooked, title },
    ),
  restored: (isBooked: boolean, title: string) =>
    t(
      'news.notice.restored',
      '{isBooked, select, true {restored “{title}”, which you booked.} other {restored “{title}”, which you voted for.}}',
      { isBooked, title },
    ),
  rules: {
    several: t('news.notice.rules.several', 'allowed several choices after voting began.'),
    single: t('news.notice.rules.single', 'allowed one choice only after voting began.'),
    tally: t('news.notice.rules.tally', 'switched from votes to counters.'),
    votes: t('news.notice.rules.votes', 'switched from counters to votes.'),
  },
  displaced: (text: string) =>
    t('news.notice.displaced', 'wrote “{text}” while someone else changed that place too.', { text }),
};

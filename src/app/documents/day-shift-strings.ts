import { t } from '../../ui/messages.ts';

export const strings = {
  question: {
    title: t('firstDay.question.title', 'Duplicate'),
    text: t(
      'firstDay.question.text',
      'All dates move with the first day. Bookings, votes and ticks are not copied.',
    ),
    no: t('firstDay.question.no', 'Cancel'),
    yes: t('firstDay.question.yes', 'Duplicate'),
  },
  firstDay: t('firstDay.firstDay', 'First day'),
};

/**
 * The templates' strings. They become content, stored in their author's language. `doneColumn` must match
 * each translation of "Done".
 */
import { t } from '../../ui/messages.ts';

export const strings = {
  meeting: {
    text: (date: string) =>
      t(
        'templates.meeting.text',
        '# Meeting, {date}\n\n**Attendees:** \n\n## Topics\n\n1. \n\n## Notes\n\n\n\n## To do\n\n- [ ] \n',
        { date },
      ),
    label: t('templates.meeting.label', 'Meeting notes'),
    about: t('templates.meeting.about', 'Who came, what you decided, who does what'),
  },
  packing: {
    text: t(
      'templates.packing.text',
      '# Packing list\n\n## Clothes\n\n- [ ] Warm layer\n- [ ] Rain jacket\n- [ ] Spare socks\n\n## Food\n\n- [ ] Bread\n- [ ] Something sweet\n- [ ] Water\n\n## Don’t forget\n\n- [ ] Keys\n- [ ] Charger\n',
    ),
    label: t('templates.packing.label', 'Packing list'),
    about: t('templates.packing.about', 'A checklist everyone can tick off'),
  },
  sprint: {
    label: t('templates.sprint.label', 'Sprint board'),
    about: t('templates.sprint.about', 'Five columns, from idea to done'),
    ideas: t('templates.sprint.ideas', 'Ideas'),
    next: t('templates.sprint.next', 'Next'),
    doing: t('templates.sprint.doing', 'Doing'),
    review: t('templates.sprint.review', 'Review'),
    done: t('templates.sprint.done', 'Done'),
    firstCard: t('templates.sprint.firstCard', 'What’s the goal of this sprint?'),
    title: t('templates.sprint.title', 'Sprint'),
  },
  dates: {
    label: t('templates.dates.label', 'Date poll'),
    about: t('templates.dates.about', 'The next six weekend days to choose from'),
    title: t('templates.dates.title', 'When can you meet?'),
  },
};

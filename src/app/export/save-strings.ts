/** UI strings for saving a file. */
import { t } from '../../ui/messages.ts';

export const saveStrings = {
  cancelled: t('save.cancelled', 'Nothing was saved.'),
  ready: {
    title: t('save.ready.title', 'Ready to save'),
    text: t('save.ready.text', 'Choose where to put the file.'),
    no: t('save.ready.no', 'Cancel'),
    yes: t('save.ready.yes', 'Save…'),
  },
};

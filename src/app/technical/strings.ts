/** UI strings: the titles of callouts. */
import { t } from '../../ui/messages.ts';

export const calloutTitles = {
  note: t('callout.note', 'Note'),
  tip: t('callout.tip', 'Tip'),
  important: t('callout.important', 'Important'),
  warning: t('callout.warning', 'Warning'),
  caution: t('callout.caution', 'Caution'),
};

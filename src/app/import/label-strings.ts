/**
 * Strings that an import writes into a document. Like a template, they are content in their author's
 * language.
 */
import { t } from '../../ui/messages.ts';

export const labels = {
  checklist: t('intake.labels.checklist', 'Checklist'),
  otherCards: t('intake.labels.otherCards', 'Other cards'),
  start: t('intake.labels.start', 'Start:'),
  done: t('intake.labels.done', 'done'),
  file: t('intake.labels.file', 'File'),
};

/** The Worker has no catalogue, so the page sends it these. */
export type Labels = Readonly<typeof labels>;

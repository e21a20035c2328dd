/** The UI string for text that does not fit into its field. */
import { numberOf } from './format.ts';
import { t } from './messages.ts';

export const tooLongText = (most: number): string =>
  t('field.tooLong', 'This field takes {most} characters, and the rest was left out. Shorten the text.', {
    most: numberOf(most),
  });

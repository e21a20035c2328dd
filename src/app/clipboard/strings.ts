/** UI strings about pasting. */
import { t } from '../../ui/messages.ts';

export const strings = {
  reading: t('clipboard.reading', 'Pasting…'),
  picture: (at: number, count: number): string =>
    t('clipboard.picture', '{count, plural, one {Adding the picture…} other {Adding picture {at} of #…}}', {
      at,
      count,
    }),
  linked: (count: number): string =>
    t(
      'clipboard.linked',
      '{count, plural, one {A picture stays a link, because the clipboard held only its address. To add it here, copy that picture alone and paste it.} other {# pictures stay links, because the clipboard held only their addresses. To add one here, copy it alone and paste it.}}',
      { count },
    ),
  missing: (count: number): string =>
    t(
      'clipboard.missing',
      '{count, plural, one {A picture is missing, because the clipboard didn’t hold it. Copy that picture alone and paste it.} other {# pictures are missing, because the clipboard didn’t hold them. Copy each alone and paste it.}}',
      { count },
    ),
  tooLong: (count: string, countMax: string): string =>
    t(
      'clipboard.tooLong',
      'Nothing was added: with it this page would have {count} characters, and {countMax} is the most that stays quick to write on. Add it in parts, on several pages.',
      { count, countMax },
    ),
  failed: t('clipboard.failed', 'That didn’t work. Reload the page and try again.'),
};

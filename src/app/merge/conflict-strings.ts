/**
 * UI strings for competing versions (concurrent replacements of one word or number), on a page and in the
 * Review panel.
 */
import { t } from '../../ui/messages.ts';

export const conflictStrings = {
  mark: t('merge.conflict.mark', 'Changed by several people at once. Pick a version in Review.'),
  legend: t(
    'merge.conflict.legend',
    'Marked text was changed by several people at once. Nobody has picked a version yet.',
  ),
  place: (title: string): string => t('merge.conflict.place', '{title}: changed at the same time', { title }),
  wrote: (isOwn: boolean, name: string): string =>
    t('merge.conflict.wrote', '{isOwn, select, true {{name} (you) wrote} other {{name} wrote}}', {
      isOwn,
      name,
    }),
  deleted: (isOwn: boolean, name: string): string =>
    t('merge.conflict.deleted', '{isOwn, select, true {{name} (you) deleted it} other {{name} deleted it}}', {
      isOwn,
      name,
    }),
  now: t('merge.conflict.now', 'The page now says'),
  keepThis: t('merge.conflict.keepThis', 'Keep only this'),
  leave: t('merge.conflict.leave', 'Leave it as merged'),
};

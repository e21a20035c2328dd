/** UI strings for ws-keep-open.ts. */
import { t } from '../../ui/messages.ts';

export const strings = {
  title: t('keepOpen.title', 'Keep this tab open.'),
  unsaved: t('keepOpen.unsaved', 'Your latest changes aren’t saved yet.'),
  unsent: t('keepOpen.unsent', 'Your latest changes haven’t reached the others yet.'),
  files: t('keepOpen.files', 'A file doesn’t have its copies yet.'),
  guests: t('keepOpen.guests', 'Guests don’t have the latest version yet.'),
};

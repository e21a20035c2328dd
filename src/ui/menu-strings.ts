/** UI strings: the headings of long menus, and the values beside their items. */
import { t } from './messages.ts';

export const menuStrings = {
  signUp: t('menu.signUp', 'Sign-up'),
  output: t('menu.output', 'Print and download'),
  advanced: t('menu.advanced', 'Advanced'),
  bookings: t('menu.bookings', 'Bookings'),
  change: t('menu.change', 'Change'),
  create: t('menu.create', 'Create'),
  import: t('menu.import', 'Import'),
  share: t('menu.share', 'Share and export'),
  arrange: t('menu.arrange', 'Arrange'),
  people: t('menu.people', 'People'),
  tags: t('menu.tags', 'Tags'),
  on: t('menu.on', 'On'),
  off: t('menu.off', 'Off'),
  none: t('menu.none', 'None'),
};

/** UI strings: the names of keyboard keys. */
import { t } from './messages.ts';

export const strings = {
  control: t('keys.control', 'Ctrl'),
  alt: t('keys.alt', 'Alt'),
  shift: t('keys.shift', 'Shift'),
  escape: t('keys.escape', 'Esc'),
  enter: t('keys.enter', 'Enter'),
  tab: t('keys.tab', 'Tab'),
  space: t('keys.space', 'Space'),
  delete: t('keys.delete', 'Delete'),
  click: t('keys.click', 'Click'),
};

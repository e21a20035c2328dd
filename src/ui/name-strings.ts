/** Placeholders that are stored in English, or not at all, and translated when they are drawn. */
import { t } from './messages.ts';

export const nameStrings = {
  someone: t('names.someone', 'Someone'),
  untitled: t('names.untitled', 'Untitled'),
  alwaysOn: t('names.alwaysOn', 'Always on'),
  aGuest: t('names.aGuest', 'A guest'),
  member: (number: string) => t('names.member', 'Member {number}', { number }),
  guest: (name: string) => t('names.guest', '{name} (guest)', { name }),
};

/** UI strings for the suggestions after an `@`. */
import { t } from '../../ui/messages.ts';

export const strings = {
  you: t('people.mention.you', 'you'),
  online: t('people.mention.online', 'online'),
  everyone: t('people.mention.everyone', 'everyone'),
};

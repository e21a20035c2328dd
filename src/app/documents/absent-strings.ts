/** UI strings for a document that is in no list. */
import { t } from '../../ui/messages.ts';

export const strings = {
  erased: t('absent.erased', 'This document was deleted'),
  nothingLeft: t('absent.nothingLeft', 'The space holds nothing of it any more.'),
  goTo: (title: string) => t('absent.goTo', 'Go to {title}', { title }),
  deleted: (title: string) => t('absent.deleted', '“{title}” was deleted', { title }),
  restorable: t('absent.restorable', 'Everything in it is still here, and comes back when it is restored.'),
  restore: t('absent.restore', 'Restore'),
  notHere: t('absent.notHere', 'This page isn’t here yet'),
  notHereHelp: t(
    'absent.notHereHelp',
    'The address belongs to this space, but the page hasn’t reached this device. It opens as soon as someone who has it is online. If nothing comes, ask the person who sent you the address.',
  ),
};

/** The UI strings that the service worker shows by itself. */
import { t } from '../../ui/messages.ts';

export const strings = {
  renewPush: t('offline.renewPush', 'Open Peerloom to keep getting notifications'),
};

/** What the service worker says by itself. */
import { t } from '../../ui/messages.ts';

export const strings = {
  renewPush: t('offline.renewPush', 'Open Peerloom to keep getting notifications'),
};

/** The name of syncing without a server, for the buttons that lead there. */
import { t } from '../../ui/messages.ts';

export const nearbyLabel = t('nearby.title', 'Sync with a device nearby');

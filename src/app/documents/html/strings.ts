import { t } from '../../../ui/messages.ts';

export const unnamedPicture = t('clipboard.unnamedPicture', 'Picture');

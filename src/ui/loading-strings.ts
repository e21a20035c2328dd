/** UI strings shown in place of a part whose code did not load. */
import { t } from './messages.ts';

export const strings = {
  partAppDid: t(
    'loading.partAppDid',
    'This part of the app did not load. What is in the document is safe on this device.',
  ),
  tryAgain: t('loading.tryAgain', 'Try again'),
};

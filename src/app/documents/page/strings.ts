/** Strings that become a page's content, stored in its author's language. */
import { t } from '../../../ui/messages.ts';

export const copyMark = t('documents.copyMark', '(copy)');

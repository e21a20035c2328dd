/** Puts text in the language's quotation marks. */
import { t } from './messages.ts';

export const quoted = (text: string): string => t('ui.quoted', '“{text}”', { text });

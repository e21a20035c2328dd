/** People's texts, quoted within a list. */
import { t } from './messages.ts';

export const inQuotes = (text: string): string => t('quotes.quoted', '“{text}”', { text });
export const andMore = (list: string, count: number): string =>
  t('quotes.andMore', '{list} and {count} more', { list, count });

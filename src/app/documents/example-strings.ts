/** The UI string that ends a list of examples. */
import { t } from '../../ui/messages.ts';

export const andMore = (list: string, count: number): string =>
  t('examples.andMore', '{list} and {count} more', { list, count });

/** UI strings: the names of kinds of device. */
import { t } from '../../ui/messages.ts';

export const kindName = (kind = 'device'): string =>
  t('people.deviceKind', '{kind, select, phone {phone} computer {computer} other {device}}', { kind });

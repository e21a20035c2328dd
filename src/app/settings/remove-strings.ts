/** UI strings for the questions before a space is removed from this device. */
import { listOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  title: t('removeSpace.title', 'Remove this space from this device?'),
  last: t(
    'removeSpace.last',
    'This is the last copy that this device knows of: no other device has had this space. Without a backup, everything in it is gone for good.',
  ),
  unsent: (changes: number): string =>
    t(
      'removeSpace.unsent',
      '{changes, plural, one {{changes} change} other {{changes} changes}} made here reached no other device, and will be lost.',
      { changes },
    ),
  files: (names: readonly string[]): string =>
    t('removeSpace.files', 'No other device has {names}, which will be lost.', { names: listOf(names) }),
  copies: t(
    'removeSpace.copies',
    'Others stop counting its copies of files when they hear of this, or after 30 days.',
  ),
  unsure: t('removeSpace.unsure', 'No other device is online, so this may be the last copy.'),
  others: t(
    'removeSpace.others',
    'The others keep their copies. To come back, you need the link from one of them.',
  ),
  decides: t(
    'removeSpace.decides',
    'This device confirms bookings. Without it, new ones may have to wait until another takes over.',
  ),
  staysTitle: t('removeSpace.staysTitle', 'The server still has this space'),
  stays: t(
    'removeSpace.stays',
    'Its copy couldn’t be deleted: the server doesn’t answer, or another device uses it too. Anyone with the link can open the space until the server deletes that copy.',
  ),
  otherTabs: t('removeSpace.otherTabs', 'This space is open in another tab. Close that tab first.'),
  no: t('removeSpace.no', 'Keep it'),
  yes: t('removeSpace.yes', 'Remove it'),
  anyway: t('removeSpace.anyway', 'Remove it anyway'),
} as const;

/** UI strings about guest links, for other screens. */
import { t } from '../../ui/messages.ts';
import { listOf } from '../../ui/format.ts';

export const guestLinkStrings = {
  open: t('guestLink.open', 'Guest link…'),
  has: t('guestLink.has', 'Has a guest link'),
  ends: (titles: readonly string[]) =>
    t(
      'guestLink.ends',
      '{count, plural, one {This ends the guest link of {titles}.} other {This ends the guest links of {titles}.}} Answers that were received stay, and you can make a new link afterwards.',
      { count: titles.length, titles: listOf(titles) },
    ),
};

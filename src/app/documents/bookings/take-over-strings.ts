/** UI strings for when the devices that confirm bookings may be lost. */
import { t } from '../../../ui/messages.ts';
import { nameOf } from '../../../ui/names.ts';

export const strings = {
  recovered: t(
    'bookings.recovered',
    'Recovered with your code, with the bookings that were confirmed by then.',
  ),
  restored: {
    sentence: t(
      'bookings.restored.sentence',
      'Restored from a backup, with the bookings that were confirmed by then.',
    ),
    detail: t(
      'bookings.restored.detail',
      'New bookings wait. If others still have this space, go online with them.',
    ),
    takeOver: t(
      'bookings.restored.takeOver',
      'If the devices that confirmed bookings are lost, this device can confirm them instead, starting from the backup.',
    ),
    sure: t(
      'bookings.restored.sure',
      'Do this only if you know that they’re lost. Bookings confirmed after the backup aren’t known here.',
    ),
    becomesAdmin: t(
      'bookings.restored.becomesAdmin',
      'This device becomes the admin. Each other member is asked whether to go along, and earlier links may stop working.',
    ),
    name: t('bookings.restored.name', 'Your name, for the others to see'),
    remove: (name: string): string =>
      t('bookings.restored.remove', 'Remove the lost device of {name}', { name }),
  },
  byCode: {
    takeOver: t(
      'bookings.byCode.takeOver',
      'If the devices that confirmed bookings are lost, this device can confirm them instead, starting from what it has recovered.',
    ),
    sure: t(
      'bookings.byCode.sure',
      'Do this only if you know that they’re lost. Their latest bookings may not be known here.',
    ),
  },
  leftOut: {
    sentence: t('bookings.leftOut.sentence', 'This device no longer has access.'),
    detail: t('bookings.leftOut.detail', 'You see the bookings as they were, and can’t make new ones.'),
  },

  takeOver: {
    cost: t(
      'bookings.takeOver.cost',
      'If they do come back, bookings they confirmed in the meantime don’t count. You’ll see them as conflicts.',
    ),
    ask: t('bookings.takeOver.ask', 'They’re gone for good…'),
    title: t('bookings.takeOver.title', 'Confirm bookings without them?'),
    risk: t(
      'bookings.takeOver.risk',
      'If they come back, two people may have been promised the same place. Only what this device confirms counts then.',
    ),
    now: t('bookings.takeOver.now', 'This device can take over without them.'),
    askNow: t('bookings.takeOver.askNow', 'Take over…'),
    sureNow: t(
      'bookings.takeOver.sureNow',
      'The latest bookings are fetched from the server’s copy first, if there is one. Any others aren’t known here.',
    ),
    unfetched: t(
      'bookings.takeOver.unfetched',
      'Nothing was taken over, because the server’s copy could not be fetched. Try again later.',
    ),
    wait: t('bookings.takeOver.wait', 'Wait for them'),
    do: t('bookings.takeOver.do', 'Confirm here from now on'),
  },

  conflicts: {
    title: t('bookings.conflicts.title', 'No longer confirmed'),
    about: t(
      'bookings.conflicts.about',
      'The devices that confirmed these bookings were given up as lost, and other devices confirm bookings now. Please settle these among yourselves.',
    ),
    place: (title: string, place: number) =>
      t('bookings.conflicts.place', '{title}, no. {place}', { title, place }),
    had: (who: string, now: string | undefined) =>
      now === undefined
        ? t('bookings.conflicts.nobodyHas', '{who} had it. Nobody has it now.', { who: nameOf(who) })
        : t('bookings.conflicts.otherHas', '{who} had it. {now} has it now.', {
            who: nameOf(who),
            now: nameOf(now),
          }),
  },
};

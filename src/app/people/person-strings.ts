/** UI strings for the questions about who owns which device. */
import { nameOf } from '../../ui/names.ts';
import { bold } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  same: {
    title: (name: string): string => t('person.same.title', 'Is {name}’s device yours, too?', { name }),
    confirmed: t('person.same.confirmed', 'Both devices are yours now.'),
    about: t(
      'person.same.about',
      'Then you can cancel on one device what you booked on the other. If one can remove people, both can.',
    ),
    next: t('person.same.next', 'Now open Peerloom on that device and confirm it there.'),
    close: t('person.same.close', 'Close'),
    no: t('person.same.no', 'Cancel'),
    yes: t('person.same.yes', 'Add it to my devices'),
  },
  lost: {
    title: t('person.lost.title', 'Is that device lost?'),
    /** `name`: whose it was; undefined: ours. */
    about: (name: string | undefined): string =>
      name === undefined
        ? t(
            'person.lost.aboutOwn',
            'Then it no longer counts as yours. Anyone who has the device can still read this space until it is removed, which is the next step.',
          )
        : t(
            'person.lost.about',
            'Then it no longer counts as {name}’s. Anyone who has the device can still read this space until it is removed, which is the next step.',
            { name },
          ),
    keep: t('person.lost.keep', 'Keep it'),
    yes: t('person.lost.yes', 'Mark it as lost'),
  },
  release: {
    title: (place: string): string => t('person.release.title', 'Release {place}?', { place }),
    about: t(
      'person.release.about',
      'If the device that booked it is lost, someone else can have it. The sheet will show that you released it.',
    ),
    keep: t('person.release.keep', 'Keep it'),
    yes: t('person.release.yes', 'Release it'),
    which: t('person.release.which', 'Which one'),
    place: (place: number | undefined, who: string | undefined): string =>
      t('person.release.place', 'No. {place}, {who}', { place: place ?? 1, who: nameOf(who ?? '') }),
  },
  asked: {
    label: t('person.asked.label', 'Is this you, too?'),
    says: (name: string) =>
      rich(
        'person.asked.says',
        '<b>{name}</b> asks from another device: Are you the same person? If so, both devices share your bookings and admin rights.',
        { name, b: bold },
      ),
    no: t('person.asked.no', 'Keep them separate'),
    yes: t('person.asked.yes', 'Add it to my devices'),
  },
} as const;

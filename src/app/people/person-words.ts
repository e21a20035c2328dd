/** The questions about whose devices are whose. */

export const words = {
  same: {
    title: (name: string): string => `Is ${name}’s device yours, too?`,
    confirmed: 'Both devices are yours now.',
    about:
      'Then you can cancel on one device what you booked on the other. If one can remove people, both can.',
    next: 'Now open Peerloom on that device and confirm it there.',
    close: 'Close',
    no: 'Cancel',
    yes: 'Add it to my devices',
  },
  lost: {
    title: 'Is that device lost?',
    /** `name`: whose it was; undefined: ours. */
    about: (name: string | undefined): string =>
      `Then it no longer counts as ${name ?? 'yours'}${name === undefined ? '' : '’s'}. Anyone who has the device can still read this space until it is removed, which is the next step.`,
    keep: 'Keep it',
    yes: 'Mark it as lost',
  },
  release: {
    title: (place: string): string => `Release ${place}?`,
    about:
      'If the device that booked it is lost, someone else can have it. The sheet will show that you released it.',
    keep: 'Keep it',
    yes: 'Release it',
    which: 'Which one',
    place: (place: number | undefined, who: string | undefined): string =>
      `No. ${String(place ?? 1)}, ${who ?? 'Someone'}`,
  },
  asked: {
    label: 'Is this you, too?',
    /** After the name of the device. */
    says: 'asks from another device: Are you the same person? If so, both devices share your bookings and admin rights.',
    no: 'Keep them separate',
    yes: 'Add it to my devices',
  },
} as const;

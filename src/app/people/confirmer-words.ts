/** What the setting for who confirms says. */
export const words = {
  someone: 'Someone',
  open: 'Who confirms…',
  question: {
    title: 'Who confirms bookings',
    text: 'This applies to all sheets of this space. An always-on copy confirms in any case.',
    no: 'Cancel',
    yes: 'Save',
  },
  readOnly: {
    title: 'Who confirms bookings',
    text: 'An admin, or whoever confirms now, can change this.',
    no: 'Cancel',
    yes: 'OK',
  },
  person: { label: 'One person', help: 'Bookings are confirmed whenever this person has Peerloom open.' },
  who: 'Person',
  majority: {
    label: 'A majority of three devices',
    help: 'Any one of them can fail. If all three leave, two must be online together again.',
  },
  pendingMajority: {
    leader: (now: string): string =>
      `Pending: a majority confirms once ${now} is online with the latest version of Peerloom.`,
    meeting: (now: string): string =>
      `Pending: a majority confirms once ${now} and two more devices have been online together for a minute.`,
  },
  pendingPerson: {
    leader: (now: string, next: string): string =>
      `Pending: ${next} confirms after being online together with ${now}, who needs the latest version of Peerloom.`,
    meeting: (now: string, next: string): string =>
      `Pending: ${next} confirms after being online together with ${now}.`,
  },
  pendingUpdate: (now: string): string =>
    `Pending: the choice applies once ${now} is online with the latest version of Peerloom.`,
} as const;

/** UI strings for the setting that chooses which devices confirm bookings. */
import { t } from '../../ui/messages.ts';

export const strings = {
  open: t('confirmer.open', 'Who confirms…'),
  question: {
    title: t('confirmer.question.title', 'Who confirms bookings'),
    text: t(
      'confirmer.question.text',
      'This applies to all sheets of this space. An always-on copy confirms in any case.',
    ),
    no: t('confirmer.question.no', 'Cancel'),
    yes: t('confirmer.question.yes', 'Save'),
  },
  readOnly: {
    title: t('confirmer.readOnly.title', 'Who confirms bookings'),
    text: t('confirmer.readOnly.text', 'An admin, or whoever confirms now, can change this.'),
    no: t('confirmer.readOnly.no', 'Cancel'),
    yes: t('confirmer.readOnly.yes', 'OK'),
  },
  person: {
    label: t('confirmer.person.label', 'One person'),
    help: t(
      'confirmer.person.help',
      'Bookings are confirmed while this person has Peerloom open on the device that confirms them.',
    ),
  },
  who: t('confirmer.who', 'Person'),
  majority: {
    label: t('confirmer.majority.label', 'A majority of devices'),
    help: t(
      'confirmer.majority.help',
      'One of three can fail, or two of five. A device that goes silent keeps its vote for a minute. If most are gone by then, bookings wait until most are online together again.',
    ),
  },
  count: t('confirmer.count', 'Devices that vote'),
  devices: (count: number): string => t('confirmer.devices', '{count} devices', { count }),
  tabsShareVote: t(
    'confirmer.tabsShareVote',
    'Tabs of one browser are one device, and share one vote. A private window or another browser is a device of its own.',
  ),
  confirmsNow: (now: string, count: number): string =>
    t('confirmer.confirmsNow', '{now} {count, plural, one {confirms} other {confirm}} bookings now.', {
      now,
      count,
    }),
  pendingMajority: {
    leader: (now: string, count: number): string =>
      t(
        'confirmer.pendingMajority.leader',
        'A majority takes over once {now} {count, plural, one {is} other {are}} online with the latest version of Peerloom.',
        { now, count },
      ),
    meeting: (count: number): string =>
      t(
        'confirmer.pendingMajority.meeting',
        'A majority of {count} takes over as soon as that many devices are online together.',
        {
          count,
        },
      ),
  },
  pendingPerson: {
    leader: (now: string, next: string): string =>
      t(
        'confirmer.pendingPerson.leader',
        '{next} takes over after being online together with {now}, who needs the latest version of Peerloom.',
        { next, now },
      ),
    meeting: (now: string, next: string): string =>
      t('confirmer.pendingPerson.meeting', '{next} takes over after being online together with {now}.', {
        next,
        now,
      }),
  },
  pendingTab: t(
    'confirmer.pendingTab',
    'The new choice applies once it has reached the tab of this browser that confirms bookings.',
  ),
  pendingUpdate: (now: string, count: number): string =>
    t(
      'confirmer.pendingUpdate',
      'The new choice applies once {now} {count, plural, one {is} other {are}} online with the latest version of Peerloom.',
      { now, count },
    ),
} as const;

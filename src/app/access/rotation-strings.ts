/** UI strings: the dialog that changes who has access. */
import type { MailboxStatus } from '../../space/mailbox/mailbox.ts';
import type { Reason } from './staying.ts';
import { t } from '../../ui/messages.ts';
import { dayOf } from '../../ui/format.ts';

export interface EditedLocation {
  readonly kind: 'list' | 'unknown' | 'document';
  readonly title: string;
}

export const strings = {
  remove: {
    title: (name: string): string => t('locks.newLock.remove.title', 'Remove {name}?', { name }),
    about: (name: string): string =>
      t(
        'locks.newLock.remove.about',
        '{name} can’t read or change anything written from now on, and every link made so far stops working, reading links too. It can’t take back the copy that {name} already has, or undo their edits.',
        { name },
      ),
    yes: (name: string): string => t('locks.newLock.remove.yes', 'Remove {name}', { name }),
  },
  lost: {
    title: (name: string): string => t('locks.newLock.lost.title', 'Remove {name}’s lost device?', { name }),
    about: t(
      'locks.newLock.lost.about',
      'Anyone who finds it can’t read or change anything written from now on, and every link made so far stops working, reading links too. It can’t take back the copy on that device.',
    ),
    yes: t('locks.newLock.lost.yes', 'Remove the device'),
  },
  renew: {
    title: t('locks.newLock.renew.title', 'Make a new link?'),
    about: t(
      'locks.newLock.renew.about',
      'Every link made so far stops working, reading links too. The devices that stay don’t need a new one. It can’t take back what anyone has already read.',
    ),
    yes: t('locks.newLock.renew.yes', 'Make a new link'),
  },
  reading: {
    title: t('locks.newLock.reading.title', 'Turn on reading links?'),
    about: t(
      'locks.newLock.reading.about',
      'The devices below can still edit, and the link you have shared keeps working.',
    ),
  },
  offer: t(
    'locks.newLock.offer',
    'The others are asked to agree. Those who say no stay behind, and no longer get your changes.',
  ),
  adminOffer: t(
    'locks.newLock.adminOffer',
    'The others are asked to agree, and send nothing from then until they answer. Those who say no stay behind.',
  ),
  offerCopy: t(
    'locks.newLock.offerCopy',
    'An unattended computer can’t be asked: restart Peerloom there with a new link afterwards.',
  ),
  offerYes: t('locks.newLock.offerYes', 'Ask the others to agree'),
  unseenGuests: ({ failure, localError }: MailboxStatus): string => {
    if (failure === 'locked')
      return t(
        'locks.newLock.unseenGuests.accessHasChanged',
        'Access has changed since this copy was made. Anyone who has joined since then isn’t listed here, and would be shut out too.',
      );
    const isSilent = (failure ?? 'unreachable') === 'unreachable' && localError === undefined;
    return t(
      'locks.newLock.unseenGuests.serverDidntAnswer',
      '{isSilent, select, true {The server didn’t answer} other {The server’s copy couldn’t be read}}. Anyone who has joined since its last answer isn’t listed here, and would be shut out too.',
      { isSilent },
    );
  },
  stays: t('locks.newLock.stays', 'Who stays'),
  own: t('locks.newLock.own', 'This device'),
  ownLine: t('locks.newLock.ownLine', 'Always stays'),
  yours: t('locks.newLock.yours', 'yours'),
  alwaysOn: t('locks.newLock.alwaysOn', 'unattended computer'),
  came: {
    byFirstLink: (when: string): string =>
      t('locks.newLock.came.byFirstLink', 'Came {when} by the first link', { when }),
    byYourLink: (when: string): string =>
      t('locks.newLock.came.byYourLink', 'Came {when} by your link', { when }),
    byLinkOf: (when: string, name: string | undefined): string =>
      name === undefined
        ? t('locks.newLock.came.byLinkOf.cameBySomeones', 'Came {when} by someone’s link', { when })
        : t('locks.newLock.came.byLinkOf.cameByLink', 'Came {when} by {name}’s link', { when, name }),
  },
  lastSeen: (wallMs: number, nowMs: number): string =>
    t('locks.newLock.lastSeen', 'last seen {day}', { day: dayOf(wallMs, nowMs) }),
  neverMet: t('locks.newLock.neverMet', 'never online with you'),
  wrote: (text: string, { kind: place, title }: EditedLocation, when: string): string =>
    text === ''
      ? t(
          'locks.newLock.lastChanged',
          '{place, select, list {Last changed the list of documents} unknown {Last changed a document} other {Last changed “{title}”}}, {when}',
          { place, title, when },
        )
      : t(
          'locks.newLock.lastWrote',
          '{place, select, list {Last wrote “{text}” in the list of documents} unknown {Last wrote “{text}” in a document} other {Last wrote “{text}” in “{title}”}}, {when}',
          { text, place, title, when },
        ),
  wroteNothing: t('locks.newLock.wroteNothing', 'Has written nothing'),

  reasons: {
    'same-name': t('locks.newLock.reasons.sameName', 'Has the same name. Tick it if this is someone else.'),
    late: t('locks.newLock.reasons.late', 'Joined just now.'),
    quiet: t('locks.newLock.reasons.quiet', 'Not seen for over 90 days.'),
    'their-link': t('locks.newLock.reasons.theirLink', 'Came by the link of a device that is being removed.'),
    unnamed: t('locks.newLock.reasons.unnamed', 'Nobody has chosen its name, so it could be anyone’s.'),
    'no-trace': t(
      'locks.newLock.reasons.noTrace',
      'No chosen name, no edits, never met. Tick it if you know it.',
    ),
    'lost-pairing': t(
      'locks.newLock.reasons.lostPairing',
      'Only the lost device has said that this one is yours.',
    ),
    'any-link': t('locks.newLock.reasons.anyLink', 'It came by a link, like anyone who found one.'),
  } satisfies Record<Reason, string>,
  pairing: (fingerprint: string | undefined): string =>
    fingerprint === undefined
      ? t(
          'locks.newLock.pairing.addedAsSame',
          'Added as the same person’s by the lost device. Ask its owner whether they know it.',
        )
      : t(
          'locks.newLock.pairing.cameByRecovery',
          'Came by the recovery code with the fingerprint {fingerprint}.',
          { fingerprint },
        ),
  otherSpaces: t(
    'locks.newLock.otherSpaces',
    'This covers only this space. For your other spaces, choose “I lost a device” in Settings.',
  ),
  codes: {
    legend: t('locks.newLock.codes.legend', 'Recovery codes'),
    about: t(
      'locks.newLock.codes.about',
      'A code that isn’t ticked stops working in this space. A thief can make a code too, so keep one only if its owner finds this fingerprint on their printout.',
    ),
    keep: (name: string | undefined): string =>
      name === undefined
        ? t('locks.newLock.codes.keep.keepSomeonesRecovery', 'Keep someone’s recovery code')
        : t('locks.newLock.codes.keep.keepRecoveryCode', 'Keep {name}’s recovery code', { name }),
    fingerprint: (fingerprint: string): string =>
      t('locks.newLock.codes.fingerprint', 'Fingerprint {fingerprint}', { fingerprint }),
    reasons: {
      'last-device': t(
        'locks.newLock.codes.reasons.lastDevice',
        'Only a device that is being removed has it. With it, its owner can come back.',
      ),
      kept: t('locks.newLock.codes.reasons.kept', 'It was kept when its last device was removed.'),
      ended: t(
        'locks.newLock.codes.reasons.ended',
        'A device that is being removed has ended it. Tick it to undo that.',
      ),
    },
  },
  undo: [
    t('locks.newLock.undo.undoTheirChanges', 'Undo their changes since…'),
    t('locks.newLock.undo.nextYouChoose', 'Next, you choose the time and see what would be undone.'),
  ],
  atOnce: [
    t('locks.newLock.atOnce.deleteServersOld', 'Delete the server’s old copy right away'),
    t(
      'locks.newLock.atOnce.otherwiseStaysAs',
      'Otherwise it stays as a safeguard until the new copy is complete, and earlier links can still open it.',
    ),
  ],
  keep: t('locks.newLock.keep', 'Stays'),
  leave: t('locks.newLock.leave', 'Remove'),
  keepOpen: (count: number): string =>
    count === 2
      ? t('locks.newLock.keepOpen.iKnowBoth', 'I know both: they stay')
      : t('locks.newLock.keepOpen.iKnowAll', 'I know all {count}: they stay', { count }),
  reads: t('locks.newLock.reads', 'Reading who has written here…'),
  secondBrowser: (name: string | undefined): string =>
    name === undefined
      ? t(
          'locks.newLock.secondBrowserUnnamed',
          'Keep only devices you know. Anyone can choose any name, so someone may be here under another one.',
        )
      : t(
          'locks.newLock.secondBrowser',
          'Keep only devices you know. Anyone can choose any name, so {name} may be here under another one.',
          { name },
        ),
  count: (stay: number, all: number, open: number): string =>
    t(
      'locks.newLock.count',
      '{stay} of {all, plural, one {# device} other {# devices}} {stay, plural, one {stays} other {stay}}{hasOpen, select, true { · choose for {open}} other {}}',
      { stay, all, hasOpen: open > 0, open },
    ),
  busy: t('locks.newLock.busy', 'Changing access…'),
} as const;

/** What is said about who may read and write. A pair is a strong sentence and the rest. */
import { errorMessage } from '../../base/errors.ts';
import type { LockRefusal } from '../../space/locks/locks.ts';
import { countOf } from '../../ui/quantities.ts';
import { listOf, dayOf, whenOf } from '../../ui/format.ts';
import type { Reason } from './staying.ts';
import type { MailboxStatus } from '../../space/mailbox/mailbox.ts';

type Pair = readonly [strong: string, rest: string];

const devicesOf = (count: number): string => countOf(count, 'device');

export const words = {
  close: 'Close',
  cancel: 'Cancel',
  you: 'you',
  unmet: 'A device you haven’t met',
  unmetAmong: (count: number): string => `${count === 1 ? 'a device' : devicesOf(count)} you haven’t met`,
  named: (name: string, count: number): string => (count === 1 ? name : `${name} (${devicesOf(count)})`),
  deviceOf: (name: string, label: string): string => `${name}’s ${label}`,
  founder: 'the person who started this space',
  failed: 'That didn’t load. Try again.',
  failedBecause: (error: unknown): string => `That didn’t work: ${errorMessage(error)}.`,

  reader: {
    mark: 'You can read',
    about: 'You came by a reading link. To write here, ask someone in this space for a link that can edit.',
  },

  access: {
    legend: 'People with the link',
    edit: 'Can edit',
    read: 'Can read',
    reading: [
      'Anyone with this link can read everything',
      ', earlier versions too, and can pass it on. They can’t change anything.',
    ],
    readersOwn: 'You can read, so your link lets others read.',
    needsLock:
      'Reading links aren’t on in this space yet. If you turn them on, everyone who is here can still edit, and the link you have shared keeps working.',
    choose: 'Choose what the link allows.',
    allow: 'Turn on reading links',
    allowAsOffer: 'Turn on reading links…',
    ask: (founder: string): string =>
      `Reading links aren’t on in this space yet. Ask ${founder} to choose “Can read” here once; after that you can give them out, too.`,
    notYet: 'There is no such link until the space has reached this device.',
    several: 'Access was changed in two places at once. No link works until a new one is made, below.',
    leftOut: (name: string): string =>
      `${name} removed this device. A link from here doesn’t lead to the others.`,
  },

  links: {
    title: 'Manage links',
    first: 'The first link of this space',
    madeBy: (name: string, wallMs: number): string => `Made by ${name}, ${dayOf(wallMs)}`,
    unused: 'Can edit · nobody has used it',
    canEdit: 'Can edit',
    usedBy: (names: readonly string[]): string => `Can edit · used by ${listOf(names)}`,
    reading: 'Reading links can’t be listed: they leave no trace. They work until a new link is made.',
    wrongHands: 'Did a link get into the wrong hands?',
    renew: 'Make a new link…',
  },

  erase: {
    unmoved: (names: readonly string[]): Pair => [
      `May still have the erased history: ${listOf(names)}.`,
      'A device deletes it, and its part of the server’s copy, when it next syncs with an up-to-date app.',
    ],
  },
  progress: {
    count: (have: number, all: number): string =>
      `${String(have)} of ${devicesOf(all)} ${have === 1 ? 'has' : 'have'} the change of access.`,
    missing: (names: readonly string[]): string => `Missing: ${listOf(names)}.`,
    meaning:
      'They get it when they’re online with one that has it. Until then, anyone who was removed or has an old link can read what they write.',
    asked:
      'They’re asked to agree when they’re online with one that has. Anyone who says no needs a new link to come back.',
    needsLink: (names: readonly string[]): string =>
      `${listOf(names)} ${names.length === 1 ? 'needs' : 'need'} a new link: an unattended computer can’t be asked. Get a link from Share, and restart Peerloom there with it.`,
    harmless: 'They get it when they’re online with one that has it. What they write arrives then.',
  },

  newLock: {
    remove: {
      title: (name: string): string => `Remove ${name}?`,
      about: (name: string): string =>
        `${name} can’t read or change anything written from now on, and every link made so far stops working, reading links too. It can’t take back the copy that ${name} already has, or undo their edits.`,
      yes: (name: string): string => `Remove ${name}`,
    },
    lost: {
      title: (name: string): string => `Remove ${name}’s lost device?`,
      about:
        'Anyone who finds it can’t read or change anything written from now on, and every link made so far stops working, reading links too. It can’t take back the copy on that device.',
      yes: 'Remove the device',
    },
    renew: {
      title: 'Make a new link?',
      about:
        'Every link made so far stops working, reading links too. The devices that stay don’t need a new one. It can’t take back what anyone has already read.',
      yes: 'Make a new link',
    },
    reading: {
      title: 'Turn on reading links?',
      about: 'The devices below can still edit, and the link you have shared keeps working.',
    },
    offer: 'The others are asked to agree. Those who say no stay behind, and no longer get your changes.',
    adminOffer:
      'The others are asked to agree, and send nothing from then until they answer. Those who say no stay behind.',
    offerCopy: 'An unattended computer can’t be asked: restart Peerloom there with a new link afterwards.',
    offerYes: 'Ask the others to agree',
    unseenGuests: ({ failure, localError }: MailboxStatus): string => {
      if (failure === 'locked')
        return 'Access has changed since this copy was made. Anyone who has joined since then isn’t listed here, and would be shut out too.';
      const isSilent = (failure ?? 'unreachable') === 'unreachable' && localError === undefined;
      return `${isSilent ? 'The server didn’t answer' : 'The server’s copy couldn’t be read'}. Anyone who has joined since its last answer isn’t listed here, and would be shut out too.`;
    },
    stays: 'Who stays',
    own: 'This device',
    ownLine: 'Always stays',
    yours: 'yours',
    alwaysOn: 'unattended computer',
    firstLink: 'the first link',
    yourLink: 'your link',
    linkOf: (name = 'someone'): string => `${name}’s link`,
    came: (wallMs: number, link: string, nowMs: number): string => `Came ${whenOf(wallMs, nowMs)} by ${link}`,
    lastSeen: (wallMs: number, nowMs: number): string => `last seen ${dayOf(wallMs, nowMs)}`,
    neverMet: 'never online with you',
    wrote: (text: string, where: string, wallMs: number, nowMs: number): string =>
      `Last ${text === '' ? 'changed' : `wrote “${text}” in`} ${where}, ${whenOf(wallMs, nowMs)}`,
    wroteNothing: 'Has written nothing',
    theList: 'the list of documents',
    aDocument: 'a document',
    reasons: {
      'same-name': 'Has the same name. Tick it if this is someone else.',
      late: 'Joined just now.',
      quiet: 'Not seen for over 90 days.',
      'their-link': 'Came by the link of a device that is being removed.',
      unnamed: 'Nobody has chosen its name, so it could be anyone’s.',
      'no-trace': 'No chosen name, no edits, never met. Tick it if you know it.',
      'lost-pairing': 'Only the lost device has said that this one is yours.',
      'any-link': 'It came by a link, like anyone who found one.',
    } satisfies Record<Reason, string>,
    pairing: (fingerprint: string | undefined): string =>
      fingerprint === undefined
        ? 'Added as the same person’s by the lost device. Ask its owner whether they know it.'
        : `Came by the recovery code with the fingerprint ${fingerprint}.`,
    otherSpaces: 'This covers only this space. For your other spaces, choose “I lost a device” in Settings.',
    codes: {
      legend: 'Recovery codes',
      about:
        'A code that isn’t ticked stops working in this space. A thief can make a code too, so keep one only if its owner finds this fingerprint on their printout.',
      keep: (name = 'someone'): string => `Keep ${name}’s recovery code`,
      fingerprint: (fingerprint: string): string => `Fingerprint ${fingerprint}`,
      reasons: {
        'last-device': 'Only a device that is being removed has it. With it, its owner can come back.',
        kept: 'It was kept when its last device was removed.',
        ended: 'A device that is being removed has ended it. Tick it to undo that.',
      },
    },
    undo: ['Undo their changes since…', 'Next, you choose the time and see what would be undone.'],
    atOnce: [
      'Delete the server’s old copy right away',
      'Otherwise it stays as a safeguard until the new copy is complete, and earlier links can still open it.',
    ],
    keep: 'Stays',
    leave: 'Remove',
    keepOpen: (count: number): string => `I know ${count === 2 ? 'both' : `all ${String(count)}`}: they stay`,
    reads: 'Reading who has written here…',
    secondBrowser: (name: string | undefined): string =>
      `Keep only devices you know. Anyone can choose any name, so ${name ?? 'someone'} may be here under another one.`,
    count: (stay: number, all: number, open: number): string =>
      `${String(stay)} of ${devicesOf(all)} ${stay === 1 ? 'stays' : 'stay'}${open === 0 ? '' : ` · choose for ${String(open)}`}`,
    busy: 'Changing access…',
  },

  admin: {
    title: (name: string): string => `Make ${name} an admin?`,
    about: (name: string): string =>
      `${name} can then remove people, you included, end links and make other admins. It ends only when ${name} is removed.`,
    yes: 'Make an admin',
    done: (name: string): string => `${name} is an admin, as soon as this change reaches them.`,
    refused: 'That didn’t work: access to this space has just changed.',
  },

  /** The one way to continue a space without its admin: from a member's copy, an older copy or a backup. */
  takeOver: {
    open: 'Take over this space…',
    title: 'Take over this space?',
    about: 'You become its admin, and it continues from the copy on this device.',
  },

  notFounder: {
    title: (founder: string): string => `Only ${founder} can do this`,
    about: (founder: string): string =>
      `Only an admin’s device can remove people and end links. Ask ${founder} to do it there.`,
    lost: 'If that device is lost for good, you can take over as admin. Each of the others is asked to agree.',
    oldTitle: 'The others have to agree',
    old: 'Only the device that started a space can remove people without asking, and this space is too old to know which one that was. You can take over as admin. Each of the others is asked to agree.',
  },

  refused: {
    reader: 'This device can only read.',
    unconfirmed: 'The change hasn’t taken effect yet. Reload this page, and check in People who has access.',
    moving: 'Access is being changed already.',
    'not-kept': 'This device can’t save right now, so nothing was changed. Free some space and try again.',
    'too-many': 'That many devices can’t stay. Remove some.',
    'new-device': 'Another device has just joined, so nothing was changed. Choose whether it stays.',
  } satisfies Record<LockRefusal | 'unconfirmed', string>,

  unshared: {
    notice: 'Some of what you wrote is only on this device.',
    show: 'Show…',
    title: 'What only this device has',
    about:
      'It hadn’t reached the others when this device lost the right to edit, so the documents don’t show it. It stays here, and returns to its place if you open a link that can edit.',
    export: 'Export',
    wholePage: 'The whole page, as this device had it',
    fileName: 'What I wrote.md',
  },

  oldLink: {
    title: 'This link no longer works',
    about: (name: string, wallMs: number): string =>
      `${name} changed who has access ${onDay(wallMs)}, which ended every link made before.`,
    ask: (name: string): string => `Ask ${name}, or the person who invited you, for a new link.`,
  },
} as const;

/** `today`, `on Tuesday`, `on 3 November 2026`. */
export function onDay(wallMs: number): string {
  const day = dayOf(wallMs);
  return day === 'today' || day === 'yesterday' ? day : `on ${day}`;
}

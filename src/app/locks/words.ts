/** What is said about who may read and write. A pair is a strong sentence and the rest. */
import type { LockRefusal } from '../../space/locks/locks.ts';
import { countOf, listOf } from '../../ui/quantities.ts';
import { dayOf } from '../../ui/when.ts';

export type Pair = readonly [strong: string, rest: string];

const devicesOf = (count: number): string => countOf(count, 'device');

export const words = {
  close: 'Close',
  cancel: 'Cancel',
  you: 'you',
  unmet: 'A device you haven’t met',
  unmetAmong: (count: number): string => `${count === 1 ? 'a device' : devicesOf(count)} you haven’t met`,
  founder: 'the person who started this space',
  failed: 'That didn’t load. Try again.',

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
      'Reading links need a lock: a signed list of the devices that can edit. Everyone who is here stays, and the link you have shared keeps working. The space reloads once, on every device.',
    allow: 'Turn on reading links',
    allowAsOffer: 'Turn on reading links…',
    ask: (founder: string): string =>
      `Reading links aren’t on in this space yet. Ask ${founder} to choose “Can read” here once; after that you can give them out, too.`,
    notYet: 'There is no such link until the space has reached this device.',
    several: 'This space has two locks at once. No link works until a new one is made, below.',
    leftOut: (name: string): string =>
      `${name} has changed the lock, and this device isn’t on it. A link from here doesn’t lead to the others.`,
  },

  links: {
    title: 'Links that work',
    first: 'The first link of this space',
    madeBy: (name: string, wallMs: number): string => `Made by ${name}, ${dayOf(wallMs)}`,
    unused: 'Can edit · nobody has used it',
    canEdit: 'Can edit',
    usedBy: (names: readonly string[]): string => `Can edit · used by ${listOf(names)}`,
    reading: 'Reading links can’t be listed: they leave no trace. They work until a new link is made.',
    wrongHands: 'Did a link get into the wrong hands?',
    renew: 'Make a new link…',
  },

  progress: {
    count: (have: number, all: number): string =>
      `${String(have)} of ${devicesOf(all)} ${have === 1 ? 'has' : 'have'} the new lock.`,
    missing: (names: readonly string[]): string => `Missing: ${listOf(names)}.`,
    meaning:
      'They get it when they’re online with one that has it. Until then, anyone who was removed or has an old link can read what they write.',
    harmless: 'They get it when they’re online with one that has it. What they write arrives then.',
  },

  newLock: {
    remove: {
      title: (name: string): string => `Remove ${name}?`,
      about: (name: string): string =>
        `The space gets a new lock: ${name} can’t read or change anything written under it, and every link made so far stops working, reading links too. It can’t take back the copy that ${name} already has, or undo their edits.`,
      yes: (name: string): string => `Remove ${name}`,
    },
    renew: {
      title: 'Make a new link?',
      about:
        'The space gets a new lock: every link made so far stops working, reading links too, and the devices ticked below go on without needing one. It can’t take back what anyone has already read.',
      yes: 'Make a new link',
    },
    reading: {
      title: 'Turn on reading links?',
      about:
        'The space gets a lock: a signed list of the devices that can edit. The link you have shared keeps working.',
    },
    offer:
      'The others are asked whether they go along with you. Those who say no stay behind, and no longer get your changes.',
    offerYes: 'Ask the others to go along',
    stays: 'Who stays',
    own: 'This device',
    ownLine: 'Always stays',
    yours: 'yours',
    by: (name: string): string => `by ${name}’s link`,
    byYours: 'by your link',
    seen: (firstMs: number, lastMs: number, nowMs: number): string => {
      const [first, last] = [dayOf(firstMs, nowMs), dayOf(lastMs, nowMs)];
      return first === last ? `first and last seen ${last}` : `first seen ${first} · last seen ${last}`;
    },
    quiet: 'not for over 90 days',
    reads: 'Reading who has written here…',
    secondBrowser: (name: string | undefined): string =>
      `Tick only devices you know. If ${name ?? 'someone'} has a second browser here under another name, it stays if it is ticked.`,
    count: (stay: number, all: number): string =>
      `${String(stay)} of ${devicesOf(all)} ${stay === 1 ? 'stays' : 'stay'}`,
    busy: 'Changing the lock…',
  },

  notFounder: {
    title: (founder: string): string => `Only ${founder} can do this`,
    about: (founder: string): string =>
      `Only the device that started this space can remove people and end links. Ask ${founder} to do it there.`,
    lost: 'If that device is lost for good, you can go on without it. Each of the others is asked whether they go along.',
    without: (founder: string | undefined): string =>
      `Go on without ${founder === undefined ? 'that' : `${founder}’s`} device…`,
    withoutTitle: (founder: string | undefined): string =>
      `Go on without ${founder === undefined ? 'the first' : `${founder}’s`} device?`,
    oldTitle: 'The others have to agree',
    old: 'Only the device that started a space can remove people without asking, and this space is too old to know which one that was. You can go on without a device: each of the others is asked whether they go along.',
  },

  refused: {
    reader: 'This device can only read.',
    moving: 'The lock is being changed already.',
    'not-kept': 'This device can’t save right now, so nothing was changed. Free some space and try again.',
    'too-many': 'A lock can’t list that many devices. Untick some.',
  } satisfies Record<LockRefusal, string>,

  notices: {
    label: 'Lock of this space',
    moving: ['This space has a new lock.', 'It reloads as soon as everything is saved.'],
    invited: [
      'Waiting for someone to answer the new link.',
      'You can go on with your copy. It joins the others when one of them is online.',
    ],
    entering: [
      'Your link isn’t confirmed yet.',
      'What you write is saved here, and reaches the others once a device that knows the link is online.',
    ],
    leftOut: (name: string, wallMs: number): Pair => [
      `${name} changed the lock of this space ${onDay(wallMs)}. This device isn’t on it.`,
      `You keep your copy and can go on alone. To join the others again, ask ${name} for a new link.`,
    ],
    readerLeftOut: (name: string, wallMs: number): Pair => [
      `${name} changed the lock of this space ${onDay(wallMs)}, which ended your reading link.`,
      `You keep your copy, but get no more changes. Ask ${name} for a new link.`,
    ],
    offer: (name: string, count: number): string =>
      `${name} goes on with ${count === 1 ? 'one device' : `these ${devicesOf(count)}`}.`,
    goAlong: 'Go along?',
    without: (names: readonly string[]): string => `Without: ${names.join(', ')}.`,
    caution: (name: string): string =>
      `Anyone here can ask this, under any name, so check with ${name} first. If you go along, only that device can remove people, and those left out get no more of your changes.`,
    notListed: (name: string): string =>
      `This device isn’t among them. To follow, ask ${name} for a new link.`,
    yes: 'Go along',
    no: 'Not me',
    /** `name`: undefined if this device did it. */
    readingOn: (name: string | undefined): Pair => [
      `${name ?? 'You'} turned on reading links.`,
      'The link shared so far keeps working.',
    ],
    changed: (name: string | undefined, out: readonly string[]): Pair => [
      `${name ?? 'You'} changed the lock of this space.`,
      `${out.length === 0 ? '' : `No longer in it: ${listOf(out)}. `}Earlier links have stopped working; Share has a new one.`,
    ],
  },

  oldLink: {
    title: 'This link no longer works',
    about: (name: string, wallMs: number): string =>
      `${name} changed the lock of this space ${onDay(wallMs)}, which ended every link made before.`,
    ask: (name: string): string => `Ask ${name}, or the person who invited you, for a new link.`,
  },
} as const;

/** `today`, `on Tuesday`, `on 3 November 2026`. */
function onDay(wallMs: number): string {
  const day = dayOf(wallMs);
  return day === 'today' || day === 'yesterday' ? day : `on ${day}`;
}

/** The notices about who has access, and their buttons. */
import { countOf } from '../../ui/quantities.ts';
import { listOf, dayOf } from '../../ui/format.ts';
import type { NoticeText } from '../status/notice-text.ts';
import { onDay } from './words.ts';

/** What links from before a change of access can still do. */
export type EarlierLinks = 'ended' | 'unconfirmed' | 'openOldCopy' | 'openLeftovers';

const earlierLinks: Readonly<Record<EarlierLinks, readonly [about: string, details: string]>> = {
  ended: ['Earlier links have stopped working; make a new link in Share.', ''],
  unconfirmed: [
    'The server hasn’t confirmed this yet, so earlier links may still work.',
    'Members who are away may not hear of it until then.',
  ],
  openOldCopy: [
    'Earlier links still open the server’s old copy.',
    'It is deleted once the new copy is complete.',
  ],
  openLeftovers: ['Earlier links still open some older changes, but nothing new.', ''],
};

/** `name` is undefined where this device did it. */
export const notices = {
  moving: () => ['Access to this space has changed.', 'This tab reconnects as soon as everything is saved.'],
  invited: () => [
    'Waiting for someone to answer the new link.',
    'You can keep writing.',
    'Your copy joins the others when one of them is online.',
  ],
  restored: () => [
    'This backup doesn’t know your link.',
    'What you write reaches others once a device that knows it is online.',
    'If none is left, take over the space and invite the others again.',
  ],
  olderCopy: () => [
    'This is an older copy, and isn’t connected to the others.',
    'Ask a member for the new link.',
    'If nobody has the space any more, take it over and invite the others again.',
  ],
  entering: () => [
    'Your link isn’t confirmed yet.',
    'What you write is saved here, and sent once a member confirms it.',
    'That happens automatically when a device that knows the link is online.',
  ],
  leftOut: (name: string, wallMs: number) => [
    'This device is no longer in the space.',
    `To join the others again, ask ${name} for a new link.`,
    `${name} changed who has access ${onDay(wallMs)}. You keep your copy and can still write in it.`,
  ],
  readerLeftOut: (name: string, wallMs: number) => [
    `${name} changed who has access ${onDay(wallMs)}, which ended your reading link.`,
    `Ask ${name} for a new link.`,
    'You keep your copy, but get no more changes.',
  ],
  split: (name: string, wallMs: number) => [
    'This space has split in two.',
    'To bring them together, choose one copy and open its link on the other device.',
    `Someone called ${name} took over another copy ${onDay(wallMs)}, which doesn’t get what you write here.`,
  ],
  takenOverAlone: (name: string, wallMs: number) => [
    `${name} continued without this device ${onDay(wallMs)}.`,
    `Your changes no longer reach ${name}, so a place can be booked twice.`,
    `Nobody else is known to have agreed. To follow, ask ${name} for a new link.`,
    `Anyone with a link can do this, under any name, so check with ${name}.`,
  ],
  takenOver: (name: string, wallMs: number, other: string) => [
    `${name} continued without this device ${onDay(wallMs)}, and ${other} agreed.`,
    `To join them, ask ${name} for a new link.`,
    'You keep what you wrote here.',
  ],
  takeoverAsked: (name: string, wallMs: number) => [
    `${name} asked the others to replace you as admin ${onDay(wallMs)}.`,
    'To keep everyone together, remove them, and send a new link to anyone who agreed.',
    `You’re still the admin, and nobody is known to have agreed. If you want the change, ask ${name} for a new link.`,
  ],
  takeoverAccepted: (name: string, wallMs: number, other: string) => [
    `${name} took over a copy of this space ${onDay(wallMs)}, and ${other} agreed.`,
    'To reunite everyone, remove who took over, and send a new link to all who agreed.',
    `You’re still the admin for everyone else. If you want the change, ask ${name} for a new link.`,
  ],
  adminOffer: (name: string) => [
    `${name} wants to change who has access.`,
    `Check with ${name} first: until you answer, what you write isn’t sent.`,
    'This comes from an admin’s device, but a thief could have that one.',
  ],
  memberOffer: (name: string) => [
    `${name} wants to take over as admin.`,
    `Anyone here can ask this, under any name, so check with ${name} first.`,
    'If you agree, that device decides who can remove people, and those left out get no more of your changes.',
  ],
  declined: (name: string, isLoss: boolean) => [
    `You declined ${name}’s change of access.`,
    isLoss
      ? `Anyone with the lost device can read what you write, and ${name} no longer gets it.`
      : `Those whom ${name} left out can read what you write, and ${name} no longer gets it.`,
  ],
  nowAdmin: () => [
    'You’re now an admin of this space.',
    'You can remove people and lost devices in People.',
    'You can also end links in Share, and erase history in Settings, under Advanced.',
  ],
  noRoom: () => [
    'The server is too full to finish the change of access.',
    'Earlier links open its old copy of this space until you delete that.',
    'Members’ devices keep everything. Leave this one open until the new copy is complete.',
  ],
  readingOn: (name: string | undefined) => [
    `${name ?? 'You'} turned on reading links.`,
    'The link shared so far keeps working.',
  ],
  changed: (name: string | undefined, links: EarlierLinks = 'ended', out: readonly string[] = []) => [
    out.length === 0 || out.length > namesMax
      ? `${name ?? 'You'} changed who has access to this space.`
      : `${name ?? 'You'} removed ${listOf(out)}.`,
    ...earlierLinks[links],
    out.length > namesMax ? `No longer in it: ${listOf(out)}.` : '',
  ],
  erased: (name: string | undefined, links: EarlierLinks = 'ended') => [
    `${name ?? 'You'} erased the history of this space.`,
    ...(links === 'ended' ? (['It’s gone from this device.'] as const) : earlierLinks[links]),
    'People shows who may still have it.',
  ],
  erasing: () => [
    'History is being erased.',
    'You can keep writing; your changes are sent after that.',
    'This device keeps its copy until it has saved the new one.',
  ],
} satisfies Record<string, (...facts: never[]) => NoticeText>;

/** More names do not fit a button or a title. */
const namesMax = 2;
const fewOf = (names: readonly string[], devices: number): string =>
  names.length > namesMax ? countOf(devices, 'device') : listOf(names);

export const words = {
  label: 'Access to this space',
  paused:
    'Until you join them, this device confirms no bookings. As a separate space it does, and a place can be booked both here and there.',
  pausedAdmin: 'Until you decide, this device confirms no bookings.',
  removeAsker: (name: string): string => `Remove ${name}…`,
  takeover: {
    lastActive: (admin: string, when: string): string =>
      `This isn’t the device of the admin, ${admin}, who was last active ${when}. Check with them first, since they may have lost it.`,
    unknown: (admin: string): string =>
      `This isn’t the device of the admin, ${admin}. Check with them first, since they may have lost it.`,
    fromYou: 'You’re an admin, and this doesn’t come from an admin’s device.',
    byFounder: 'This comes from the device that started the space. Check that its owner still has it.',
  },
  separately: 'Keep a separate space',
  leftMayConfirm:
    'They need a new link to come back. Bookings that they confirm meanwhile don’t count here, and show as conflicts then.',
  leftovers:
    'The server still holds what absent or removed members sent before, encrypted for the earlier link, until it is withdrawn or expires.',
  deleteOldCopy: 'Delete the server’s old copy',

  /** `owner`: undefined if it was their own. */
  lost: (name: string, kind: string, owner: string | undefined): string =>
    owner === undefined
      ? `${name} says that their ${kind} was lost.`
      : `${name} says that ${owner}’s ${kind} was lost.`,
  takesOverWithout: (name: string, out: readonly string[], devices: number): string =>
    `${name} wants to take over as admin and remove ${fewOf(out, devices)}.`,
  lostDevices: (lost: readonly string[], from: string): string =>
    `Reported lost: ${listOf(lost)}. Reported from: ${from}.`,
  lastMet: (label: string, wallMs: number | undefined): string =>
    wallMs === undefined ? label : `${label} (last seen ${dayOf(wallMs)})`,
  staying: (names: readonly string[]): string => `Staying: ${names.join(', ')}.`,
  leaving: (names: readonly string[]): string => `Removed: ${names.join(', ')}.`,
  remove: (names: readonly string[], devices: number): string => `Remove ${fewOf(names, devices)}`,
  keep: (names: readonly string[], devices: number): string => `Keep ${fewOf(names, devices)}`,
  makeAdmin: (name: string): string => `Make ${name} the admin`,
  changeAccess: 'Change access',
  keepAccess: 'Keep access as it is',
  acceptLate: (name: string): string => `Accept ${name}’s change`,
  cannotAccept: (name: string): string =>
    `Accepting it now would let a removed device back in. To join ${name}, ask for a new link.`,
  reported: (label: string, name: string) =>
    [
      `The ${label} can read this space until an admin removes it.`,
      `Check with ${name} that it’s the right one.`,
    ] as const,
} as const;

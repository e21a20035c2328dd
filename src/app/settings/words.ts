/** What the settings say. */
import type { TakenFile } from '../session/storage-session.ts';
import { bytesOf } from '../../ui/format.ts';
import { changesOf, countOf } from '../../ui/quantities.ts';

export const words = {
  title: 'Settings',
  you: 'You',
  aboutYou: 'This is how others see you, in every space on this device. You don’t need an account.',
  name: 'Name',
  colour: 'Colour',
  appearance: 'Appearance',
  themes: { system: 'System', light: 'Light', dark: 'Dark' },
  safety: 'What if I lose this device?',
  backup: 'Backup',
  vault: 'Backup on another computer (vault)',
  history: 'History',
  advanced: 'Advanced',

  network: 'Network',
  aboutNetwork:
    'Switch this off to work offline in this tab. Changes are saved here and sent when you reconnect.',
  networkSwitch: 'Network of this tab',
  connected: 'Connected to the server that helps your devices find each other. It can’t read what you write.',
  unreachable: 'The server doesn’t answer. People already connected stay connected.',
  off: 'The network is off in this tab.',

  keys: 'Keys of this device',
  ownKeys: [
    'Nobody can read this device’s key',
    'The browser signs what you write with a key it never shows to anyone. If you clear the browser’s data for this address, the key is gone.',
  ],
  secret: [
    'Anyone using this browser profile can read the space’s secret',
    'It’s part of every invitation link. With it they can do all that this device can, until it is removed from the space.',
  ],

  about: 'About · Known limits',
  aboutApp:
    'Your space is stored on your devices and on those of the people you share with. A small server delivers the app, helps browsers find each other, and may keep an encrypted copy. The person who runs it sees network addresses, times and sizes, but no words or names, unless someone gives them the link.',
  limits: [
    'If every device of a space is lost, only a backup or the server’s copy can bring it back.',
    'Two people who are never online together need the server’s copy, a third device or a file, to exchange changes.',
    'Bookings wait while the devices that confirm them are offline. To have them confirmed at any time, run peerloom --keep LINK on a computer that stays on, with the link from Share.',
    'People you remove keep the copy they have. Only an admin can remove them without asking the others.',
    'Deleted text stays in the history of every copy, until an admin erases the history.',
    'Up to 64 browsers can be online in one space. A page can take in up to 4 million characters.',
    'The server that delivers the app could change it. Host it yourself if that matters to you.',
  ],
  licence: 'Free software under the Apache License 2.0. No tracking, no reports.',
} as const;

export const storageWords = {
  used: (used: number, all: number): string => `${bytesOf(used)} used of ${bytesOf(all)}.`,
  /** The first words are strong. */
  safe: ['Protected.', 'The browser won’t clear it.'],
  atRisk: [
    'The browser may clear it',
    'when space runs low. A private window forgets everything when you close it.',
  ],
  more: 'Storage and more',
  meter: 'Storage used',
  usedOf: (used: number, all: number): string => `${bytesOf(used)} of ${bytesOf(all)}`,
  ask: 'Ask the browser to keep it',
  granted: 'The browser will keep it.',
  refused: 'The browser didn’t agree. It does so sooner for apps you install or use often.',
  remove: 'Remove this space from this device…',
  compactOffer: (bytes: number): string =>
    `Compacting saves about ${bytesOf(bytes)} on every device. All history stays. Anyone on an older version of Peerloom will have to update, and you can’t undo it.`,
  compact: 'Compact this space',
  longHistory: 'This space has a long history.',
  compactCaution: 'Compacting saves room, but can’t be undone, and older apps must update.',
  keepAsItIs: 'Keep as it is',
  compactNow: 'Compact',
  compacted: 'Compacted. The other devices follow when they next sync.',
  backUp: 'Back up this space',
  writing: 'Writing the file… Keep this open.',
  restore: 'Restore from a file',
  savedAs: (name: string, bytes: number): string => `Saved as ${name}, ${bytesOf(bytes)}.`,
  savedIncomplete: (name: string, missing: number): string =>
    `This file is incomplete: this device can’t read ${changesOf(missing)} it had saved. The rest is in “${name}”. Keep your earlier backups. Restore from one, or wait until another device is online, and then save again.`,
  needsLink:
    'Nobody can open it without the link of this space, not even you. Keep the link with it, in a place that only you can read.',
  saveLink: 'Save the link, too',
  linkName: (name: string, day: string): string => `${name} ${day} link`,
  backupName: (name: string, day: string): string => `${name} ${day}`,
  changesName: (name: string, day: string): string => `${name} changes ${day}`,
  linkFile: (name: string, link: string, isReader: boolean): string =>
    `The link of the space “${name}”:

${link}

To restore a backup of it, open Peerloom in any browser, choose Settings, “Restore from a file”, and
select the backup. If Peerloom asks for the link, paste it.

Anyone who has this link can ${isReader ? 'read everything in the space, and change nothing' : 'read and edit everything in the space'}.
`,
  linkOf: 'Link of that space',
  openBackup: 'Open the backup',
  carried: {
    'on-its-way': 'Opening that space…',
    'no-link': 'That isn’t the link of a space. It looks like https://…/s#… and ends with many letters.',
    'other-link':
      'That link doesn’t open this backup. It needs the link that its space had on the day it was made. If someone was removed or a new link was made since, paste the earlier link, or restore on a device that is still in the space.',
    'newer-link-open':
      'This browser is waiting for that space under a newer link. Restore the backup here once a member has been online, or now in another browser or profile.',
  },
  nothingNew: 'That file has no new changes.',
  deleted: 'These documents were deleted, but the space still holds them:',
  restoreOne: (title: string): string => `Restore “${title}”`,
  restoredOne: (title: string): string => `“${title}” is back in the list.`,
  aboutBackup:
    'A backup has every change of this space, but not its attached files: Export saves those. It can be opened only with a member’s recovery code or the link of the space, so keep the link with it. Restoring adds what’s missing and replaces nothing.',
  sevenDays:
    'Safari deletes this copy if you don’t open Peerloom here for seven days. An app on your home screen or Dock is spared, but counts as another device. To stay yourself there, choose Add a device here, and paste its link in that app under Spaces.',
  failed: (reason: string): string => `That didn’t work: ${reason}.`,
  carry: 'Files for people you never meet online. Send them in a message or on a USB stick:',
  forPerson: (name: string, lacks: number | undefined): string =>
    lacks === undefined ? `Save a file for ${name}` : `Save a file for ${name}, ${changesOf(lacks)}`,
} as const;

/** What became of a file. */
export function takenSentence(taken: TakenFile): string {
  const added = taken.added === 0 ? 'Nothing was added' : `${countOf(taken.added, 'change')} added`;
  if (taken.ok)
    return taken.added === 0
      ? 'You already have everything in that file.'
      : `${added}. Nothing was replaced.`;
  switch (taken.reason) {
    case 'not-a-backup':
      return 'That isn’t a Peerloom file. Nothing was changed.';
    case 'newer-version':
      return 'A newer version made that file. Reload to get it, then try again.';
    case 'another-space':
      return 'This device has no key for that file. It’s of another space, or from before or after a new link was made. To open it, paste the link that was saved with it.';
    case 'incomplete':
      return `${added}. The rest builds on changes that are missing here, or is from before history was erased. Get a newer or fuller file.`;
    default:
      return 'That file is damaged. Nothing was changed.';
  }
}

/** UI strings for Settings. */
import { fileNamesOf, restoredFilesSentences } from '../attachments/backup-strings.ts';
import type { ImportResult } from '../session/storage-session.ts';
import { bytesOf } from '../../ui/format.ts';
import { boldWarning } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  title: t('settings.title', 'Settings'),
  you: t('settings.you', 'You'),
  aboutYou: t(
    'settings.aboutYou',
    'This is how others see you, in every space on this device. You don’t need an account.',
  ),
  name: t('settings.name', 'Name'),
  colour: t('settings.colour', 'Colour'),
  appearance: t('settings.appearance', 'Appearance'),
  themes: {
    system: t('settings.themes.system', 'System'),
    light: t('settings.themes.light', 'Light'),
    dark: t('settings.themes.dark', 'Dark'),
  },
  language: {
    label: t('settings.language.label', 'Language'),
    browser: t('settings.language.browser', 'Browser’s language'),
    about: t(
      'settings.language.about',
      'The translations are model-made and may have mistakes. The Lab and the manual are in English.',
    ),
    states: {
      loading: t('settings.language.states.loading', 'Loading the language…'),
      unloaded: t(
        'settings.language.states.unloaded',
        'That language didn’t load, so nothing was changed. Check your connection and try again.',
      ),
      unstored: t(
        'settings.language.states.unstored',
        'The browser refused to save your choice, so nothing was changed.',
      ),
      chosen: t('settings.language.states.chosen', 'The page reloads as soon as everything is saved.'),
    },
  },
  safety: t('settings.safety', 'What if I lose this device?'),
  backup: t('settings.backup', 'Backup'),
  vault: t('settings.vault', 'Backup on another computer (vault)'),
  history: t('settings.history', 'History'),
  advanced: t('settings.advanced', 'Advanced'),

  network: t('settings.network', 'Network'),
  aboutNetwork: t(
    'settings.aboutNetwork',
    'Switch this off to work offline in this tab. Changes are saved here and sent when you reconnect.',
  ),
  networkSwitch: t('settings.networkSwitch', 'Network of this tab'),
  connected: t(
    'settings.connected',
    'Connected to the server that helps your devices find each other. It can’t read what you write.',
  ),
  unreachable: t(
    'settings.unreachable',
    'The server doesn’t answer. People already connected stay connected.',
  ),
  off: t('settings.off', 'The network is off in this tab.'),

  keys: t('settings.keys', 'Keys of this device'),
  ownKeys: [
    t('settings.ownKeys.nobodyCanRead', 'Nobody can read this device’s key'),
    t(
      'settings.ownKeys.browserSignsWhat',
      'The browser signs what you write with a key it never shows to anyone. If you clear the browser’s data for this address, the key is gone.',
    ),
  ],
  secret: [
    t('settings.secret.anyoneUsingBrowser', 'Anyone using this browser profile can read the space’s secret'),
    t(
      'settings.secret.partEveryInvitation',
      'It’s part of every invitation link. With it they can do all that this device can, until it is removed from the space.',
    ),
  ],

  host: {
    notice: t('settings.host.notice', 'Legal notice'),
    contact: t('settings.host.contact', 'Contact the host'),
  },
  about: t('settings.about', 'About · Known limits'),
  aboutApp: t(
    'settings.aboutApp',
    'Your space is stored on your devices and on those of the people you share with. A small server delivers the app, helps browsers find each other, and may keep an encrypted copy. The person who runs it sees network addresses, times and sizes, but no words or names, unless someone gives them the link.',
  ),
  limits: [
    t(
      'settings.limits.ifEveryDevice',
      'If every device of a space is lost, only a backup or the server’s copy can bring it back.',
    ),
    t(
      'settings.limits.twoPeopleWho',
      'Two people who are never online together need the server’s copy, a third device or a file, to exchange changes.',
    ),
    t(
      'settings.limits.bookingsWaitWhile',
      'Bookings wait while the devices that confirm them are offline. To have them confirmed at any time, run peerloom --keep LINK on a computer that stays on, with the link from Share.',
    ),
    t(
      'settings.limits.peopleYouRemove',
      'People you remove keep the copy they have. Only an admin can remove them without asking the others.',
    ),
    t(
      'settings.limits.deletedTextStays',
      'Deleted text stays in the history of every copy, until an admin erases the history.',
    ),
    t(
      'settings.limits.upBrowsersCan',
      'Up to 64 browsers can be online in one space. A page can take in up to 4 million characters.',
    ),
    t(
      'settings.limits.serverDeliversApp',
      'The server that delivers the app could change it. Host it yourself if that matters to you.',
    ),
  ],
  licence: t('settings.licence', 'Free software under the Apache License 2.0. No tracking, no reports.'),
} as const;

export const storageStrings = {
  used: (used: number): string => t('settings.storage.used', '{used} used.', { used: bytesOf(used) }),

  safe: [
    t('settings.storage.safe.protected', 'Protected.'),
    t('settings.storage.safe.browserWontClear', 'The browser won’t clear it.'),
  ],
  atRisk: rich(
    'settings.storage.atRisk',
    '<b>The browser may clear it</b> when space runs low. A private window forgets everything when you close it.',
    { b: boldWarning },
  ),
  more: t('settings.storage.more', 'Storage and more'),
  ask: t('settings.storage.ask', 'Ask the browser to keep it'),
  granted: t('settings.storage.granted', 'The browser will keep it.'),
  refused: t(
    'settings.storage.refused',
    'The browser didn’t agree. It does so sooner for apps you install or use often.',
  ),
  remove: t('settings.storage.remove', 'Remove this space from this device…'),
  backUp: t('settings.storage.backUp', 'Back up this space'),
  writing: t('settings.storage.writing', 'Writing the file… Keep this open.'),
  reading: t('settings.storage.reading', 'Reading the file… Keep this open.'),
  mayLack: (names: readonly string[]) => ({
    title: t('settings.storage.mayLack.title', 'Back up without some files?'),
    text: t(
      'settings.storage.mayLack.text',
      'This device can’t get {names} right now. For a complete backup, try again while a device that has them is online.',
      { names: fileNamesOf(names) },
    ),
    no: t('settings.storage.mayLack.no', 'Cancel'),
    yes: t('settings.storage.mayLack.yes', 'Back up the rest'),
  }),
  restore: t('settings.storage.restore', 'Restore from a file'),
  downloading: (name: string, bytes: number): string =>
    t('settings.storage.downloading', 'Download started: {name}, {bytes}.', { name, bytes: bytesOf(bytes) }),
  written: (name: string, bytes: number): string =>
    t('settings.storage.savedAs', 'Saved as {name}, {bytes}.', { name, bytes: bytesOf(bytes) }),
  savedIncomplete: (name: string, missing: number): string =>
    t(
      'settings.storage.savedIncomplete',
      'This file is incomplete: this device can’t read {missing, plural, one {{missing} change} other {{missing} changes}} it had saved. The rest is in “{name}”. Keep your earlier backups. Restore from one, or wait until another device is online, and then save again.',
      { missing, name },
    ),
  needsLink: t(
    'settings.storage.needsLink',
    'Nobody can open it without the link of this space or a recovery code, not even you. Keep the link with it, in a place that only you can read.',
  ),
  onlyLink: t(
    'settings.storage.onlyLink',
    'That file has only the link. Choose the backup too: its name ends in “.peerloom”.',
  ),
  saveLink: t('settings.storage.saveLink', 'Save the link, too'),
  linkName: (name: string, day: string): string =>
    t('settings.storage.linkName', '{name} {day} link', { name, day }),
  backupName: (name: string, day: string): string => `${name} ${day}`,
  changesName: (name: string, day: string): string =>
    t('settings.storage.changesName', '{name} changes {day}', { name, day }),
  linkFile: (name: string, link: string, isReader: boolean): string =>
    t(
      'settings.storage.linkFile',
      'The link of the space “{name}”:\n\n{link}\n\nTo restore a backup of it, open Peerloom in any browser, choose Settings, “Restore from a file”, and\nselect the backup. If Peerloom asks for the link, paste it.\n\nAnyone who has this link can {isReader, select, true {read everything in the space, and change nothing} other {read and edit everything in the space}}.\n',
      { name, link, isReader },
    ),
  linkOf: t('settings.storage.linkOf', 'Link of that space'),
  openBackup: t('settings.storage.openBackup', 'Open the backup'),
  carried: {
    'on-its-way': t('settings.storage.carried.onItsWay', 'Opening that space…'),
    'no-link': t(
      'settings.storage.carried.noLink',
      'That isn’t the link of a space. It looks like https://…/s#… and ends with many letters.',
    ),
    'other-link': t(
      'settings.storage.carried.otherLink',
      'That link doesn’t open this backup. It needs the link that its space had on the day it was made. If someone was removed or a new link was made since, paste the earlier link, or restore on a device that is still in the space.',
    ),
    'newer-link-open': t(
      'settings.storage.carried.newerLinkOpen',
      'This browser is waiting for that space under a newer link. Restore the backup here once a member has been online, or now in another browser or profile.',
    ),
  },
  nothingNew: t('settings.storage.nothingNew', 'That file has no new changes.'),
  deleted: t('settings.storage.deleted', 'These documents were deleted, but the space still holds them:'),
  restoreOne: (title: string): string => t('settings.storage.restoreOne', 'Restore “{title}”', { title }),
  restoredOne: (title: string): string =>
    t('settings.storage.restoredOne', '“{title}” is back in the list.', { title }),
  aboutBackup: t(
    'settings.storage.aboutBackup',
    'A backup has every change of this space, its attached files and its bookings. It can be opened only with a member’s recovery code or the link of the space, so keep the link with it. Restoring adds what’s missing and replaces nothing.',
  ),
  sevenDays: t(
    'settings.storage.sevenDays',
    'Safari deletes this copy if you don’t open Peerloom here for seven days. An app on your home screen or Dock is spared, but counts as another device. To stay yourself there, choose Add a device here, and paste its link in that app under Spaces.',
  ),

  carry: t(
    'settings.storage.carry',
    'Files for people you never meet online. Send them in a message or on a USB stick:',
  ),
  forPerson: (name: string, lacks: number | undefined): string =>
    lacks === undefined
      ? t('settings.storage.forPerson.saveFileFor', 'Save a file for {name}', { name })
      : t(
          'settings.storage.forPerson.saveFileForChange',
          'Save a file for {name}, {lacks, plural, one {{lacks} change} other {{lacks} changes}}',
          { name, lacks },
        ),
} as const;

/** The result of importing a file. */
export function takenSentence(taken: ImportResult): string {
  const files = restoredFilesSentences(taken.files);
  const isAllSaid = files.length > 0 && taken.ok && taken.added === 0;
  return (isAllSaid ? files : [changesSentence(taken), ...files]).join(' ');
}

function changesSentence(taken: ImportResult): string {
  const added =
    taken.added === 0
      ? t('settings.taken.added.nothingWasAdded', 'Nothing was added.')
      : t(
          'settings.taken.added.changeChangesAdded',
          '{added, plural, one {{added} change} other {{added} changes}} added.',
          { added: taken.added },
        );
  if (taken.ok)
    return taken.added === 0
      ? t('settings.taken.youAlreadyHave', 'You already have everything in that file.')
      : t('settings.taken.nothingWasReplaced', '{added} Nothing was replaced.', { added });
  switch (taken.reason) {
    case 'not-a-backup':
      return t('settings.taken.notABackup', 'That isn’t a Peerloom file. Nothing was changed.');
    case 'newer-version':
      return t(
        'settings.taken.newerVersion',
        'A newer version made that file. Reload to get it, then try again.',
      );
    case 'another-space':
      return t(
        'settings.taken.anotherSpace',
        'This device has no key for that file. It’s of another space, or from before or after a new link was made. To open it, paste the link that was saved with it.',
      );
    case 'incomplete':
      return t(
        'settings.taken.incomplete',
        '{added} The rest builds on changes that are missing here, or is from before history was erased. Get a newer or fuller file.',
        { added },
      );
    default:
      return t('settings.taken.fileDamagedNothing', 'That file is damaged. Nothing was changed.');
  }
}

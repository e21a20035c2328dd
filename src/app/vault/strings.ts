/** UI strings about a vault. */
import type { Fetched } from '../../space/vault/fetch.ts';
import { bytesOf, duration } from '../../ui/format.ts';
import type { VaultFault, VaultOutcome, VaultReading } from '../session/vault-session.ts';
import { fileNamesOf, restoredFilesSentences } from '../attachments/backup-strings.ts';
import { bold, boldWarning } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  about: t(
    'vault.about',
    'A vault keeps an encrypted backup of this space on a computer that can’t read it, such as a neighbour’s. If all your devices are lost, the space comes back from there.',
  ),
  limits: t(
    'vault.limits',
    'The person who runs it sees sizes, times and network addresses, and can lose the copy or give you an old one. If they were ever in this space, they can read the files from that time.',
  ),
  setUp: t('vault.setUp', 'Set up a vault'),
  setUpAnother: t('vault.setUpAnother', 'Set up another'),
  readers: t('vault.readers', 'Only those who can edit can set one up.'),
  run: t(
    'vault.run',
    'Send this command to the person who will run the vault. Its keep link doesn’t open the space.',
  ),
  command: (link: string): string => `peerloom-peer --vault --data peerloom-vault --link '${link}'`,
  copyCommand: t('vault.copyCommand', 'Copy command'),
  copyLink: t('vault.copyLink', 'Copy keep link'),
  copied: t('vault.copied', 'Copied.'),
  copyRefused: t(
    'vault.copyRefused',
    'The browser refused to copy. Select the text and copy it with the keyboard.',
  ),
  waiting: t(
    'vault.waiting',
    'Waiting for the vault to start. This device fills it as soon as both are online.',
  ),
  cancel: t('vault.cancel', 'Cancel'),
  keepBoth: rich(
    'vault.keepBoth',
    '<b>Keep both links somewhere safe, away from this device:</b> the keep link and the link of this space. You need both to get the space back. Never give the link of the space to the person who runs the vault.',
    { b: bold },
  ),
  changed: rich(
    'vault.changed',
    '<b>The keep link has changed,</b> because this space got a new link. Save both links again: those you saved before won’t bring the space back. The vault keeps running as it is.',
    { b: boldWarning },
  ),
  changedRemark: t(
    'vault.changedRemark',
    'The keep link of your vault has changed. Save both links again, in Settings, under Advanced.',
  ),
  awaitsKey: rich(
    'vault.awaitsKey',
    '<b>The vault doesn’t have its new key yet.</b> It gets it when it’s online together with the device that set it up. Until then only the links you saved before bring the space back, so keep them. Afterwards only the new ones do.',
    { b: boldWarning },
  ),
  noSpaceLink: t('vault.noSpaceLink', 'This space has no link right now. Share says what to do.'),
  saveBoth: t('vault.saveBoth', 'Save both links'),
  fileName: (name: string, day: string): string =>
    t('vault.fileName', '{name} {day} vault links', { name, day }),
  file: (name: string, spaceLink: string, keepLink: string): string =>
    t(
      'vault.file',
      'The link of the space “{name}”:\n\n{spaceLink}\n\nThe keep link of its vault:\n\n{keepLink}\n\nTo get the space back, open the first link in any browser, choose “I had this space before”, then\n“Fetch from a vault…”, and paste the second.\nRemoving someone or making a new link changes both links: save them again then.\n\nAnyone who has the first link can get into the space. Don’t give it to the person who runs the vault.\n',
      { name, spaceLink, keepLink },
    ),
  saved: (name: string): string => t('vault.saved', 'Download started: {name}.', { name }),
  fromHere: t(
    'vault.fromHere',
    'This device adds what’s new every ten minutes, while the space is open here.',
  ),
  fromOther: t(
    'vault.fromOther',
    'The device that set it up keeps it fresh. If that device is lost, set up another vault.',
  ),
  out: rich(
    'vault.out',
    '<b>The device that set up this vault is no longer in the space.</b> The vault gets nothing new. Set up another.',
    { b: boldWarning },
  ),
  asking: t('vault.asking', 'Asking the vault…'),
  behind: (count: number): string =>
    count === 0
      ? t('vault.behind.deviceHasSent', 'This device has sent it everything.')
      : t(
          'vault.behind.notThereYet',
          'Not there yet: {count, plural, one {{count} change} other {{count} changes}}.',
          { count },
        ),
  damaged: t('vault.damaged', 'A file there is damaged.'),
  update: t('vault.update', 'Bring up to date'),
  updated: t('vault.updated', 'The vault is up to date.'),
  working: t('vault.working', 'Working…'),
  fetch: t('vault.fetch', 'Fetch from it'),
  stop: t('vault.stop', 'Stop using it'),
  stopSure: t(
    'vault.stopSure',
    'Stop for everyone? The files stay there until the person who runs it deletes its folder.',
  ),
  stopYes: t('vault.stopYes', 'Stop for everyone'),
  fetchFrom: t('vault.fetchFrom', 'Fetch from a vault…'),
  keepLink: t('vault.keepLink', 'Keep link of the vault'),
  fetchNow: t('vault.fetchNow', 'Fetch'),
  opened: {
    title: t('vault.opened.title', 'This is the keep link of a vault'),
    reason: t(
      'vault.opened.reason',
      'It opens no space. To run the vault, give it to peerloom-peer --vault. To get a space back from the vault, open the link of that space, choose “I had this space before”, then “Fetch from a vault…”, and paste this link there.',
    ),
  },
} as const;

const justNowMs = 90_000;

export function readingSentence({ files, bytes, bytesMax, newestMs }: VaultReading, nowMs: number): string {
  if (newestMs === undefined) return t('vault.reading.vaultEmpty', 'The vault is empty.');
  const ageMs = nowMs - newestMs;
  return t(
    'vault.reading.vaultHasFile',
    'The vault has {files, plural, one {# file} other {# files}}, {bytes} of at most {bytesMax}. The newest came {isJustNow, select, true {just now} other {{duration} ago}}.',
    {
      files,
      bytes: bytesOf(bytes),
      bytesMax: bytesOf(bytesMax),
      isJustNow: ageMs < justNowMs,
      duration: duration(ageMs),
    },
  );
}

/** About the attached files that the vault lacks; empty if it has all. */
export function lacksSentences(reading: VaultReading | undefined): string[] {
  const { waiting = [], 'no-room': noRoom = [], outdated = [] } = reading?.lacks ?? {};
  return [
    waiting.length > 0 &&
      t('vault.lacks.waiting', 'Not there yet: {names}.', { names: fileNamesOf(waiting) }),
    noRoom.length > 0 &&
      t(
        'vault.lacks.noRoom',
        'It has no room for {names}. Ask the person who runs it to raise --vault-max.',
        { names: fileNamesOf(noRoom) },
      ),
    outdated.length > 0 &&
      t('vault.lacks.outdated', 'It needs an update to hold attached files. Tell the person who runs it.'),
  ].filter(sentence => sentence !== false);
}

const strange = t('vault.strange', 'The vault answered in a way that this version doesn’t understand.');

export const faultStrings: Readonly<Record<VaultFault, string>> = {
  offline: t('vault.fault.offline', 'You’re offline, so the vault can’t be reached.'),
  'no-server': t('vault.fault.noServer', 'The server can’t be reached, so the vault can’t be found.'),
  away: t('vault.fault.away', 'The vault doesn’t answer. It may be switched off, or have a newer keep link.'),
  'must-update': t(
    'vault.fault.mustUpdate',
    'The vault has a newer version. Update Peerloom on this device.',
  ),
  'vault-outdated': t('vault.fault.outdated', 'The vault needs an update. Tell the person who runs it.'),
  cut: t('vault.fault.cut', 'The connection to the vault broke off. Try again.'),
  quota: t('vault.fault.quota', 'The vault is full. Ask the person who runs it to raise --vault-max.'),
  'disk-full': t('vault.fault.diskFull', 'The vault’s disk is full. What it has is still there.'),
  'disk-failed': t('vault.fault.diskFailed', 'The vault’s disk failed. Tell the person who runs it.'),
  'not-owner': t('vault.fault.notOwner', 'Only the device that set up the vault can change it.'),
  'no-such-file': t('vault.fault.noSuchFile', 'The vault’s files changed meanwhile. Try again.'),
  'not-kept': t('vault.fault.notKept', 'This device can’t save changes right now, so the vault has to wait.'),
  'newer-version': t(
    'vault.fault.newerVersion',
    'The vault has files from a newer version. Reload to get it.',
  ),
  'too-large': t('vault.fault.tooLarge', 'This space is too large for a vault.'),
  unreadable: t(
    'vault.fault.unreadable',
    'This device couldn’t read its own copy. The vault keeps what it has.',
  ),
  'no-link': t(
    'vault.fault.noLink',
    'That isn’t a keep link. Copy all of it, from https:// to the last letter.',
  ),
  'space-link': t(
    'vault.fault.spaceLink',
    'That’s the link of a space. Paste the keep link, which the vault was started with.',
  ),
  unknown: strange,
  nonsense: strange,
  'out-of-turn': strange,
  'wrong-name': strange,
};

export function fetchedSentence(fetched: VaultOutcome<Fetched>): string {
  if (!fetched.ok) return faultStrings[fetched.reason];
  const files = restoredFilesSentences(fetched.files);
  const isAllSaid = files.length > 0 && fetched.refused === undefined && fetched.added === 0;
  return (isAllSaid ? files : [changesSentence(fetched), ...files]).join(' ');
}

function changesSentence({ added, refused, ageMs = 0 }: Fetched): string {
  const got =
    added === 0
      ? t('vault.fetched.got.nothingWasAdded', 'Nothing was added.')
      : t(
          'vault.fetched.got.changeChangesAdded',
          '{added, plural, one {{added} change} other {{added} changes}} added from the vault.',
          { added },
        );
  switch (refused) {
    case undefined:
      return [
        added === 0 ? t('vault.fetched.youAlreadyHave', 'You already have everything in the vault.') : got,
        t(
          'vault.fetched.newestFileCame',
          'Its newest file came {isJustNow, select, true {just now} other {{duration} ago}}.',
          { isJustNow: ageMs < justNowMs, duration: duration(ageMs) },
        ),
      ].join(' ');
    case 'empty':
      return t('vault.fetched.empty', 'The vault is empty.');
    case 'another-space':
      return t(
        'vault.fetched.anotherSpace',
        'The vault’s files don’t open with this link of the space. They’re damaged, of another space, or from before or after a new link was made. Open the link that was saved with the keep link. {got}',
        { got },
      );
    case 'newer-version':
      return t(
        'vault.fetched.newerVersion',
        'A file in the vault is damaged or from a newer version, and was refused. {got}',
        { got },
      );
    case 'incomplete':
      return t(
        'vault.fetched.incomplete',
        '{got} The rest builds on changes that are missing, or no longer counts.',
        { got },
      );
    default:
      return t(
        'vault.fetched.fileInVault',
        'A file in the vault was changed or cut short, and was refused. {got}',
        { got },
      );
  }
}

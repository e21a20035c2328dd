/** UI strings about files. */
import type { DeviceId } from '../../base/ids.ts';
import type { Files, FileStatus, ReleaseOutcome, SpaceFile } from '../../space/files/exports.ts';
import { FileFailure } from '../../space/files/failure.ts';
import { bytesOf, listOf, wholeDuration, wholeListOf } from '../../ui/format.ts';
import { nameOfDevice } from '../people/device-name.ts';
import type { PeopleSession } from '../session/space-session.ts';
import { t } from '../../ui/messages.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { nameOf } from '../../ui/names.ts';

export const strings = {
  title: t('files.title', 'Files'),
  close: t('files.close', 'Close'),
  add: t('files.add', 'Add files…'),
  none: t('files.none', 'No files yet. Drop one on a page or a card, or type / on a page and choose File.'),
  noneToRead: t('files.noneToRead', 'This space has no files.'),
  summary: (count: number, bytes: number, here: number): string =>
    t(
      'files.summary',
      '{count, plural, one {{count} file, {bytes}. {here} on this device.} other {{count} files, {bytes}. {here} on this device.}}',
      { count, bytes: bytesOf(bytes), here: bytesOf(here) },
    ),
  find: t('files.find', 'Find a file by name'),
  more: (count: number): string => t('files.more', 'Show {count} more', { count }),
  deletedTitle: (count: number): string => t('files.deletedTitle', 'Deleted ({count})', { count }),
  advanced: t('files.advanced', 'Advanced'),
  setting: t('files.setting', 'Copies in this space'),
  copies: t('files.copies', 'Keep each file on'),
  copiesOptions: [
    [2, t('files.copiesOptions.two', '2 devices')],
    [3, t('files.copiesOptions.three', '3 devices')],
    ['all', t('files.copiesOptions.all', 'Every device')],
  ],
  safe: t('files.safe', 'A file is safe once it’s on'),
  safeOptions: [
    ['device', t('files.safeOptions.device', 'This device')],
    ['two', t('files.safeOptions.two', 'Two devices')],
    ['all', t('files.safeOptions.all', 'All that keep it')],
  ],
  aboutSafe: {
    device: t(
      'files.aboutSafe.device',
      'Asynchronous: you never wait, and closing the tab doesn’t ask. If the device is lost before it’s copied, so is the file.',
    ),
    two: t(
      'files.aboutSafe.two',
      'Quorum: a safe file survives the loss of any one device. Until then, closing the tab asks first.',
    ),
    all: t(
      'files.aboutSafe.all',
      'Synchronous: the safest, but you may wait for devices that are away. Until then, closing the tab asks first.',
    ),
  },

  /** A button's label with its file, for screen readers. */
  actionOn: (label: string, name: string): string => t('files.actionOn', '{label} {name}', { label, name }),
  download: t('files.download', 'Download'),
  show: {
    image: t('files.show.image', 'Show'),
    audio: t('files.show.audio', 'Play'),
    video: t('files.show.video', 'Play'),
  },
  cancel: t('files.cancel', 'Cancel'),
  dismiss: t('files.dismiss', 'Dismiss'),
  restore: t('files.restore', 'Restore'),
  delete: t('files.delete', 'Delete for everyone'),
  free: t('files.free', 'Free up space'),
  keep: t('files.keep', 'Keep on this device'),
  copyLink: t('files.copyLink', 'Copy link for a page'),
  copied: t('files.copied', 'Copied. Paste it on a page or a card.'),
  moreFor: (name: string): string => t('files.moreFor', '{name}: more', { name }),
  unlisted: t('files.unlisted', 'Not among this space’s files. If it’s from another space, attach it again.'),
  notBrought: (names: readonly string[]): string =>
    t(
      'files.notBrought',
      'This device doesn’t have {names}. Download from the other space, and attach again.',
      {
        names: listOf(names.map(quoted)),
      },
    ),
  checking: t('files.checking', 'Checking…'),
  asking: t('files.asking', 'Asking other devices to confirm their copies…'),
  cannotPlay: t('files.cannotPlay', 'This browser can’t show it. Download it instead.'),
  adding: (name: string): string => t('files.adding', 'Adding {name}', { name }),
  left: (seconds: number) => t('files.left', 'about {time} left', { time: wholeDuration(1000 * seconds) }),
  organise: {
    renameTitle: t('files.organise.renameTitle', 'Rename file'),
    renameHelp: t('files.organise.renameHelp', 'Links to it keep working.'),
    rename: t('files.organise.rename', 'Rename'),
    name: t('files.organise.name', 'Name of the file'),
    moveTitle: t('files.organise.moveTitle', 'Move to folder'),
    move: t('files.organise.move', 'Move'),
    folder: t('files.organise.folder', 'Folder'),
    noFolder: t('files.organise.noFolder', 'No folder'),
    renameMenu: t('files.organise.renameMenu', 'Rename…'),
    moveMenu: t('files.organise.moveMenu', 'Move to folder…'),
  },
} as const;

const deviceName = (session: PeopleSession, device: string): string => {
  const name = nameOfDevice(session, device as DeviceId);
  return name === undefined ? t('files.status.otherDevice', 'another device') : nameOf(name);
};

/** Where the copies are, and whether that is enough. */
export function copiesSentence(
  session: PeopleSession,
  { holders, needed, isSafe, keptFor, silentHolders }: FileStatus,
  isOnServer: boolean,
): string {
  if (isOnServer && !isSafe && !holders.some(({ isSelf, isReachable }) => isSelf || isReachable))
    return t('files.status.onServer', 'Available from the server');
  const silent =
    silentHolders.length === 0
      ? ''
      : `. ${t('files.status.silent', '{count, plural, one {{names} had it over a month ago} other {{names} had it over a month ago}}', { count: silentHolders.length, names: listOf(silentHolders.map(device => deviceName(session, device))) })}`;
  if (holders.length === 0)
    return t('files.status.nowhere', 'No device of this space is known to have it') + silent;
  const names = holders.map(({ deviceId, isSelf, isReachable }) =>
    isSelf
      ? t('files.status.thisDevice', 'this device')
      : isReachable
        ? deviceName(session, deviceId)
        : t('files.status.away', '{name} (away)', { name: deviceName(session, deviceId) }),
  );
  const where = names.length > 5 ? listOf(names) : wholeListOf(names);
  const hint =
    keptFor === undefined
      ? ''
      : `. ${t('files.status.keptFor', 'Kept here until {name} has it', { name: deviceName(session, keptFor) })}`;
  if (isSafe) return t('files.status.safe', 'Safe: on {where}', { where }) + hint;
  if (!holders.some(({ isSelf, isReachable }) => isSelf || isReachable))
    return t('files.status.available', 'Available when {names} is online', {
      names: wholeListOf(
        holders.map(({ deviceId }) => deviceName(session, deviceId)),
        'or',
      ),
    });
  return (
    t('files.status.tooFew', 'Only on {where} so far, {count} of {needed} copies', {
      where,
      count: holders.length,
      needed,
    }) + hint
  );
}

/** What happens on this device; empty if nothing does. */
export function transferSentence({ size }: SpaceFile, status: FileStatus, isOnServer: boolean): string {
  const { local, receivedBytes, secondsLeft, isRelayed, isRepairing, holders } = status;
  if (local === 'no-room') return t('files.transfer.noRoom', 'There is no room for it on this device.');
  if (local !== 'fetching' && local !== 'waiting') return '';
  const damage = isRepairing
    ? `${t('files.transfer.repairing', 'Part of this copy is damaged, and is fetched again.')} `
    : '';
  const done = t('files.transfer.progress', '{received} of {size}', {
    received: bytesOf(receivedBytes),
    size: bytesOf(size),
  });
  if (local === 'waiting')
    return `${damage}${isOnServer || holders.some(({ isReachable }) => isReachable) ? t('files.transfer.queued', 'Waiting for its turn') : t('files.transfer.noHolder', 'Waiting for a device that has it')}${receivedBytes > 0 ? `, ${done}` : ''}`;
  const left = secondsLeft === undefined ? '' : `, ${strings.left(secondsLeft)}`;
  return `${damage}${done}${left}${isRelayed ? `. ${t('files.transfer.relayed', 'Slow, because it goes through the server')}` : ''}`;
}

export function deletedSentence({ restorableUntilMs = 0 }: SpaceFile): string {
  const days = Math.ceil((restorableUntilMs - Date.now()) / 86_400_000);
  return t(
    'files.deleted',
    '{days, plural, =0 {Deleted} one {Deleted. It can be restored for {days} more day} other {Deleted. It can be restored for {days} more days}}',
    { days: Math.max(0, Math.min(days, 30)) },
  );
}

export function releaseSentence(outcome: ReleaseOutcome): string {
  if (outcome.ok)
    return t('files.release.done', 'Removed from this device. Other devices have confirmed their copies.');
  const { reason, needed, confirmed } = outcome;
  if (reason === 'too-few')
    return confirmed === 0
      ? t(
          'files.release.none',
          'It stays here: {needed} other devices must confirm their copies now, and none did.',
          { needed },
        )
      : t(
          'files.release.tooFew',
          'It stays here: {needed} other devices must confirm their copies now, and only {confirmed} did.',
          { needed, confirmed },
        );
  if (reason === 'unprotected')
    return t(
      'files.release.unprotected',
      'It stays here: the other copies are all in browsers that may clear them. On one of those devices, choose “Ask the browser to keep it” in Settings.',
    );
  return t('files.release.inUse', 'It stays as it is, because it was in use. Try again.');
}

export function failureSentence(name: string, error: unknown): string {
  if (!(error instanceof FileFailure)) {
    console.error(error);
    return t('files.failure.unknown', 'That didn’t work for {name}. Reload the page and try again.', {
      name,
    });
  }
  const { reason, neededBytes = 0, freeBytes } = error;
  switch (reason) {
    case 'no-room':
      return freeBytes === undefined
        ? t('files.failure.ranOut', 'This device ran out of room for {name}.', { name })
        : t('files.failure.noRoom', '{name} has {size}, and this device has room for {free}.', {
            name,
            size: bytesOf(neededBytes),
            free: bytesOf(freeBytes),
          });
    case 'too-large':
      return t('files.failure.tooLarge', '{name} has {size}. A file can have {most} at most.', {
        name,
        size: bytesOf(neededBytes),
        most: bytesOf(freeBytes ?? 0),
      });
    case 'unreadable':
      return t('files.failure.unreadable', '{name} couldn’t be read. It may have been moved or changed.', {
        name,
      });
    case 'disk':
      return t(
        'files.failure.disk',
        'The browser’s storage failed for {name}. Reload the page and try again.',
        { name },
      );
    case 'deleted':
      return t('files.failure.deleted', '{name} was deleted.', { name });
    case 'cancelled':
      return '';
  }
}

/** For the key rotation dialog; empty if every file has a copy on a device that stays. */
export function onlyCopiesWarning(files: Files, leaving: readonly string[]): string {
  const names = files
    .list()
    .filter(
      ({ status: { holders } }) =>
        holders.length > 0 && holders.every(({ deviceId }) => leaving.includes(deviceId)),
    )
    .map(({ name }) => quoted(name));
  if (names.length === 0) return '';
  return t(
    'files.onlyCopies',
    'Only devices that you leave out have {names}. {count, plural, one {The space will lose it. To keep it, cancel and download it from Files while such a device is online.} other {The space will lose them. To keep them, cancel and download them from Files while such a device is online.}}',
    { names: listOf(names), count: names.length },
  );
}

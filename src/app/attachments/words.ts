/** What is said about files. */
import type { DeviceId } from '../../base/ids.ts';
import type { Files, FileStatus, ReleaseOutcome, SpaceFile } from '../../space/files/exports.ts';
import { FileFailure } from '../../space/files/failure.ts';
import { bytesOf, listOf, wholeDuration } from '../../ui/format.ts';
import { countOf } from '../../ui/quantities.ts';
import { nameOfDevice } from '../people/device-name.ts';
import type { SpaceSession } from '../session/space-session.ts';

export const words = {
  title: 'Files',
  close: 'Close',
  add: 'Add files…',
  none: 'No files yet. Drop one on a page or a card, or type / on a page and choose File.',
  noneToRead: 'This space has no files.',
  summary: (count: number, bytes: number, here: number): string =>
    `${countOf(count, 'file')}, ${bytesOf(bytes)}. ${bytesOf(here)} on this device.`,
  find: 'Find a file by name',
  more: (count: number): string => `Show ${String(count)} more`,
  deletedTitle: (count: number): string => `Deleted (${String(count)})`,
  advanced: 'Advanced',
  setting: 'Copies in this space',
  copies: 'Keep each file on',
  copiesOptions: [
    [2, '2 devices'],
    [3, '3 devices'],
    ['all', 'Every device'],
  ],
  safe: 'A file is safe once it’s on',
  safeOptions: [
    ['device', 'This device'],
    ['two', 'Two devices'],
    ['all', 'All that keep it'],
  ],
  aboutSafe: {
    device:
      'Asynchronous: you never wait, and closing the tab doesn’t ask. If the device is lost before it’s copied, so is the file.',
    two: 'Quorum: a safe file survives the loss of any one device. Until then, closing the tab asks first.',
    all: 'Synchronous: the safest, but you may wait for devices that are away. Until then, closing the tab asks first.',
  },
  notInBackups: 'Backups don’t hold files, but Export includes them.',

  download: 'Download',
  show: { image: 'Show', audio: 'Play', video: 'Play' },
  cancel: 'Cancel',
  dismiss: 'Dismiss',
  restore: 'Restore',
  delete: 'Delete for everyone',
  free: 'Free up space',
  keep: 'Keep on this device',
  copyLink: 'Copy link for a page',
  copied: 'Copied. Paste it on a page or a card.',
  moreFor: (name: string): string => `${name}: more`,
  unlisted: 'Not here yet',
  checking: 'Checking…',
  asking: 'Asking other devices to confirm their copies…',
  cannotPlay: 'This browser can’t show it. Download it instead.',
  adding: (name: string): string => `Adding ${name}`,
  left: (seconds: number): string => `about ${wholeDuration(1000 * seconds)} left`,
} as const;

const deviceName = (session: SpaceSession, device: string): string =>
  nameOfDevice(session, device as DeviceId) ?? 'another device';

/** Where the copies are, and whether that is enough. */
export function copiesSentence(
  session: SpaceSession,
  { holders, needed, isSafe, keptFor, silentHolders }: FileStatus,
): string {
  const silent =
    silentHolders.length === 0
      ? ''
      : `. ${listOf(silentHolders.map(device => deviceName(session, device)))} had it over a month ago`;
  if (holders.length === 0) return `No device of this space is known to have it${silent}`;
  const names = holders.map(({ deviceId, isSelf, isReachable }) =>
    isSelf ? 'this device' : deviceName(session, deviceId) + (isReachable ? '' : ' (away)'),
  );
  const where = names.length > 5 ? listOf(names) : new Intl.ListFormat('en-GB').format(names);
  const hint = keptFor === undefined ? '' : `. Kept here until ${deviceName(session, keptFor)} has it`;
  if (isSafe) return `Safe: on ${where}${hint}`;
  if (!holders.some(({ isSelf, isReachable }) => isSelf || isReachable))
    return `Available when ${holders.map(({ deviceId }) => deviceName(session, deviceId)).join(' or ')} is online`;
  return `Only on ${where} so far, ${String(holders.length)} of ${String(needed)} copies${hint}`;
}

/** What happens on this device; empty if nothing does. */
export function transferSentence({ size }: SpaceFile, status: FileStatus): string {
  const { local, receivedBytes, secondsLeft, isRelayed, isRepairing, holders } = status;
  if (local === 'no-room') return 'There is no room for it on this device.';
  if (local !== 'fetching' && local !== 'waiting') return '';
  const damage = isRepairing ? 'Part of this copy is damaged, and is fetched again. ' : '';
  const done = `${bytesOf(receivedBytes)} of ${bytesOf(size)}`;
  if (local === 'waiting')
    return `${damage}${holders.some(({ isReachable }) => isReachable) ? 'Waiting for its turn' : 'Waiting for a device that has it'}${receivedBytes > 0 ? `, ${done}` : ''}`;
  const left = secondsLeft === undefined ? '' : `, ${words.left(secondsLeft)}`;
  return `${damage}${done}${left}${isRelayed ? '. Slow, because it goes through the server' : ''}`;
}

export function deletedSentence({ restorableUntilMs = 0 }: SpaceFile): string {
  const days = Math.ceil((restorableUntilMs - Date.now()) / 86_400_000);
  return days > 0 ? `Deleted. It can be restored for ${countOf(Math.min(days, 30), 'more day')}` : 'Deleted';
}

export function releaseSentence(outcome: ReleaseOutcome): string {
  if (outcome.ok) return `Removed from this device. Other devices have confirmed their copies.`;
  const { reason, needed, confirmed } = outcome;
  if (reason === 'too-few')
    return `It stays here: ${String(needed)} other devices must confirm their copies now, and ${confirmed === 0 ? 'none' : `only ${String(confirmed)}`} did.`;
  if (reason === 'unprotected')
    return 'It stays here: the other copies are all in browsers that may clear them. On one of those devices, choose “Ask the browser to keep it” in Settings.';
  return 'It stays as it is, because it was in use. Try again.';
}

export function failureSentence(name: string, error: unknown): string {
  if (!(error instanceof FileFailure)) {
    console.error(error);
    return `That didn’t work for ${name}. Reload the page and try again.`;
  }
  const { reason, neededBytes = 0, freeBytes } = error;
  switch (reason) {
    case 'no-room':
      return freeBytes === undefined
        ? `This device ran out of room for ${name}.`
        : `${name} has ${bytesOf(neededBytes)}, and this device has room for ${bytesOf(freeBytes)}.`;
    case 'too-large':
      return `${name} has ${bytesOf(neededBytes)}. A file can have ${bytesOf(freeBytes ?? 0)} at most.`;
    case 'unreadable':
      return `${name} couldn’t be read. It may have been moved or changed.`;
    case 'disk':
      return `The browser’s storage failed for ${name}. Reload the page and try again.`;
    case 'deleted':
      return `${name} was deleted.`;
    case 'cancelled':
      return '';
  }
}

/** For the dialog of a new lock; empty if every file has a copy on a device that stays. */
export function onlyCopiesWarning(files: Files, leaving: readonly string[]): string {
  const names = files
    .list()
    .filter(
      ({ status: { holders } }) =>
        holders.length > 0 && holders.every(({ deviceId }) => leaving.includes(deviceId)),
    )
    .map(({ name }) => `“${name}”`);
  if (names.length === 0) return '';
  const it = names.length === 1 ? 'it' : 'them';
  return `Only devices that you leave out have ${listOf(names)}. The space will lose ${it}. To keep ${it}, cancel and download ${it} from Files while such a device is online.`;
}

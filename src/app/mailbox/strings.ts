/** UI strings about a space's mailbox, which the UI calls the server's copy. Pure. */
import type { SyncStatus } from '../../replica/status.ts';
import type { FileLeftOut, MailboxFailure, MailboxStatus } from '../../space/mailbox/mailbox.ts';
import { promisesOf } from '../../space/mailbox/promises.ts';
import { type PillStrings, type Tone } from '../../ui/pill-strings.ts';
import { bytesOf, listOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  label: t('mailbox.label', 'Keep an encrypted copy on the server'),
  proposed: t('mailbox.proposed', 'Copying turns this on, so the link opens while you’re away.'),
  leaveOff: t('mailbox.leaveOff', 'Leave it off'),
  onlyWhileOpen: t(
    'mailbox.onlyWhileOpen',
    'They can open it only while you or another member has this space open.',
  ),
  retention: (days: number, expires: boolean): string =>
    expires
      ? t(
          'mailbox.retention.fixed',
          'The server deletes its copy after {days, plural, one {# day} other {# days}} without a visit.',
          { days },
        )
      : t(
          'mailbox.retention.whenFull',
          'The server deletes its copy only if it needs the room, after at least {days, plural, one {# day} other {# days}} without a visit.',
          { days },
        ),
  lockRefused: t(
    'mailbox.lockRefused',
    'The server had no room for the change of access. Members who are away get it once they’re online with one of you.',
  ),
  hasCopy: (who: string, count: number): string =>
    t('mailbox.hasCopy', '{who} {count, plural, one {has} other {have}} a copy.', { who, count }),
  gettingCopy: (who: string, count: number): string =>
    t('mailbox.gettingCopy', '{who} {count, plural, one {is} other {are}} getting a copy…', { who, count }),
  noCopy: t('mailbox.noCopy', 'Nobody else has a copy yet.'),
} as const;

/** While an admin's offer is open. */
export const paused = {
  pill: {
    icon: 'warning',
    tone: 'waiting',
    word: t('mailbox.paused.pill.word', 'Not sent'),
    detail: t('mailbox.paused.pill.detail', 'until you answer the question'),
  },
  sentence: t(
    'mailbox.paused.sentence',
    'Your changes stay on this device until you answer the question about access.',
  ),
} as const;

/** For the status pill, and as a sentence. */
const failures: Readonly<Record<MailboxFailure, readonly [short: string, sentence: string]>> = {
  'mailbox-full': [
    t('mailbox.failures.mailboxFull.noRoomOn', 'no room on the server'),
    t(
      'mailbox.failures.mailboxFull.spaceHasUsed',
      'This space has used up its room on the server. The person who runs it can raise the limit.',
    ),
  ],
  'address-full': [
    t('mailbox.failures.addressFull.serverLimitReached', 'server limit reached'),
    t(
      'mailbox.failures.addressFull.peopleOnYour',
      'People on your network have used up their room on the server.',
    ),
  ],
  'host-full': [
    t('mailbox.failures.hostFull.serverFull', 'the server is full'),
    t('mailbox.failures.hostFull.serverHasNo', 'The server has no room left.'),
  ],
  rate: [
    t('mailbox.failures.rate.serverBusy', 'the server is busy'),
    t('mailbox.failures.rate.serverBusyTrying', 'The server is busy. Trying again.'),
  ],
  'too-large': [
    t('mailbox.failures.tooLarge.tooLargeFor', 'too large for the server'),
    t(
      'mailbox.failures.tooLarge.serverOrProxy',
      'The server, or a proxy in front of it, refuses an upload this large.',
    ),
  ],
  disk: [
    t('mailbox.failures.disk.serverCantSave', 'the server can’t save'),
    t('mailbox.failures.disk.serverCantSaveRight', 'The server can’t save right now. Trying again.'),
  ],
  blocked: [
    t('mailbox.failures.blocked.short', 'blocked on the server'),
    t('mailbox.failures.blocked.sentence', 'The person who runs the server has blocked this space’s copy.'),
  ],
  unreachable: [
    t('mailbox.failures.unreachable.serverDoesntAnswer', 'the server doesn’t answer'),
    t('mailbox.failures.unreachable.serverDoesntAnswerTrying', 'The server doesn’t answer. Trying again.'),
  ],
  'must-update': [
    t('mailbox.failures.notOffered.notOnServer', 'not on the server'),
    t('mailbox.failures.mustUpdate', 'The server has a newer version. Update Peerloom on this device.'),
  ],
  'server-outdated': [
    t('mailbox.failures.notOffered.notOnServer', 'not on the server'),
    t('mailbox.failures.serverOutdated', 'The server needs an update. Tell the person who runs it.'),
  ],
  'not-offered': [
    t('mailbox.failures.notOffered.notOnServer', 'not on the server'),
    t('mailbox.failures.notOffered.serverNoLonger', 'This server no longer keeps copies.'),
  ],
  locked: [
    t('mailbox.failures.locked.notOnServer', 'not on the server'),
    t('mailbox.failures.locked.deviceHasNo', 'This device has no access to the server’s new copy.'),
  ],
  'unseen-lock': [
    t('mailbox.failures.unseenLock.notOnServer', 'not on the server'),
    t('mailbox.failures.unseenLock.accessSpaceChanging', 'Access to this space is changing. Trying again.'),
  ],
  malformed: [
    t('mailbox.failures.malformed.serverRefuses', 'the server refuses'),
    t(
      'mailbox.failures.malformed.serverDoesntUnderstand',
      'The server doesn’t understand this version’s uploads.',
    ),
  ],
  signature: [
    t('mailbox.failures.signature.serverRefuses', 'the server refuses'),
    t('mailbox.failures.signature.serverDoesntAccept', 'The server doesn’t accept this device’s signature.'),
  ],
  'not-owner': [
    t('mailbox.failures.notOwner.serverRefuses', 'the server refuses'),
    t('mailbox.failures.notOwner.serverDoesntAccept', 'The server doesn’t accept this device’s signature.'),
  ],
};

/** `isCutOff`: a link is switched off in the network view. The server would carry changes around the cut. */
type ShownStatus = MailboxStatus & { readonly isCutOff?: boolean };

function whenFull({ bytesMax }: ShownStatus): readonly [short: string, sentence: string] {
  const [short, sentence] = failures['mailbox-full'];
  const limit =
    bytesMax === undefined ? [] : [t('mailbox.limit', 'The limit is {limit}.', { limit: bytesOf(bytesMax) })];
  return [short, [sentence, ...limit].join(' ')];
}

function troubleOf(status: ShownStatus): readonly [short: string, sentence: string] {
  const { failure, localError, isCutOff } = status;
  if (isCutOff === true && failure === 'unreachable')
    return [
      t('mailbox.troubleOf.serverCopyPaused', 'server copy paused'),
      t(
        'mailbox.troubleOf.pausedUntilYou',
        'It’s paused until you switch the link back on in the network view.',
      ),
    ];
  if (localError !== undefined)
    return [
      t('mailbox.troubleOf.errorOnDevice', 'an error on this device'),
      t('mailbox.troubleOf.somethingWentWrong', 'Something went wrong on this device. Trying again.'),
    ];
  if (failure === 'mailbox-full') return whenFull(status);
  return failure === undefined ? ['', ''] : failures[failure];
}

export interface MailboxStrings {
  readonly tone: Tone;
  readonly strong: string;
  readonly rest: string;
}

const fileNamesMax = 3;

const fileReasons: Readonly<Record<FileLeftOut['reason'], string>> = {
  sending: t('mailbox.fileReasons.sending', 'being sent'),
  'too-large': t('mailbox.fileReasons.tooLarge', 'too large'),
  'no-room': t('mailbox.fileReasons.noRoom', 'no room'),
  'not-here': t('mailbox.fileReasons.notHere', 'not on this device'),
};

function filesSentence(files: readonly FileLeftOut[]): string {
  const named = files
    .slice(0, fileNamesMax)
    .map(({ name, reason }) =>
      t('mailbox.leftOutFile', '“{name}” ({reason})', { name, reason: fileReasons[reason] }),
    );
  const more =
    files.length > fileNamesMax
      ? [t('mailbox.files.more', '{count} more', { count: files.length - fileNamesMax })]
      : [];
  return t(
    'mailbox.files',
    'Others get {files} only while a device that has {count, plural, one {it} other {them}} is online.',
    { files: listOf([...named, ...more]), count: files.length },
  );
}

export const accessUnchecked = (): string =>
  t(
    'mailbox.accessUnchecked',
    'This device couldn’t ask the server whether anyone was removed while it was away.',
  );

/** The status text of a mailbox that is on. */
export function mailboxStrings(status: ShownStatus, isReader: boolean): MailboxStrings {
  const { isCurrent, isIncomplete, failure, filesLeftOut: files } = status;
  const [, trouble] = troubleOf(status);
  if (isCurrent && isIncomplete)
    return {
      tone: 'waiting',
      strong: t('mailbox.someonesChangesMissing', 'Someone’s changes are missing.'),
      rest: t(
        'mailbox.serverWasFull',
        'The server was full, or doesn’t have them. They arrive when their author is back and it has room, or when you’re online together. Yours are on the server.',
      ),
    };
  if (isCurrent && files.length > 0)
    return {
      tone: 'waiting',
      strong: t('mailbox.documentsOnServer', 'Documents are on the server, but not every attached file is.'),
      rest: `${filesSentence(files)} ${trouble}`.trim(),
    };
  if (isCurrent)
    return {
      tone: 'safe',
      strong: t('mailbox.everythingOnServer', 'Everything is on the server.'),
      rest: promisesOf(status).canClose ? t('mailbox.youCanClose', 'You can close this device.') : trouble,
    };
  if (failure !== undefined)
    return {
      tone: 'waiting',
      strong: t('mailbox.notEverythingOn', 'Not everything is on the server.'),
      rest: t(
        'mailbox.untilThenOthers',
        '{trouble} Until then, others get the rest only while a member has this space open.',
        { trouble },
      ),
    };
  return isReader
    ? {
        tone: 'calm',
        strong: t('mailbox.newestChangesArent', 'The newest changes aren’t on the server yet.'),
        rest: t('mailbox.thoseWhoCan', 'Those who can edit put them there.'),
      }
    : {
        tone: 'calm',
        strong: t('mailbox.sendingServer', 'Sending to the server…'),
        rest: t('mailbox.keepTabOpen', 'Keep this tab open for a moment.'),
      };
}

/**
 * The status pill's strings, with what the mailbox adds. It is not a device, so the count of devices is
 * unchanged.
 */
export function withMailbox(
  base: PillStrings,
  { pill, copies, online }: SyncStatus,
  status: ShownStatus,
): PillStrings {
  const { isOn, isCurrent, isIncomplete, failure } = status;
  const isAtRest = ['kept', 'single'].includes(base.icon) || base.isAlone === true;
  if (!isOn || !isAtRest || !online) return base;
  const isOnlyHere = pill.type === 'only-here';
  const { holding, known } = copies;
  if (isCurrent && isIncomplete)
    return {
      icon: 'warning',
      tone: 'waiting',
      word: t('mailbox.pill.word', 'Saved'),
      detail: t(
        'mailbox.pill.incomplete',
        '{isOnlyHere, select, true {on this device} other {on {holding} of {known, plural, one {# device} other {# devices}}}}; the server is missing others’ changes',
        { isOnlyHere, holding, known },
      ),
    };
  if (isCurrent)
    return {
      icon: 'kept',
      tone: 'safe',
      word: t('mailbox.pill.word', 'Saved'),
      detail: t(
        'mailbox.pill.onDeviceServer',
        '{isOnlyHere, select, true {on this device} other {on {holding} of {known, plural, one {# device} other {# devices}}}}, and on the server',
        { isOnlyHere, holding, known },
      ),
    };
  if (failure !== undefined)
    return {
      icon: 'warning',
      tone: 'waiting',
      word: t('mailbox.pill.word', 'Saved'),
      detail: t(
        'mailbox.pill.onDevice',
        '{isOnlyHere, select, true {on this device} other {on {holding} of {known, plural, one {# device} other {# devices}}}}; {trouble}',
        { isOnlyHere, holding, known, trouble: troubleOf(status)[0] },
      ),
    };
  return pill.type === 'together'
    ? base
    : {
        icon: 'single',
        tone: 'calm',
        word: t('mailbox.pill.word', 'Saved'),
        detail: t(
          'mailbox.pill.onDeviceNot',
          '{isOnlyHere, select, true {on this device} other {on {holding} of {known, plural, one {# device} other {# devices}}}}, not yet on the server',
          { isOnlyHere, holding, known },
        ),
      };
}

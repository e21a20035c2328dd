/** What the app says of a space's mailbox. Pure. */
import type { SyncStatus } from '../../replica/status.ts';
import type { FileLeftOut, MailboxFailure, MailboxStatus } from '../../space/mailbox/mailbox.ts';
import { promisesOf } from '../../space/mailbox/promises.ts';
import { onDevices, type PillWords, type Tone } from '../../ui/pill-words.ts';
import { listOf } from '../../ui/quantities.ts';

export const words = {
  label: 'Use a mailbox',
  question: 'Keep this space available while you’re away?',
  byDefault:
    'With a mailbox, people can open the link at any time. It’s switched on when you copy the link or close this, unless you choose No.',
  yes: 'Yes',
  no: 'No',
  host: 'The server keeps your changes, encrypted, until the others pick them up. Its host sees addresses, times and sizes, but no words or names.',
  onlyWhileOpen: 'They can open it only while you or another member has this space open.',
  lockRefused:
    'The earlier mailbox had no room for the new key. Members who are away get it once they’re online with one of you.',
  hasCopy: (who: string, count: number): string => `${who} ${count === 1 ? 'has' : 'have'} a copy.`,
  gettingCopy: (who: string, count: number): string => `${who} ${count === 1 ? 'is' : 'are'} getting a copy…`,
  noCopy: 'Nobody else has a copy yet.',
} as const;

/** While an admin's offer is open. */
export const paused = {
  pill: { icon: 'warning', tone: 'waiting', word: 'Not sent', detail: 'until you answer the question' },
  sentence: 'Your changes stay on this device until you answer the question about access.',
} as const;

/** For the pill, and as a sentence. */
const failures: Readonly<Record<MailboxFailure, readonly [short: string, sentence: string]>> = {
  'mailbox-full': ['the mailbox is full', 'This space’s mailbox is full. Its host can raise the limit.'],
  'address-full': [
    'mailbox limit reached',
    'Your network address has used up its share of the host’s room for mailboxes.',
  ],
  'host-full': ['the mailbox’s host is full', 'The host’s room for all mailboxes is used up.'],
  rate: ['the mailbox is busy', 'The host limits how fast mailboxes are used. Trying again.'],
  'too-large': [
    'too large for the mailbox',
    'The server, or a proxy in front of it, refuses an upload this large.',
  ],
  disk: ['the mailbox can’t save', 'The host’s disk refuses to save. Trying again.'],
  unreachable: ['the mailbox doesn’t answer', 'The mailbox doesn’t answer. Trying again.'],
  'not-offered': ['the mailbox is gone', 'This server no longer offers mailboxes.'],
  locked: ['not in the mailbox', 'This device doesn’t have the key of the new mailbox.'],
  'unseen-lock': ['not in the mailbox', 'Access to this space is changing. Trying again.'],
  malformed: ['the mailbox refuses', 'The server doesn’t understand this version’s uploads.'],
  signature: ['the mailbox refuses', 'The server doesn’t accept this device’s signature.'],
  'not-owner': ['the mailbox refuses', 'The server doesn’t accept this device’s signature.'],
};

function troubleOf({ failure, localError }: MailboxStatus): readonly [short: string, sentence: string] {
  if (localError !== undefined)
    return ['an error on this device', `Something went wrong on this device (${localError}). Trying again.`];
  return failure === undefined ? ['', ''] : failures[failure];
}

export interface MailboxWords {
  readonly tone: Tone;
  readonly strong: string;
  readonly rest: string;
}

const fileNamesMax = 3;

const fileReasons: Readonly<Record<FileLeftOut['reason'], string>> = {
  sending: 'being sent',
  'too-large': 'too large',
  'no-room': 'no room',
  'not-here': 'not on this device',
};

function filesSentence(files: readonly FileLeftOut[]): string {
  const named = files.slice(0, fileNamesMax).map(({ name, reason }) => `“${name}” (${fileReasons[reason]})`);
  const more = files.length > fileNamesMax ? [`${String(files.length - fileNamesMax)} more`] : [];
  return `Others get ${listOf([...named, ...more])} only while a device that has ${files.length === 1 ? 'it' : 'them'} is online.`;
}

/** Of a mailbox that is on. */
export function mailboxWords(status: MailboxStatus, isReader: boolean): MailboxWords {
  const { isCurrent, isIncomplete, failure, filesLeftOut: files } = status;
  const [, trouble] = troubleOf(status);
  if (isCurrent && isIncomplete)
    return {
      tone: 'waiting',
      strong: 'Someone’s changes are missing.',
      rest: 'The mailbox was full, or doesn’t have them. They arrive when their author is back and it has room, or when you’re online together. Yours are in the mailbox.',
    };
  if (isCurrent && files.length > 0)
    return {
      tone: 'waiting',
      strong: 'Documents are in the mailbox, but not every attached file is.',
      rest: `${filesSentence(files)} ${trouble}`.trim(),
    };
  if (isCurrent)
    return {
      tone: 'safe',
      strong: 'Everything is in the mailbox.',
      rest: promisesOf(status).canClose
        ? 'You can close this device: the others get it even while nobody is online.'
        : trouble,
    };
  if (failure !== undefined)
    return {
      tone: 'waiting',
      strong: 'Not everything is in the mailbox.',
      rest: `${trouble} Until then, others get the rest only while a member has this space open.`,
    };
  return isReader
    ? {
        tone: 'calm',
        strong: 'The newest changes aren’t in the mailbox yet.',
        rest: 'Those who can edit put them there.',
      }
    : { tone: 'calm', strong: 'Sending to the mailbox…', rest: 'Keep this tab open for a moment.' };
}

/** The pill's words, with what the mailbox adds. It is no device, so the count of devices stays. */
export function withMailbox(said: PillWords, { pill, copies }: SyncStatus, status: MailboxStatus): PillWords {
  const { isOn, isCurrent, isIncomplete, failure } = status;
  const isAtRest = ['kept', 'single'].includes(said.icon) || said.word === 'Nobody else online';
  if (!isOn || !isAtRest) return said;
  const devices = pill.type === 'only-here' ? 'on this device' : onDevices(copies);
  if (isCurrent && isIncomplete)
    return {
      icon: 'warning',
      tone: 'waiting',
      word: 'Saved',
      detail: `${devices}; the mailbox is missing others’ changes`,
    };
  if (isCurrent)
    return { icon: 'kept', tone: 'safe', word: 'Saved', detail: `${devices}, and in the mailbox` };
  if (failure !== undefined)
    return { icon: 'warning', tone: 'waiting', word: 'Saved', detail: `${devices}; ${troubleOf(status)[0]}` };
  return pill.type === 'together'
    ? said
    : { icon: 'single', tone: 'calm', word: 'Saved', detail: `${devices}, not yet in the mailbox` };
}

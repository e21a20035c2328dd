/** What the app says of a space's mailbox, which it calls the server's copy. Pure. */
import type { SyncStatus } from '../../replica/status.ts';
import type { FileLeftOut, MailboxFailure, MailboxStatus } from '../../space/mailbox/mailbox.ts';
import { promisesOf } from '../../space/mailbox/promises.ts';
import { onDevices, type PillWords, type Tone } from '../../ui/pill-words.ts';
import { listOf } from '../../ui/format.ts';

export const words = {
  label: 'Keep an encrypted copy on the server',
  proposed: 'People can then open the link while you’re away.',
  onlyWhileOpen: 'They can open it only while you or another member has this space open.',
  lockRefused:
    'The server had no room for the change of access. Members who are away get it once they’re online with one of you.',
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
  'mailbox-full': [
    'no room on the server',
    'This space has used up its room on the server. The person who runs it can raise the limit.',
  ],
  'address-full': ['server limit reached', 'People on your network have used up their room on the server.'],
  'host-full': ['the server is full', 'The server has no room left.'],
  rate: ['the server is busy', 'The server is busy. Trying again.'],
  'too-large': [
    'too large for the server',
    'The server, or a proxy in front of it, refuses an upload this large.',
  ],
  disk: ['the server can’t save', 'The server can’t save right now. Trying again.'],
  unreachable: ['the server doesn’t answer', 'The server doesn’t answer. Trying again.'],
  'not-offered': ['not on the server', 'This server no longer keeps copies.'],
  locked: ['not on the server', 'This device has no access to the server’s new copy.'],
  'unseen-lock': ['not on the server', 'Access to this space is changing. Trying again.'],
  malformed: ['the server refuses', 'The server doesn’t understand this version’s uploads.'],
  signature: ['the server refuses', 'The server doesn’t accept this device’s signature.'],
  'not-owner': ['the server refuses', 'The server doesn’t accept this device’s signature.'],
};

/** `isCutOff`: a link is switched off in the network view. The server would carry changes around the cut. */
type ShownStatus = MailboxStatus & { readonly isCutOff?: boolean };

function troubleOf({
  failure,
  localError,
  isCutOff,
}: ShownStatus): readonly [short: string, sentence: string] {
  if (isCutOff === true && failure === 'unreachable')
    return ['server copy paused', 'It’s paused until you switch the link back on in the network view.'];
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
export function mailboxWords(status: ShownStatus, isReader: boolean): MailboxWords {
  const { isCurrent, isIncomplete, failure, filesLeftOut: files } = status;
  const [, trouble] = troubleOf(status);
  if (isCurrent && isIncomplete)
    return {
      tone: 'waiting',
      strong: 'Someone’s changes are missing.',
      rest: 'The server was full, or doesn’t have them. They arrive when their author is back and it has room, or when you’re online together. Yours are on the server.',
    };
  if (isCurrent && files.length > 0)
    return {
      tone: 'waiting',
      strong: 'Documents are on the server, but not every attached file is.',
      rest: `${filesSentence(files)} ${trouble}`.trim(),
    };
  if (isCurrent)
    return {
      tone: 'safe',
      strong: 'Everything is on the server.',
      rest: promisesOf(status).canClose ? 'You can close this device.' : trouble,
    };
  if (failure !== undefined)
    return {
      tone: 'waiting',
      strong: 'Not everything is on the server.',
      rest: `${trouble} Until then, others get the rest only while a member has this space open.`,
    };
  return isReader
    ? {
        tone: 'calm',
        strong: 'The newest changes aren’t on the server yet.',
        rest: 'Those who can edit put them there.',
      }
    : { tone: 'calm', strong: 'Sending to the server…', rest: 'Keep this tab open for a moment.' };
}

/** The pill's words, with what the mailbox adds. It is no device, so the count of devices stays. */
export function withMailbox(said: PillWords, { pill, copies }: SyncStatus, status: ShownStatus): PillWords {
  const { isOn, isCurrent, isIncomplete, failure } = status;
  const isAtRest = ['kept', 'single'].includes(said.icon) || said.word === 'Nobody else online';
  if (!isOn || !isAtRest) return said;
  const devices = pill.type === 'only-here' ? 'on this device' : onDevices(copies);
  if (isCurrent && isIncomplete)
    return {
      icon: 'warning',
      tone: 'waiting',
      word: 'Saved',
      detail: `${devices}; the server is missing others’ changes`,
    };
  if (isCurrent)
    return { icon: 'kept', tone: 'safe', word: 'Saved', detail: `${devices}, and on the server` };
  if (failure !== undefined)
    return { icon: 'warning', tone: 'waiting', word: 'Saved', detail: `${devices}; ${troubleOf(status)[0]}` };
  return pill.type === 'together'
    ? said
    : { icon: 'single', tone: 'calm', word: 'Saved', detail: `${devices}, not yet on the server` };
}

/** What organisers read about guest links. */
import { guestLimits } from '../../guests/limits.ts';
import type { LinkRefusal, LinkStatus } from '../../guests/members/service.ts';
import { countOf } from '../../ui/quantities.ts';
import { listOf } from '../../ui/format.ts';
import { quoted } from '../../workspace/model/agreed.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { wordsFor } from '../documents/guest-words.ts';

export function statusWords(status: LinkStatus | LinkRefusal, document: ListedDocument): string {
  const title = quoted(document.shown);
  const known: Partial<Record<typeof status, string>> = {
    published: 'Guests see the latest version.',
    publishing: 'Updating what guests see…',
    'mailbox-off': 'Guests see no updates while the server’s copy is off. Switch it on in Share.',
    'no-key':
      'Answers arrive here. This device can update what guests see once the link’s maker has been online. If that device is lost, make a new link.',
    newer: 'A newer version of Peerloom serves this link. Reload to update.',
    'too-large': `${title} is too large for a guest link. ${wordsFor(document).size}, and must fit 48 kB when compressed.`,
    tally: `${title} is a tally. Guests can answer only a poll with votes.`,
    kind: `${title} can’t be shown to guests.`,
    'too-many': `A space can have ${String(guestLimits.links)} guest links. End one first.`,
    'not-offered':
      'Guest links need a copy on the server, and this server keeps none. The person who runs it can start it with --mailboxes.',
    'not-writer': 'This device can’t change the space at the moment. Try again shortly.',
  };
  return (
    known[status] ??
    `The server ${status.endsWith('-full') ? 'has no room' : status === 'rate' ? 'is busy' : 'can’t be reached'}, so guests may not see the latest version.`
  );
}

export const words = {
  title: (name: string): string => `Guest link for ${quoted(name)}`,
  close: 'Close',
  showNames: 'Show everyone’s names to guests',
  earlierNames: 'That includes the guests who have answered already.',
  names: (areShown: boolean): string => (areShown ? 'Names are shown.' : 'Names are hidden.'),
  mailbox:
    'This keeps an encrypted copy of the space on the server. The server can read neither the space nor the answers.',
  create: 'Make a guest link',
  link: 'Guest link',
  localOnly: 'This link only works on this computer, because Peerloom runs here as “localhost”.',
  copy: 'Copy link',
  copyReminder: 'Copy a reminder',
  reminder: (document: ListedDocument, href: string): string =>
    `Reminder: ${wordsFor(document).reminder} ${quoted(document.shown)}. No account is needed.\n${href}`,
  copied: 'Copied.',
  notCopied: 'The browser didn’t allow copying. Select the link and copy it.',
  outdated: 'Guests see an earlier version.',
  update: 'Publish changes',
  end: 'End link…',
  endQuestion: {
    title: 'End this guest link?',
    text: 'It stops working for everyone, for good. Answers and bookings stay.',
    no: 'Keep it',
    yes: 'End link',
  },
  deleteQuestion: (title: string) => ({
    title: `Delete ${quoted(title)} and end its guest link?`,
    text: 'You can restore it with its answers, but guests will need a new link.',
    no: 'Keep it',
    yes: 'Delete and end link',
  }),
  ending: 'The old link still opens until this device reaches the server.',
  answered: (count: number): string => `${countOf(count, 'guest')} answered`,
  full: 'No more guests can answer.',
  expires: (days: number): string =>
    `The link expires if nobody opens it or this space for ${countOf(days, 'day')}. Opening the space brings it back.`,
  sharedNames: (names: readonly string[]): string =>
    `More than one person is called ${listOf(names.map(quoted))}. Each counts.`,
  withdrawn: '(withdrawn)',
  all: 'Select all',
  remove: 'Remove selected…',
  removeQuestion: (count: number) => ({
    title: `Remove ${countOf(count, 'answer')}?`,
    text: 'Their votes are deleted and their bookings cancelled. This can’t be undone, but they can answer again as long as others can.',
    no: 'Keep',
    yes: 'Remove',
  }),
  recovery: {
    title: 'What if you lose this device?',
    about: 'A guest link doesn’t bring your space back. A recovery code does, with everyone’s answers.',
    yes: 'Set up a recovery code',
  },
  shared: 'Shared with guests.',
};

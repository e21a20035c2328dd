/** UI strings about guest links, for organisers. */
import { guestLimits } from '../../services/guest-links/limits.ts';
import type { LinkRefusal, LinkStatus } from '../../guests/members/service.ts';
import { listOf, numberOf } from '../../ui/format.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { stringsFor } from '../documents/guest-strings.ts';
import { t } from '../../ui/messages.ts';
import { nameStrings } from '../../ui/name-strings.ts';
import { quoted } from '../../ui/quote-strings.ts';

const statuses: Partial<Record<LinkStatus | LinkRefusal, string>> = {
  published: t('guestLink.statuses.published', 'Guests see the latest version.'),
  publishing: t('guestLink.statuses.publishing', 'Updating what guests see…'),
  'mailbox-off': t(
    'guestLink.statuses.mailboxOff',
    'Guests see no updates while the server’s copy is off. Switch it on in Share.',
  ),
  'no-key': t(
    'guestLink.statuses.noKey',
    'Answers arrive here. This device can update what guests see once the link’s maker has been online. If that device is lost, make a new link.',
  ),
  newer: t('guestLink.statuses.newer', 'A newer version of Peerloom serves this link. Reload to update.'),
  rate: t('guestLink.statuses.rate', 'The server is busy, so guests may not see the latest version.'),
  disk: t(
    'guestLink.statuses.disk',
    'The server can’t save right now, so guests may not see the latest version.',
  ),
  blocked: t(
    'guestLink.statuses.blocked',
    'The person who runs the server has blocked this link. Guests can’t open it.',
  ),
  'too-many': t('guestLink.statuses.tooMany', 'A space can have {most} guest links. End one first.', {
    most: guestLimits.links,
  }),
  'not-offered': t(
    'guestLink.statuses.notOffered',
    'Guest links need a copy on the server, and this server keeps none. The person who runs it can start it with --mailboxes.',
  ),
  'not-writer': t(
    'guestLink.statuses.notWriter',
    'This device can’t change the space at the moment. Try again shortly.',
  ),
};

export function statusText(status: LinkStatus | LinkRefusal, document: ListedDocument): string {
  const title = document.shown;
  if (status === 'too-large')
    return `${t('guestLink.statuses.tooLarge', '“{title}” is too large for a guest link.', { title })} ${stringsFor(document).size}`;
  if (status === 'tally')
    return t('guestLink.statuses.tally', '“{title}” is a tally. Guests can answer only a poll with votes.', {
      title,
    });
  if (status === 'kind')
    return t('guestLink.statuses.kind', '“{title}” can’t be shown to guests.', { title });
  if (status.endsWith('-full'))
    return t('guestLink.statuses.full', 'The server has no room, so guests may not see the latest version.');
  return (
    statuses[status] ??
    t(
      'guestLink.statuses.unreachable',
      'The server can’t be reached, so guests may not see the latest version.',
    )
  );
}

export const strings = {
  showNames: t('guestLink.showNames', 'Show everyone’s names to guests'),
  earlierNames: t('guestLink.earlierNames', 'That includes the guests who have answered already.'),
  names: (areShown: boolean) =>
    t('guestLink.names', '{areShown, select, true {Names are shown.} other {Names are hidden.}}', {
      areShown,
    }),
  mailbox: t('guestLink.mailbox', 'The link keeps an encrypted copy of the space on the server.'),
  link: t('guestLink.link', 'Guest link'),
  localOnly: t(
    'guestLink.localOnly',
    'This link only works on this computer, because Peerloom runs here as “localhost”.',
  ),
  copyReminder: t('guestLink.copyReminder', 'Copy a reminder'),
  reminder: (document: ListedDocument, href: string) =>
    [stringsFor(document).reminder(document.shown), href].join('\n'),
  outdated: t('guestLink.outdated', 'Guests see an earlier version.'),
  update: t('guestLink.update', 'Publish changes'),
  end: t('guestLink.end', 'End link…'),
  endQuestion: {
    title: t('guestLink.endQuestion.title', 'End this guest link?'),
    text: t(
      'guestLink.endQuestion.text',
      'It stops working for everyone, for good. Answers and bookings stay.',
    ),
    no: t('guestLink.endQuestion.no', 'Keep it'),
    yes: t('guestLink.endQuestion.yes', 'End link'),
  },
  deleteQuestion: (title: string) => ({
    title: t('guestLink.deleteQuestion.title', 'Delete “{title}” and end its guest link?', {
      title: title || nameStrings.untitled,
    }),
    text: t(
      'guestLink.deleteQuestion.text',
      'You can restore it with its answers, but guests will need a new link.',
    ),
    no: t('guestLink.deleteQuestion.no', 'Keep it'),
    yes: t('guestLink.deleteQuestion.yes', 'Delete and end link'),
  }),
  ending: t('guestLink.ending', 'The old link still opens until this device reaches the server.'),
  answered: (count: number): string =>
    t('guestLink.answered', '{count, plural, one {{count} guest answered} other {{count} guests answered}}', {
      count,
    }),
  full: t(
    'guestLink.full',
    'No more guests can answer: the limit is {most}, or {ever} with removed ones. Remove answers, or use a new document.',
    { most: numberOf(guestLimits.guests), ever: numberOf(guestLimits.guestsEver) },
  ),
  window: (day: string): string =>
    t(
      'guestLink.window',
      'Guests can book up to {day}. Later slots open by themselves as earlier ones pass.',
      { day },
    ),
  leftOut: (count: number, most: number): string =>
    t(
      'guestLink.leftOut',
      'Guests are offered {most} entries, and don’t see {count} more. Delete some, or use a second document.',
      { count: numberOf(count), most: numberOf(most) },
    ),
  invitation: {
    field: t('guestLink.invitation.field', 'Guests read above the title'),
    line: (name: string): string => t('guestLink.invitation.line', '{name} invites you', { name }),
  },
  repliesLeftOut: t(
    'guestLink.repliesLeftOut',
    'The replies don’t fit on the guests’ page, so each guest sees only their own.',
  ),
  namesLeftOut: t('guestLink.namesLeftOut', 'Names are left out, because what guests see must fit 48 kB.'),
  exhausted: {
    requests: t(
      'guestLink.exhausted.requests',
      'Guests have made the {most} requests that a sheet can take. They can still cancel. Use a new sheet for more.',
      { most: numberOf(guestLimits.requests) },
    ),
    requestsOpen: t(
      'guestLink.exhausted.requestsOpen',
      'Guests have {most} coming bookings, which is the limit. They can book again when some are over or cancelled.',
      { most: numberOf(guestLimits.requestsOpen) },
    ),
  },
  expires: (days: number): string =>
    t(
      'guestLink.expires',
      '{days, plural, one {The link expires if nobody opens it or this space for {days} day. Opening the space brings it back.} other {The link expires if nobody opens it or this space for {days} days. Opening the space brings it back.}}',
      { days },
    ),
  keptUntilFull: (days: number): string =>
    t(
      'guestLink.keptUntilFull',
      'The link stops only if the server needs the room, and nobody has opened it or this space for {days, plural, one {# day} other {# days}}. Opening the space brings it back.',
      { days },
    ),
  sharedNames: (names: readonly string[]) =>
    t('guestLink.sharedNames', 'More than one person is called {names}. Each counts.', {
      names: listOf(names.map(quoted)),
    }),
  withdrawn: t('guestLink.withdrawn', '(withdrawn)'),
  all: t('guestLink.all', 'Select all'),
  remove: t('guestLink.remove', 'Remove selected…'),
  removeQuestion: (count: number) => ({
    title: t(
      'guestLink.removeQuestion.title',
      '{count, plural, one {Remove {count} answer?} other {Remove {count} answers?}}',
      { count },
    ),
    text: t(
      'guestLink.removeQuestion.text',
      'Their votes are deleted and their bookings cancelled. This can’t be undone, but they can answer again as long as others can.',
    ),
    no: t('guestLink.removeQuestion.no', 'Keep'),
    yes: t('guestLink.removeQuestion.yes', 'Remove'),
  }),
  recovery: {
    title: t('guestLink.recovery.title', 'What if you lose this device?'),
    about: t(
      'guestLink.recovery.about',
      'A guest link doesn’t bring your space back. A recovery code does, with everyone’s answers.',
    ),
    yes: t('guestLink.recovery.yes', 'Set up a recovery code'),
  },
  shared: t('guestLink.shared', 'Shared with guests.'),
};

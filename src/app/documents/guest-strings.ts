/** UI strings: what a guest link means for each kind of document that can have one. */
import { isAnswerableKind } from '../../base/document-kinds.ts';
import type { ListedDocument } from './documents-controller.ts';
import { t } from '../../ui/messages.ts';

const byKind = {
  poll: {
    about: t(
      'guestLink.poll.about',
      'Guests can see and answer this poll, also while nobody is online. They see nothing else of the space.',
    ),
    limits: t('guestLink.poll.limits', 'Nothing stops one person from answering under several names.'),
    size: t(
      'guestLink.poll.size',
      'Its choices and answers must fit 48 kB when compressed. Shorten the choices, or remove answers.',
    ),
    reminder: (title: string) =>
      t('guestLink.poll.reminder', 'Reminder: please answer “{title}”. No account is needed.', { title }),
  },
  bookings: {
    about: t(
      'guestLink.bookings.about',
      'Guests can ask for places on this sheet, and see nothing else of the space.',
    ),
    limits: t(
      'guestLink.bookings.limits',
      'Requests wait in line until whoever confirms bookings opens Peerloom.',
    ),
    size: t(
      'guestLink.bookings.size',
      'Its guests’ bookings must fit 48 kB when compressed. Shorten the slots’ names, or remove answers.',
    ),
    reminder: (title: string) =>
      t('guestLink.bookings.reminder', 'Reminder: please sign up for “{title}”. No account is needed.', {
        title,
      }),
  },
  page: {
    about: t(
      'guestLink.page.about',
      'Guests can read this page as it is now, with any names in it, and nothing else of the space. They see later changes only when you publish them.',
    ),
    limits: t('guestLink.page.limits', 'Pictures, files, comments and links that open a space are left out.'),
    size: t(
      'guestLink.page.size',
      'A page can have about 15,000 words, and must fit 48 kB when compressed. Shorten it, or divide it.',
    ),
    reminder: (title: string) =>
      t('guestLink.page.reminder', 'Reminder: please read “{title}”. No account is needed.', { title }),
  },
};
/** Its guests' requests wait for a member's device. */
export const hasRequests = ({ kind }: ListedDocument): boolean => kind === 'bookings';
export const stringsFor = ({ kind }: ListedDocument) => byKind[isAnswerableKind(kind) ? kind : 'page'];

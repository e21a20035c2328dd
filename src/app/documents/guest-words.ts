/** What a guest link means for each kind of document that can have one. */
import { guestLimits } from '../../guests/limits.ts';
import type { ListedDocument } from './documents-controller.ts';

const { pollAnswers, slots } = guestLimits;

const byKind = {
  poll: {
    about:
      'Guests can see and answer this poll, also while nobody is online. They see nothing else of the space.',
    limits: 'Nothing stops one person from answering under several names.',
    size: `A poll can have ${String(pollAnswers)} choices`,
    reminder: 'please answer',
  },
  bookings: {
    about: 'Guests can ask for places on this sheet, and see nothing else of the space.',
    limits: 'Requests wait in line until whoever confirms bookings opens Peerloom.',
    size: `A sheet can have ${String(slots)} coming slots`,
    reminder: 'please sign up for',
  },
  page: {
    about:
      'Guests can read this page as it is now, with any names in it, and nothing else of the space. They see later changes only when you publish them.',
    limits: 'Pictures, files, comments and links that open a space are left out.',
    size: 'A page can have about 15,000 words',
    reminder: 'please read',
  },
};
/** Its guests' requests wait for a member's device. */
export const hasRequests = ({ kind }: ListedDocument): boolean => kind === 'bookings';
export const wordsFor = ({ kind }: ListedDocument) =>
  byKind[kind === 'poll' || kind === 'bookings' ? kind : 'page'];

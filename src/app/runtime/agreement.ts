/** The part of the space's group that is loaded once people can write on the page: one chunk. */
export { groupTuning, joinGroup } from '../../space/group/join.ts';
export { tabTraits } from '../../space/tab/traits.ts';
export { RecordedBookings } from './recorded-bookings.ts';
export { setRestored } from './restored.ts';
export { openDesk } from '../documents/bookings/open-desk.ts';

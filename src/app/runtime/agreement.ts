/** The part of the space's group that is loaded once people can write on the page: one chunk. */
export { GroupClient } from '../../replica/group/client.ts';
export { groupTuningDefault } from '../../replica/group/config.ts';
export { RecordedBookings } from './recorded-bookings.ts';
export { setRestored } from './restored.ts';
export { Group } from '../../replica/group/group.ts';
export { openDesk } from '../documents/bookings/open-desk.ts';

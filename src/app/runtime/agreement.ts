/** The part of the space's group that is loaded once people can write on the page: one chunk. */
export { BookingService } from '../../space/services/bookings.ts';
export { GroupService } from '../../space/services/group.ts';
export { setRestored } from './restored.ts';
export { Takeover } from './takeover.ts';

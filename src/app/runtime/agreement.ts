/** The part of the space's group that is loaded once people can write on the page: one chunk. */
export { DecidedWishes } from '../../bookings/decided-wishes.ts';
export { KnownDecisions } from '../../bookings/known-decisions.ts';
export { BookingService } from '../../space/services/bookings.ts';
export { GroupService } from '../../space/services/group.ts';
export { restoreMarkOf, setRestored } from './restored.ts';
export { Takeover } from '../../space/services/takeover.ts';

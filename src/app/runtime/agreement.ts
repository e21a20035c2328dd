/** The part of the space's group that is loaded once people can write on the page: one chunk. */
export { GroupClient } from '../../replica/group/client.ts';
export { groupTuningDefault } from '../../replica/group/config.ts';
export { DecisionRecord } from '../../replica/group/decision-record.ts';
export { Group } from '../../replica/group/group.ts';
export { openDesk } from '../documents/bookings/open-desk.ts';

/** The keys, in the Raft group's store, of the signed statements about which devices belong to one person. */

/** Each statement is stored under its id, and under no other key. */
export const personKeyOf = (id: string): string => `peerloom/person/${id}`;
/** Who has released a booking. */
export const releaseKeyOf = (requestId: string): string => `peerloom/person/released/${requestId}`;
/** Everything but the releases: ids are hexadecimal. */
export const personKeys = { from: personKeyOf(''), to: personKeyOf('g') };
/** All of it. */
export const personAndReleaseKeys = { from: personKeyOf(''), to: 'peerloom/person0' };

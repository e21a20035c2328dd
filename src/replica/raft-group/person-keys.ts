/** Where in the group's store stands what devices have signed about whose they are. */

/** Each statement stands under its id, and under no other. */
export const personKeyOf = (id: string): string => `peerloom/person/${id}`;
/** Who has released a wish. */
export const releaseKeyOf = (requestId: string): string => `peerloom/person/released/${requestId}`;
/** All but who has released what: ids are hexadecimal. */
export const personKeys = { from: personKeyOf(''), to: personKeyOf('g') };
/** All of it. */
export const personAndReleaseKeys = { from: personKeyOf(''), to: 'peerloom/person0' };

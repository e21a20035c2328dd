/** Where `space.store` lies in the Raft group's store (docs/protocols/agreement.md). */

/** The prefix of a program's keys and locks. The group's own keys begin with `peerloom/`. */
export const appPrefix = 'app/';
/** Of the records that `space.store` keeps for itself. */
export const systemKeysPrefix = 'store/';
/** Every commit puts the head of its epoch, so the heads also show what a takeover has kept. */
export const headPrefix = 'store/head/';
/** Followed by an epoch's id, a slash and a key: what that epoch wrote there before it lost. */
export const conflictPrefix = 'store/conflict/';
/** Followed by an epoch's id: how far its lost writes have been reported. */
export const reportedPrefix = 'store/reported/';

export const isProgramKey = (key: string): boolean =>
  key.startsWith(appPrefix) || key.startsWith(systemKeysPrefix);
/** For each topic of the outbox, the last message that was delivered. */
export const deliveredPrefix = 'store/delivered/';

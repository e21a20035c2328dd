/** Resolves with true once the whole app is on this device, and with false if this browser cannot store it. */
export const offlineCopy = Promise.withResolvers<boolean>();

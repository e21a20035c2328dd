/** Dispatched on the window when a peer or the mailbox has a newer protocol version than this page. */
export const mustUpdateEvent = 'must-update';

/**
 * The limits of guest links (GUEST13). A view (all that a link publishes) must fit one reserved upload of a
 * mailbox, with a receipt for each guest: their stored answer and its outcome.
 */
export const guestLimits = {
  /** Every open device asks about each of them several times a minute. */
  links: 20,
  /** In one document, without the removed ones. */
  guests: 250,
  /** With the removed ones, which keep a receipt. */
  guestsEver: 1000,
  /** Each adds to the history of the space. Beyond it a guest can only cancel or withdraw. */
  revisions: 2000,
  /** In a view. */
  pollAnswers: 100,
  /** Offered in a view. Guests' own bookings come on top (GUEST22). */
  slots: 500,
  /** For coming slots. */
  requestsPerGuest: 20,
  /** A receipt with more than this leaves out requests that are over. */
  requestsRecent: 10,
  /** The coming ones, and as many that have passed since the last receipt. */
  requestsPerAnswer: 40,
  /** For coming slots, by all guests of a sheet. Each must fit the view with its slot. */
  requestsOpen: 1000,
  /**
   * By all guests of a sheet, with cancelled ones. The Raft group never forgets a request, and keeps 65,536.
   */
  requests: 10_000,
  nameLength: 60,
  /** The line that says who invites. */
  invitationLength: 80,
  /** To a sheet's question. All of one guest's must fit `answerBytes`. */
  replyLength: 120,
  answerBytes: 8192,
  /** A page before compression, in UTF-16 units of JSON. It is stored in one transaction. */
  pageLength: 150_000,
} as const;

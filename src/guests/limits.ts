/** The limits of guest links (GUEST13). A view must fit one lock part of a mailbox, with a receipt for each guest. */
export const guestLimits = {
  /** Every open device asks about each of them several times a minute. */
  links: 20,
  /** In one document, without the removed ones. */
  guests: 250,
  /** With the removed ones, which keep a receipt. */
  guestsEver: 1000,
  /** Each adds to the history of the space. */
  revisions: 100,
  pollAnswers: 100,
  /** In a view. Past ones are left out to make room. */
  slots: 500,
  requestsPerGuest: 20,
  /** By all guests of a sheet. The group never forgets a request, and keeps 65,536. */
  requests: 1000,
  nameLength: 60,
  /** To a sheet's question. All of one guest's must fit `pollAnswers` keys, which is 700 bytes. */
  replyLength: 120,
  answerBytes: 4096,
  /** A page before compression, in UTF-16 units of JSON. It is stored in one transaction. */
  pageLength: 150_000,
} as const;

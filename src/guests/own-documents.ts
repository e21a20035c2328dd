/** The app lists each space's polls and sheets in local storage, so that the guests' page recognises a member (GUEST14). */

/** Followed by the space's id. The value has the documents' routes, with spaces between. */
export const ownDocumentsPrefix = 'peerloom/answerable/';

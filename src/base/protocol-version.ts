/**
 * One number for everything that peers and mailboxes exchange. It must be equal on both sides, and the side
 * with the lower one has to update (docs/adr/0161-one-protocol-version.md). Stored formats have their own
 * versions, and stay readable.
 */
export const protocolVersion = 3;

/** The first byte of sync's `push`. Links send it ahead of other messages, since it carries a new edit. */
export const pushKind = 10;

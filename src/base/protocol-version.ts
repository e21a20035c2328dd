/**
 * One number for everything that peers and mailboxes exchange. It must be equal on both sides, and the side
 * with the lower one has to update (docs/adr/0161-one-protocol-version.md). Stored formats have their own
 * versions, and stay readable.
 */
export const protocolVersion = 2;

/** What the writer and the reader of a tree's bytes agree on (docs/protocols/tree.md). */

export const treeVersion = 1;

/**
 * Codes of a parent: the same as for the node before, the root, or the trash. Higher codes are the index of
 * its replica, followed by its counter.
 */
export const SAME = 0;
export const ROOT = 1;
export const TRASH = 2;
export const NODE = 3;

import type { History } from './history.ts';
import type { textVersionsOf } from './text-versions.ts';

/**
 * Code that only a document with a history uses. Importing with-history.ts fills this in, as
 * `peerloom/crdt` does. The documents of a space keep no history, so its pages do not load that code.
 */
export const optional: { History?: typeof History; textVersionsOf?: typeof textVersionsOf } = {};

/** A store that commits in its own way, and otherwise behaves like another store. */
import type { PackReader, Store } from '../src/storage/store.ts';

/** `store` with another `commit`. */
export function committingThrough(store: Store & PackReader, commit: Store['commit']): Store & PackReader {
  return {
    load: () => store.load(),
    resume: () => store.resume(),
    scrub: (after, recordsMax) => store.scrub(after, recordsMax),
    packKeys: () => store.packKeys(),
    readPacks: keys => store.readPacks(keys),
    close: () => {
      store.close();
    },
    commit,
  };
}

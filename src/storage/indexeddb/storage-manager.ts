const no = (): Promise<boolean> => Promise.resolve(false);

/** `navigator.storage`. WebKitGTK has none, which means that nothing is protected from eviction. */
export const storageManager = (): Pick<StorageManager, 'persisted' | 'persist' | 'estimate'> =>
  'storage' in navigator
    ? navigator.storage
    : {
        persisted: no,
        persist: no,
        estimate: () => Promise.resolve({}),
      };

/** After the first edit. Nobody is asked anything in the middle of a word. */
const askAfterMs = 1500;

/**
 * Asks the browser not to evict this site's data, for the app and the library. It asks only once someone has
 * written something: browsers refuse a page that asks on its first load, and some ask the person.
 */
export class EvictionGuard {
  isProtected = false;
  readonly #changed: () => void;
  #asked = false;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Reads what the browser has promised so far. */
  refresh(): Promise<void> {
    return this.#note(storageManager().persisted());
  }

  /** Call it when something was written here. */
  edited(): void {
    if (this.#asked) return;
    this.#asked = true;
    if (!this.isProtected) setTimeout(() => void this.protect(), askAfterMs);
  }

  async protect(): Promise<boolean> {
    await this.#note(storageManager().persist());
    return this.isProtected;
  }

  async #note(asking: Promise<boolean>): Promise<void> {
    // A browser that cannot answer has promised nothing.
    const isProtected = await asking.catch(() => false);
    if (isProtected === this.isProtected) return;
    this.isProtected = isProtected;
    this.#changed();
  }
}

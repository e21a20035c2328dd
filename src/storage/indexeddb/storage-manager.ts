const no = (): Promise<boolean> => Promise.resolve(false);

/** `navigator.storage`. WebKitGTK has none, which means that nothing is protected from eviction. */
export const storageManager = (): Pick<StorageManager, 'persisted' | 'persist' | 'estimate'> =>
  (navigator.storage as StorageManager | undefined) ?? {
    persisted: no,
    persist: no,
    estimate: () => Promise.resolve({}),
  };

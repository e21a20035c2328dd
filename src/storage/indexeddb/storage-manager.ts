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

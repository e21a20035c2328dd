/** A full disk for files alone. A real quota would also stop the log, and Chromium applies it only after a while. */
import type { Page } from '@playwright/test';

/** From now on the page's writes of file pieces fail as on a full disk. */
export function refuseFilePieces(page: Page): Promise<void> {
  return page.evaluate(() => {
    const { put } = IDBObjectStore.prototype as {
      put: (this: IDBObjectStore, ...args: unknown[]) => IDBRequest;
    };
    IDBObjectStore.prototype.put = function (...args) {
      if (this.name === 'pieces') throw new DOMException('', 'QuotaExceededError');
      return put.apply(this, args);
    };
  });
}

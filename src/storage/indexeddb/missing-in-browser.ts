/**
 * The browser lacks something that the app cannot work without. The name is one that people can
 * look up.
 */
export class MissingInBrowser extends Error {
  override readonly name = 'MissingInBrowser';
  readonly what: string;
  constructor(what: string, cause?: unknown) {
    super(`this browser lacks ${what}`, { cause });
    this.what = what;
  }
}

export const storageForKeys = 'storage for a CryptoKey';

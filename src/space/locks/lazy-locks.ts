/**
 * The locks of this tab's space, whose code only a space with a lock needs. It is loaded with the
 * first lock or note that comes, or when a screen asks.
 */
import type * as Chunk from './space-locks.ts';
import type { LocksHost, SpaceLocks } from './space-locks.ts';

export type LocksChunk = typeof Chunk;

export interface LocksCode {
  readonly load: () => Promise<LocksChunk>;
  /** Given if the space was opened with it. */
  readonly chunk: LocksChunk | undefined;
  /** Called when news of a lock has come, and the code to read it does not load. */
  readonly unavailable?: () => void;
}

export class LazyLocks {
  /** Undefined until their code is here. */
  loaded: SpaceLocks | undefined;
  readonly #host: LocksHost;
  readonly #code: LocksCode;
  readonly #changed: () => void;
  #isOnline = false;
  #isClosed = false;
  #told: Promise<void> | undefined;

  constructor(host: LocksHost, code: LocksCode, changed: () => void) {
    this.#host = host;
    this.#code = code;
    this.#changed = changed;
    if (code.chunk !== undefined) this.#begin(code.chunk);
  }

  async load(): Promise<SpaceLocks> {
    return this.#begin(await this.#code.load());
  }
  #begin({ SpaceLocks }: LocksChunk): SpaceLocks {
    if (this.loaded === undefined) {
      this.loaded = new SpaceLocks(this.#host);
      this.loaded.subscribe(this.#changed);
      if (this.#isClosed) this.loaded.close();
      else this.loaded.setOnline(this.#isOnline);
      this.#changed();
    }
    return this.loaded;
  }

  /** If the code does not come, the others tell of the lock again at the next opening. */
  tell(news: (locks: SpaceLocks) => void): void {
    this.#told = this.load().then(news, () => this.#code.unavailable?.());
  }
  /** Once it resolves, `loaded` knows every lock that this tab was told of or another has stored. */
  async current(): Promise<void> {
    await this.#told;
    await this.reread();
  }
  /** As `SpaceLocks.settled`. */
  async settled(): Promise<void> {
    await this.current();
    await this.loaded?.settled();
  }
  /** As `SpaceLocks.reread`. Another tab may have stored the first keyring. */
  async reread(): Promise<void> {
    if (this.loaded === undefined && (await this.#host.read()) === undefined) return;
    const locks = await this.load().catch((error: unknown) => {
      this.#code.unavailable?.();
      throw error;
    });
    await locks.reread();
  }
  setOnline(online: boolean): void {
    this.#isOnline = online;
    this.loaded?.setOnline(online);
  }
  close(): void {
    this.#isClosed = true;
    this.loaded?.close();
  }
}

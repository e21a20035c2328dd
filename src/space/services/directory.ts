/** Keeps a space's entry in the device's directory up to date. */
import type { DirectoryEntry, Entries } from '../directory.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

/** @internal */
export class DirectoryService implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #directory: Entries;
  readonly #link: () => string;
  #stored: DirectoryEntry;
  #ownName: string | undefined;
  #writing: Promise<unknown> = Promise.resolve();

  /** `link`: empty while the device can give none. */
  constructor(runtime: SpaceRuntime, directory: Entries, stored: DirectoryEntry, link: () => string) {
    this.#runtime = runtime;
    this.#directory = directory;
    this.#link = link;
    this.#stored = stored;
    this.#ownName = stored.ownName;
    runtime.locks.subscribe(() => this.#storeSoon());
    runtime.use(this);
  }

  setOwnName(name: string): void {
    this.#ownName = name;
    this.#storeSoon();
  }
  attach(): void {
    this.#storeSoon();
  }
  finish(): Promise<unknown> {
    this.#storeSoon();
    return this.#writing;
  }

  async close(): Promise<void> {
    await this.#writing;
  }

  /** A failure is made up for by the next change, or by closing. */
  #storeSoon(): void {
    this.#writing = this.#writing.then(() =>
      this.#runtime.jobs.attempt('storing the link', () => this.store()),
    );
  }

  /** `fallback`: the link by which the space was opened. */
  async store(fallback?: string): Promise<void> {
    const stored = this.#stored;
    // Under a new key, asking for an editing link would create one. An earlier link opens this copy too.
    const { locks, replica } = this.#runtime;
    const current = replica.isReader || locks.state.hasEditLink ? this.#link() : '';
    const link = current || (stored.link ?? fallback);
    const ownName = this.#ownName;
    if (link === stored.link && ownName === stored.ownName) return;
    const entry = { ...(link !== undefined && { link }), ...(ownName !== undefined && { ownName }) };
    try {
      await this.#directory.update(this.#runtime.spaceId, entry);
    } catch (cause) {
      throw new TransientFailure('the directory of spaces cannot be written', { cause });
    }
    this.#stored = entry;
  }
}

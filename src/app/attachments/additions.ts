/** The queue of files being added on this device, one at a time, and those that failed. */
import { cleanFileName } from '../../space/files/file-list.ts';
import type { SpaceFile } from '../../space/files/space-file.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { failureSentence } from './strings.ts';

export interface Addition {
  readonly name: string;
  /** From 0 to 1. */
  share: number;
  startedMs: number | undefined;
  /** Why it failed, as a sentence. */
  failure: string | undefined;
  readonly stop: AbortController;
}

class Additions extends EventTarget {
  all: readonly Addition[] = [];
  readonly #session: Pick<SpaceSession, 'files'>;
  #last: Promise<unknown> = Promise.resolve();

  constructor(session: Pick<SpaceSession, 'files'>) {
    super();
    this.#session = session;
  }

  get isBusy(): boolean {
    return this.all.some(({ failure }) => failure === undefined);
  }

  /** Undefined if it failed or was cancelled. A failure stays in `all` until it is dismissed. */
  add(content: File): Promise<SpaceFile | undefined> {
    const name = cleanFileName(content.name);
    const addition: Addition = {
      name,
      share: 0,
      startedMs: undefined,
      failure: undefined,
      stop: new AbortController(),
    };
    this.all = [...this.all, addition];
    this.#changed();
    const added = this.#last.then(() => this.#add(content, addition));
    this.#last = added;
    return added;
  }
  async #add(content: File, addition: Addition): Promise<SpaceFile | undefined> {
    const { signal } = addition.stop;
    const onProgress = (share: number): void => {
      const isVisible = Math.floor(100 * share) > Math.floor(100 * addition.share);
      addition.share = share;
      if (isVisible) this.#changed();
    };
    try {
      addition.startedMs = performance.now();
      const file = await (await this.#session.files()).add(content, { signal, onProgress });
      this.dismiss(addition);
      return file;
    } catch (error) {
      addition.failure = signal.aborted ? '' : failureSentence(addition.name, error);
      if (addition.failure === '') this.dismiss(addition);
      else this.#changed();
      return undefined;
    }
  }

  /** Cancels it, if it is still under way. */
  dismiss(addition: Addition): void {
    addition.stop.abort();
    this.all = this.all.filter(one => one !== addition);
    this.#changed();
  }
  #changed(): void {
    this.dispatchEvent(new Event('change'));
  }
}

const bySession = new WeakMap<SpaceSession, Additions>();

export function additionsOf(session: SpaceSession): Additions {
  const additions = bySession.get(session) ?? new Additions(session);
  bySession.set(session, additions);
  return additions;
}

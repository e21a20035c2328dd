/**
 * The page's side of the commit Worker (commit.worker.ts), through which an open space writes to IndexedDB,
 * sends its own batches and gets its ticks.
 */
import type { SpaceId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { OutboxCarrier } from '../../net/webrtc/mesh.ts';
import type { Committed, CommitRequest } from '../../replica/replica-driver.ts';
import type { BatchKey, ScrubStep } from '../../storage/store.ts';
import type { FromCommitWorker, Signed, ToCommitWorker } from './commit-messages.ts';

/** How long after a Worker has failed the next one starts. */
const restartAfterMs = 2000;

/** Messages whose last value every new Worker needs. */
type Setting = Extract<ToCommitWorker, { type: 'open' | 'key' | 'pace' }>;

export class CommitWorkerClient implements OutboxCarrier {
  /** The browser has deleted the database, and `open` has not been called since. */
  isCleared = false;
  #tick: (() => void) | undefined;
  readonly #start: () => Worker;
  #worker: Worker | undefined;
  /** What the Worker was asked before it existed. */
  #asked: (() => void)[] | undefined = [];
  readonly #settings = new Map<Setting['type'], Setting>();
  readonly #waiting = new Map<number, (committed: Committed) => void>();
  readonly #scrubs = new Map<number, (step: ScrubStep) => void>();
  readonly #verifying = new Map<number, (holds: readonly boolean[] | undefined) => void>();
  #lastNumber = 0;
  #restart: ReturnType<typeof setTimeout> | undefined;
  #isSlow = false;
  #keyReplaced: (() => void) | undefined;

  /** `start` starts commit.worker.ts. */
  constructor(start: () => Worker) {
    this.#start = start;
  }

  /** Calls `tick` four times a second, even in a hidden tab. Returns a function that stops this. */
  onTick(tick: () => void): () => void {
    this.#tick = tick;
    return () => (this.#tick = undefined);
  }

  /**
   * Starts the Worker, unless it is running or closed. Everything that was asked before waits for
   * it.
   */
  begin(): void {
    const asked = this.#asked;
    if (asked === undefined) return;
    this.#asked = undefined;
    clearTimeout(this.#restart);
    this.#worker = this.#start();
    this.#worker.onmessage = ({ data: message }: MessageEvent<FromCommitWorker>) => {
      if (message.type === 'tick') this.#tick?.();
      else if (message.type === 'key-replaced') this.#keyReplaced?.();
      else if (message.type === 'cleared') this.isCleared = true;
      else if (message.type === 'scrubbed') this.#scrubbed(message.number, message.step);
      else if (message.type === 'verified') this.#verified(message.number, message.holds);
      else this.#answer(message.number, message.committed);
    };
    this.#worker.onerror = () => this.#failed();
    for (const ask of asked) ask();
  }

  /**
   * The Worker's script did not load, or it threw. Its requests fail, so the page shows that nothing
   * is saved, and their retries go to a new Worker. Links whose outbox it held use the data lane.
   */
  #failed(): void {
    this.#detach()?.terminate();
    this.#asked = [];
    for (const setting of this.#settings.values()) this.#post(setting);
    for (const number of [...this.#waiting.keys()]) this.#answer(number, notCommitted);
    for (const number of [...this.#scrubs.keys()]) this.#scrubbed(number, notScrubbed);
    for (const number of [...this.#verifying.keys()]) this.#verified(number, undefined);
    this.#restart = setTimeout(() => this.begin(), restartAfterMs);
  }

  #detach(): Worker | undefined {
    const worker = this.#worker;
    if (worker !== undefined) worker.onmessage = worker.onerror = null;
    this.#worker = undefined;
    return worker;
  }

  /** Call it before the first commit. `signingKey`: Ed25519, not extractable. */
  open(spaceId: SpaceId, signingKey: CryptoKey): void {
    this.isCleared = false;
    this.#set({ type: 'open', spaceId, signingKey });
  }

  /**
   * Names the key under which the tab works, as in `isReplaced`. Once the device has another, no new
   * batch leaves from here, and `replaced` must end the links before it returns.
   */
  worksUnder(secret: string | undefined, replaced: () => void): void {
    this.#keyReplaced = replaced;
    this.#set({ type: 'key', secret });
  }

  /** Slow ticks come twice a second. */
  setSlow(isSlow: boolean): void {
    if (isSlow !== this.#isSlow) this.#set({ type: 'pace', isSlow });
    this.#isSlow = isSlow;
  }

  /** The app starts the Worker once its page shows, but opening a space may have to read or repair the disk. */
  #beginIfOpening(): void {
    if (!this.#settings.has('key')) this.begin();
  }

  /** Signs, persists, then sends. Never rejects. */
  commit(commit: CommitRequest): Promise<Committed> {
    this.#beginIfOpening();
    const number = ++this.#lastNumber;
    return new Promise(resolve => {
      this.#waiting.set(number, resolve);
      this.#post({ type: 'commit', number, commit });
    });
  }

  /** Like the store's `scrub`. */
  scrub(after: BatchKey | undefined, recordsMax: number): Promise<ScrubStep> {
    this.#beginIfOpening();
    const number = ++this.#lastNumber;
    return new Promise(resolve => {
      this.#scrubs.set(number, resolve);
      this.#post({ type: 'scrub', number, after, recordsMax });
    });
  }

  /** For each one, whether its signature holds; undefined while there is no Worker to answer. */
  verify(signed: readonly Signed[]): Promise<readonly boolean[] | undefined> {
    if (this.#worker === undefined) return Promise.resolve(undefined);
    const number = ++this.#lastNumber;
    return new Promise(resolve => {
      this.#verifying.set(number, resolve);
      this.#post({ type: 'verify', number, signed });
    });
  }

  adopt(linkId: LinkId, lend: () => RTCDataChannel | undefined): void {
    if (this.#asked !== undefined) {
      this.#asked.push(() => this.adopt(linkId, lend));
      return;
    }
    // The catch also covers making the channel: requests that wait behind this one, such as to persist what
    // is written, must still reach the Worker.
    try {
      const channel = lend();
      if (channel !== undefined) this.#post({ type: 'adopt', linkId, channel }, [channel]);
    } catch {
      // This browser cannot transfer channels, so the data lane carries what the outbox lane would.
    }
  }

  recall(linkIds: readonly LinkId[]): void {
    this.#post({ type: 'recall', linkIds });
  }

  close(): void {
    this.#asked = undefined;
    this.#post({ type: 'close' });
    this.#detach();
  }

  #answer(number: number, committed: Committed): void {
    this.#waiting.get(number)?.(committed);
    this.#waiting.delete(number);
  }
  #scrubbed(number: number, step: ScrubStep): void {
    this.#scrubs.get(number)?.(step);
    this.#scrubs.delete(number);
  }
  #verified(number: number, holds: readonly boolean[] | undefined): void {
    this.#verifying.get(number)?.(holds);
    this.#verifying.delete(number);
  }
  #set(setting: Setting): void {
    this.#settings.set(setting.type, setting);
    this.#post(setting);
  }
  #post(message: ToCommitWorker, transferred: Transferable[] = []): void {
    if (this.#asked === undefined) this.#worker?.postMessage(message, transferred);
    else this.#asked.push(() => this.#post(message, transferred));
  }
}

const notScrubbed: ScrubStep = { ok: false, reason: 'failed' };
const notCommitted: Committed = {
  result: { ok: false, reason: 'failed' },
  signature: undefined,
  sent: [],
};

/**
 * The always-on replica, as the command runs it. It reports if a copy of its folder is at work
 * elsewhere, and starts again when that copy has ended.
 *
 * To everybody else the two are one replica, and they keep one link to it: the link to the session
 * they met last. So one of the two is cut off. It stays cut off after the other has gone, because
 * nobody meets an old session again, only a new one. Until then it can only report this, since a
 * person has to decide which of the two is to stay.
 */
import { AlwaysOn, type AlwaysOnOptions } from './always-on.ts';

const lookEveryMs = 500;
/** If a copy or its connection is restarted, it is back within this time. */
const goneForMs = 3000;
/**
 * After this many looks in a row without a signaling server, it says so: a server that restarts is
 * back sooner. It counts looks, not time, because a process that was held up itself has nobody to
 * blame.
 */
const unreachedLooks = 60;

export type News =
  | { readonly type: 'copied' | 'alone-again' | 'renamed' | 'new-lock' }
  /** A lock does not list this device, or is an offer that nobody here can answer. */
  | { readonly type: 'left-out' | 'left-behind' | 'offer'; readonly name: string }
  /** No signaling server can be reached, or one can again. */
  | { readonly type: 'unreached' | 'reached' }
  /** The disk refuses new words, or accepts them again. */
  | { readonly type: 'not-kept'; readonly reason: string }
  | { readonly type: 'kept-again' }
  /** Some attached files do not fit. */
  | { readonly type: 'no-room-for-files' }
  /** It could not start again. */
  | { readonly type: 'failed'; readonly error: unknown };

export class Service {
  readonly #options: AlwaysOnOptions;
  readonly #tell: (news: News) => void;
  readonly #looking: NodeJS.Timeout;
  #peer: AlwaysOn;
  #copySeenMs: number | undefined;
  #beginning: Promise<void> | undefined;
  #looksUnreached = 0;
  #notKept = '';
  #lacksRoom = false;
  /** The last news of a lock that it has reported. */
  #toldLock = '';

  private constructor(options: AlwaysOnOptions, peer: AlwaysOn, tell: (news: News) => void) {
    // The folder was moved only before this first start.
    this.#options = { ...options, moved: false };
    this.#peer = peer;
    this.#tell = tell;
    this.#looking = setInterval(() => {
      this.#look();
    }, lookEveryMs);
  }

  /** Rejects as `AlwaysOn.open` does. */
  static async open(options: AlwaysOnOptions, tell: (news: News) => void): Promise<Service> {
    return new Service(options, await AlwaysOn.open(options), tell);
  }

  get peer(): AlwaysOn {
    return this.#peer;
  }
  /** A copy of the folder is at work elsewhere, or was a moment ago. */
  get isCopied(): boolean {
    return this.#copySeenMs !== undefined;
  }

  async close(): Promise<void> {
    clearInterval(this.#looking);
    await this.#beginning;
    await this.#peer.close();
  }

  #look(): void {
    if (this.#beginning !== undefined) return;
    const nowMs = performance.now();
    this.#lookAround();
    this.#lookAtLocks();
    const { hasCopy, hasNewLock, isNamedAnew, replica } = this.#peer;
    if (hasCopy) {
      if (this.#copySeenMs === undefined) this.#tell({ type: 'copied' });
      this.#copySeenMs = nowMs;
    }
    if (hasNewLock) this.#beginAnew({ type: 'new-lock' });
    else if (isNamedAnew) this.#beginAnew({ type: 'renamed' });
    else if (!hasCopy && this.#copySeenMs !== undefined) {
      // Without a server nobody can tell that the copy has gone, and the remaining links could not
      // be made again.
      if (replica.status().signaling !== 'connected') this.#copySeenMs = nowMs;
      else if (nowMs - this.#copySeenMs >= goneForMs) this.#beginAnew({ type: 'alone-again' });
    }
  }

  /** Looks at what the replica depends on: the meeting point and the disk. */
  #lookAround(): void {
    const { signaling, keeping } = this.#peer.replica.status();
    if (signaling !== 'connected') {
      if (++this.#looksUnreached === unreachedLooks) this.#tell({ type: 'unreached' });
    } else {
      if (this.#looksUnreached >= unreachedLooks) this.#tell({ type: 'reached' });
      this.#looksUnreached = 0;
    }
    const notKept = keeping.type === 'not-kept' ? keeping.reason : '';
    if (notKept !== this.#notKept)
      this.#tell(notKept === '' ? { type: 'kept-again' } : { type: 'not-kept', reason: notKept });
    this.#notKept = notKept;
    const lacksRoom = this.#peer.files?.lacksRoom === true;
    if (lacksRoom && !this.#lacksRoom) this.#tell({ type: 'no-room-for-files' });
    this.#lacksRoom = lacksRoom;
  }

  #lookAtLocks(): void {
    const { leftOut, leftBehind, offer } = this.#peer.locks.state;
    const accepted = leftBehind?.acceptedBy && leftBehind;
    const lock = accepted ?? leftOut ?? offer ?? leftBehind;
    const type = accepted ? 'left-behind' : lock === offer ? 'offer' : 'left-out';
    if (lock === undefined || this.#toldLock === `${type} ${String(lock.wallMs)}`) return;
    this.#toldLock = `${type} ${String(lock.wallMs)}`;
    this.#tell({ type, name: lock.name });
  }

  #beginAnew(news: News): void {
    const begin = async (): Promise<void> => {
      await this.#peer.close();
      this.#peer = await AlwaysOn.open(this.#options);
      if (news.type === 'alone-again') this.#copySeenMs = undefined;
      this.#tell(news);
      this.#beginning = undefined;
    };
    this.#beginning = begin().catch((error: unknown) => {
      this.#tell({ type: 'failed', error });
    });
  }
}

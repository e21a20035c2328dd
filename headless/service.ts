/**
 * The always-on replica, as the command runs it. It reports if a copy of its folder is running elsewhere, and
 * starts again when that copy has ended.
 *
 * To everybody else the two are one replica, and they keep one link to it: the link to the session they
 * discovered last. So one of the two is cut off. It stays cut off after the other has gone, because peers
 * dial only a new session, never an old one. Until then it can only report this, since a person has to decide
 * which of the two is to stay.
 */
import type { ReopenReason } from '../src/space/runtime/service.ts';
import { AlwaysOn, type AlwaysOnOptions } from './always-on.ts';

/** If a copy or its connection is restarted, it is back within this time. */
const goneForMs = 3000;
/**
 * After this many ticks in a row without a signaling server, it reports that: a server that restarts is back
 * sooner. It counts ticks, not time, because a process that was held up itself must not blame the server.
 */
const unreachedTicks = 120;

export type ServiceEvent =
  | { readonly type: 'copied' | 'alone-again' | 'renamed' | 'new-lock' | 'erased' }
  /** An access list omits this device, or is an offer that nobody here can answer. */
  | { readonly type: 'left-out' | 'left-behind' | 'offer'; readonly name: string }
  /** No signaling server can be reached, or one can again. */
  | { readonly type: 'unreached' | 'reached' }
  /** The disk refuses new edits, or accepts them again. */
  | { readonly type: 'not-kept'; readonly reason: string }
  | { readonly type: 'kept-again' }
  /** Some attached files do not fit. */
  | { readonly type: 'no-room-for-files' }
  /** It could not start again. */
  | { readonly type: 'failed'; readonly error: unknown };

const reopenings = {
  'key-changed': 'new-lock',
  'own-log-elsewhere': 'renamed',
  'copy-gone': 'alone-again',
  'snapshot-refuted': undefined,
  'history-erased': undefined,
  'page-restored': undefined,
} as const satisfies Record<ReopenReason, unknown>;

export class Service {
  readonly peer: AlwaysOn;
  readonly #notify: (event: ServiceEvent) => void;
  #copySeenMs: number | undefined;
  #ticksUnreached = 0;
  #notStored = '';
  #lacksRoom = false;
  /** The last change of access that it has reported. */
  #reportedAccess = '';

  private constructor(peer: AlwaysOn, notify: (event: ServiceEvent) => void) {
    this.peer = peer;
    this.#notify = notify;
    peer.runtime.use({
      tick: () => this.#check(),
      attach: (previous, reason) => {
        if (previous.gate?.isBehind === true && peer.runtime.replica.gate?.isBehind === false)
          notify({ type: 'erased' });
        if (reason === 'copy-gone') this.#copySeenMs = undefined;
      },
    });
  }

  /** Rejects as `AlwaysOn.open` does. */
  static async open(options: AlwaysOnOptions, notify: (event: ServiceEvent) => void): Promise<Service> {
    const peer = await AlwaysOn.open(options, {
      attach: (_previous, reason) => {
        const type = reopenings[reason];
        if (type !== undefined) notify({ type });
      },
      mustReopen: error => notify({ type: 'failed', error }),
    });
    return new Service(peer, notify);
  }

  /** A copy of the folder is running elsewhere, or was a moment ago. */
  get isCopied(): boolean {
    return this.#copySeenMs !== undefined;
  }

  close(): Promise<void> {
    return this.peer.close();
  }

  #check(): void {
    const { runtime, hasCopy, replica } = this.peer;
    const nowMs = performance.now();
    this.#checkServerAndDisk();
    this.#checkAccess();
    if (hasCopy) {
      if (this.#copySeenMs === undefined) this.#notify({ type: 'copied' });
      this.#copySeenMs = nowMs;
    } else if (this.#copySeenMs !== undefined) {
      // Without a server nobody can tell that the copy has gone, and the remaining links could not
      // be made again.
      if (replica.status().signaling !== 'connected') this.#copySeenMs = nowMs;
      else if (nowMs - this.#copySeenMs >= goneForMs) runtime.reopen('copy-gone');
    }
  }

  #checkServerAndDisk(): void {
    const { signaling, keeping } = this.peer.replica.status();
    if (signaling !== 'connected') {
      if (++this.#ticksUnreached === unreachedTicks) this.#notify({ type: 'unreached' });
    } else {
      if (this.#ticksUnreached >= unreachedTicks) this.#notify({ type: 'reached' });
      this.#ticksUnreached = 0;
    }
    const notStored = keeping.type === 'not-kept' ? keeping.reason : '';
    if (notStored !== this.#notStored)
      this.#notify(notStored === '' ? { type: 'kept-again' } : { type: 'not-kept', reason: notStored });
    this.#notStored = notStored;
    const lacksRoom = this.peer.files?.lacksRoom === true;
    if (lacksRoom && !this.#lacksRoom) this.#notify({ type: 'no-room-for-files' });
    this.#lacksRoom = lacksRoom;
  }

  #checkAccess(): void {
    const { leftOut, leftBehind, offer } = this.peer.runtime.locks.state;
    const accepted = leftBehind?.acceptedBy && leftBehind;
    const signer = accepted ?? leftOut ?? offer ?? leftBehind;
    const type = accepted ? 'left-behind' : signer === offer ? 'offer' : 'left-out';
    if (signer === undefined || this.#reportedAccess === `${type} ${String(signer.wallMs)}`) return;
    this.#reportedAccess = `${type} ${String(signer.wallMs)}`;
    this.#notify({ type, name: signer.name });
  }
}

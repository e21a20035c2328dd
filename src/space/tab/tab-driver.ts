/**
 * The ports of a replica's driver in a browser: WebCrypto, the mesh, the courier, and this window's
 * timers.
 */
import { ReplicaDriver, type Shown } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import type { Courier } from './courier.ts';
import { Verifying } from './verifying.ts';
import { whenIdle } from './when-idle.ts';

type Links = Pick<Mesh, 'isClear' | 'leftOnOutbox' | 'send' | 'drop' | 'dial' | 'subscribe' | 'tick'>;

/** The person who types here comes first: what others have sent may wait. */
export interface Turns {
  /** Runs `task` now or soon. Tasks run in the order in which they come. */
  soon(task: () => void): void;
  /** Runs everything that waits, now. */
  now(): void;
}
const atOnce: Turns = { soon: task => task(), now: () => undefined };

export interface BrowserPorts {
  readonly mesh: Links;
  readonly courier: Courier;
  /** Signs with the device key. */
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  readonly shown: (effect: Shown) => void;
  readonly turns?: Turns;
}

/** A deadline that is farther away than this is left to the next beat, and costs no task of its own. */
const nearMs = 200;
/** Without a beat for this long, the Worker is not running. */
const beatLateMs = 1000;
/** After this long without any change, the beat slows down. */
const idleAfterMs = 3000;

/** All promises of a running space live here. */
export class TabDriver extends ReplicaDriver {
  readonly #mesh: Links;
  readonly #courier: Courier;
  #timer: number | undefined;
  #wakeAtMs = Infinity;
  #beatMs = -Infinity;
  #changedMs = performance.now();

  constructor(replica: Replica, { mesh, courier, sign, shown, turns = atOnce }: BrowserPorts) {
    const verifying = new Verifying(courier);
    super(replica, {
      clock: { monotonicMs: () => performance.now() },
      verify: (effect, answer) => {
        verifying.verify(effect, answer);
      },
      isClear: linkId => mesh.isClear(linkId),
      keep: (commit, answer) => {
        void courier.commit(commit).then(committed => {
          const { frame } = commit;
          if (frame !== undefined) for (const linkId of committed.sent) mesh.leftOnOutbox(linkId, frame);
          answer(committed);
        });
      },
      idle: answer => {
        whenIdle(answer);
      },
      keepRows: (transaction, answer) => {
        void courier
          .commit({ transaction, sign: undefined, linkIds: [], frame: undefined })
          .then(({ result }) => answer(result));
      },
      scrub: (after, recordsMax, answer) => {
        void courier.scrub(after, recordsMax).then(answer);
      },
      send: (linkId, lane, bytes) => {
        mesh.send(linkId, lane, bytes);
      },
      drop: (linkId, reason) => {
        mesh.drop(linkId, reason);
      },
      dial: session => {
        mesh.dial(session);
      },
      sign: (message, answer) => {
        sign(message).then(answer, () => {
          answer(undefined);
        });
      },
      wakeAt: monotonicMs => {
        clearTimeout(this.#timer);
        this.#wakeAtMs = monotonicMs;
        const inMs = Math.ceil(monotonicMs - performance.now());
        if (inMs <= nearMs || performance.now() - this.#beatMs > beatLateMs)
          this.#timer = window.setTimeout(() => this.wake(), inMs);
      },
      shown: effect => {
        if (effect.type !== 'trace') this.#changedMs = performance.now();
        shown(effect);
      },
    });
    this.#mesh = mesh;
    this.#courier = courier;
    mesh.subscribe(event => {
      if (event.type === 'drained') return;
      // Heartbeats must not wait: late ones look like a slow line.
      if (event.type === 'message' && event.lane === 'data') turns.soon(() => this.step(event));
      else {
        // Everything that came on a link must be handled before its end.
        if (event.type === 'link-down') turns.now();
        this.step(event);
      }
    });
  }

  tick(): void {
    this.#mesh.tick();
    this.#beatMs = performance.now();
    if (this.#beatMs >= this.#wakeAtMs) this.wake();
    else this.step({ type: 'tick' });
    const isIdle = document.hidden || this.#beatMs - this.#changedMs > idleAfterMs;
    this.#courier.setSlow(isIdle && !this.replica.needsQuickTicks);
  }

  override wake(): void {
    clearTimeout(this.#timer);
    this.#wakeAtMs = Infinity;
    super.wake();
  }

  override close(): void {
    super.close();
    clearTimeout(this.#timer);
  }
}

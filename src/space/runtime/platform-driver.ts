/**
 * Executes the effects of a replica, which does no I/O itself, on a platform's store, WebRTC mesh and timers,
 * and feeds their events back to it.
 */
import { isFileMessage, type TransportEvent } from '../../net/transport.ts';
import {
  ReplicaDriver,
  type Committed,
  type CommitRequest,
  type Shown,
} from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { CommitResult, StoreTransaction } from '../../storage/store.ts';
import type { Device, Disk, Host, Platform } from './platform.ts';
import type { RoomMesh } from './renewable-mesh.ts';

export interface DriverPlatform extends Pick<Platform, 'clock' | 'after' | 'verify' | 'scheduler'> {
  readonly device: Pick<Device, 'sign'>;
  readonly disk: Pick<Disk, 'commit' | 'scrub'>;
  readonly host: Pick<Host, 'isVisible'>;
  readonly network: {
    readonly mesh: Pick<
      RoomMesh,
      'send' | 'drop' | 'dial' | 'subscribe' | 'tick' | 'isClear' | 'leftOnOutbox'
    >;
  };
}

/** Where ticks can slow down, a deadline farther away than this costs no timer of its own. */
const nearMs = 200;
/** Without a tick for this long, their source is not running. */
const tickLateMs = 1000;
/** After this long without any change, ticks slow down. */
const idleAfterMs = 3000;

export class PlatformDriver extends ReplicaDriver {
  /** Why the disk refused the last commit of the log, if it did. */
  failure: Extract<CommitResult, { ok: false }> | undefined;
  /** Each array gets every transaction that is stored while it is in this set. */
  readonly journals = new Set<StoreTransaction[]>();
  readonly #platform: DriverPlatform;
  #commitsInFlight = 0;
  #cancelTimer: (() => void) | undefined;
  #wakeAtMs = Infinity;
  #tickMs = -Infinity;
  #changedMs: number;

  constructor(replica: Replica, platform: DriverPlatform, onEffect: (effect: Shown) => void) {
    const { clock, device, disk, verify } = platform;
    const { mesh } = platform.network;
    super(replica, {
      clock,
      verify,
      sign: (message, answer) => void device.sign(message).then(answer, () => answer(undefined)),
      commit: (commit, answer) =>
        this.#commit(commit, committed => {
          const [{ frame }, { result, sent }] = [commit, committed];
          if (frame !== undefined) for (const linkId of sent) mesh.leftOnOutbox?.(linkId, frame);
          this.failure = result.ok ? undefined : result;
          answer(committed);
        }),
      storeRows: (transaction, answer) => this.store(transaction, answer),
      scrub: (after, recordsMax, answer) => void disk.scrub(after, recordsMax).then(answer),
      isClear: linkId => mesh.isClear?.(linkId) === true,
      send: (linkId, lane, bytes) => void mesh.send(linkId, lane, bytes),
      drop: (linkId, reason) => mesh.drop(linkId, reason),
      dial: session => mesh.dial(session),
      wakeAt: monotonicMs => this.#wakeAt(monotonicMs),
      shown: effect => {
        if (effect.type !== 'trace') this.#changedMs = clock.monotonicMs();
        onEffect(effect);
      },
    });
    this.#platform = platform;
    this.#changedMs = clock.monotonicMs();
    mesh.subscribe(event => this.#onTransportEvent(event));
  }

  /** No commit is in flight, and the disk has everything but batches of others that it refuses. */
  get isAtRest(): boolean {
    if (this.#commitsInFlight > 0) return false;
    const { whole, keeping } = this.replica.status();
    return whole || (keeping.type === 'kept' && this.failure !== undefined);
  }

  /** Commits outside the order of the replica's own transactions. */
  store(transaction: StoreTransaction, answer: (result: CommitResult) => void): void {
    this.#commit({ transaction, sign: undefined, linkIds: [], frame: undefined }, ({ result }) =>
      answer(result),
    );
  }

  #commit(commit: CommitRequest, answer: (committed: Committed) => void): void {
    this.#commitsInFlight++;
    void this.#platform.disk.commit(commit).then(committed => {
      this.#commitsInFlight--;
      if (committed.result.ok) for (const journal of this.journals) journal.push(commit.transaction);
      answer(committed);
    });
  }

  #onTransportEvent(event: TransportEvent): void {
    const { turns } = this.#platform.scheduler;
    if (event.type === 'drained' || event.type === 'joining') return;
    if (event.type === 'message' && isFileMessage(event.bytes)) return;
    // Heartbeats must not wait: late ones look like a slow line.
    if (turns && event.type === 'message' && event.lane === 'data') turns.soon(() => this.step(event));
    else {
      // Everything that came on a link must be handled before its end.
      if (event.type === 'link-down') turns?.now();
      this.step(event);
    }
  }

  #wakeAt(monotonicMs: number): void {
    const { clock, after, scheduler } = this.#platform;
    const nowMs = clock.monotonicMs();
    const inMs = Math.max(0, Math.ceil(monotonicMs - nowMs));
    this.#cancelTimer?.();
    this.#wakeAtMs = monotonicMs;
    if (scheduler.setSlowTicks === undefined || inMs <= nearMs || nowMs - this.#tickMs > tickLateMs)
      this.#cancelTimer = after(inMs, () => this.wake());
  }

  tick(): void {
    const { clock, host, network, scheduler } = this.#platform;
    network.mesh.tick();
    this.#tickMs = clock.monotonicMs();
    if (this.#tickMs >= this.#wakeAtMs) this.wake();
    else this.step({ type: 'tick' });
    const isIdle = !host.isVisible() || this.#tickMs - this.#changedMs > idleAfterMs;
    scheduler.setSlowTicks?.(isIdle && !this.replica.needsQuickTicks);
  }

  override wake(): void {
    this.#cancelTimer?.();
    this.#wakeAtMs = Infinity;
    super.wake();
  }

  override close(): void {
    super.close();
    this.#cancelTimer?.();
  }
}

/**
 * Decides when a device erases history, and when it moves to a new generation (SPEC.md). An erasure begins a
 * new **generation** of logs. A device **moves** by rewriting its operations, without deleted content, into a
 * log of that generation, and deleting its old logs. That log is a **base** if the device signed the erasure.
 *
 * Both decisions follow from what is stored, so they continue after a restart. The work is done in `move.ts`,
 * which loads on demand.
 */
import { equalBytes, toHex, utf8 } from '../../base/bytes.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { Batch } from '../../sync/batch.ts';
import { decodeList } from '../../sync/access/carried.ts';
import { emptyKeyring } from '../../sync/access/keyring.ts';
import type { ErasureOutcome } from '../access/api.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until, within } from '../until.ts';
import type * as Mover from './move.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import { retryDelayMs } from '../runtime/jobs.ts';

/**
 * If several admins have open requests, each waits this long for each one before it. It exceeds a mailbox's
 * poll interval.
 */
const turnMs = 20_000;
/** After this long, `erase` returns `unfinished`. */
const patienceMs = 60_000;

/**
 * What happens in the background. A move is the runtime's state `rekeying`; if it fails, this backs off too.
 *
 *     idle ──a request is open──▶ awaiting-turn ──▶ signing ──▶ idle
 *                                                      ╰──fails──▶ backing-off ──▶ idle
 */
type State =
  | { readonly type: 'idle' }
  | { readonly type: 'awaiting-turn'; readonly sinceMs: number }
  | { readonly type: 'signing' }
  | { readonly type: 'backing-off'; readonly untilMs: number };
const idle: State = { type: 'idle' };

export class Erasure {
  /** How much of the history the last erasure has read, from 0 to 1. It reads it twice: to check, and to move. */
  progress = 0;
  readonly #runtime: SpaceRuntime;
  readonly #access: SpaceAccess;
  readonly #load: () => Promise<typeof Mover>;
  #mover: typeof Mover | undefined;
  #request: string | undefined;
  #state: State = idle;
  /** Since the last request or successful move. */
  #failures = 0;
  /** The generation to which this runtime has moved the disk. */
  #reached = 0;
  /** Until the next replica is there: the log that was being written, and what the move has read. */
  #moved: { readonly replicaId: ReplicaId; readonly read: ReadonlySet<BatchId> } | undefined;
  #running: Promise<ErasureOutcome> | undefined;

  constructor(runtime: SpaceRuntime, access: SpaceAccess, load: () => Promise<typeof Mover>) {
    this.#runtime = runtime;
    this.#access = access;
    this.#load = async () => (this.#mover ??= await load());
    this.#request = runtime.credentials.keyring?.erasure;
  }

  /** Somebody waits for `erase`, so the runtime must last until the move. */
  get isAwaited(): boolean {
    return this.#running !== undefined;
  }

  erase(name: string): Promise<ErasureOutcome> {
    return (this.#running ??= this.#erase(name).finally(() => (this.#running = undefined)));
  }
  async #erase(name: string): Promise<ErasureOutcome> {
    const runtime = this.#runtime;
    const { driver, platform } = runtime;
    await runtime.locks.catchUp?.();
    const refusal = await this.#refusal();
    if (refusal !== undefined) return { ok: false, reason: refusal };
    const erasure = toHex(platform.randomBytes(16));
    const stored = await platform.disk
      .updateKeyring((keyring = emptyKeyring) => ({ ...keyring, erasure }))
      .catch(ignoreExpected);
    if (stored === undefined) return { ok: false, reason: 'not-kept' };
    this.#request = erasure;
    this.#failures = 0;
    if (this.#state.type === 'backing-off') this.#state = idle;
    const generation = runtime.replica.gate?.generation ?? 0;
    const hasMoved = (): boolean => this.#reached > generation;
    const isStuck = (): boolean =>
      this.#failures > 0 || driver.failure !== undefined || runtime.mustReopen || this.#access.isShutOut;
    const signed = await runtime.jobs.attempt('erasing history', () => this.#sign(erasure, name));
    if (signed.ok && signed.value)
      await within(
        platform,
        patienceMs,
        driver,
        () => (hasMoved() && runtime.state === 'running') || isStuck(),
      );
    return hasMoved() ? { ok: true } : { ok: false, reason: 'unfinished' };
  }

  async #refusal(): Promise<Extract<ErasureOutcome, { ok: false }>['reason'] | undefined> {
    const { driver } = this.#runtime;
    if (!this.#mayErase) return 'not-admin';
    const { check } = await this.#load();
    await until(driver, () => driver.isAtRest || driver.failure !== undefined);
    if (driver.failure !== undefined || driver.isClosed) return 'not-kept';
    const { replica } = driver;
    const refusal = await check(this.#runtime, share => (this.progress = share / 2)).catch(
      (error: unknown) => {
        if (driver.replica === replica && !driver.isClosed) throw error;
        return driver.isClosed ? ('not-kept' as const) : ('moving' as const);
      },
    );
    return refusal ?? (this.#isSteady ? undefined : 'moving');
  }
  get #mayErase(): boolean {
    return this.#access.admins.isOwn && this.#access.state.role === 'writer' && !this.#access.isShutOut;
  }
  get #isSteady(): boolean {
    return this.#runtime.state === 'running' && !this.#runtime.mustReopen && !this.#access.state.isMoving;
  }

  async #sign(request: string, name: string): Promise<boolean> {
    const { driver, replica } = this.#runtime;
    const stay = (await this.#access.candidates()).map(({ deviceId }) => deviceId);
    if (!this.#isSteady || driver.replica !== replica) return false;
    this.#mover?.prepare(this.#runtime, request);
    await until(driver, () => !replica.isBatching || driver.failure !== undefined);
    return (await this.#access.lock({ stay, leave: [], name }, undefined, true)).ok;
  }

  tick(): void {
    const { replica, platform } = this.#runtime;
    const { gate } = replica;
    const nowMs = platform.clock.monotonicMs();
    const mustMove = gate !== undefined && (gate.isBehind || gate.leftovers.length > 0);
    if (this.#state.type === 'backing-off' && nowMs >= this.#state.untilMs) this.#state = idle;
    if (this.#state.type === 'signing' || this.#state.type === 'backing-off') return;
    if (!mustMove && this.#request === undefined) return;
    if (!this.#isSteady) return;
    const bases = gate?.bases.filter(({ id }) => replica.erasurePort.isStored(id)) ?? [];
    if (mustMove) this.#moveIfPossible(gate, bases);
    else this.#followRequest(bases, nowMs);
  }

  /** Moves once the disk has a whole base, or if this device has to write one (ERASE5). */
  #moveIfPossible(gate: Gate, bases: readonly Batch[]): void {
    // A reader could not carry what it wrote as a writer.
    const wouldLose = gate.isReader && gate.ownAside().some(({ body }) => body.type === 'operations');
    const hasBase = bases.length > 0 || this.#runtime.replica.batchLog.floor !== undefined;
    if ((hasBase || gate.owesBase) && !wouldLose && this.#runtime.driver.failure === undefined)
      this.#runtime.reopen('history-erased');
  }

  /** Erases again, in turn, until every base has known of this device's request (ERASE7). */
  #followRequest(bases: readonly Batch[], nowMs: number): void {
    const { replica, platform } = this.#runtime;
    const request = this.#request ?? '';
    const isDone =
      bases.length > 0 &&
      bases.every(base => decodeList('base', base)?.some(one => equalBytes(one, utf8(request))) === true);
    // A disk that was cleared has no base until it has synced.
    const isUnknown = bases.length === 0 && (replica.gate?.generation ?? 0) > 0;
    if (isDone || isUnknown || this.isAwaited || !this.#mayErase) {
      this.#state = idle;
      return;
    }
    if (this.#state.type !== 'awaiting-turn') this.#state = { type: 'awaiting-turn', sinceMs: nowMs };
    const turn = new Set(
      bases.map(({ replicaId }) => replica.deviceOf(replicaId) ?? '').filter(id => id < replica.deviceId),
    ).size;
    if (nowMs - this.#state.sinceMs >= (turn + platform.disk.tabIndex) * turnMs)
      void this.#eraseAgain(request);
  }

  async #eraseAgain(request: string): Promise<void> {
    const { jobs, platform, profile } = this.#runtime;
    this.#state = { type: 'signing' };
    const isSettled = await jobs.attempt('erasing history', async () => {
      // Another tab may have made a later request, which covers this one.
      this.#request = (await platform.disk.readKeyring())?.erasure;
      return (
        this.#request !== request ||
        ((await this.#refusal()) === undefined && (await this.#sign(request, profile.name)))
      );
    });
    if (isSettled.ok && isSettled.value) this.#state = idle;
    else this.#failed();
  }

  /**
   * For the runtime, between two replicas. After a failure the next one still has the old log, and tries
   * again.
   */
  async move(): Promise<void> {
    const { driver, jobs, platform, replica } = this.#runtime;
    const generation = replica.gate?.generation ?? 0;
    const moved = await jobs.attempt('deleting erased history', async () => {
      const { move } = await this.#load();
      await until(driver, () => driver.isAtRest);
      const read = await move(this.#runtime, share => (this.progress = (1 + share) / 2));
      await platform.disk.updateKeyring((keyring = emptyKeyring) => ({
        ...keyring,
        generation: Math.max(generation, keyring.generation ?? 0),
      }));
      this.#moved = { replicaId: replica.replicaId, read };
      this.#reached = generation;
      this.#failures = 0;
    });
    if (moved.ok || jobs.signal.aborted) return;
    console.warn('The erased history cannot be deleted yet:', moved.error);
    this.#failed();
  }

  /** The driver has a new replica, which has not started yet. */
  resume(): void {
    const { replica } = this.#runtime;
    const moved = this.#moved;
    if (moved === undefined) return;
    this.#moved = undefined;
    const late = replica.gate?.leftovers.filter(
      ({ id, replicaId }) => replicaId === moved.replicaId && !moved.read.has(id),
    );
    this.#mover?.carryLate(replica.erasurePort, late ?? []);
  }

  /** Even a failed move replaces the replica and its jobs, so the backoff is counted here. */
  #failed(): void {
    this.#failures++;
    const delayMs = retryDelayMs(this.#failures);
    this.#state = { type: 'backing-off', untilMs: this.#runtime.platform.clock.monotonicMs() + delayMs };
  }
}

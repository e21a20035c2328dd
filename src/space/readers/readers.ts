/**
 * Decides when a writer publishes what readers need (SPEC.md). That follows from what is stored, so it continues
 * after a restart. The work is done in `publisher.ts`, which loads on demand.
 */
import { toHex } from '../../base/bytes.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { AccessRecord } from '../../sync/access/records.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import type * as Mover from '../erasure/move.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import type { Due, Publisher } from './publisher.ts';

/** What others' edits have made due is left to them for one to two times this long. */
const leftToAuthorMs = 5000;
/** The first states may be large, and still on their way. */
const leftToFloorSignerMs = 60_000;
/** Searching takes at most one part in this many of the time. */
const searchShare = 50;
/** A program that keeps restoring things publishes no faster than this. */
const bytesPerMs = 20;
/** Nor does one that keeps asking for reading links raise the floor more often than this. */
const raiseEveryMs = 2000;

interface Session {
  readonly replica: Replica;
  publisher?: Publisher;
  /** How long the log, and our own part of it, were when readers last lacked nothing. */
  checked: { readonly length: number; readonly own: number };
  /** Set while something is due that others should publish. */
  turnAtMs?: number | undefined;
  restsUntilMs: number;
  /** No reading link raises the floor before this. */
  raisesFromMs: number;
  running?: Promise<void> | undefined;
}

export class Readers {
  readonly #runtime: SpaceRuntime;
  readonly #access: SpaceAccess;
  readonly #load: () => Promise<typeof Mover>;
  #latest: Session | undefined;
  #replica: Replica;
  /** How many reading links were handed out. */
  #linkCount = 0;

  constructor(runtime: SpaceRuntime, access: SpaceAccess, load: () => Promise<typeof Mover>) {
    this.#runtime = runtime;
    this.#access = access;
    this.#load = load;
    this.#replica = runtime.replica;
  }

  /** Whether readers may lack states for this device's edits in `clock`, or its latest reading link opens too much. */
  isDueFor(clock: ReadonlyVectorClock): boolean {
    const gate = this.#gate;
    if (gate === undefined || this.#access.givesReadingLink) return gate !== undefined;
    const { replica, checked } = this.#session;
    const isUnchecked = checked.length === 0 || (clock.get(replica.replicaId) ?? 0) > checked.own;
    return gate.floor !== undefined && (isUnchecked || gate.isSplit(replica.batchLog));
  }

  /** A reading link is handed out. Calls that follow each other closely raise the floor once (READER7). */
  linkMade(): void {
    this.#linkCount++;
    this.#withholdPast();
    if (this.#runtime.jobs.nowMs >= this.#session.raisesFromMs) void this.hurry();
  }
  #withholdPast(): void {
    const { gate, clock, replicaId, isBatching } = this.#runtime.replica;
    if (gate?.floor !== undefined)
      gate.closingAt ??= new Map([...clock, [replicaId, (clock.get(replicaId) ?? 0) + Number(isBatching)]]);
  }

  /** The driver has a new replica. A reader's documents stay as they were until the new floor's states arrive. */
  resume(): void {
    const [previous, { replica }] = [this.#replica, this.#runtime];
    this.#replica = replica;
    const [was, is] = [previous.batchLog.floor, replica.batchLog.floor];
    const isSameGeneration =
      previous.gate?.generation === replica.gate?.generation && !previous.gate?.isBehind;
    if (was && is && was.hash !== is.hash && isSameGeneration && !replica.erasurePort.hasStates())
      replica.erasurePort.show(previous.erasurePort.save());
  }

  tick(): void {
    const { jobs } = this.#runtime;
    if (!this.#mayBeDue) return;
    const { raisesFromMs, restsUntilMs } = this.#session;
    if (this.#access.givesReadingLink) this.#withholdPast();
    if (jobs.nowMs >= (this.#access.givesReadingLink ? raisesFromMs : restsUntilMs))
      jobs.poll('publishing for readers', () => this.#run(false));
  }

  /** Publishes what this device's edits have made due, so that it is delivered with them. */
  async settle(): Promise<void> {
    const { jobs, replica } = this.#runtime;
    // The second time finds nothing due, and records that.
    for (let left = 2; left > 0 && this.isDueFor(replica.clock) && this.#mayBeDue; left--)
      await jobs.attempt('publishing for readers', () => this.#run(false));
  }

  /** For a link that was just made, and a space that closes: publishes what is due without a pause. */
  async hurry(): Promise<void> {
    if (!this.#mayBeDue) return;
    await this.#runtime.jobs.attempt('publishing for readers', async () => {
      await this.#session.running;
      await this.#run(true);
    });
  }

  /** Undefined unless this device may publish. */
  get #gate(): Gate | undefined {
    const { gate, isReader } = this.#runtime.replica;
    const mayWrite = !isReader && !this.#access.isShutOut && this.#access.state.role === 'writer';
    return gate?.hidesPast === true && mayWrite ? gate : undefined;
  }

  get #session(): Session {
    const { replica } = this.#runtime;
    if (this.#latest?.replica !== replica)
      this.#latest = {
        replica,
        checked: { length: 0, own: ownCountOf(replica) },
        restsUntilMs: 0,
        raisesFromMs: 0,
      };
    return this.#latest;
  }

  get #mayBeDue(): boolean {
    const { replica, state } = this.#runtime;
    const { gate } = replica;
    if (gate === undefined || (gate.floor === undefined && !this.#access.givesReadingLink)) return false;
    const isSteady = state === 'running' && !this.#access.state.isMoving && !gate.isBehind;
    const isSound = replica.verification.type === 'verified';
    // Readers get nothing of a forked log. This tab is about to begin another.
    if (!isSteady || !isSound || this.#gate === undefined || replica.batchLog.forked.has(replica.replicaId))
      return false;
    return this.#access.givesReadingLink || replica.delivered.length !== this.#session.checked.length;
  }

  #run(isUrgent: boolean): Promise<void> {
    const session = this.#session;
    return (session.running ??= this.#step(session, isUrgent).finally(() => (session.running = undefined)));
  }

  async #step(session: Session, isUrgent: boolean): Promise<void> {
    const { jobs, platform } = this.#runtime;
    const { Publisher } = await this.#load();
    const { replica } = session;
    const gate = this.#gate;
    if (gate === undefined || session !== this.#session || !this.#mayBeDue) return;
    const publisher = (session.publisher ??= new Publisher(this.#runtime, gate));
    const linkCount = this.#linkCount;
    const closesPast =
      this.#access.givesReadingLink && (isUrgent || jobs.nowMs >= session.raisesFromMs || !gate.floor);
    if (closesPast && replica.isBatching)
      await until(this.#runtime.driver, () => !replica.isBatching, jobs.signal);
    const reached = { length: replica.delivered.length, own: ownCountOf(replica) };
    const { floor } = gate;
    const record = floor && lastRecordOf(gate, floor);
    if (record !== undefined && !replica.has(record.batch.id, record.batch)) {
      // Its signer may stay away, and delivery must not wait for that.
      session.checked = { length: -1, own: reached.own };
      return;
    }

    const startMs = jobs.nowMs;
    const due =
      floor && record
        ? await publisher.findDue(floor, record.batch, closesPast)
        : ({ type: 'floor' } as const);
    session.restsUntilMs = jobs.nowMs + searchShare * (jobs.nowMs - startMs);
    const pastClosed = (): void => {
      if (!closesPast || session !== this.#session) return;
      gate.closingAt = undefined;
      if (linkCount === this.#linkCount) this.#access.pastClosed();
      else this.#withholdPast();
    };
    if (due?.type !== 'floor') pastClosed();
    if (due === undefined) {
      session.checked = reached;
      session.turnAtMs = undefined;
      return;
    }
    // Two writers who each raised the floor at once would do so for ever.
    const isOurs =
      due.type === 'first-states' || (gate.isSplit(replica.batchLog) && !closesPast)
        ? record?.signer === toHex(platform.device.deviceKey)
        : closesPast || isUrgent || reached.own !== session.checked.own;
    session.turnAtMs ??= jobs.nowMs + this.#delayMsOf(due);
    if (!isOurs && jobs.nowMs < session.turnAtMs) return;
    session.turnAtMs = undefined;
    const bytes = await publisher.publish(due);
    if (due.type === 'more') session.restsUntilMs = jobs.nowMs + bytes / bytesPerMs;
    if (due.type !== 'floor') return;
    session.raisesFromMs = jobs.nowMs + raiseEveryMs;
    pastClosed();
    // Until then the mailbox gives a new reader what lies above the earlier floor.
    if (floor !== undefined) void this.#runtime.locks.catchUp?.();
  }

  #delayMsOf({ type }: Due): number {
    const ms = type === 'first-states' ? leftToFloorSignerMs : leftToAuthorMs;
    return ms + this.#runtime.platform.random.below(ms);
  }
}

const ownCountOf = ({ clock, replicaId }: Replica): number => clock.get(replicaId) ?? 0;

const lastRecordOf = ({ records }: Gate, { hash }: Floor): AccessRecord | undefined =>
  records.findLast(record => record.type === 'floor' && record.floor === hash);

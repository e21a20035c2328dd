/**
 * Decides when a writer publishes what readers need (SPEC.md). That follows from what is stored, so it continues
 * after a restart. The work is done in `publisher.ts`, which loads on demand.
 */
import { toHex } from '../../base/bytes.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { AccessRecord } from '../../sync/access/records.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import type * as Mover from '../erasure/move.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { Due, Publisher } from './publisher.ts';

/** What others' edits have made due is left to them for one to two times this long. */
const leftToAuthorMs = 5000;
/** The first states may be large, and still on their way. */
const leftToFloorSignerMs = 60_000;
/** Searching takes at most one part in this many of the time. */
const searchShare = 50;
/** A program that keeps restoring things publishes no faster than this. */
const bytesPerMs = 20;

interface Session {
  readonly replica: Replica;
  publisher?: Publisher;
  /** How long the log, and our own part of it, were when readers last lacked nothing. */
  checked: { readonly length: number; readonly own: number };
  /** Set while something is due that others should publish. */
  turnAtMs?: number | undefined;
  restsUntilMs: number;
  running?: Promise<void> | undefined;
}

export class Readers {
  readonly #runtime: SpaceRuntime;
  readonly #access: SpaceAccess;
  readonly #load: () => Promise<typeof Mover>;
  #latest: Session | undefined;

  constructor(runtime: SpaceRuntime, access: SpaceAccess, load: () => Promise<typeof Mover>) {
    this.#runtime = runtime;
    this.#access = access;
    this.#load = load;
  }

  /** This device has given out a reading link that opens nothing yet. */
  get owesFloor(): boolean {
    const gate = this.#gate;
    return gate !== undefined && this.#access.givesReadingLink && gate.floor === undefined;
  }

  tick(): void {
    const { jobs } = this.#runtime;
    if (this.#mayBeDue && jobs.nowMs >= this.#session.restsUntilMs)
      jobs.poll('publishing for readers', () => this.#run(false));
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
      this.#latest = { replica, checked: { length: 0, own: ownCountOf(replica) }, restsUntilMs: 0 };
    return this.#latest;
  }

  get #mayBeDue(): boolean {
    const { replica, state } = this.#runtime;
    const { gate } = replica;
    if (gate === undefined || (gate.floor === undefined && !this.#access.givesReadingLink)) return false;
    const isSteady = state === 'running' && !this.#access.state.isMoving && !gate.isBehind;
    const isSound = ['verified', 'replaying'].includes(replica.verification.type);
    // Readers get nothing of a forked log. This tab is about to begin another.
    if (!isSteady || !isSound || this.#gate === undefined || replica.batchLog.forked.has(replica.replicaId))
      return false;
    return gate.floor === undefined || replica.delivered.length !== this.#session.checked.length;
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
    const reached = { length: replica.delivered.length, own: ownCountOf(replica) };
    const { floor } = gate;
    const record = floor && lastRecordOf(gate, floor);
    if (record !== undefined && !replica.has(record.batch.id, record.batch)) return;

    const startMs = jobs.nowMs;
    const due = floor && record ? await publisher.findDue(floor, record.batch) : ({ type: 'floor' } as const);
    session.restsUntilMs = jobs.nowMs + searchShare * (jobs.nowMs - startMs);
    if (due === undefined) {
      session.checked = reached;
      session.turnAtMs = undefined;
      return;
    }
    const isOurs =
      due.type === 'first-states'
        ? record?.signer === toHex(platform.device.deviceKey)
        : floor === undefined || isUrgent || reached.own !== session.checked.own;
    session.turnAtMs ??= jobs.nowMs + this.#delayMsOf(due);
    if (!isOurs && jobs.nowMs < session.turnAtMs) return;
    session.turnAtMs = undefined;
    const bytes = await publisher.publish(due);
    if (due.type === 'more') session.restsUntilMs = jobs.nowMs + bytes / bytesPerMs;
  }

  #delayMsOf({ type }: Due): number {
    const ms = type === 'first-states' ? leftToFloorSignerMs : leftToAuthorMs;
    return ms + this.#runtime.platform.random.below(ms);
  }
}

const ownCountOf = ({ clock, replicaId }: Replica): number => clock.get(replicaId) ?? 0;

const lastRecordOf = ({ records }: Gate, { hash }: Floor): AccessRecord | undefined =>
  records.findLast(record => record.type === 'floor' && record.floor === hash);

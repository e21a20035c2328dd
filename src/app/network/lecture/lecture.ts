/**
 * Lecture mode: demonstrates a network partition with the audience's devices. Everybody has the space open,
 * and some consent to the lecturer partitioning the room by rows. Each consenting device behind the cut then
 * blocks its own links to all who sit in front of it.
 *
 *     lecturer   announces in its presence: from row 4 on, for 60 s
 *     row 5      consented: receives only from rows 4 and behind, until the 60 s are over
 *     row 2      does nothing: devices in front of the cut are cut off by those behind it
 *     no row     did not consent, and takes part like row 2
 *
 * So every link across the cut has one end that consented, and no device blocks a link without consent.
 *
 * Nothing crosses the cut, including the lecturer's presence, so the lecturer could not end a partition. A
 * partition therefore has a fixed length, and ends by itself even if the lecturer is gone.
 *
 * Pure: others' presence and the time come in through the port. Call `update` when either has changed.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { LectureState, Partition } from '../../session/lecture-state.ts';

export interface LecturePort {
  nowMs(): number;
  /** The lecture state in the presence of every other replica that is connected and has a profile. */
  states(): ReadonlyMap<ReplicaId, LectureState | undefined>;
  announce(state: LectureState | undefined): void;
  /** From now on, blocks the links to all other replicas; undefined unblocks every link. */
  restrictTo(company: ReadonlySet<ReplicaId> | undefined): void;
}

/** Consent expires after this long. */
const seatedMsMax = 3 * 3_600_000;
/** A lecturer who is absent for this long has left. */
const awayMsMax = 5 * 60_000;

interface Seat {
  readonly lecturer: ReplicaId;
  readonly row: number;
  readonly sinceMs: number;
  /** The last partition that is over for us, or that began before we joined. */
  lastNumber: number;
  receivedMs: number;
  apart:
    | { readonly parting: Partition; readonly untilMs: number; readonly company: Set<ReplicaId> }
    | undefined;
}

export class Lecture {
  readonly #port: LecturePort;
  #seat: Seat | undefined;
  /** The lecturers whose request for consent we have answered. A new lecture asks again. */
  readonly #answered = new Set<ReplicaId>();
  #lecture: { parted: { readonly parting: Partition; readonly untilMs: number } | undefined } | undefined;
  #number = 0;
  #company = '';

  constructor(port: LecturePort) {
    this.#port = port;
  }

  // ── Who sits ───────────────────────────────────────────────────────────────────────────────────

  /** The lecturer whose request for consent we have not answered yet. */
  get asks(): ReplicaId | undefined {
    if (this.#seat !== undefined || this.#lecture !== undefined) return undefined;
    const lecturers = [...this.#port.states()].filter(([, state]) => state?.type === 'lectures');
    return lecturers.map(([replicaId]) => replicaId).find(replicaId => !this.#answered.has(replicaId));
  }
  get seat(): Readonly<Seat> | undefined {
    return this.#seat;
  }

  sit(lecturer: ReplicaId, row: number): void {
    const state = this.#port.states().get(lecturer);
    // A partition that began before we consented does not apply to us.
    const lastNumber = state?.type === 'lectures' ? (state.parting?.number ?? 0) : 0;
    const nowMs = this.#port.nowMs();
    this.#answered.add(lecturer);
    this.#seat = { lecturer, row, sinceMs: nowMs, receivedMs: nowMs, lastNumber, apart: undefined };
    this.#port.announce({ type: 'sits', row, lecturer });
  }
  refuse(lecturer: ReplicaId): void {
    this.#answered.add(lecturer);
  }
  /** Withdraws consent, at any time. A partitioned device unblocks its links at once. */
  standUp(): void {
    if (this.#seat === undefined) return;
    this.#seat = undefined;
    this.#restrictTo(undefined);
    this.#port.announce(undefined);
  }

  // ── Who lectures ───────────────────────────────────────────────────────────────────────────────

  get lectures(): boolean {
    return this.#lecture !== undefined;
  }
  get parted(): { readonly parting: Partition; readonly untilMs: number } | undefined {
    return this.#lecture?.parted;
  }
  begin(): void {
    this.standUp();
    this.#lecture ??= { parted: undefined };
    this.#port.announce({ type: 'lectures' });
  }
  part(fromRow: number, forS: number): void {
    if (this.#lecture === undefined || this.#lecture.parted !== undefined) return;
    const parting = { number: ++this.#number, fromRow, forS };
    this.#lecture.parted = { parting, untilMs: this.#port.nowMs() + 1000 * forS };
    this.#port.announce({ type: 'lectures', parting });
  }
  end(): void {
    if (this.#lecture === undefined) return;
    this.#lecture = undefined;
    this.#port.announce(undefined);
  }

  // ── As time goes by ────────────────────────────────────────────────────────────────────────────

  update(): void {
    const nowMs = this.#port.nowMs();
    const lecture = this.#lecture;
    if (lecture?.parted !== undefined && nowMs >= lecture.parted.untilMs) {
      lecture.parted = undefined;
      this.#port.announce({ type: 'lectures' });
    }
    const states = this.#port.states();
    for (const lecturer of this.#answered)
      if (states.has(lecturer) && states.get(lecturer)?.type !== 'lectures') this.#answered.delete(lecturer);
    if (this.#seat !== undefined) this.#updateSeat(this.#seat, states, nowMs);
  }

  #updateSeat(seat: Seat, states: ReturnType<LecturePort['states']>, nowMs: number): void {
    if (seat.apart !== undefined && nowMs >= seat.apart.untilMs) {
      seat.apart = undefined;
      seat.receivedMs = nowMs;
      this.#restrictTo(undefined);
    }
    if (seat.apart === undefined) {
      const state = states.get(seat.lecturer);
      if (state !== undefined) seat.receivedMs = nowMs;
      const isOver = states.has(seat.lecturer) && state?.type !== 'lectures';
      if (isOver || nowMs - seat.receivedMs > awayMsMax || nowMs - seat.sinceMs > seatedMsMax) {
        this.standUp();
        return;
      }
      const parting = state?.type === 'lectures' ? state.parting : undefined;
      if (parting === undefined || parting.number <= seat.lastNumber) return;
      seat.lastNumber = parting.number;
      if (seat.row < parting.fromRow) return;
      seat.apart = { parting, untilMs: nowMs + 1000 * parting.forS, company: new Set() };
    }
    const { company, parting } = seat.apart;
    for (const [replicaId, state] of states) {
      const isBehind =
        state?.type === 'sits' && state.lecturer === seat.lecturer && state.row >= parting.fromRow;
      if (isBehind) company.add(replicaId);
      // A replica that has only fallen silent stays allowed: otherwise nothing could be received from it
      // again.
      else company.delete(replicaId);
    }
    this.#restrictTo(new Set(company));
  }

  #restrictTo(company: ReadonlySet<ReplicaId> | undefined): void {
    const named = company === undefined ? '' : `only ${[...company].sort().join()}`;
    if (named === this.#company) return;
    this.#company = named;
    this.#port.restrictTo(company);
  }
}

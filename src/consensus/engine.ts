/**
 * The port between what puts entries in one order and what uses them.
 *
 * Below it stands an engine, which knows members, terms or ballots, and bytes. Above it stands the
 * driver (`driver/driver.ts`), one for all engines. It handles client sessions, reads, the state
 * machine, snapshots in pieces, time, and one queue to the disk. An engine does nothing on its own.
 * It tells its host what to write and send, in that order, and hears when a write has reached the
 * disk.
 *
 *        requests, reads, time          answers
 *     ─────────── driver ────────────────────────
 *        propose, read, tick    decided, readable, restore
 *     ─────────── engine ────────────────────────
 *        receive, written               send, write
 *
 * Some things only one kind of engine can do, such as changing its members or handing over. They
 * belong to that engine's own surface, beside the port. So does what only that engine asks of the
 * world, such as signatures: `Own` in `DriverEffect`.
 */
import type { MemberId } from './member.ts';
import type { ProposeResult, Refusal } from './results.ts';

/** One step for the disk, and whatever the engine wants to get back when it is done. */
export interface Write<Change> {
  readonly change: Change;
  /** How many entries it has, for metrics. */
  readonly entries: number;
}

/** What an engine tells the driver that runs it. */
export interface EngineHost<Change, Own = never> {
  /**
   * Sends a message of the engine's. It begins with the bytes that the engine was told to put
   * before each.
   */
  send(to: MemberId, bytes: Uint8Array, isRoutine?: boolean): void;
  /**
   * Sends it in pieces, since a machine's state may be megabytes. `snapshotSent` says whether it
   * got through.
   */
  sendSnapshot(to: MemberId, bytes: Uint8Array): void;
  /**
   * Writes in order, in transactions with whatever else there is. `written` says that it is on
   * disk.
   */
  write(write: Write<Change>): void;
  /**
   * Called once for each index, which rises by one. If `data` is empty, there is nothing for the
   * machine. `author`: who has signed it, where requests are signed.
   */
  decided(index: number, data: Uint8Array, author?: MemberId): void;
  /** Members that have applied up to `index` may answer what was asked under this context. */
  readable(context: Uint8Array, index: number): void;
  /** A snapshot replaces all entries up to `index`. */
  restore(index: number, data: Uint8Array): void;
  /** A message from a member cannot be read, or names another sender or receiver. */
  misread(from: MemberId, what: 'malformed' | 'misnamed', reason: string): void;
  /** Something that a member sent, or that we did, was refused: an expected outcome, or a lie. */
  refused(from: MemberId, reason: Refusal['reason']): void;
  ask(effect: Own): void;
}

/** What a consensus protocol implements in order to run under the common driver. */
export interface Engine<Change> {
  /** Who orders at present; `nobody` while unknown. It is a hint whom to ask, never a proof. */
  readonly leaderId: MemberId;
  readonly isLeader: boolean;
  /**
   * Never falls, and is another each time that this member comes to lead: term, ballot, epoch or
   * round.
   */
  readonly era: number;
  /** The last state that the engine has kept; a machine begins with it. */
  readonly snapshot: { readonly index: number; readonly data: Uint8Array } | undefined;
  /** Another member needs a later snapshot than that. */
  readonly wantsSnapshot: boolean;
  /** Whether snapshots that are on their way still go on. */
  readonly sendsSnapshots: boolean;

  tick(): void;
  receive(from: MemberId, message: Uint8Array): void;
  /**
   * A snapshot from `from` has arrived whole. `isReadable`: whether the machine can begin from it.
   */
  receiveSnapshot(from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void;
  snapshotSent(to: MemberId, arrived: boolean): void;
  /**
   * May be decided once, several times or never. The machine's sessions turn that into once, or in
   * doubt.
   */
  propose(data: Uint8Array): ProposeResult;
  /** `readable` answers, or nothing does: then ask again, under another context. */
  read(context: Uint8Array): void;

  hasWork(): boolean;
  /** One round of the work that is due, told to the host. */
  work(): void;
  written(write: Write<Change>): void;
  /** Whether everything up to `index` is on this disk. */
  hasStored(index: number): boolean;
  /** The machine's state after `index`. Entries up to `compactTo` are no longer needed. */
  keep(index: number, data: Uint8Array, compactTo: number): void;
}

export type IsReadable = (index: number, data: Uint8Array) => boolean;

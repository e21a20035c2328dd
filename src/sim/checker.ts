/**
 * What may be checked, and when. A checker keeps its own picture of what must be true, brought up
 * to date by each event, so that checking after every event costs little; what cannot be kept up to
 * date is looked at in whole now and then (`checkpoint`). It belongs to one protocol, whose process
 * is its `P`: sync today, membership and Raft later.
 */
import type { DocumentId, ReplicaId } from '../base/ids.ts';
import type { TraceEvent } from '../base/trace.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { LinkId, TransportEvent } from '../net/transport.ts';
import type { RaftGroupEvent } from '../replica/raft-group/config.ts';
import type { CommitResult, StoreTransaction } from '../storage/store.ts';
import type { ReplicaProcess } from './sync/replica-process.ts';

/** How a process ended. `power`: its device lost what was not synced. */
export type Ending = 'close' | 'crash' | 'power';

export interface Checker<P> {
  /** What a violation is reported under. */
  readonly invariant: string;
  /** A process has begun with what its disk held. */
  opened?(process: P): void;
  stopped?(process: P, ending: Ending): void;
  /** A message leaves, on whichever way; the link is named after the session at its other end. */
  sending?(process: P, bytes: Uint8Array, linkId: LinkId): void;
  /** After each event at a process: input, answer or call, with all that it brought about there. */
  after?(process: P): void;
  /** Every thousand events, and at the end: in whole. */
  checkpoint?(processes: readonly P[]): void;
}

/** What replicas do beside. */
export interface SyncChecker<P = ReplicaProcess> extends Checker<P> {
  edited?(process: P, documentId: DocumentId, changes: readonly TextChange[]): void;
  /** Another's edit came into the document. */
  shown?(process: P, documentId: DocumentId, changes: readonly TextChange[], author: ReplicaId): void;
  traced?(process: P, event: TraceEvent): void;
  /** Something has come to it, which it has not acted on yet. */
  heard?(process: P, event: TransportEvent): void;
  /** Its group has news for the app. */
  told?(process: P, told: RaftGroupEvent): void;
  /** Handed to the disk. */
  keeping?(process: P, transaction: StoreTransaction): void;
  /** The disk has done it, and says so if the process is still there. */
  kept?(process: P, transaction: StoreTransaction, result: CommitResult): void;
  /** The process has heard of it. */
  confirmed?(process: P, transaction: StoreTransaction): void;
}

export class Violation extends Error {
  override readonly name = 'Violation';
  readonly invariant: string;
  constructor(invariant: string, message: string) {
    super(message);
    this.invariant = invariant;
  }
}

/** For checkers: what must hold, said as a sentence that tells what did not. */
export function must(holds: boolean, invariant: string, message: () => string): void {
  if (!holds) throw new Violation(invariant, message());
}

/** Runs `play`; what an assertion or a checker says of it, if anything. */
export function violationOf(play: () => void): Violation | undefined {
  try {
    play();
    return undefined;
  } catch (error) {
    if (error instanceof Violation) return error;
    // An assertion of the cores, or an error nobody expected: nothing may throw, whatever comes.
    if (!(error instanceof Error)) return new Violation('nothing throws', String(error));
    const violation = new Violation('nothing throws', `${error.name}: ${error.message}`);
    violation.stack = (error.cause instanceof Error ? error.cause : error).stack ?? '';
    return violation;
  }
}

/** The result of one seed. */
export interface Outcome<Counts extends object = object> {
  readonly seed: string;
  readonly violation: Violation | undefined;
  /** Virtual time at the end. */
  readonly atMs: number;
  readonly counts: Counts;
  readonly hash: string;
}

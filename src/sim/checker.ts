/**
 * The interface of checkers. A checker maintains its own model of what must be true and updates it with each
 * event, so that checking after every event costs little. What cannot be maintained incrementally is checked
 * in full now and then (`checkpoint`). A checker belongs to one protocol, whose process type is `P`.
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
  /** The name under which a violation is reported. */
  readonly invariant: string;
  /** A process has started from what its disk held. */
  opened?(process: P): void;
  stopped?(process: P, ending: Ending): void;
  /** A message is sent, by any path; the link is named after the session at its other end. */
  sending?(process: P, bytes: Uint8Array, linkId: LinkId): void;
  /** Called after each event at a process (input, answer or call), and all its effects there. */
  after?(process: P): void;
  /** Called every thousand events, and at the end, for full checks. */
  checkpoint?(processes: readonly P[]): void;
}

/** The further events of replicas. */
export interface SyncChecker<P = ReplicaProcess> extends Checker<P> {
  edited?(process: P, documentId: DocumentId, changes: readonly TextChange[]): void;
  /** A remote edit was applied to the document. */
  shown?(process: P, documentId: DocumentId, changes: readonly TextChange[], author: ReplicaId): void;
  traced?(process: P, event: TraceEvent): void;
  /** It has received something that it has not handled yet. */
  received?(process: P, event: TransportEvent): void;
  /** Its Raft group has an event for the app. */
  raftGroupEvent?(process: P, event: RaftGroupEvent): void;
  /** A transaction was handed to the disk. */
  storing?(process: P, transaction: StoreTransaction): void;
  /** The disk has stored it, and confirms that if the process is still running. */
  stored?(process: P, transaction: StoreTransaction, result: CommitResult): void;
  /** The process has received the confirmation. */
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

/** Asserts an invariant, with a sentence that describes the violation. */
export function must(holds: boolean, invariant: string, message: () => string): void {
  if (!holds) throw new Violation(invariant, message());
}

/** Calls `run`, and returns the violation that an assertion or a checker reports, if any. */
export function violationOf(run: () => void): Violation | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (error instanceof Violation) return error;
    // An assertion of the cores, or an unexpected error: no input may make the code throw.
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

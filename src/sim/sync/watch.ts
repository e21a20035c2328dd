/** Dispatches each event to the checkers that handle it. */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { RaftGroupEvent } from '../../replica/raft-group/config.ts';
import type { CommitResult, StoreTransaction } from '../../storage/store.ts';
import type { Ending, SyncChecker } from '../checker.ts';
import type { ReplicaProcess } from './replica-process.ts';

type Hook = Exclude<keyof SyncChecker, 'invariant'>;

export class Watch<P = ReplicaProcess> {
  readonly #by: Readonly<Record<Hook, readonly SyncChecker<P>[]>>;

  constructor(checkers: readonly SyncChecker<P>[]) {
    const having = (hook: Hook) => checkers.filter(checker => checker[hook] !== undefined);
    this.#by = {
      opened: having('opened'),
      stopped: having('stopped'),
      sending: having('sending'),
      after: having('after'),
      checkpoint: having('checkpoint'),
      edited: having('edited'),
      shown: having('shown'),
      traced: having('traced'),
      received: having('received'),
      raftGroupEvent: having('raftGroupEvent'),
      storing: having('storing'),
      stored: having('stored'),
      confirmed: having('confirmed'),
    };
  }

  opened(process: P): void {
    for (const checker of this.#by.opened) checker.opened?.(process);
  }
  stopped(process: P, ending: Ending): void {
    for (const checker of this.#by.stopped) checker.stopped?.(process, ending);
  }
  sending(process: P, bytes: Uint8Array, linkId: LinkId): void {
    for (const checker of this.#by.sending) checker.sending?.(process, bytes, linkId);
  }
  after(process: P): void {
    for (const checker of this.#by.after) checker.after?.(process);
  }
  checkpoint(processes: readonly P[]): void {
    for (const checker of this.#by.checkpoint) checker.checkpoint?.(processes);
  }
  edited(process: P, documentId: DocumentId, changes: readonly TextChange[]): void {
    for (const checker of this.#by.edited) checker.edited?.(process, documentId, changes);
  }
  shown(process: P, documentId: DocumentId, changes: readonly TextChange[], author: ReplicaId): void {
    for (const checker of this.#by.shown) checker.shown?.(process, documentId, changes, author);
  }
  traced(process: P, event: TraceEvent): void {
    for (const checker of this.#by.traced) checker.traced?.(process, event);
  }
  received(process: P, event: TransportEvent): void {
    for (const checker of this.#by.received) checker.received?.(process, event);
  }
  raftGroupEvent(process: P, event: RaftGroupEvent): void {
    for (const checker of this.#by.raftGroupEvent) checker.raftGroupEvent?.(process, event);
  }
  storing(process: P, transaction: StoreTransaction): void {
    for (const checker of this.#by.storing) checker.storing?.(process, transaction);
  }
  stored(process: P, transaction: StoreTransaction, result: CommitResult): void {
    for (const checker of this.#by.stored) checker.stored?.(process, transaction, result);
  }
  confirmed(process: P, transaction: StoreTransaction): void {
    for (const checker of this.#by.confirmed) checker.confirmed?.(process, transaction);
  }
}

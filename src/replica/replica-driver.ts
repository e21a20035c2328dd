/**
 * Drives a replica: carries out its effects through ports, and feeds the answers back as inputs. The app and
 * the simulator both run this driver, each with its own ports, whose answers may take any time.
 *
 * Callers act on the replica through its driver (`edit`, `transact` …). Every effect of a call has been
 * dispatched when it returns, so no caller can forget one.
 *
 * The second half of persist before send is here: what a commit pushes is sent once the disk has answered. If
 * the link is clear and the message is one frame, the port that stores it also sends it (`commit`); otherwise
 * the transport does.
 */
import { assert } from '../base/assert.ts';
import type { DocumentId } from '../base/ids.ts';
import { Listeners } from '../base/listeners.ts';
import type { Clock } from '../base/ports.ts';
import type { Document } from '../crdt/document/document.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { TextTransaction } from '../crdt/undo/text-transaction.ts';
import type { TextEdit } from '../crdt/undo/text-edit.ts';
import { singleFrame } from '../net/frames.ts';
import type { Lane, LinkId } from '../net/transport.ts';
import type { BatchKey, CommitResult, ScrubStep, StoreTransaction } from '../storage/store.ts';
import { fillSignature, type RecordBody } from '../sync/batch.ts';
import type { Seam } from './documents/seams.ts';
import type { Effect, Input, Signing } from './effects.ts';
import type { RaftGroupHost } from './raft-group/config.ts';
import type { RaftGroup } from './raft-group/raft-group.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import type { Profile } from './peers/profile.ts';
import type { Replica } from './replica.ts';

/** Effects that matter only to those who watch the replica. */
export type Shown = Extract<
  Effect,
  {
    type:
      | 'text-changed'
      | 'beginning-came'
      | 'own-log-elsewhere'
      | 'snapshot-refuted'
      | 'document-changed'
      | 'lock-came'
      | 'access-changed'
      | 'presence-changed'
      | 'status-changed'
      | 'group'
      | 'trace';
  }
>;

export interface Committed {
  readonly result: CommitResult;
  /** Present if one was asked for and the result is ok. */
  readonly signature: Uint8Array | undefined;
  /** The links on which the frame has left. */
  readonly sent: readonly LinkId[];
}

export interface CommitRequest {
  readonly transaction: StoreTransaction;
  readonly sign: Signing | undefined;
  readonly linkIds: readonly LinkId[];
  /** Ends with the batch that lacks its signature, like the message of the effect. */
  readonly frame: Uint8Array | undefined;
  /** As in the effect; undefined for a commit outside the replica's order. */
  readonly follows?: boolean;
}

/** For the port `commit`: puts the signature into the batch and the frame, which must be its own copies. */
export function fillIn(
  request: Pick<CommitRequest, 'transaction' | 'sign' | 'frame'>,
  signature: Uint8Array,
): void {
  const own = request.sign && request.transaction.batches?.[request.sign.batch];
  assert(own !== undefined, 'what is signed is in the transaction');
  fillSignature(own.bytes, signature);
  if (request.frame !== undefined) fillSignature(request.frame, signature);
}

export interface ReplicaPorts {
  readonly clock: Pick<Clock, 'monotonicMs'>;
  verify(effect: Extract<Effect, { type: 'verify' }>, answer: (holds: boolean) => void): void;
  /** Whether a message sent on this link now leaves at once and unchanged. */
  isClear(linkId: LinkId): boolean;
  /**
   * Signs, stores, then sends `frame` on each of `linkIds`. The answer comes before the next call, unless the
   * replica `pipelines`. Then the port needs a `CommitQueue`.
   */
  commit(commit: CommitRequest, answer: (committed: Committed) => void): void;
  /** Like the store's `commit`, independently of the port `commit`. */
  storeRows(transaction: StoreTransaction, answer: (result: CommitResult) => void): void;
  /** Like the store's `scrub`. */
  scrub(after: BatchKey | undefined, recordsMax: number, answer: (step: ScrubStep) => void): void;
  /** A full queue or a closed link loses the message; clocks find what was lost. */
  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): void;
  drop(linkId: LinkId, reason: string): void;
  dial(session: LinkId): void;
  /** Signs with the device key; undefined if that fails. */
  sign(message: Uint8Array, answer: (signature: Uint8Array | undefined) => void): void;
  /** Asks for `wake` at this time, and drops any earlier request. */
  wakeAt(monotonicMs: number): void;
  shown(effect: Shown): void;
}

export class ReplicaDriver {
  #replica: Replica;
  readonly #ports: ReplicaPorts;
  readonly #subscribers = new Listeners();
  #wakeAtMs = Infinity;
  #closed = false;

  constructor(replica: Replica, ports: ReplicaPorts) {
    this.#replica = replica;
    this.#ports = ports;
  }

  /** For reading. A direct call that changes it returns effects, which must go to `run`. */
  get replica(): Replica {
    return this.#replica;
  }

  /**
   * Drives another replica on the same ports, and ignores the answers that are still due to the one
   * before. That one must have no link and no commit under way.
   */
  replace(replica: Replica): void {
    this.#replica = replica;
    this.#wakeAtMs = Infinity;
  }

  step(input: Input): void {
    if (!this.#closed) this.run(this.replica.step(input));
  }

  /** Carries out the effects that a call of the replica returned. */
  run(effects: readonly Effect[]): void {
    for (const effect of effects) this.#do(effect);
    this.#schedule();
    this.#subscribers.notify();
  }

  /** Calls `notify` after each step or call, and on closing. Returns a function that stops this. */
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  /** For protocols beside the replica that sign with the device key. */
  get signatures(): Pick<ReplicaPorts, 'sign' | 'verify'> {
    return this.#ports;
  }

  wake(): void {
    this.#wakeAtMs = Infinity;
    this.step({ type: 'tick' });
  }

  /** Once closed, edits are no longer stored. */
  get isClosed(): boolean {
    return this.#closed;
  }

  /** Ignores answers that are still to come. */
  close(): void {
    this.#closed = true;
    this.#subscribers.notify();
  }

  // ── What is done to the replica, each as it is described there ────────────────────────────────────────────

  open(profile: Profile): void {
    this.run(this.replica.open(profile));
  }
  attachNetwork(Network: typeof PeerNetwork): void {
    this.run(this.replica.attachNetwork(Network));
  }
  leave(): void {
    this.run(this.replica.leave());
  }

  edit(documentId: DocumentId, changes: readonly TextChange[], isApart = false, isUntracked?: boolean): void {
    this.run(this.replica.edit(documentId, changes, isApart, isUntracked));
  }
  transactText(
    documentId: DocumentId,
    edits: (transaction: TextTransaction) => void,
  ): readonly TextChange[] | undefined {
    const done = this.replica.transactText(documentId, edits);
    if (done !== undefined) this.run(done.effects);
    return done?.changes;
  }
  closeSeam(seam: Seam): void {
    this.run(this.replica.closeSeam(seam));
  }
  revert(documentId: DocumentId, which: 'undo' | 'redo'): readonly TextChange[] {
    const { changes, effects } = this.replica.revert(documentId, which);
    this.run(effects);
    return changes;
  }
  revertEdit(
    documentId: DocumentId,
    edit: TextEdit,
    isUndoable: boolean,
  ): { readonly back: TextEdit; readonly changes: readonly TextChange[] } | undefined {
    const reverted = this.replica.revertEdit(documentId, edit, isUndoable);
    if (reverted === undefined) return undefined;
    this.run(reverted.effects);
    return { back: reverted.back, changes: reverted.changes };
  }
  /** False if it changed nothing. */
  transact(documentId: DocumentId, edits: (document: Document) => void): boolean {
    const effects = this.replica.transact(documentId, edits);
    this.run(effects);
    return effects.length > 0;
  }

  record(body: RecordBody): void {
    this.run(this.replica.record(body));
  }
  ingestRecords(batches: readonly Uint8Array[]): void {
    this.run(this.replica.ingestRecords(batches));
  }

  setProfile(profile: Profile): void {
    this.run(this.replica.setProfile(profile));
  }
  setAway(away: boolean): void {
    this.run(this.replica.setAway(away));
  }
  setProtected(isProtected: boolean): void {
    this.run(this.replica.setProtected(isProtected));
  }
  setPresenceField(name: string, value: unknown): void {
    this.run(this.replica.setPresenceField(name, value));
  }
  select(caret: Parameters<Replica['select']>[0]): void {
    this.run(this.replica.select(caret));
  }

  join(begin: (host: RaftGroupHost) => RaftGroup): void {
    this.run(this.replica.join(begin));
  }
  pauseRaftGroup(isPaused: boolean): void {
    this.run(this.replica.pauseRaftGroup(isPaused));
  }
  /** Undefined if no Raft group has been joined. */
  withRaftGroup<Value>(call: (group: RaftGroup) => Value): Value | undefined {
    let value: Value | undefined;
    this.run(this.replica.withRaftGroup(group => (value = call(group))));
    return value;
  }

  #answer(asker: Replica, input: Input): void {
    if (asker === this.#replica) this.step(input);
  }

  #do(effect: Effect): void {
    const asker = this.#replica;
    switch (effect.type) {
      case 'verify':
        this.#ports.verify(effect, holds => {
          this.#answer(asker, { type: 'verified', token: effect.token, holds });
        });
        break;
      case 'sign':
        this.#ports.sign(effect.message, signature => {
          this.#answer(asker, { type: 'signed', token: effect.token, signature });
        });
        break;
      case 'dial':
        this.#ports.dial(effect.session);
        break;
      case 'commit':
        this.#commit(effect);
        break;
      case 'scrub':
        this.#ports.scrub(effect.after, effect.recordsMax, step => {
          this.#answer(asker, { type: 'scrubbed', token: effect.token, step });
        });
        break;
      case 'keep-rows':
        this.#ports.storeRows(effect.transaction, result => {
          this.#answer(asker, { type: 'rows-kept', token: effect.token, result });
        });
        break;
      case 'send':
        this.#ports.send(effect.linkId, effect.lane, effect.bytes);
        break;
      case 'drop-link':
        this.#ports.drop(effect.linkId, effect.reason);
        break;
      default:
        this.#ports.shown(effect);
    }
  }

  #commit({ token, transaction, sign, push, follows }: Extract<Effect, { type: 'commit' }>): void {
    const { linkIds, message } = push;
    const frame = message && singleFrame(message);
    const clear = frame === undefined ? [] : linkIds.filter(linkId => this.#ports.isClear(linkId));
    this.#ports.commit(
      { transaction, sign, linkIds: clear, frame, follows },
      ({ result, signature, sent }) => {
        if (this.#closed) return;
        if (result.ok && message !== undefined && signature !== undefined) {
          fillSignature(message, signature);
          for (const linkId of linkIds) {
            if (!sent.includes(linkId)) this.#ports.send(linkId, 'data', message);
          }
        }
        this.step({ type: 'committed', token, result, signature });
      },
    );
  }

  #schedule(): void {
    const dueMs = this.replica.nextDueMs();
    if (dueMs === undefined || this.#closed) return;
    const atMs = Math.max(dueMs, this.#ports.clock.monotonicMs());
    if (atMs >= this.#wakeAtMs) return;
    this.#wakeAtMs = atMs;
    this.#ports.wakeAt(atMs);
  }
}

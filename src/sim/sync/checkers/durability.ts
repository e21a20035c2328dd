/**
 * Checks durability: persist before send, acknowledge after persist, and never lose what was acknowledged.
 * What the disk holds is read from the disk itself; what is claimed is read from the messages sent.
 */
import type { CommitResult, StoreTransaction } from '../../../storage/store.ts';
import { must, type SyncChecker } from '../../checker.ts';
import type { Log } from '../ledger.ts';
import { codeOf, Peek, replicaAt, sequenceAt } from '../peek.ts';
import type { CheckedReplica, CheckedWorld } from './checked.ts';
import { nameOf } from './causality.ts';
import { decodeBatch } from '../../../sync/batch.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import { tabIndexMax } from '../../../base/limits.ts';

const persist = 'persist before send';
const acknowledge = 'acknowledge after persist';
const missing = 'nothing acknowledged is ever missing';
const transactional = 'batch, head and outbox row are one strict transaction';
const settledOnly = 'the outbox keeps what no other device has';

export class Durability implements SyncChecker<CheckedReplica> {
  readonly invariant = missing;
  readonly #world: CheckedWorld;

  constructor(world: CheckedWorld) {
    this.#world = world;
  }

  opened(process: CheckedReplica): void {
    const { ledger, forked } = this.#world;
    for (let i = 0; i < process.seen.length; i++) process.confirmed[i] = process.seen[i] ?? 0;
    const { index, damaged } = process.node.device;
    if (damaged || forked) return;
    for (const log of ledger.logs) {
      if (log.device !== index) continue;
      const count = process.seen[log.index] ?? 0;
      must(
        count >= this.owed(process, log),
        missing,
        () =>
          `${nameOf(process)} opens with ${String(count)} of ${String(log.confirmed)} batches that its device was told are kept`,
      );
    }
  }

  /** How many batches of this log of its device a replica must open with. */
  protected owed(_process: CheckedReplica, log: Log): number {
    return log.confirmed;
  }

  storing(
    process: CheckedReplica,
    { batches = [], heads = [], outbox = [], settled = [], durability }: StoreTransaction,
  ): void {
    // In a forked log, both branches have our replica id, and only one is ours.
    if (this.#world.forked) return;
    const { replicaId } = process.replica;
    let last = -1;
    for (const batch of batches) {
      if (batch.replicaId !== replicaId) continue;
      // Stored before and written again because its record was damaged (SYNC40): outbox and head are as they
      // were.
      if (batch.sequence < (process.replica.durableClock.get(replicaId) ?? 0)) continue;
      last = batch.sequence;
      const row = last === 0 || outbox.some(({ sequence }) => sequence === last);
      must(row, transactional, () => `${nameOf(process)} keeps batch ${String(last)} without its outbox row`);
    }
    if (last >= 0) {
      const headed = heads.some(head => head.replicaId === replicaId && head.sequence === last);
      must(
        headed && durability === 'strict',
        transactional,
        () => `${nameOf(process)} keeps batch ${String(last)} ${headed ? 'relaxed' : 'without its head'}`,
      );
    }
    // A hostile peer's acknowledgement can remove rows of the outbox (own batches that no other device is
    // known to have).
    if (this.#world.plan.strangers.length > 0) return;
    const own = 1n << BigInt(process.node.device.index);
    for (const row of settled) {
      const everHeld = this.#world.ledger.entry(row.replicaId, row.sequence)?.everHeld ?? 0n;
      must(
        (everHeld & ~own) !== 0n,
        settledOnly,
        () => `${nameOf(process)} settles batch ${String(row.sequence)}, which no other device has`,
      );
    }
  }

  stored(process: CheckedReplica, { batches = [], snapshot }: StoreTransaction, result: CommitResult): void {
    if (!result.ok) return;
    this.#world.counts.commits++;
    if (snapshot) this.#world.counts.snapshots++;
    const bit = 1n << BigInt(process.node.device.index);
    for (const { replicaId, sequence, batchId, bytes } of batches) {
      const log = this.#world.ledger.log(replicaId);
      // No replica closes the batches of a state log. Their author stores them first.
      if (log.entries[sequence] === undefined && isOfStateLog(bytes))
        this.#world.ledger.note(replicaId, sequence, { id: batchId, past: undefined });
      const entry = log.entries[sequence];
      if (entry?.id === batchId) {
        entry.holders |= bit;
        entry.everHeld |= bit;
      }
      process.confirmed[log.index] = Math.max(process.confirmed[log.index] ?? 0, sequence + 1);
    }
  }

  confirmed(process: CheckedReplica, { batches = [] }: StoreTransaction): void {
    const { replicaId } = process.replica;
    for (const batch of batches) {
      if (batch.replicaId !== replicaId) continue;
      this.#world.ledger.confirmedIds.add(batch.batchId);
      this.#world.counts.batchBytes += batch.bytes.length;
      const log = this.#world.ledger.log(replicaId);
      const entry = log.entries[batch.sequence];
      if (entry?.id === batch.batchId) entry.confirmed = true;
      log.confirmed = Math.max(log.confirmed, batch.sequence + 1);
    }
  }

  sending(process: CheckedReplica, bytes: Uint8Array): void {
    if (bytes[0] === codeOf.batches || bytes[0] === codeOf.push) this.#sendingBatches(process, bytes);
    else if (bytes[0] === codeOf.clock) this.#sendingClock(process, bytes);
  }

  #sendingBatches(process: CheckedReplica, bytes: Uint8Array): void {
    // Confirmations are tracked by sequence number, and in a forked log a number names two batches.
    if (this.#world.forked) return;
    const { ledger } = this.#world;
    const peek = new Peek(bytes);
    peek.at = 1;
    // The byte 0 ends a message of batches.
    while (peek.at < bytes.length - 1) {
      const length = peek.varUint();
      const at = peek.at;
      const log = ledger.logIn(bytes, at + replicaAt);
      const sequence = sequenceAt(peek, at);
      peek.at = at + length;
      // What others wrote is on their disk, and in a large space is relayed at once.
      const isRelayed = bytes[0] === codeOf.push && log?.replicaId !== process.replica.replicaId;
      if (log === undefined || isRelayed) continue;
      must(
        (process.confirmed[log.index] ?? 0) > sequence,
        persist,
        () =>
          `${nameOf(process)} sends ${log.replicaId.slice(0, 8)}.${String(sequence)}, which its disk has not`,
      );
      const entry = log.entries[sequence];
      if (entry !== undefined) entry.sent = true;
    }
  }

  #sendingClock(process: CheckedReplica, bytes: Uint8Array): void {
    // The branches of a forked log have replica ids that the ledger does not know.
    if (this.#world.forked) return;
    const peek = new Peek(bytes);
    peek.at = 2;
    for (let left = peek.varUint(); left > 0; left--) {
      const log = this.#world.ledger.logIn(bytes, peek.at);
      peek.at += 16;
      const count = peek.varUint();
      const held = log === undefined ? 0 : (process.confirmed[log.index] ?? 0);
      must(
        held >= count,
        acknowledge,
        () =>
          `${nameOf(process)} acknowledges ${String(count)} batches of ${log?.replicaId.slice(0, 8) ?? 'nobody'}, and its disk has ${String(held)}`,
      );
    }
  }
}

export function isOfStateLog(bytes: Uint8Array): boolean {
  const batch = decodeBatch(nobleCrypto, bytes);
  if (!batch.ok) return false;
  const { body, replicaId } = batch.value;
  if (body.type === 'certificate') return body.tabIndex === tabIndexMax;
  return body.type === 'operations' && (body.sections[0]?.documentId as string | undefined) === replicaId;
}

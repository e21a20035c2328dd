/**
 * Verifies the membership records of others. Only a record that would be news is checked, and only once, so
 * six neighbours that send the same one cost one verification. What waits for verification is bounded, since
 * its sender is untrusted until then. The sums in heartbeats recover what is dropped.
 */
import type { ReplicaId } from '../base/ids.ts';
import { verifyingRecordsMax } from '../base/limits.ts';
import type { MembershipConfig, MembershipEffect, MembershipToken } from './effects.ts';
import type { Rumour } from './messages.ts';
import { decodeRecord, type MemberRecord } from './record.ts';
import { hashOf, type Table } from './table.ts';

export interface IncomingContext {
  readonly config: MembershipConfig;
  readonly table: Table;
  readonly newToken: () => MembershipToken;
  readonly emit: (effect: MembershipEffect) => void;
  readonly refuse: (reason: string, from: ReplicaId | undefined) => void;
  /**
   * A peer that believes in a member which has gone is notified. That is how a long partition heals without
   * ghosts.
   */
  readonly notifyGone: (to: ReplicaId, replicaId: ReplicaId, incarnation: number) => void;
}

export interface Incoming {
  readonly record: MemberRecord;
  readonly bytes: Uint8Array;
  readonly from: ReplicaId;
}

export class IncomingRecords {
  readonly #context: IncomingContext;
  readonly #verifying = new Map<MembershipToken, Incoming>();
  /** By member: the record whose signature is being checked. */
  readonly #verifyingHash = new Map<ReplicaId, number>();

  constructor(context: IncomingContext) {
    this.#context = context;
  }

  /** How many records wait for their signatures; at most `verifyingRecordsMax`. */
  get verifyingCount(): number {
    return this.#verifying.size;
  }

  /** A peer has sent a record. */
  rumour(rumour: Extract<Rumour, { type: 'record' }>, from: ReplicaId): void {
    const { config, table, refuse } = this.#context;
    const { replicaId, incarnation, present, bytes } = rumour;
    if (!this.supersedes(replicaId, incarnation, bytes)) {
      const goneAt = table.goneAt(replicaId);
      if (present && goneAt !== undefined && incarnation <= goneAt)
        this.#context.notifyGone(from, replicaId, goneAt);
      return;
    }
    const hash = hashOf(bytes);
    if (this.#verifyingHash.get(replicaId) === hash) return;
    if (this.#verifying.size >= verifyingRecordsMax || (table.isFull && !table.isPresent(replicaId))) {
      refuse('record: no room', undefined);
      return;
    }
    const decoded = (config.decodeRecord ?? decodeRecord)(config.crypto, config.spaceId, bytes);
    if (!decoded.ok) {
      refuse(`record: ${decoded.reason}`, from);
      return;
    }
    const { record, message, signature, bytes: copy } = decoded.value;
    const token = this.#context.newToken();
    this.#verifying.set(token, { record, bytes: copy, from });
    this.#verifyingHash.set(replicaId, hash);
    this.#context.emit({ type: 'verify', token, deviceKey: record.deviceKey, message, signature });
  }

  /** The record of this request, if its signature is valid. */
  verified(token: MembershipToken, holds: boolean): Incoming | undefined {
    const incoming = this.#verifying.get(token);
    if (incoming === undefined) return undefined;
    const { record, bytes, from } = incoming;
    this.#verifying.delete(token);
    if (this.#verifyingHash.get(record.replicaId) === hashOf(bytes))
      this.#verifyingHash.delete(record.replicaId);
    if (holds) return incoming;
    this.#context.refuse('record: signature', from);
    return undefined;
  }

  /**
   * Whether it is newer than ours. Only a copied profile makes two records with one incarnation, and then
   * everyone picks the same one.
   */
  supersedes(replicaId: ReplicaId, incarnation: number, bytes: Uint8Array): boolean {
    const { table } = this.#context;
    const goneAt = table.goneAt(replicaId);
    if (goneAt !== undefined) return incarnation > goneAt;
    const known = table.get(replicaId);
    if (known === undefined || incarnation > known.incarnation) return true;
    return incarnation === known.incarnation && hashOf(bytes) > known.hash;
  }
}

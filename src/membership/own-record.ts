/**
 * Our own record. We sign a new one when something in it changes, or when somebody has falsely accused us.
 * Each comes with a farewell that is signed in advance, since a page that closes cannot wait for a signature.
 */
import { concatBytes } from '../base/bytes.ts';
import type { ReplicaId } from '../base/ids.ts';
import { neighboursMax } from '../base/limits.ts';
import type { MembershipConfig, MembershipEffect, MembershipToken } from './effects.ts';
import { encodeRecord, prefixOf, signedPart, type MemberRecord, type Profile } from './record.ts';

export interface OwnRecordContext {
  readonly config: MembershipConfig;
  readonly active: () => Iterable<ReplicaId>;
  readonly newToken: () => MembershipToken;
  readonly emit: (effect: MembershipEffect) => void;
  /** A new record of ours, to believe and to spread. */
  published(record: MemberRecord, bytes: Uint8Array, urgent: boolean): void;
}

/** A signature takes milliseconds; if it has not come by then, it has failed. */
const signingPatienceMs = 10_000;

interface Signing {
  readonly farewellToken: MembershipToken;
  /** The tokens of requests that are still open. */
  readonly open: Set<MembershipToken>;
  readonly sinceMs: number;
  readonly record: MemberRecord;
  readonly unsigned: Uint8Array;
  readonly farewell: Uint8Array;
  readonly farewellRecord: MemberRecord;
  readonly urgent: boolean;
}

export class OwnRecord {
  readonly #context: OwnRecordContext;
  #profile: Profile;
  /** The incarnation of the last record that we began. */
  #incarnation = -1;
  #signing: Signing | undefined;
  #farewell: { readonly record: MemberRecord; readonly bytes: Uint8Array } | undefined;
  /** What we will publish next, and when. */
  #due: { readonly atMs: number; readonly urgent: boolean } | undefined;

  constructor(context: OwnRecordContext) {
    this.#context = context;
    this.#profile = context.config.profile;
  }

  get incarnation(): number {
    return this.#incarnation;
  }
  /** The farewell with which we leave, once it is signed. */
  get farewell(): { readonly record: MemberRecord; readonly bytes: Uint8Array } | undefined {
    return this.#farewell;
  }

  setProfile(profile: Profile, nowMs: number): void {
    this.#profile = profile;
    this.#want(nowMs, true);
  }
  /** The active view has changed, and may change again soon. */
  viewChanged(nowMs: number, gatherMs: number): void {
    this.#want(nowMs + gatherMs, false);
  }

  /**
   * Somebody believes something false about us under this incarnation. We answer with a later one.
   */
  refute(incarnation: number, nowMs: number): void {
    // The record that is being signed is already later.
    if (incarnation < this.#incarnation) return;
    this.#incarnation = Math.max(this.#incarnation, incarnation);
    this.#want(nowMs, true);
  }

  tick(nowMs: number): void {
    const signing = this.#signing;
    // If a signature failed, we try again under the next incarnation.
    if (signing !== undefined && nowMs - signing.sinceMs >= signingPatienceMs) {
      this.#signing = undefined;
      this.#want(nowMs, true);
    }
    if (this.#due === undefined || this.#due.atMs > nowMs || this.#signing !== undefined) return;
    this.#publish(this.#due.urgent, nowMs);
  }

  signed(token: MembershipToken, signature: Uint8Array): boolean {
    const signing = this.#signing;
    if (signing === undefined) return false;
    // There are two requests, and their answers come in any order.
    if (!signing.open.delete(token)) return false;
    if (signing.open.size === 0) this.#signing = undefined;
    if (token === signing.farewellToken)
      this.#farewell = { record: signing.farewellRecord, bytes: concatBytes(signing.farewell, signature) };
    else this.#context.published(signing.record, concatBytes(signing.unsigned, signature), signing.urgent);
    return true;
  }

  #want(atMs: number, urgent: boolean): void {
    const due = this.#due;
    this.#due =
      due === undefined ? { atMs, urgent } : { atMs: Math.min(due.atMs, atMs), urgent: due.urgent || urgent };
    if (urgent) this.tick(atMs);
  }

  #publish(urgent: boolean, nowMs: number): void {
    const { config, active, newToken, emit } = this.#context;
    this.#due = undefined;
    this.#incarnation++;
    const record: MemberRecord = {
      ...this.#profile,
      replicaId: config.replicaId,
      incarnation: this.#incarnation,
      present: true,
      deviceKey: config.deviceKey,
      slot: config.slot,
      logIncarnation: config.logIncarnation,
      session: config.session,
      neighbours: [...new Set(Array.from(active(), prefixOf))].sort().slice(0, neighboursMax),
    };
    const farewellRecord = { ...record, incarnation: this.#incarnation + 1, present: false, neighbours: [] };
    const [unsigned, farewell] = [encodeRecord(record), encodeRecord(farewellRecord)];
    const [token, farewellToken] = [newToken(), newToken()];
    this.#farewell = undefined;
    const open = new Set([token, farewellToken]);
    this.#signing = {
      farewellToken,
      open,
      sinceMs: nowMs,
      record,
      unsigned,
      farewell,
      farewellRecord,
      urgent,
    };
    emit({ type: 'sign', token, message: signedPart(unsigned) });
    emit({ type: 'sign', token: farewellToken, message: signedPart(farewell) });
  }
}

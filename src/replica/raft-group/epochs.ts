/**
 * Starts and follows epochs. An epoch is one Raft group, identified by a signed epoch record.
 *
 *     restore()            sign a record, store it, start with a founding log
 *     recover(), renew()   sign a record, store it, start with our own log as the only voter
 *     a higher record      verify it, store it, start with an empty log as a learner
 */
import { assert } from '../../base/assert.ts';
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { type Driver, emptyLog, foundingLog } from '../../consensus/raft/driver.ts';
import type { Decision } from '../../consensus/machine/bookings.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import { recover } from '../../consensus/voters/epoch.ts';
import { memberIdOf, type SignedEpochRecord } from './epoch-record.ts';
import { EpochSigning } from './epoch-signing.ts';
import type { RaftGroupHost } from './config.ts';
import { primaryTab } from './primary-tab.ts';
import { inFirstTerms, Renewal, withoutRevisions, type OldGroup } from './renewal.ts';
import { notCancelled, type RecoveryRefusal } from './view.ts';
import { accessHashOf, mayWrite } from './writers.ts';
import type { RaftGroupContext } from './context.ts';
import { lastTermOf, type LocalMember } from './local-member.ts';

export class Epochs {
  readonly signing: EpochSigning;
  readonly #context: RaftGroupContext;
  readonly #host: RaftGroupHost;
  readonly #local: LocalMember;
  readonly #renewal: Renewal;

  constructor(context: RaftGroupContext, local: LocalMember) {
    const { host, config } = context;
    this.#context = context;
    this.#host = host;
    this.#local = local;
    this.signing = new EpochSigning(
      host,
      () => this.#local.memberState?.epochRecord,
      epochRecord => this.#follow(epochRecord),
    );
    this.#renewal = new Renewal(host, this.#context.knownMembers, config.tabIndex === primaryTab);
  }

  /** Why `restore` would refuse. It needs a member without state that reaches no leader. */
  restorable(): RecoveryRefusal | undefined {
    if (this.#isBusy) return { reason: 'under-way' };
    const isLed = this.#context.knownMembers
      .here(this.#local.epochId)
      .some(({ known, peer }) => peer.isConnected && known.role === 'leader');
    const isNeeded =
      this.#local.memberState === undefined || ((this.#local.driver?.machine.index ?? 0) === 0 && !isLed);
    return isNeeded ? undefined : { reason: 'not-needed' };
  }
  /**
   * Starts an epoch above `epochBefore` and every known one, whose only state is `decisions`.
   * Returns the refusal, or undefined once started.
   */
  restore(decisions: Iterable<Decision>, epochBefore: number): RecoveryRefusal | undefined {
    const refusal = this.restorable();
    if (refusal !== undefined) return refusal;
    const memberState = this.#local.memberState;
    const nonce = memberState === undefined ? this.#local.firstNonce : this.#local.newNonce();
    const before = Math.max(epochBefore, memberState?.epochRecord.record.epoch ?? 0);
    const member = memberIdOf(this.#host.crypto, this.#host.deviceKey, nonce);
    const signer = toHex(this.#host.deviceKey);
    const log = foundingLog([member], Machine.inheriting(decisions));
    const { term: lastTerm, index: lastIndex } = log.compacted;
    const record = { epoch: before + 1, before, signer, member, lastTerm, lastIndex, term: lastTerm + 1 };
    this.signing.sign(record, epochRecord => {
      this.#local.driver?.freeze();
      this.#local.replace({ nonce, epochRecord, log, before: memberState?.before ?? [] });
    });
    return undefined;
  }

  /** Why `recover` would refuse. */
  recoverable(): RecoveryRefusal | undefined {
    const driver = this.#local.driver;
    if (this.#isBusy) return { reason: 'under-way' };
    if (driver === undefined || driver.isFrozen || driver.configuration.incoming.length === 0)
      return { reason: 'knows-nothing' };
    const { reachable, majority } = this.#local.view();
    if (reachable >= majority) return { reason: 'not-needed' };
    const further = this.#peerAhead(driver);
    return further && { reason: 'behind', further };
  }
  /** A member that is connected, and whose log is more up to date. */
  #peerAhead(driver: Driver): ReplicaId | undefined {
    const own = driver.status();
    const ownTerm = lastTermOf(driver.stored());
    for (const { known, peer } of this.#context.knownMembers.here(this.#local.epochId)) {
      const { lastTerm, lastIndex, replicaId } = known;
      const isFurther = lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex > own.lastIndex);
      if (peer.isConnected && isFurther) return replicaId;
    }
    return undefined;
  }
  /**
   * Starts the next epoch from the local log, after a user has declared most voters lost. Returns
   * the refusal, or undefined once started.
   */
  recover(): RecoveryRefusal | undefined {
    const refusal = this.recoverable();
    if (refusal === undefined) this.#startFromOwnLog(this.#oldGroup());
    return refusal;
  }
  /** Undefined unless our group is from before the access lists in force. */
  #oldGroup(): OldGroup | undefined {
    const [driver, epochRecord] = [this.#local.driver, this.#local.memberState?.epochRecord];
    if (
      driver === undefined ||
      epochRecord === undefined ||
      epochRecord.accessHash === accessHashOf(this.#host)
    )
      return undefined;
    const isBehind = this.#peerAhead(driver) !== undefined;
    return { driver, record: epochRecord.record, epochId: this.#local.epochId, isBehind };
  }
  /** Starts a new epoch after a key change, when it is our turn (`renewal.ts`). */
  renew(nowMs: number): void {
    const old = this.#oldGroup();
    if (old === undefined || this.#isBusy || !this.#renewal.isDue(nowMs, old)) return;
    if (!this.#local.hasStored(old.driver.status().lastIndex)) return;
    // A leader would confirm more while the epoch record is being signed.
    old.driver.freeze();
    this.#startFromOwnLog(old);
  }
  #startFromOwnLog(old: OldGroup | undefined): void {
    const [driver, memberState] = [this.#local.driver, this.#local.memberState];
    assert(driver !== undefined && memberState !== undefined, 'recovery needs a running member');
    const nonce = this.#local.newNonce();
    const member = memberIdOf(this.#host.crypto, this.#host.deviceKey, nonce);
    const stored = driver.stored();
    // Terms that others have reached count, too: the new one is above them all.
    let { term } = driver.status();
    for (const { known } of this.#context.knownMembers.here(this.#local.epochId))
      term = Math.max(term, known.term);
    const log = { ...stored, hardState: { ...stored.hardState, term } };
    const recovered = recover([{ log }], {
      before: Math.max(
        this.#local.supersededBy?.epoch ?? 0,
        old === undefined ? memberState.epochRecord.record.epoch : this.#renewal.epochBefore(old),
      ),
      signer: toHex(this.#host.deviceKey),
      member,
    });
    assert(recovered !== undefined, 'there is a survivor');
    const begun = old === undefined ? recovered : inFirstTerms(recovered);
    this.signing.sign(begun.record, epochRecord => {
      driver.freeze();
      this.#local.replace({
        nonce,
        epochRecord,
        log: old && this.#host.gate?.generation ? withoutRevisions(begun.log) : begun.log,
        before: memberState.before,
      });
    });
  }
  /** Also true for a joiner that is not yet admitted as a writer. */
  get #isBusy(): boolean {
    if (this.#local.isPaused || !mayWrite(this.#host, toHex(this.#host.deviceKey))) return true;
    return this.signing.isSigning || (this.#local.writes.isBusy && this.#local.driver === undefined);
  }

  /** Joins a higher epoch. Bookings confirmed so far are remembered, to detect conflicts. */
  #follow(epochRecord: SignedEpochRecord): void {
    const earlier = this.#local.memberState?.before ?? [];
    const kept = epochRecord.accessHash === undefined ? earlier : notCancelled(earlier, this.#local.driver);
    const before = new Map(kept.map(booked => [booked.wish, booked]));
    for (const booked of this.#local.driver?.machine.confirmed() ?? []) before.set(booked.wish, booked);
    this.#local.driver?.freeze();
    const nonce = this.#local.memberState === undefined ? this.#local.firstNonce : this.#local.newNonce();
    this.#local.replace({ nonce, epochRecord, log: emptyLog(), before: [...before.values()] });
  }
}

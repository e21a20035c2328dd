/**
 * Starts and follows epochs. An epoch is one Raft group, identified by a signed epoch record.
 *
 *     found(), restore()                  sign a record, store it, start with a founding log
 *     recover(), a renewal, a carry-over  sign a record, store it, start with our own log as the only voter
 *     a higher record                     verify it, store it, start with an empty log as a learner
 *
 * `restore` and `recover` are takeovers, and need an admin (mandate.ts).
 */
import { assert } from '../../base/assert.ts';
import { toHex } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { type Driver, emptyLog, foundingLog } from '../../consensus/raft/driver.ts';
import type { Decision } from '../../consensus/machine/bookings.ts';
import { put } from '../../consensus/machine/commands.ts';
import { Machine, sealKey } from '../../consensus/machine/machine.ts';
import { recover } from '../../consensus/voters/epoch.ts';
import { memberIdOf, type SignedEpochRecord, type UnsignedEpochRecord } from './epoch-record.ts';
import { EpochSigning } from './epoch-signing.ts';
import type { RaftGroupHost } from './config.ts';
import { FormerStores, machineOf } from './former-stores.ts';
import { Mandates } from './mandate.ts';
import { primaryTab } from './primary-tab.ts';
import { inFirstTerms, Renewal, withState, type OldGroup } from './renewal.ts';
import type { FormerStore } from './rows.ts';
import { isProgramKey } from './store-keys.ts';
import { notCancelled, viewOf, type RecoveryRefusal } from './view.ts';
import { accessHashOf, mayWrite } from './writers.ts';
import type { RaftGroupContext } from './context.ts';
import { lastTermOf, type LocalMember } from './local-member.ts';

/** On whose authority an epoch begins. */
type Mandate = Pick<UnsignedEpochRecord, 'grants' | 'heirOf'>;

export class Epochs {
  readonly signing: EpochSigning;
  readonly formerStores: FormerStores;
  readonly #mandates: Mandates;
  readonly #context: RaftGroupContext;
  readonly #host: RaftGroupHost;
  readonly #local: LocalMember;
  readonly #renewal: Renewal;
  /** The id of our epoch, if it has held out against another. */
  #contested: string | undefined;
  #sealed: { readonly driver: Driver; readonly term: number } | undefined;

  constructor(context: RaftGroupContext, local: LocalMember) {
    const { host, config } = context;
    this.#context = context;
    this.#host = host;
    this.#local = local;
    this.formerStores = new FormerStores(local);
    this.#mandates = new Mandates(host, config.admins);
    this.signing = new EpochSigning(host, this.#mandates, {
      own: () => this.#local.memberState?.epochRecord,
      holdsOut: authority => this.holdsOut(authority),
      follow: epochRecord => this.#follow(epochRecord),
    });
    this.#renewal = new Renewal(host, this.#context.knownMembers, config.tabIndex === primaryTab);
  }

  /**
   * Starts the first epoch. In a new space it has a mandate, so that no record without one outranks it. Later a
   * group from before mandates may exist, and must stay.
   */
  found(): RecoveryRefusal | undefined {
    if (this.#local.memberState !== undefined) return { reason: 'not-needed' };
    if (this.#isBusy) return { reason: 'under-way' };
    const isLate = this.#context.config.foundsLate === true;
    this.#startWith(
      new Machine(),
      0,
      isLate ? { storeSinceMs: this.#sinceNow } : { grants: this.#mandates.ownGrants },
    );
    return undefined;
  }
  get #sinceNow(): number {
    return Math.max(1, Math.round(this.#host.clock.wallMs()));
  }
  get #unlessAdmin(): RecoveryRefusal | undefined {
    return this.#mandates.ownGrants === undefined ? { reason: 'not-admin' } : undefined;
  }

  /** Why `restore` would refuse. It needs a member without state that reaches no leader. */
  restorable(): RecoveryRefusal | undefined {
    if (this.#isBusy) return { reason: 'under-way' };
    const isLed = this.#context.knownMembers
      .here(this.#local.epochId)
      .some(({ known, peer }) => peer.isConnected && known.role === 'leader');
    const isNeeded =
      this.#local.memberState === undefined || ((this.#local.driver?.machine.index ?? 0) === 0 && !isLed);
    return isNeeded ? this.#unlessAdmin : { reason: 'not-needed' };
  }
  /**
   * Starts an epoch above `epochBefore` and every known one, whose only state is `decisions`, and the program's
   * keys in `store`. Returns the refusal, or undefined once started.
   */
  restore(decisions: Iterable<Decision>, epochBefore: number, store?: Machine): RecoveryRefusal | undefined {
    const refusal = this.restorable();
    if (refusal !== undefined) return refusal;
    const first = Machine.inheriting(decisions);
    if (store !== undefined) first.takeStoreOf(store, isProgramKey);
    this.#startWith(first, Math.max(1, epochBefore), {
      grants: this.#mandates.ownGrants,
      storeSinceMs: this.#sinceNow,
    });
    return undefined;
  }
  #startWith(first: Machine, epochBefore: number, rest: Omit<UnsignedEpochRecord, 'record'>): void {
    const memberState = this.#local.memberState;
    const nonce = memberState === undefined ? this.#local.firstNonce : this.#local.newNonce();
    const before = Math.max(epochBefore, memberState?.epochRecord.record.epoch ?? 0);
    const member = memberIdOf(this.#host.crypto, this.#host.deviceKey, nonce);
    const signer = toHex(this.#host.deviceKey);
    const log = foundingLog([member], first);
    const { term: lastTerm, index: lastIndex } = log.compacted;
    const record = { epoch: before + 1, before, signer, member, lastTerm, lastIndex, term: lastTerm + 1 };
    this.signing.sign({ ...rest, record }, epochRecord => {
      const former = this.formerStores.withCurrent();
      this.#local.driver?.freeze();
      this.#local.replace({ nonce, epochRecord, log, before: memberState?.before ?? [], former });
    });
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
    return further === undefined ? this.#unlessAdmin : { reason: 'behind', further };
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
   * Starts the next epoch from the local log, after an admin has declared most voters lost. Returns
   * the refusal, or undefined once started.
   */
  recover(): RecoveryRefusal | undefined {
    const refusal = this.recoverable();
    if (refusal === undefined) this.#startFromOwnLog({ grants: this.#mandates.ownGrants }, this.#oldGroup());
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
    return {
      driver,
      record: epochRecord.record,
      epochId: this.#local.epochId,
      isBehind,
      renewer: this.#local.renewer,
      isContested: this.#contested === this.#local.epochId,
    };
  }
  /**
   * Others have begun an epoch with `authority` under the access lists in force. Ours is from before them. It stays
   * if it is a later takeover and has its majority, since its renewal will then outrank theirs (AGREE41).
   */
  holdsOut(authority: number): boolean {
    const { driver, memberState, epochId } = this.#local;
    if (this.#oldGroup() === undefined || (this.#heirs.heirOf?.record.epoch ?? 0) <= authority) return false;
    const { reachable, majority } = viewOf(
      this.#host,
      driver,
      memberState,
      this.#context.knownMembers,
      epochId,
    );
    if (reachable < majority) return false;
    this.#contested = epochId;
    return true;
  }
  /** For an epoch that continues ours without anybody asking. */
  get #heirs(): Mandate {
    const own = this.#local.memberState?.epochRecord;
    return { heirOf: own && this.#mandates.inheritedFrom(own) };
  }

  /** Starts the epochs that nobody asks for, when it is our turn: `renewal.ts` and `former-stores.ts`. */
  pass(nowMs: number): void {
    const [old, missing] = [this.#oldGroup(), this.formerStores.pass(nowMs)];
    if (this.#isBusy || !(old === undefined ? missing !== undefined : this.#renewal.isDue(nowMs, old)))
      return;
    const { driver } = this.#local;
    if (old?.driver.isLeader === true && old.renewer === undefined && !this.#local.isSoleVoter) {
      this.#seal(old.driver);
      return;
    }
    if (driver === undefined || !this.#local.hasStored(driver.status().lastIndex)) return;
    // A leader would confirm more while the epoch record is being signed.
    driver.freeze();
    this.#startFromOwnLog(this.#heirs, old, old === undefined ? missing : undefined);
  }
  /** The driver repeats the request until it is applied, so one for each term is enough. */
  #seal(driver: Driver): void {
    if (this.#sealed?.driver === driver && this.#sealed.term === driver.term) return;
    const { request, effects } = driver.request(put(sealKey, new Writer().varUint(driver.id).finish()));
    if (request !== undefined) this.#sealed = { driver, term: driver.term };
    this.#local.carryOut(effects);
  }
  /** With `carried`, the new epoch has that store in place of the log's. */
  #startFromOwnLog(mandate: Mandate, old: OldGroup | undefined, carried?: FormerStore): void {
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
        this.#heirs.heirOf?.record.epoch ?? 0,
        old === undefined ? memberState.epochRecord.record.epoch : this.#renewal.epochBefore(old),
      ),
      signer: toHex(this.#host.deviceKey),
      member,
    });
    assert(recovered !== undefined, 'there is a survivor');
    const begun = old === undefined ? recovered : inFirstTerms(recovered);
    const first = withState(begun.log, machine => {
      machine.unseal();
      if (carried !== undefined) machine.takeStoreOf(machineOf(carried), isProgramKey);
      if (old !== undefined && this.#host.gate?.generation) machine.dropRevisions();
    });
    const isEmpty = recovered.record.lastIndex === 0;
    const storeSinceMs = isEmpty ? this.#sinceNow : (carried ?? memberState.epochRecord).storeSinceMs;
    this.signing.sign({ ...mandate, record: begun.record, storeSinceMs }, epochRecord => {
      // Entries may have been committed while the record was being signed.
      const former = this.formerStores.withCurrent().filter(one => one !== carried);
      driver.freeze();
      this.#local.replace({ nonce, epochRecord, log: first, before: memberState.before, former });
    });
  }
  /** Also true for a joiner that is not yet admitted as a writer. */
  get #isBusy(): boolean {
    if (this.#local.isPaused || !mayWrite(this.#host, toHex(this.#host.deviceKey))) return true;
    return this.signing.isSigning || (this.#local.writes.isBusy && this.#local.driver === undefined);
  }

  /** Joins a higher epoch. The bookings and the store so far are remembered, to detect conflicts. */
  #follow(epochRecord: SignedEpochRecord): void {
    // All that a sole voter has stored is committed, although it may have crashed before it stored that.
    const machine = this.#local.machineAt(this.#local.isSoleVoter ? Infinity : 0);
    const earlier = this.#local.memberState?.before ?? [];
    const kept = epochRecord.accessHash === undefined ? earlier : notCancelled(earlier, machine);
    const before = new Map(kept.map(booked => [booked.wish, booked]));
    for (const booked of machine?.confirmed() ?? []) before.set(booked.wish, booked);
    const former = this.formerStores.withCurrent();
    this.#local.driver?.freeze();
    const nonce = this.#local.memberState === undefined ? this.#local.firstNonce : this.#local.newNonce();
    this.#local.replace({ nonce, epochRecord, log: emptyLog(), before: [...before.values()], former });
  }
}

/**
 * A space's Raft group, as one replica takes part in it: requests, inputs and the leader's duties.
 * `local-member.ts` runs the Raft member, whose election timer `tick` advances, `epochs.ts` founds and
 * recovers groups, and `receiver.ts` routes messages. An **epoch** is one life of the group, begun by a
 * signed epoch record.
 *
 * It is loaded lazily and attached by `Replica.join`. Earlier messages are dropped, and peers resend.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Configuration } from '../../consensus/raft/configuration.ts';
import type { Driver } from '../../consensus/raft/driver.ts';
import type { Booked, Decision } from '../../consensus/machine/bookings.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { VoterRule } from '../../consensus/voters/policy.ts';
import type { CommitResult } from '../../storage/store.ts';
import type { Token } from '../effects.ts';
import { thereMinutesOf } from './attendance.ts';
import type { SignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupConfig, RaftGroupHost } from './config.ts';
import { Leadership } from './leadership.ts';
import { devicesIn, type PlacesInHand } from './places-in-hand.ts';
import type { RaftGroupView, LaterEpoch, RecoveryRefusal } from './view.ts';
import { rankOf } from './mandate.ts';
import { Epochs } from './epochs.ts';
import { raftGroupContextOf, type RaftGroupContext } from './context.ts';
import { RaftGroupReceiver } from './receiver.ts';
import { LocalMember } from './local-member.ts';

export class RaftGroup {
  readonly #context: RaftGroupContext;
  readonly #host: RaftGroupHost;
  readonly #local: LocalMember;
  readonly #epochs: Epochs;
  readonly #receiver: RaftGroupReceiver;
  readonly #leadership: Leadership;
  /** It has just founded the space's first group, so no other member can lead or vote yet. */
  #isFounding: boolean;
  /** The driver and its configuration, as `#form` last saw them. */
  #formed: { readonly driver: Driver | undefined; readonly configuration: Configuration | undefined };

  constructor(replica: RaftGroupHost, config: RaftGroupConfig) {
    const context = raftGroupContextOf(replica, config, (from, bytes) => this.#receiver.relayed(from, bytes));
    this.#context = context;
    this.#host = context.host;
    this.#local = new LocalMember(context);
    this.#epochs = new Epochs(context, this.#local);
    this.#receiver = new RaftGroupReceiver(context, this.#local, this.#epochs.signing);
    this.#leadership = new Leadership(context.knownMembers, context.tuning.bounds);
    this.#formed = { driver: this.#local.driver, configuration: this.#local.driver?.configuration };
    this.#isFounding = this.#local.isNew && config.isFounder;
    if (this.#isFounding) this.found();
  }

  /** The replicated state as applied here. It is committed, but may be stale. */
  get machine(): Machine | undefined {
    return this.#local.driver?.machine;
  }
  /**
   * The bookings confirmed before a key rotation, while we wait for the state of the new epoch: its leader
   * may be away for days.
   */
  get confirmedBefore(): readonly Booked[] {
    const memberState = this.#local.memberState;
    return memberState?.epochRecord.accessHash === undefined || (this.machine?.index ?? 0) > 0
      ? []
      : memberState.before;
  }
  /** The epoch began without a store that this member has, and is about to be replaced by one with it. */
  get lacksStore(): boolean {
    return this.#epochs.formerStores.missing !== undefined;
  }
  /** It keeps the store of an earlier epoch, for which this one has not accounted yet. */
  get hasFormerStores(): boolean {
    return (this.#local.memberState?.former.length ?? 0) > 0;
  }
  /** The current epoch's signed record, for diagnostics. */
  get epochRecord(): SignedEpochRecord | undefined {
    return this.#local.memberState?.epochRecord;
  }
  get epochId(): string | undefined {
    return this.#local.epochId;
  }
  /** The current epoch record's rank (`rankOf`). */
  get rank(): string | undefined {
    return this.#local.memberState && rankOf(this.#host, this.#local.memberState.epochRecord);
  }
  /** The local member's status and log, for diagnostics. */
  get member(): Pick<Driver, 'status' | 'logEntries'> | undefined {
    return this.#local.driver;
  }
  /** The member's rows, for a disk that has lost them. */
  rows(): { readonly tabIndex: number; readonly agreement: ReturnType<LocalMember['rows']> } {
    return { tabIndex: this.#context.config.tabIndex, agreement: this.#local.rows() };
  }
  hasStored(index: number): boolean {
    return this.#local.hasStored(index);
  }
  /**
   * Proposes a command. An `answered` event with `number` reports the outcome. Returns false if
   * there is no group, or too many requests are pending.
   */
  request(command: Command, number: number): boolean {
    if (this.#local.driver === undefined || this.#local.isStopped) return false;
    const { request, effects } = this.#local.driver.request(command);
    const isAsked = this.#local.questions.requested(request, number);
    this.#local.run(effects);
    return isAsked;
  }
  /** Starts a linearizable read. A `readable` event with `number` follows once `machine` is current. */
  read(number: number): boolean {
    if (this.#local.driver === undefined || this.#local.isStopped || this.#local.renewer !== undefined)
      return false;
    const { read, effects } = this.#local.driver.read();
    const isAsked = this.#local.questions.reading(read, number);
    this.#local.run(effects);
    return isAsked;
  }

  /**
   * Places that this device may assign without a quorum. Undefined if another of its tabs manages
   * them, or the member is not running.
   */
  get inHand(): PlacesInHand | undefined {
    return this.#local.driver === undefined || this.#local.driver.isFrozen || this.#local.isStopped
      ? undefined
      : this.#context.primaryTab?.places;
  }
  /** Assigns one of those places. A `given` event with `number` reports the result. */
  takeTicket(resource: string, number: number): void {
    const [places, machine] = [this.inHand, this.machine];
    const done = (requestId: string | undefined): void =>
      this.#local.notify({ type: 'given', take: number, wish: requestId });
    if (places === undefined || machine === undefined) done(undefined);
    else places.claim(machine, resource, done);
  }

  /** How many devices may hold places (AGREE21); at least 1. */
  get devices(): number {
    return Math.max(1, this.#local.driver === undefined ? 0 : devicesIn(this.#local.driver));
  }

  /** Stops the member before another one replaces it. */
  close(): void {
    this.#local.questions.giveUp();
    this.#local.driver?.freeze();
  }

  view(): RaftGroupView {
    return this.#local.view();
  }

  /** A paused member decides nothing and has no vote, as if it were offline. It keeps its state. */
  setPaused(isPaused: boolean): void {
    this.#local.setPaused(isPaused);
  }

  /**
   * The decision record (`decision-record.ts`) shows an epoch that outranks ours, or no longer does
   * (AGREE33).
   */
  supersede(later: LaterEpoch | undefined): void {
    this.#local.supersededBy = later && this.#epochs.holdsOut(later.authority) ? undefined : later;
    this.#local.notifyIfChanged();
  }
  get supersededBy(): LaterEpoch | undefined {
    return this.#local.supersededBy;
  }
  /** Which members should vote (VOTE11, VOTE14). It applies while this member leads. */
  setVoterRule(rule: VoterRule): void {
    this.#leadership.rule = rule;
  }

  // ── Epochs ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Starts the first epoch. Returns the refusal, or undefined once started. */
  found(): RecoveryRefusal | undefined {
    return this.#epochs.found();
  }
  restorable(): RecoveryRefusal | undefined {
    return this.#epochs.restorable();
  }
  restore(decisions: Iterable<Decision>, epochBefore: number, store?: Machine): RecoveryRefusal | undefined {
    return this.#epochs.restore(decisions, epochBefore, store);
  }
  recoverable(): RecoveryRefusal | undefined {
    return this.#epochs.recoverable();
  }
  recover(): RecoveryRefusal | undefined {
    return this.#epochs.recover();
  }

  // ── Inputs ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Returns false if the token is not the group's. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    if (this.#context.relay.signed(token, signature)) return true;
    if (!this.#epochs.signing.signed(token, signature)) return false;
    this.#local.notifyIfChanged();
    return true;
  }
  /** Returns false if the token is not the group's. */
  verified(token: Token, holds: boolean): boolean {
    return this.#context.relay.verified(token, holds) || this.#epochs.signing.verified(token, holds);
  }
  rowsStored(token: Token, result: CommitResult): void {
    if (
      this.#local.writes.stored(token, result) ||
      this.#context.primaryTab?.places.stored(token, result) === true
    )
      this.#local.notifyIfChanged();
    this.#form();
  }
  message(peer: ReplicaId, bytes: Uint8Array): void {
    this.#receiver.message(peer, bytes);
    this.#form();
  }
  /** Once a member has started or a configuration is applied, takes the next step before the tick (AGREE40). */
  #form(): void {
    const { driver, isStopped } = this.#local;
    if (driver === undefined || driver.isFrozen || isStopped) return;
    const before = this.#formed;
    if (driver === before.driver && driver.configuration === before.configuration) return;
    this.#formed = { driver, configuration: driver.configuration };
    if (this.#isFounding) this.#local.carryOut(driver.campaign());
    this.#isFounding = false;
    if (driver !== before.driver) this.#sendStatus();
    this.#leadership.observe(driver);
    if (driver.isLeader) this.#lead(this.#nowMs, driver);
    this.#local.notifyIfChanged();
  }
  /** A copy of our store was seen running elsewhere. */
  copied(): void {
    this.#local.copied();
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  get #nowMs(): number {
    return this.#host.clock.monotonicMs();
  }
  nextDueMs(): number {
    const tickMs = (this.#local.isStopped ? undefined : this.#local.driver?.nextTickMs) ?? Infinity;
    // The replica's own ticks come as often as Raft's, so a timer is needed only if one is late.
    const slackMs = this.#context.tuning.tickMs;
    return Math.min(tickMs + slackMs, this.#local.writes.dueMs);
  }
  /** Whether others wait for this member's votes and heartbeats. */
  get votesWithOthers(): boolean {
    const { incoming = [], outgoing = [] } = this.#local.driver?.configuration ?? {};
    const voters = new Set([...incoming, ...outgoing]);
    return voters.size > 1 && voters.has(this.#local.driver?.id ?? 0);
  }
  tick(): void {
    const nowMs = this.#nowMs;
    this.#local.writes.tick(nowMs);
    this.#context.relay.tick();
    this.#receiver.tick();
    if (this.#local.isPaused) return;
    if (this.#context.doubles.isThere) this.copied();
    if (!this.#local.isStopped) this.#advance(nowMs);
    this.#sendStatus();
    const epochRecord = this.#local.announcedEpochRecord;
    if (epochRecord !== undefined) this.#context.sender.resendEpochRecord(epochRecord, this.#local.epochId);
    this.#local.notifyIfChanged();
  }
  #advance(nowMs: number): void {
    const leader = this.#context.knownMembers.find(this.#local.driver?.leaderId ?? 0);
    this.#local.driver?.setSlowness(this.#host.slowness?.(leader?.replicaId) ?? 1);
    this.#local.driver?.setPriority(this.#local.priority);
    this.#local.carryOut(this.#local.driver?.pass(nowMs) ?? []);
    this.#epochs.pass(nowMs);
    if (this.#local.driver !== undefined) this.#leadership.observe(this.#local.driver);
    if (this.#local.driver?.isLeader === true && !this.#local.driver.isFrozen)
      this.#lead(nowMs, this.#local.driver);
    if (this.#local.driver !== undefined)
      this.#local.carryOut(this.#context.primaryTab?.pass(nowMs, this.#local.driver) ?? []);
  }
  #sendStatus(): void {
    this.#context.sender.status(this.#local.status(), this.#local.announcedEpochRecord, this.votesWithOthers);
  }
  #lead(nowMs: number, driver: Driver): void {
    const isLongHidden = this.#context.attention.isLongHidden(nowMs);
    if (isLongHidden && this.#context.attention.isRelieved(driver, this.#local.epochId)) this.#handOver();
    const own = {
      ...this.#context.config.traits,
      member: driver.id,
      device: this.#host.deviceId,
      isUp: true,
      lag: 0,
      // A page that closes is hidden for a moment before: a change that is begun then would leave
      // nobody to decide.
      isVisible: !isLongHidden,
      thereMinutes: thereMinutesOf(driver.machine, this.#host.deviceId),
    };
    this.#local.carryOut(
      this.#leadership.lead(nowMs, driver, {
        own,
        epochId: this.#local.epochId,
        wallMs: this.#host.clock.wallMs(),
      }),
    );
  }

  // ── Hidden tabs ───────────────────────────────────────────────────────────────────────────────────────────

  setAway(away: boolean): void {
    this.#context.attention.setAway(away, this.#nowMs);
    this.#local.driver?.setPriority(this.#local.priority);
    this.#sendStatus();
  }
  /** Transfers leadership, because the page is about to be frozen. */
  freezing(): void {
    this.#handOver();
  }
  #handOver(): void {
    const attentive = this.#context.attention.attentive(this.#local.epochId);
    this.#local.run(this.#local.driver?.handOver(member => attentive.has(member)) ?? []);
  }
}

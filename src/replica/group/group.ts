/**
 * The group of a space: one member of it at work in this tab. `src/consensus` agrees; this puts its
 * member on the space's links and on the device's disk, has the leader choose voters among those
 * who are there, and hands over when the tab is hidden.
 *
 * It is attached to a replica when it has been loaded (`Replica.join`); whatever came for it before
 * is lost, as on a bad link, and is said again. Inputs in, effects out, as everywhere. It is long
 * since all inputs of a group come through here; what they do is in files beside it.
 *
 *     no charter ──found()──▶ signed ──▶ written ──▶ a driver with the founding log
 *         │ heard of one, or of a higher one: verified ──▶ written under a new number ──▶ a driver with an empty log, that learns
 *         ▼ recover(), or a lock (renewal.ts): a new epoch out of our own log, signed ──▶ written ──▶ a driver that votes alone
 */
import { assert } from '../../base/assert.ts';
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import {
  Driver,
  emptyLog,
  foundingLog,
  inheritedLog,
  type DriverEffect,
} from '../../consensus/raft/driver.ts';
import type { StoredLog } from '../../consensus/raft/log-storage.ts';
import type { Booked, Decision } from '../../consensus/machine/bookings.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import { recover } from '../../consensus/voters/epoch.ts';
import type { CommitResult } from '../../storage/store.ts';
import type { Token } from '../effects.ts';
import { thereMinutesOf } from './attendance.ts';
import { Attention } from './attention.ts';
import { charterIdOf, memberIdOf, nonceBytes, type Charter } from './charter.ts';
import { CharterSigning } from './charter-signing.ts';
import {
  groupTuningDefault,
  type GroupConfig,
  type GroupHost,
  type GroupTold,
  type GroupTuning,
} from './config.ts';
import { Doubles } from './doubles.ts';
import { FirstSeat, firstSeat } from './first-seat.ts';
import { Leadership } from './leadership.ts';
import { decodeGroupMessage, type GroupMessage, type Standing } from './messages.ts';
import type { PlacesInHand } from './places-in-hand.ts';
import { Questions } from './questions.ts';
import { Relay } from './relay.ts';
import { inFirstTerms, Renewal, type OldGroup } from './renewal.ts';
import { readSeat, SeatWriter, withoutLocked, type Seat } from './rows.ts';
import { nowhere, GroupSender } from './group-sender.ts';
import { KnownMembers } from './known-members.ts';
import { notCancelled, shownRole, viewOf, type GroupView, type RecoveryRefusal } from './view.ts';
import { RowQueue } from './row-queue.ts';
import { amongWriters, locksHashOf, mayWrite, rankOf } from './writers.ts';

export class Group {
  readonly #host: GroupHost;
  readonly #config: GroupConfig;
  readonly #tuning: GroupTuning;
  readonly #writer: SeatWriter;
  readonly #knownMembers: KnownMembers;
  readonly #relay: Relay;
  readonly #sender: GroupSender;
  readonly #writing: RowQueue;
  readonly #leadership: Leadership;
  readonly #charterSigning: CharterSigning;
  readonly #renewal: Renewal;
  readonly #doubles: Doubles;
  readonly #attention: Attention;
  readonly #questions = new Questions(told => this.#tell(told));
  readonly #firstSeat: FirstSeat | undefined;
  readonly #nonce0: Uint8Array;
  #seat: Seat | undefined;
  #charterId: string | undefined;
  #driver: Driver | undefined;
  /** No copy of our store can be our member: its number was drawn after it, or copies know. */
  #isOnlyOurs: boolean;
  #shown = '';
  #isPaused = false;

  constructor(replica: GroupHost, config: GroupConfig) {
    const host = amongWriters(replica);
    this.#host = host;
    this.#config = config;
    this.#tuning = config.tuning ?? groupTuningDefault;
    this.#knownMembers = new KnownMembers(host);
    this.#attention = new Attention(config, this.#tuning.hiddenMs, this.#knownMembers);
    this.#relay = new Relay(host, (from, bytes) => this.#relayed(from, bytes));
    this.#doubles = new Doubles(host);
    if (config.seat === firstSeat) this.#firstSeat = new FirstSeat(host, config.stored, config.random);
    this.#sender = new GroupSender(host, this.#knownMembers, this.#relay);
    this.#writing = new RowQueue(host);
    this.#leadership = new Leadership(this.#knownMembers, this.#tuning.bounds);
    this.#charterSigning = new CharterSigning(
      host,
      () => this.#seat?.charter,
      charter => this.#follow(charter),
    );
    this.#renewal = new Renewal(host, this.#knownMembers, config.seat === firstSeat);
    this.#nonce0 = this.#newNonce();
    const stored = host.gate === undefined ? withoutLocked(config.stored) : config.stored;
    const read = readSeat(stored, config.seat);
    const kept = read.type === 'kept' ? read.seat : undefined;
    this.#writer = new SeatWriter(config.seat, stored, kept);
    this.#isOnlyOurs = config.isOriginal === true || kept === undefined;
    if (read.type === 'lost') host.refuse('agreement: stored member lost', undefined);
    if (kept !== undefined) this.#start(kept);
    else if (read.type === 'none' && config.isFounder) this.found();
  }

  // ── What the app reads and asks ───────────────────────────────────────────────────────────────────────────

  /**
   * The replicated state, as far as it is applied here: committed all of it, and perhaps not the
   * latest.
   */
  get machine(): Machine | undefined {
    return this.#driver?.machine;
  }
  /**
   * What was confirmed before a lock, for as long as we wait for the state of the group under it:
   * the decider may be away for days.
   */
  get confirmedBefore(): readonly Booked[] {
    const seat = this.#seat;
    return seat?.charter.locksHash === undefined || (this.machine?.index ?? 0) > 0 ? [] : seat.before;
  }
  /** Of the epoch that we go by: for those who look on. */
  get charter(): Charter | undefined {
    return this.#seat?.charter;
  }
  get charterId(): string | undefined {
    return this.#charterId;
  }
  /** Of our charter: `rankOf`. */
  get rank(): string | undefined {
    return this.#seat && rankOf(this.#host, this.#seat.charter);
  }
  /** What our member knows, and its log: for those who look on. */
  get member(): Pick<Driver, 'status' | 'logEntries'> | undefined {
    return this.#driver;
  }
  /** Whether the disk has all that was agreed on up to `index`: it is applied a moment before. */
  hasStored(index: number): boolean {
    const { compacted, entries } = this.#driver?.stored() ?? emptyLog();
    return (entries.at(-1) ?? compacted).index >= index;
  }
  /**
   * `answered` will tell of it under `number`. False while we are in no group, or too much waits.
   */
  request(command: Command, number: number): boolean {
    if (this.#driver === undefined || this.#isPaused) return false;
    const { request, effects } = this.#driver.request(command);
    const isAsked = this.#questions.requested(request, number);
    this.#do(effects);
    return isAsked;
  }
  /**
   * `readable` under `number` says that the machine has now all that was agreed on when this was
   * asked.
   */
  read(number: number): boolean {
    if (this.#driver === undefined || this.#isPaused) return false;
    const { read, effects } = this.#driver.read();
    const isAsked = this.#questions.reading(read, number);
    this.#do(effects);
    return isAsked;
  }

  /**
   * Places that this device can give out alone; undefined where another tab of it sees to them, or
   * nobody knows what was agreed on.
   */
  get inHand(): PlacesInHand | undefined {
    return this.#driver === undefined || this.#driver.isFrozen || this.#isPaused
      ? undefined
      : this.#firstSeat?.places;
  }
  /** `given` under `number` tells of it. */
  take(resource: string, number: number): void {
    const [places, machine] = [this.inHand, this.machine];
    const done = (wish: string | undefined): void => this.#tell({ type: 'given', take: number, wish });
    if (places === undefined || machine === undefined) done(undefined);
    else places.take(machine, resource, done);
  }

  /** Another member begins here in its place. */
  close(): void {
    this.#questions.giveUp();
    this.#driver?.freeze();
  }

  view(): GroupView {
    const view = viewOf(this.#host, this.#driver, this.#seat, this.#knownMembers, this.#charterId);
    return this.#isPaused ? { ...view, decides: false, isPaused: true } : view;
  }

  /** A paused member decides nothing and has no vote, as if it were offline. It keeps its state. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#changed();
  }

  // ── Epochs ────────────────────────────────────────────────────────────────────────────────────────────────

  /** The first epoch. Undefined: begun. */
  found(): RecoveryRefusal | undefined {
    return this.#seat === undefined ? this.restore([], 0) : { reason: 'not-needed' };
  }
  /** Whether `restore` would begin: this member has no state, and nobody who is reached leads. */
  restorable(): RecoveryRefusal | undefined {
    if (this.#isBusy) return { reason: 'under-way' };
    const isLed = this.#knownMembers
      .here(this.#charterId)
      .some(({ known, peer }) => peer.isConnected && known.role === 'leader');
    const isNeeded = this.#seat === undefined || ((this.machine?.index ?? 0) === 0 && !isLed);
    return isNeeded ? undefined : { reason: 'not-needed' };
  }
  /**
   * Begins an epoch after `epochBefore` and after any that is known, with these decisions and
   * nothing else of an earlier group. Undefined: begun.
   */
  restore(decisions: Iterable<Decision>, epochBefore: number): RecoveryRefusal | undefined {
    const refusal = this.restorable();
    if (refusal !== undefined) return refusal;
    const seat = this.#seat;
    const nonce = seat === undefined ? this.#nonce0 : this.#newNonce();
    const before = Math.max(epochBefore, seat?.charter.record.epoch ?? 0);
    const member = memberIdOf(this.#host.crypto, this.#host.deviceKey, nonce);
    const signer = toHex(this.#host.deviceKey);
    const log = foundingLog([member], Machine.inheriting(decisions));
    const { term: lastTerm, index: lastIndex } = log.compacted;
    const record = { epoch: before + 1, before, signer, member, lastTerm, lastIndex, term: lastTerm + 1 };
    this.#charterSigning.sign(record, charter => {
      this.#driver?.freeze();
      this.#begin({ nonce, charter, log, before: seat?.before ?? [] });
    });
    return undefined;
  }

  /** Whether `recover` would begin. */
  recoverable(): RecoveryRefusal | undefined {
    const driver = this.#driver;
    if (this.#isBusy) return { reason: 'under-way' };
    if (driver === undefined || driver.isFrozen || driver.configuration.incoming.length === 0)
      return { reason: 'knows-nothing' };
    const { reachable, majority } = this.view();
    if (reachable >= majority) return { reason: 'not-needed' };
    const further = this.#further(driver);
    return further && { reason: 'behind', further };
  }
  /** A member that is connected, and whose log is more up to date. */
  #further(driver: Driver): ReplicaId | undefined {
    const own = driver.status();
    const ownTerm = termOf(driver.stored());
    for (const { known, peer } of this.#knownMembers.here(this.#charterId)) {
      const { lastTerm, lastIndex, replicaId } = known;
      const isFurther = lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex > own.lastIndex);
      if (peer.isConnected && isFurther) return replicaId;
    }
    return undefined;
  }
  /**
   * A person asks for it: most voters are gone for good. The next epoch begins with what is known
   * here. Undefined: begun.
   */
  recover(): RecoveryRefusal | undefined {
    const refusal = this.recoverable();
    if (refusal === undefined) this.#beginAgain(this.#oldGroup());
    return refusal;
  }
  /** Undefined unless our group is from before the locks in force. */
  #oldGroup(): OldGroup | undefined {
    const [driver, charter] = [this.#driver, this.#seat?.charter];
    if (driver === undefined || charter === undefined || charter.locksHash === locksHashOf(this.#host))
      return undefined;
    const isBehind = this.#further(driver) !== undefined;
    return { driver, record: charter.record, charterId: this.#charterId, isBehind };
  }
  #renew(nowMs: number): void {
    const old = this.#oldGroup();
    if (old === undefined || this.#isBusy || !this.#renewal.isDue(nowMs, old)) return;
    if (!this.hasStored(old.driver.status().lastIndex)) return;
    // A leader would confirm more while the charter is being signed.
    old.driver.freeze();
    this.#beginAgain(old);
  }
  #beginAgain(old: OldGroup | undefined): void {
    const [driver, seat] = [this.#driver, this.#seat];
    assert(driver !== undefined && seat !== undefined, 'what is recoverable is known');
    const nonce = this.#newNonce();
    const member = memberIdOf(this.#host.crypto, this.#host.deviceKey, nonce);
    const stored = driver.stored();
    // Terms that others have reached count, too: the new one is above them all.
    let { term } = driver.status();
    for (const { known } of this.#knownMembers.here(this.#charterId)) term = Math.max(term, known.term);
    const log = { ...stored, hardState: { ...stored.hardState, term } };
    const recovered = recover([{ log }], {
      before: old === undefined ? seat.charter.record.epoch : this.#renewal.epochBefore(old),
      signer: toHex(this.#host.deviceKey),
      member,
    });
    assert(recovered !== undefined, 'there is a survivor');
    const begun = old === undefined ? recovered : inFirstTerms(recovered);
    this.#charterSigning.sign(begun.record, charter => {
      driver.freeze();
      this.#begin({ nonce, charter, log: begun.log, before: seat.before });
    });
  }
  /** A newcomer waits for its entry, too. */
  get #isBusy(): boolean {
    if (this.#isPaused || !mayWrite(this.#host, toHex(this.#host.deviceKey))) return true;
    return this.#charterSigning.isSigning || (this.#writing.isBusy && this.#driver === undefined);
  }

  /** False: this was not ours to answer. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    if (this.#relay.signed(token, signature)) return true;
    if (!this.#charterSigning.signed(token, signature)) return false;
    this.#changed();
    return true;
  }
  /** False: this was not ours to answer. */
  verified(token: Token, holds: boolean): boolean {
    return this.#relay.verified(token, holds) || this.#charterSigning.verified(token, holds);
  }
  /**
   * There is a higher epoch than ours, or one at all: another member begins, and what ours had
   * confirmed is remembered.
   */
  #follow(charter: Charter): void {
    const earlier = this.#seat?.before ?? [];
    const kept = charter.locksHash === undefined ? earlier : notCancelled(earlier, this.#driver);
    const before = new Map(kept.map(booked => [booked.wish, booked]));
    for (const booked of this.#driver?.machine.confirmed() ?? []) before.set(booked.wish, booked);
    this.#driver?.freeze();
    const nonce = this.#seat === undefined ? this.#nonce0 : this.#newNonce();
    this.#begin({ nonce, charter, log: emptyLog(), before: [...before.values()] });
  }

  /** Another member from now on, in this seat. */
  #begin(seat: { nonce: Uint8Array; charter: Charter; log: StoredLog; before: readonly Booked[] }): void {
    this.#questions.giveUp();
    this.#driver = undefined;
    this.#isOnlyOurs = true;
    this.#seat = seat;
    this.#charterId = charterIdOf(this.#host.crypto, seat.charter);
    this.#writing.write(this.#writer.begin(seat), () => {
      this.#start(seat);
      if (seat.charter.locksHash !== undefined) this.#sender.charter(seat.charter);
    });
    if (this.#charterToSay !== undefined) this.#sender.charter(seat.charter);
  }
  /**
   * Under a lock not before the disk has it. All who hear it give up their logs for ours, and a tab
   * may be closed at that moment, since no person has asked for this.
   */
  get #charterToSay(): Charter | undefined {
    const charter = this.#seat?.charter;
    return charter?.locksHash !== undefined && this.#driver === undefined ? undefined : charter;
  }
  #start(seat: Seat): void {
    const { random } = this.#config;
    const { tickMs, electionTicks, snapshotEveryEntries } = this.#tuning;
    const id = memberIdOf(this.#host.crypto, this.#host.deviceKey, seat.nonce);
    const { epoch } = seat.charter.record;
    this.#seat = seat;
    this.#charterId = charterIdOf(this.#host.crypto, seat.charter);
    const config = { id, random, tickMs, electionTicks, snapshotEveryEntries, epoch };
    const idle = this.#host.coalesces === true && { readsTime: hasStoreReservations };
    this.#driver = new Driver({ ...config, ...idle, priority: this.#priority }, seat.log, this.#nowMs);
    this.#changed();
  }
  /** What this store promised is lost: another member begins, that has promised nothing. */
  #startOver(): void {
    const seat = this.#seat;
    if (seat === undefined) return;
    this.#host.refuse('agreement: stored member lost', undefined);
    this.#begin({ ...seat, nonce: this.#newNonce(), log: emptyLog() });
  }
  /**
   * A copy of our store is at work elsewhere, and perhaps as the member that we are. What it
   * promises is not known here, so neither goes on under that number: each is another member, which
   * has what was agreed on and has promised nothing.
   */
  copied(): void {
    const [seat, driver] = [this.#seat, this.#driver];
    if (this.#isOnlyOurs || seat === undefined || driver === undefined) return;
    this.#host.refuse('agreement: member copied', undefined);
    this.#doubles.tell(this.#standing());
    this.#firstSeat?.places.forget();
    driver.freeze();
    this.#begin({ ...seat, nonce: this.#newNonce(), log: inheritedLog(driver.stored()) });
  }
  #newNonce(): Uint8Array {
    return Uint8Array.from({ length: nonceBytes }, () => this.#config.random.below(256));
  }

  rowsKept(token: Token, result: CommitResult): void {
    if (this.#writing.kept(token, result) || this.#firstSeat?.places.kept(token, result) === true)
      this.#changed();
  }

  // ── Links ─────────────────────────────────────────────────────────────────────────────────────────────────

  message(peer: ReplicaId, bytes: Uint8Array): void {
    // Not refused: it may be a newcomer whose entry is on its way.
    if (this.#host.gate !== undefined && this.#host.keyOf(peer) === undefined) return;
    const message = this.#decoded(peer, bytes);
    if (message?.type === 'relayed') this.#relay.came(peer, message.relayed);
    else if (message !== undefined) {
      this.#heard(peer, message);
      const said = message.type === 'standing' ? this.#knownMembers.of(peer) : undefined;
      if (said !== undefined && said.member === this.#driver?.id) this.#doubles.heard(peer);
    }
  }
  /**
   * Its device signed it. What a neighbour kept back for a while must not stand against what a link
   * says.
   */
  #relayed(from: ReplicaId, bytes: Uint8Array): void {
    const message = this.#decoded(from, bytes);
    if (message?.type === 'frame' || (message?.type === 'standing' && !this.#isLinked(from)))
      this.#heard(from, message);
  }
  #isLinked(peer: ReplicaId): boolean {
    for (const { replicaId, through } of this.#host.reached())
      if (replicaId === peer) return through === undefined;
    return false;
  }
  #decoded(peer: ReplicaId, bytes: Uint8Array): GroupMessage | undefined {
    const decoded = decodeGroupMessage(bytes);
    if (decoded.ok) return decoded.value;
    this.#host.refuse(`agreement: ${decoded.reason}`, peer);
    return undefined;
  }
  #heard(peer: ReplicaId, message: Exclude<GroupMessage, { type: 'relayed' }>): void {
    if (message.type === 'charter') this.#charterSigning.heard(message.charter, peer);
    else if (message.type === 'standing') {
      if (this.#knownMembers.heard(peer, message.standing)) this.#changed();
    } else {
      const known = this.#knownMembers.of(peer);
      // Of another group, or not introduced yet: as if it had been lost.
      if (known === undefined || known.charterId !== this.#charterId || this.#driver === undefined) return;
      if (!this.#isPaused) this.#do(this.#driver.receive(known.member, message.bytes));
    }
  }

  #standing(): Standing {
    const driver = this.#driver;
    const status = driver?.status();
    const nonce = this.#seat?.nonce ?? this.#nonce0;
    const traits = { ...this.#config.traits, isVisible: this.#attention.isVisible };
    // Not before the disk has it: a member that speaks in a group is bound by what it said there.
    if (driver === undefined || status === undefined)
      return { nonce, traits, charterId: undefined, role: 'none', term: 0, leaderId: 0, ...nowhere };
    const { term, leaderId, commitIndex, lastIndex } = status;
    const [applied, lastTerm] = [driver.machine.index, termOf(driver.stored())];
    const role = shownRole(status.role);
    return {
      nonce,
      traits,
      charterId: this.#charterId,
      role,
      term,
      leaderId,
      commitIndex,
      applied,
      lastTerm,
      lastIndex,
    };
  }
  #sayStanding(): void {
    this.#sender.standing(this.#standing(), this.#charterToSay);
  }

  #do(effects: readonly DriverEffect[]): void {
    this.#carryOut(effects);
    this.#changed();
  }
  #carryOut(effects: readonly DriverEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'persist': {
          const driver = this.#driver;
          this.#writing.write(this.#writer.write(effect.changes), () => {
            if (driver === this.#driver && driver !== undefined) this.#do(driver.persisted(effect.token));
          });
          break;
        }
        case 'send':
          this.#sender.frame(effect.to, effect.bytes, this.#charterId, effect.isRoutine);
          break;
        case 'answered':
          this.#questions.answered(effect.request, effect.outcome);
          break;
        case 'readable':
          this.#questions.readable(effect.read);
          break;
        case 'refused':
          this.#host.refuse(`agreement: ${effect.reason}`, this.#knownMembers.find(effect.from)?.replicaId);
          break;
        case 'store-lost':
          this.#startOver();
          break;
      }
    }
  }
  #tell(told: GroupTold): void {
    this.#host.emit({ type: 'group', told });
  }
  /** Tells of it when something that is shown is different. */
  #changed(): void {
    const driver = this.#driver;
    const status = driver?.status();
    const known = this.#knownMembers
      .here(this.#charterId)
      .map(
        ({ known: { member, role, term, applied }, peer }) =>
          `${member}${peer.isConnected ? '+' : '-'}${role}${term}/${applied}`,
      );
    const { term, leaderId, commitIndex, role } = status ?? {};
    const shown = [
      this.#isPaused,
      this.#charterId,
      role,
      term,
      leaderId,
      commitIndex,
      driver?.machine.index,
      ...known,
    ].join();
    if (shown === this.#shown) return;
    this.#shown = shown;
    this.#tell({ type: 'changed' });
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  get #nowMs(): number {
    return this.#host.clock.monotonicMs();
  }
  nextDueMs(): number {
    const tickMs = (this.#isPaused ? undefined : this.#driver?.nextTickMs) ?? Infinity;
    // The replica's own ticks come as often as Raft's, so a timer is needed only if one stays out.
    const slackMs = this.#host.coalesces === true ? this.#tuning.tickMs : 0;
    return Math.min(tickMs + slackMs, this.#writing.dueMs);
  }
  /** Whether others wait for this member's votes and heartbeats. */
  get votesWithOthers(): boolean {
    const { incoming = [], outgoing = [] } = this.#driver?.configuration ?? {};
    const voters = new Set([...incoming, ...outgoing]);
    return voters.size > 1 && voters.has(this.#driver?.id ?? 0);
  }
  tick(): void {
    const nowMs = this.#nowMs;
    this.#writing.tick(nowMs);
    this.#relay.tick();
    if (this.#isPaused) return;
    if (this.#doubles.isThere) this.copied();
    this.#driver?.setPriority(this.#priority);
    this.#carryOut(this.#driver?.pass(nowMs) ?? []);
    this.#renew(nowMs);
    if (this.#driver?.isLeader === true && !this.#driver.isFrozen) this.#lead(nowMs, this.#driver);
    if (this.#driver !== undefined) this.#carryOut(this.#firstSeat?.pass(nowMs, this.#driver) ?? []);
    this.#sayStanding();
    const charter = this.#charterToSay;
    if (charter !== undefined) this.#sender.charterAgain(charter, this.#charterId);
    this.#changed();
  }
  #lead(nowMs: number, driver: Driver): void {
    const isLongHidden = this.#attention.isLongHidden(nowMs);
    if (isLongHidden && this.#attention.isRelieved(driver, this.#charterId)) this.#handOver();
    const own = {
      ...this.#config.traits,
      member: driver.id,
      device: this.#host.deviceId,
      isUp: true,
      lag: 0,
      // A page that closes is hidden for a moment before: a change that is begun then would leave
      // nobody to decide.
      isVisible: !isLongHidden,
      thereMinutes: thereMinutesOf(driver.machine, this.#host.deviceId),
    };
    this.#carryOut(
      this.#leadership.lead(nowMs, driver, {
        own,
        charterId: this.#charterId,
        wallMs: this.#host.clock.wallMs(),
      }),
    );
  }

  // ── Hidden tabs ───────────────────────────────────────────────────────────────────────────────────────────

  setAway(away: boolean): void {
    this.#attention.setAway(away, this.#nowMs);
    this.#driver?.setPriority(this.#priority);
    this.#sayStanding();
  }
  /** The page is about to be frozen: what leads in it leads no more. */
  freezing(): void {
    this.#handOver();
  }
  #handOver(): void {
    const attentive = this.#attention.attentive(this.#charterId);
    this.#do(this.#driver?.handOver(member => attentive.has(member)) ?? []);
  }
  get #priority(): number {
    return this.#attention.priority(this.#nowMs, this.#driver, this.#charterId);
  }
}

/** Reservations of `space.store` end by the machine's time (`store/participant.ts`). */
function hasStoreReservations(machine: Machine): boolean {
  const read = machine.range({ from: 'store/reservation/', to: 'store/reservation0' }, { limit: 1 });
  return !read.ok || read.items.length > 0;
}

function termOf({ compacted, entries }: StoredLog): number {
  return (entries.at(-1) ?? compacted).term;
}

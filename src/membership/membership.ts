/**
 * Gossip membership for one replica: finds out quickly who is present, with few false accusations. A
 * synchronous state machine: inputs in, effects out (effects.ts).
 *
 * The obvious ways fail. If everybody pings everybody, that costs n² messages a second. If one server knows
 * who is there, we need a server, and it believes in a closed laptop for minutes. Gossip with fixed timeouts
 * calls slow tabs dead. So (SWIM, Das et al. 2002; Lifeguard, Dadgar et al. 2018):
 *
 *     watch     a few neighbours (overlay.ts), by phi accrual (heartbeat-monitor.ts)
 *     probe     a silent one, directly and through others
 *     suspect   gossip it to all; the accused refutes it with a signed, newer record
 *     declare   it dead once another confirms and its time is over, which confirmations shorten (suspicion.ts)
 *     remember  that it has gone: only its own record, with a higher incarnation, brings it back
 *
 * Rumours are piggybacked on any message that is sent (outbox.ts); those about life and death go at once.
 * Each heartbeat has a sum over the table (table.ts), which shows what was lost on the way. SPEC.md numbers
 * the rules.
 */
import { assertNever } from '../base/assert.ts';
import { equalBytes } from '../base/bytes.ts';
import type { ReplicaId } from '../base/ids.ts';
import { tombstoneAgeSMax } from '../base/limits.ts';
import { Counters, type TraceEvent } from '../base/trace.ts';
import { Accusations } from './accusations.ts';
import { decodeGossip, encodeGossip } from './codec.ts';
import { Comparing } from './comparing.ts';
import {
  heartbeatEveryMs,
  heartbeatSlackMs,
  phiSuspect,
  recordGatherMsOf,
  tombstoneMs,
  wakeAfterMs,
} from './config.ts';
import type { MembershipConfig, MembershipEffect, MembershipInput, MembershipToken } from './effects.ts';
import { IncomingRecords } from './incoming.ts';
import { LocalHealth } from './local-health.ts';
import { recordRumour, type GossipMessage, type Rumour } from './messages.ts';
import { Outbox } from './outbox.ts';
import { Overlay } from './overlay.ts';
import { OwnRecord } from './own-record.ts';
import type { MemberRecord } from './record.ts';
import { Table, type Member } from './table.ts';
import { RoundTrips } from './round-trips.ts';
import { HeartbeatMonitor } from './heartbeat-monitor.ts';

const noBytes = new Uint8Array();

/** Gossip membership with phi-accrual failure detection, without I/O. */
export class Membership {
  /** What was refused or dropped, by reason. */
  readonly refusals: Counters;
  readonly #config: MembershipConfig;
  readonly #self: ReplicaId;
  readonly #table = new Table();
  readonly #health = new LocalHealth();
  readonly #outbox = new Outbox();
  readonly #overlay: Overlay;
  readonly #monitor: HeartbeatMonitor;
  readonly #own: OwnRecord;
  readonly #accusations: Accusations;
  readonly #comparing: Comparing;
  readonly #roundTrips = new RoundTrips();
  readonly #links = new Set<ReplicaId>();
  readonly #incoming: IncomingRecords;
  #effects: MembershipEffect[] = [];
  #lastToken = 0;
  #sequence = 0;
  #tickedMs: number | undefined;
  #heartbeatDueMs = -Infinity;
  #reapedMs = -Infinity;
  #left = false;
  #ways: ReadonlyMap<ReplicaId, ReplicaId> = new Map<ReplicaId, ReplicaId>();
  /**
   * The state of the table and the active view that `#ways` belongs to; undefined once that has
   * changed.
   */
  #waysOf: number | undefined;

  constructor(config: MembershipConfig) {
    this.#config = config;
    this.refusals = config.refusals ?? new Counters();
    this.#self = config.replicaId;
    const nowMs = () => this.#nowMs;
    const emit = (effect: MembershipEffect) => this.#emit(effect);
    const send = (peer: ReplicaId, message: GossipMessage, lane: 'control' | 'data' = 'control') => {
      this.#send(peer, message, lane);
    };
    const newToken = () => ++this.#lastToken;
    const refuse = (reason: string, from: ReplicaId | undefined) => {
      this.#refuse(reason, from);
    };
    const own = { self: this.#self, random: config.random, table: this.#table, health: this.#health, nowMs };
    this.#monitor = new HeartbeatMonitor({
      ...own,
      detectorFrom: config.detectorFrom,
      send,
      accuse: (peer, phi) => this.#accusations.accuse(peer, phi),
      linkIsDead: peer => this.#dropLink(peer, 'silent'),
    });
    this.#overlay = new Overlay({
      ...own,
      send: (peer, request) => send(peer, { type: 'neighbour', request }, 'data'),
      dial: session => emit({ type: 'dial', session }),
      reaches: session => config.reaches?.(session) ?? true,
      drop: (peer, reason) => this.#dropLink(peer, reason),
      activated: peer => {
        this.#waysOf = undefined;
        this.#monitor.begin(peer);
        this.#own.viewChanged(this.#nowMs, recordGatherMsOf(this.#table.presentCount));
        emit({ type: 'neighbour', peer, active: true });
      },
      deactivated: peer => {
        this.#waysOf = undefined;
        this.#monitor.end(peer);
        this.#own.viewChanged(this.#nowMs, recordGatherMsOf(this.#table.presentCount));
        emit({ type: 'neighbour', peer, active: false });
      },
    });
    this.#own = new OwnRecord({
      config,
      active: () => this.#overlay.active,
      newToken,
      emit,
      published: (record, bytes, urgent) => this.#installed(record, bytes, undefined, urgent),
    });
    this.#incoming = new IncomingRecords({
      config,
      table: this.#table,
      newToken,
      emit,
      refuse,
      notifyGone: (to, replicaId, incarnation) => {
        this.#notifyGone(to, replicaId, incarnation);
      },
    });
    this.#accusations = new Accusations({
      ...own,
      outbox: this.#outbox,
      monitor: this.#monitor,
      overlay: this.#overlay,
      roundTripMsTo: peer => this.#roundTrips.ms(peer),
      refute: incarnation => {
        if (incarnation < this.#own.incarnation) return;
        this.#health.worse();
        this.#own.refute(incarnation, this.#nowMs);
      },
      refuse,
      changed: member => this.#changed(member),
      trace: event => this.#trace(event),
    });
    this.#comparing = new Comparing({ ...own, send, rumoursOf: member => this.#rumourOf(member) });
  }

  // ── What the app reads ────────────────────────────────────────────────────────────────────────────────────

  /** Everyone known, including members that went lately. */
  members(): Iterable<Readonly<Member>> {
    return this.#table.members();
  }
  member(replicaId: ReplicaId): Readonly<Member> | undefined {
    return this.#table.get(replicaId);
  }
  get presentCount(): number {
    return this.#table.presentCount;
  }
  isPresent(replicaId: ReplicaId): boolean {
    return this.#table.isPresent(replicaId);
  }
  /**
   * How improbable a neighbour's silence is; undefined for all others. At `phiThreshold` it is
   * accused.
   */
  phiOf(peer: ReplicaId): number | undefined {
    return this.#monitor.phi(peer);
  }
  /** By which factor others' timeouts should grow, because this member or most neighbours are slow (MEM6). */
  slowness(peer: ReplicaId | undefined): number {
    return this.#monitor.slowness(peer);
  }
  /**
   * Whether we receive nothing from this neighbour. Either it has been silent for too long by our own
   * patience, or for long enough that we do not contradict others who accuse it. Undefined for all others.
   */
  isSilent(peer: ReplicaId): boolean | undefined {
    const phi = this.#monitor.phi(peer);
    if (phi === undefined) return undefined;
    if (phi >= phiSuspect) return true;
    return this.#table.get(peer)?.state === 'suspect' && !this.#monitor.isReceiving(peer);
  }
  get phiThreshold(): number {
    return phiSuspect;
  }
  /** Smoothed. Undefined until one of our heartbeats was echoed. */
  roundTripMsTo(peer: ReplicaId): number | undefined {
    return this.#roundTrips.ms(peer);
  }
  /** 0 means healthy; see local-health.ts. */
  get healthScore(): number {
    return this.#health.score;
  }
  get active(): ReadonlySet<ReplicaId> {
    return this.#overlay.active;
  }
  /**
   * The members that can be reached from us through our neighbours, theirs, and so on. For each, the
   * neighbour of ours where the route begins.
   */
  ways(): ReadonlyMap<ReplicaId, ReplicaId> {
    if (this.#waysOf !== this.#table.changes) {
      this.#waysOf = this.#table.changes;
      this.#ways = this.#table.waysFrom(this.#self, this.#overlay.active);
    }
    return this.#ways;
  }
  get incarnation(): number {
    return this.#own.incarnation;
  }
  /** Records that came from outside and wait for their signatures. */
  get verifyingCount(): number {
    return this.#incoming.verifyingCount;
  }

  // ── Inputs ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Publishes our first record. Call it once, first. */
  open(): readonly MembershipEffect[] {
    this.#own.setProfile(this.#config.profile, this.#nowMs);
    return this.#drainEffects();
  }

  step(input: MembershipInput): readonly MembershipEffect[] {
    if (this.#left) return [];
    switch (input.type) {
      case 'tick':
        this.#tick();
        break;
      case 'signed':
        this.#own.signed(input.token, input.signature);
        this.#own.tick(this.#nowMs);
        break;
      case 'verified':
        this.#verified(input.token, input.holds);
        break;
      case 'link-up':
        this.#linkUp(input.peer, input.session);
        break;
      case 'link-down':
        this.#linkDown(input.peer);
        break;
      case 'message':
        this.#message(input.peer, input.bytes);
        break;
      case 'alive':
        this.#monitor.alive(input.peer);
        break;
      case 'met':
        if (input.session !== this.#config.session) this.#overlay.discovered(input.session);
        break;
      case 'unmet':
        this.#overlay.unmet(input.session);
        break;
      case 'profile':
        this.#own.setProfile(input.profile, this.#nowMs);
        break;
      case 'leave':
        this.#leave();
        break;
      default:
        assertNever(input);
    }
    this.#sendUrgently();
    return this.#drainEffects();
  }

  // ── Links ─────────────────────────────────────────────────────────────────────────────────────────────────

  #linkUp(peer: ReplicaId, session: string): void {
    this.#links.add(peer);
    this.#outbox.open(peer);
    this.#overlay.linkUp(peer, session);
    this.#roundTrips.forget(peer);
    const own = this.#table.get(this.#self);
    if (own !== undefined) this.#outbox.send(peer, recordRumour(own));
    // A member that we believed gone is notified at once, and refutes it.
    const goneAt = this.#table.goneAt(peer);
    if (goneAt !== undefined) this.#notifyGone(peer, peer, goneAt);
    this.#comparing.linkUp(peer);
  }

  #linkDown(peer: ReplicaId): void {
    if (!this.#links.delete(peer)) return;
    this.#outbox.close(peer);
    this.#comparing.linkDown(peer);
    this.#roundTrips.forget(peer);
    this.#accusations.lost(peer, this.#overlay.active.has(peer));
    this.#overlay.linkDown(peer);
  }

  #dropLink(peer: ReplicaId, reason: string): void {
    if (!this.#links.has(peer)) return;
    // This is the last chance to send it.
    if (this.#outbox.isUrgent(peer)) this.#send(peer, { type: 'gossip' });
    this.#emit({ type: 'drop-link', peer, reason });
    this.#linkDown(peer);
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  #tick(): void {
    const nowMs = this.#nowMs;
    const gapMs = nowMs - (this.#tickedMs ?? nowMs);
    this.#tickedMs = nowMs;
    this.#health.ticked(gapMs);
    if (gapMs >= wakeAfterMs) this.#wake(gapMs);
    this.#overlay.tick();
    this.#monitor.tick();
    this.#accusations.tick();
    this.#own.tick(nowMs);
    if (nowMs >= this.#heartbeatDueMs - heartbeatSlackMs) this.#heartbeat(nowMs);
    if (nowMs - this.#reapedMs < heartbeatEveryMs) return;
    this.#reapedMs = nowMs;
    this.#table.reap(nowMs);
  }

  #wake(gapMs: number): void {
    this.#health.worst();
    this.#monitor.wake();
    this.#accusations.wake();
    if (gapMs < tombstoneMs / 2) return;
    for (const { replicaId } of [...this.#table.members()])
      if (replicaId !== this.#self) this.#overlay.gone(replicaId);
    this.#table.forgetOthers(this.#self);
  }

  #heartbeat(nowMs: number): void {
    // Heartbeats stay on a grid, so a tick that comes a little late does not delay all later ones.
    this.#heartbeatDueMs = Math.max(this.#heartbeatDueMs + heartbeatEveryMs, nowMs + heartbeatEveryMs / 2);
    const stateHash = this.#config.stateHash();
    const sequence = this.#sequence++;
    this.#roundTrips.beats(sequence, nowMs);
    const message = { type: 'heartbeat', sequence, stateHash, tableHash: this.#table.sum } as const;
    for (const peer of this.#overlay.active)
      this.#send(peer, { ...message, ...this.#roundTrips.echoTo(peer, nowMs) });
  }

  // ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────

  #message(peer: ReplicaId, bytes: Uint8Array): void {
    if (!this.#links.has(peer)) return;
    const decoded = decodeGossip(bytes);
    if (!decoded.ok) {
      this.#refuse(`gossip: ${decoded.reason}`, peer);
      return;
    }
    const { message, rumours } = decoded.value;
    if (message.type !== 'heartbeat') this.#monitor.alive(peer);
    for (const rumour of rumours) this.#rumour(rumour, peer, message.type === 'share');
    switch (message.type) {
      case 'heartbeat':
        this.#monitor.heartbeat(peer, message.sequence);
        this.#roundTrips.came(peer, message, this.#nowMs);
        this.#accusations.received(peer);
        this.#comparing.heartbeat(peer, message.tableHash);
        this.#emit({ type: 'state-hash', peer, hash: message.stateHash.slice() });
        break;
      case 'probe':
        this.#send(peer, { type: 'ack', nonce: message.nonce, heard: true });
        break;
      case 'probe-request':
        this.#monitor.asked(peer, message.nonce, message.target, message.hops);
        break;
      case 'ack':
        this.#monitor.answered(peer, message.nonce, message.heard);
        break;
      case 'gossip':
        break;
      case 'compare':
        this.#comparing.compare(peer, message.sums);
        break;
      case 'share':
        for (const rumour of this.#comparing.shared(message.parts, message.of, rumours))
          this.#outbox.send(peer, rumour);
        break;
      case 'neighbour':
        this.#overlay.received(peer, message.request);
        break;
      default:
        assertNever(message);
    }
  }

  /**
   * `asked`: the rumour is part of an answer to our question, so tombstones of strangers in it are
   * news.
   */
  #rumour(rumour: Rumour, from: ReplicaId, asked: boolean): void {
    this.#outbox.receivedFrom(from, rumour);
    switch (rumour.type) {
      case 'record':
        this.#incoming.rumour(rumour, from);
        return;
      case 'suspect':
        this.#accusations.suspect(rumour, from);
        return;
      case 'dead':
        this.#accusations.dead(rumour, from, asked);
        return;
      default:
        assertNever(rumour);
    }
  }

  #verified(token: MembershipToken, holds: boolean): void {
    const incoming = this.#incoming.verified(token, holds);
    if (incoming === undefined) return;
    const { record, bytes, from } = incoming;
    if (record.replicaId === this.#self) {
      // It comes from an earlier session of ours, or from a copy of this profile. Either way we
      // take the next incarnation.
      const known = this.#table.get(this.#self);
      if (!equalBytes(known?.bytes ?? noBytes, bytes)) this.#own.refute(record.incarnation, this.#nowMs);
    } else if (this.#incoming.supersedes(record.replicaId, record.incarnation, bytes)) {
      const before = this.#table.get(record.replicaId);
      const matters = before?.state !== 'alive' || !record.present;
      this.#installed(record, bytes, from, matters);
    }
  }

  #installed(record: MemberRecord, bytes: Uint8Array, from: ReplicaId | undefined, urgent: boolean): void {
    const before = this.#table.get(record.replicaId);
    const member = this.#table.install(record, bytes, this.#nowMs);
    this.#comparing.changed();
    if (before?.state === 'suspect' && record.present)
      this.#trace({ type: 'refuted', replicaId: record.replicaId, incarnation: record.incarnation });
    this.#outbox.spread(recordRumour(member), { urgent, except: from });
    if (record.replicaId === this.#self) return;
    this.#changed(member);
  }

  /** Notifies the app and the overlay. */
  #changed(member: Member): void {
    const { replicaId, state, record } = member;
    this.#comparing.changed();
    this.#emit({ type: 'member-changed', replicaId, state, record });
    if (state === 'left' || state === 'dead') this.#overlay.gone(replicaId);
    this.#trace({ type: 'member', replicaId, state, incarnation: member.incarnation });
  }

  #leave(): void {
    const { farewell } = this.#own;
    if (farewell !== undefined) {
      const rumours = [recordRumour(farewell)];
      for (const peer of this.#links)
        this.#emit({ type: 'send', peer, lane: 'data', bytes: encodeGossip({ type: 'gossip' }, rumours) });
    }
    this.#left = true;
  }

  // ── Outward ───────────────────────────────────────────────────────────────────────────────────────────────

  get #nowMs(): number {
    return this.#config.clock.monotonicMs();
  }

  #notifyGone(peer: ReplicaId, replicaId: ReplicaId, incarnation: number): void {
    const left = this.#table.get(replicaId);
    if (left?.state === 'left') this.#outbox.send(peer, recordRumour(left));
    else this.#outbox.send(peer, this.#deadRumour(replicaId, incarnation));
  }
  #deadRumour(replicaId: ReplicaId, incarnation: number): Rumour {
    const diedMs = this.#table.diedMs(replicaId) ?? this.#nowMs;
    const ageS = Math.min(tombstoneAgeSMax, Math.max(0, Math.floor((this.#nowMs - diedMs) / 1000)));
    return { type: 'dead', replicaId, incarnation, ageS };
  }
  #rumourOf(member: Member): Rumour {
    if (member.state !== 'dead') return recordRumour(member);
    return this.#deadRumour(member.replicaId, member.incarnation);
  }

  #sendUrgently(): void {
    for (const peer of this.#outbox.hasten(this.#nowMs)) this.#send(peer, { type: 'gossip' });
  }
  #send(peer: ReplicaId, message: GossipMessage, lane: 'control' | 'data' = 'control'): void {
    if (!this.#links.has(peer)) return;
    const rumours = message.type === 'share' ? this.#comparing.shareOf(message) : this.#outbox.drain(peer);
    this.#emit({ type: 'send', peer, lane, bytes: encodeGossip(message, rumours) });
  }
  #emit(effect: MembershipEffect): void {
    this.#effects.push(effect);
  }
  #trace(event: TraceEvent): void {
    if (this.#config.traced === true) this.#effects.push({ type: 'trace', event });
  }
  #refuse(reason: string, from: ReplicaId | undefined): void {
    this.refusals.add(reason);
    this.#trace(from === undefined ? { type: 'refused', reason } : { type: 'refused', reason, from });
  }
  #drainEffects(): readonly MembershipEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
}

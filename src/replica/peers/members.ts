/**
 * Runs a replica's gossip membership, with its phi-accrual failure detector (src/membership), which knows
 * neither links nor sync. It maps membership's tokens to the replica's and peer ids to links, and reports
 * changes of members to the status. `list()` returns who is alive.
 */
import { deviceIdOf, type DeviceId, type ReplicaId } from '../../base/ids.ts';
import type { MembershipEffect, MembershipInput, MembershipToken } from '../../membership/effects.ts';
import { Membership } from '../../membership/membership.ts';
import type { MemberRecord, Role } from '../../membership/record.ts';
import type { MemberState } from '../../membership/table.ts';
import type { Counters } from '../../base/trace.ts';
import type { Lane } from '../../net/transport.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Effect, Token } from '../effects.ts';
import { cleanName, type Profile } from './profile.ts';

/**
 * A member as we believe it to be now. `alive` and `suspect` are present; `left` announced that it leaves,
 * `dead` stopped answering.
 */
export interface Member {
  readonly replicaId: ReplicaId;
  readonly deviceId: DeviceId;
  /** The name under which it can be dialled. */
  readonly session: string;
  readonly state: MemberState;
  /** When it entered this state, in monotonic milliseconds. */
  readonly sinceMs: number;
  readonly name: string;
  readonly colour: number;
  readonly role: Role;
  readonly tabIndex: number;
  /** As `MemberRecord.neighbours`. */
  readonly neighbours: readonly string[];
  /** Its page is visible. */
  readonly visible: boolean;
  /** How improbable its silence is, if it is a neighbour. From `phiSuspect` on it is accused. */
  readonly phi: number | undefined;
}

export interface MembersContext {
  readonly config: ReplicaConfig;
  readonly refusals: Counters;
  /** 8 bytes over what the disk holds. */
  stateHash(): Uint8Array;
  newToken(): Token;
  emit(effect: Effect): void;
  send(peer: ReplicaId, lane: Lane, bytes: Uint8Array): void;
  drop(peer: ReplicaId, reason: string): void;
  /** A heartbeat carried the hash of `peer`'s disk. */
  stateHashCame(peer: ReplicaId, hash: Uint8Array): void;
  /** The peer has joined or left the active view. */
  neighbour(peer: ReplicaId, active: boolean): void;
  /** A member has joined, is suspected, has refuted that, has left or failed, or has changed its record. */
  changed(peer: ReplicaId, state: MemberState): void;
}

/** If a tick follows the last one sooner than this, it is no measure of our health. */
const tickEveryMs = 200;

export class Members {
  readonly #context: MembersContext;
  readonly #membership: Membership;
  readonly #tokens = new Map<Token, MembershipToken>();
  /** Sessions that signaling has discovered: we can dial these. */
  readonly #discovered = new Set<string>();
  readonly #devices = new Map<ReplicaId, DeviceId>();
  readonly #role: Role;
  #profile: Profile = { name: 'Someone', colour: 1 };
  #visible = true;
  #tickedMs = -Infinity;
  #opened = false;

  constructor(context: MembersContext) {
    this.#context = context;
    const { keys, device, tabIndex, incarnation, role = 'editor', traced, ...config } = context.config;
    this.#role = role;
    this.#membership = new Membership({
      ...config,
      spaceId: keys.spaceId,
      deviceKey: device.deviceKey,
      slot: tabIndex,
      logIncarnation: incarnation,
      profile: this.#publishedProfile,
      stateHash: () => context.stateHash(),
      reaches: session => this.#discovered.has(session),
      traced: Boolean(traced),
      refusals: context.refusals,
    });
  }

  // ── Read ──────────────────────────────────────────────────────────────────────────────────────────────────

  /** Everyone but ourselves, including those who left in the last half minute. */
  *list(): Iterable<Member> {
    for (const member of this.#membership.members()) {
      const { replicaId, state, sinceMs, record } = member;
      if (replicaId === this.#context.config.replicaId) continue;
      yield {
        replicaId,
        deviceId: this.#deviceOf(record),
        session: record.session,
        state,
        sinceMs,
        name: cleanName(record.name),
        colour: record.colour,
        role: record.role,
        tabIndex: record.slot,
        neighbours: record.neighbours,
        visible: record.visible,
        phi: this.phiOf(replicaId),
      };
    }
  }
  /** Those in `list` who are there. Cheap enough for each keystroke. */
  *presentIds(): Iterable<ReplicaId> {
    for (const { replicaId, state } of this.#membership.members())
      if ((state === 'alive' || state === 'suspect') && replicaId !== this.#context.config.replicaId)
        yield replicaId;
  }
  stateOf(peer: ReplicaId): MemberState | undefined {
    return this.#membership.member(peer)?.state;
  }
  /** The peer has said goodbye, and no tab of its device is present. */
  hasLeft(peer: ReplicaId, device: DeviceId): boolean {
    if (this.stateOf(peer) !== 'left') return false;
    return ![...this.list()].some(
      ({ deviceId, state }) => deviceId === device && (state === 'alive' || state === 'suspect'),
    );
  }
  /** The record of a present member. */
  memberOf(peer: ReplicaId): MemberRecord | undefined {
    return this.#membership.isPresent(peer) ? this.#membership.member(peer)?.record : undefined;
  }
  phiOf(peer: ReplicaId): number | undefined {
    return this.#membership.phiOf(peer);
  }
  slowness(peer: ReplicaId | undefined): number {
    return this.#membership.slowness(peer);
  }
  isSilent(peer: ReplicaId): boolean | undefined {
    return this.#membership.isSilent(peer);
  }
  roundTripMsTo(peer: ReplicaId): number | undefined {
    return this.#membership.roundTripMsTo(peer);
  }
  /** Ourselves included. */
  get presentCount(): number {
    return this.#membership.presentCount;
  }
  get active(): ReadonlySet<ReplicaId> {
    return this.#membership.active;
  }
  /** For each member that we have no link with, the neighbour through which it is reached. */
  ways(): ReadonlyMap<ReplicaId, ReplicaId> {
    return this.#membership.ways();
  }

  // ── What happens ──────────────────────────────────────────────────────────────────────────────────────────

  open(profile: Profile): void {
    this.#opened = true;
    this.setProfile(profile);
  }
  setProfile({ name, colour }: Profile): void {
    this.#profile = { name: cleanName(name), colour: Math.min(12, Math.max(1, Math.floor(colour))) };
    this.#publishProfile();
  }
  setAway(away: boolean): void {
    if (this.#visible === !away) return;
    this.#visible = !away;
    this.#publishProfile();
  }
  tick(): void {
    const nowMs = this.#context.config.clock.monotonicMs();
    if (nowMs - this.#tickedMs < tickEveryMs) return;
    this.#tickedMs = nowMs;
    this.#step({ type: 'tick' });
  }
  met(session: string, isMet: boolean): void {
    if (isMet) this.#discovered.add(session);
    else this.#discovered.delete(session);
    this.#step({ type: isMet ? 'met' : 'unmet', session });
  }
  linkUp(peer: ReplicaId, session: string): void {
    this.#step({ type: 'link-up', peer, session });
  }
  linkDown(peer: ReplicaId): void {
    this.#step({ type: 'link-down', peer });
  }
  message(peer: ReplicaId, bytes: Uint8Array): void {
    this.#step({ type: 'message', peer, bytes });
  }
  received(peer: ReplicaId): void {
    this.#step({ type: 'alive', peer });
  }
  signed(token: Token, signature: Uint8Array): void {
    const own = this.#removeToken(token);
    if (own !== undefined) this.#step({ type: 'signed', token: own, signature });
  }
  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    const own = this.#removeToken(token);
    if (own !== undefined) this.#step({ type: 'verified', token: own, holds });
    return own !== undefined;
  }
  /** Sends our signed farewell record on every link. After that we send nothing. */
  leave(): void {
    this.#step({ type: 'leave' });
  }

  // ── Inside ────────────────────────────────────────────────────────────────────────────────────────────────

  get #publishedProfile() {
    return { ...this.#profile, role: this.#role, visible: this.#visible };
  }
  #publishProfile(): void {
    if (this.#opened) this.#step({ type: 'profile', profile: this.#publishedProfile });
  }

  #deviceOf({ replicaId, deviceKey }: MemberRecord): DeviceId {
    let deviceId = this.#devices.get(replicaId);
    if (deviceId === undefined) {
      deviceId = deviceIdOf(this.#context.config.crypto, deviceKey);
      this.#devices.set(replicaId, deviceId);
    }
    return deviceId;
  }

  #removeToken(token: Token): MembershipToken | undefined {
    const own = this.#tokens.get(token);
    this.#tokens.delete(token);
    return own;
  }
  #token(own: MembershipToken): Token {
    const token = this.#context.newToken();
    this.#tokens.set(token, own);
    return token;
  }

  #step(input: MembershipInput): void {
    for (const effect of this.#membership.step(input)) this.#do(effect);
  }
  #do(effect: MembershipEffect): void {
    const emit = (output: Effect) => {
      this.#context.emit(output);
    };
    switch (effect.type) {
      case 'sign':
      case 'verify':
        emit({ ...effect, token: this.#token(effect.token) });
        break;
      case 'send':
        this.#context.send(effect.peer, effect.lane, effect.bytes);
        break;
      case 'dial':
        emit({ type: 'dial', session: effect.session });
        break;
      case 'drop-link':
        this.#context.drop(effect.peer, effect.reason);
        break;
      case 'neighbour':
        this.#context.neighbour(effect.peer, effect.active);
        break;
      case 'member-changed':
        if (effect.state === 'left' || effect.state === 'dead') this.#devices.delete(effect.replicaId);
        this.#context.changed(effect.replicaId, effect.state);
        break;
      case 'state-hash':
        this.#context.stateHashCame(effect.peer, effect.hash);
        break;
      case 'trace':
        emit(effect);
        break;
    }
  }
}

/**
 * The one derived sync state. The status pill at the top of the app, the People panel and the Lab read this
 * value. Nothing else computes it, so no two parts of a screen can disagree.
 *
 * It counts devices, never tabs: two tabs of one browser share one disk.
 */
import type { DeviceId, ReplicaId } from '../base/ids.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { LinkId, SignalingState } from '../net/transport.ts';
import type { StoreFailure } from '../storage/store.ts';
import { phiSuspect } from '../membership/config.ts';
import type { MemberState } from '../membership/table.ts';
import { clockNoteOf, type ClockNote } from './peers/clock-offsets.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import { fullCopiesOf, type DeviceStatus, type FullCopies } from './full-copies.ts';
import type { Link, PeerRecord } from './peers/peers.ts';
import type { Verification } from './history/history.ts';
import type { Member } from './peers/members.ts';

/** Whether this device's disk has what was typed here. */
export type Keeping =
  | { readonly type: 'kept' }
  /** Written but not yet confirmed by the disk. */
  | { readonly type: 'keeping'; readonly changes: number }
  /** The disk refuses: these changes live only in this tab's memory, and are sent to nobody. */
  | { readonly type: 'not-kept'; readonly reason: NotKept; readonly changes: number };

/**
 * Why changes are not stored: the disk's failure, or that the space has more devices than may write in it.
 * `cleared`: the disk has also lost what it had.
 */
export type NotKept = StoreFailure | 'crowded' | 'cleared';

/**
 * `connected`: we receive from it on its link. `silent`: nothing has arrived for longer than chance explains,
 * on our link or at the member that watches it. `through`: others report it present, but we have no link.
 * `gone`: absent, or not reachable.
 */
export type PeerState = 'connected' | 'silent' | 'through' | 'gone';

export interface PeerStatus {
  readonly replicaId: ReplicaId;
  /** Unknown until its certificate has arrived. */
  readonly deviceId: DeviceId | undefined;
  /** Another tab of this very device. */
  readonly sameDevice: boolean;
  readonly state: PeerState;
  /**
   * Its state in membership; undefined if membership has no record of it yet, or it has been gone for long.
   */
  readonly member: MemberState | undefined;
  /** How improbable its silence is; compare `phiThreshold`. Undefined if nobody watches a link. */
  readonly phi: number | undefined;
  /** Changes we have that it has not acknowledged. */
  readonly behind: number;
  /**
   * Its device has signed two batches with one number: its profile was copied, or it lies. Both
   * branches are kept. It should have no vote until somebody readmits it.
   */
  readonly forked: boolean;
  /** Changes that it has acknowledged and we lack. */
  readonly ahead: number;
  /** How many batches it had written when its link came up or resumed, if that is known. */
  readonly lengthWhenMet?: number | undefined;
  /**
   * How long we had received nothing from it on a link when the status was made; infinite if there never was
   * a link.
   */
  readonly silentMs: number;
  /** Round trip of the last heartbeat, once there was one. */
  readonly roundTripMs: number | undefined;
  /** False while its link is switched off here. */
  readonly linkOn: boolean;
}

/** False for a peer whose device is not known yet, since it may be a tab of this one. */
export const isOtherDevice = ({ deviceId, sameDevice }: PeerStatus): boolean =>
  deviceId !== undefined && !sameDevice;

/** What the status pill shows: the most important true thing, in this order. */
export type Pill =
  | { readonly type: 'not-kept'; readonly reason: NotKept; readonly changes: number }
  /**
   * The network switch or the browser says offline; no other device has `changes` of this device's
   * changes.
   */
  | { readonly type: 'offline'; readonly changes: number }
  /** No other device of this space was ever seen. */
  | { readonly type: 'only-here'; readonly keeping: boolean; readonly signaling: SignalingState }
  /** Others exist, but none is reachable now. */
  | { readonly type: 'alone'; readonly changes: number; readonly signaling: SignalingState }
  /**
   * Connected: `holding` of `known` devices (this one included) have everything that is here, others' edits
   * too. `keeping`: more will have it in a moment.
   */
  | {
      readonly type: 'together';
      readonly holding: number;
      readonly known: number;
      readonly keeping: boolean;
      readonly signaling: SignalingState;
    };

export interface SyncStatus {
  readonly pill: Pill;
  readonly keeping: Keeping;
  /** False while the switch in the app is off or the browser is offline. */
  readonly online: boolean;
  /** The switch is on but the browser is offline, so only this device's tabs and nearby devices are linked. */
  readonly isLocalOnly?: true;
  readonly signaling: SignalingState;
  readonly peers: readonly PeerStatus[];
  /** From this phi on, a peer is accused. */
  readonly phiThreshold: number;
  /** The profile of this very device was copied. */
  readonly forked: boolean;
  /** The other devices, ascending. */
  readonly devices: readonly DeviceStatus[];
  /** The pill shows this while a peer is connected; other screens show it at any time. */
  readonly copies: FullCopies;
  /** Whether this device's disk holds every change that is shown here. */
  readonly whole: boolean;
  /**
   * Changes of our own that this device's disk had lost when it opened, and that others gave back.
   */
  readonly takenBack: number;
  /** This device's clock is wrong, or may be; undefined if nobody needs to do anything about it. */
  readonly clockNote: ClockNote | undefined;
  /**
   * Batches that this device's disk held and that are damaged there. Nobody has sent them again so
   * far.
   */
  readonly lost: number;
  /** Whether the shown state matches the log. A joiner takes a while to find out. */
  readonly verification: Verification;
}

/** Everything the status is derived from. */
export interface StatusFacts {
  readonly replicaId: ReplicaId;
  readonly deviceId: DeviceId;
  readonly nowMs: number;
  readonly online: boolean;
  readonly isLocalOnly?: boolean;
  /** The links that work while the browser is offline. */
  readonly nearby?: ReadonlySet<LinkId>;
  readonly signaling: SignalingState;
  readonly failure: NotKept | undefined;
  /** Own changes the disk has not confirmed. */
  readonly unkept: number;
  readonly lost: number;
  readonly verification: Verification;
  readonly takenBack: number;
  /** How many of our batches this clock lacks. */
  readonly beyond: (clock: ReadonlyVectorClock) => number;
  /** Whether `lacks` batches, everything that it lacks, have all come in the last seconds. */
  readonly areFresh: (lacks: number, clock: ReadonlyVectorClock) => boolean;
  /** How many batches this clock has that we lack. */
  readonly ahead: (clock: ReadonlyVectorClock) => number;
  /** Devices that have signed two batches with one number. */
  readonly forked: ReadonlySet<DeviceId>;
  readonly durable: ReadonlyVectorClock;
  /** Our disk has everything that is here. */
  readonly isHeld: boolean;
  readonly settled: ReadonlyVectorClock;
  readonly devices: ReadonlyMap<ReplicaId, DeviceId>;
  /** Each as it is while it has acknowledged nothing, ascending. */
  readonly otherDevices: readonly DeviceStatus[];
  /** The replicas of this device. */
  readonly ownReplicas: Iterable<ReplicaId>;
  readonly ackedByDevice: ReadonlyMap<DeviceId, ReadonlyVectorClock>;
  /** Undefined until the network is attached. */
  readonly peerNetwork: PeerNetwork | undefined;
}

export function deriveStatus(facts: StatusFacts): SyncStatus {
  const { online, signaling, peerNetwork } = facts;
  const links = peerNetwork?.exchange.linkTable.links.values() ?? [];
  const peers = peersOf(facts);
  const keeping = keepingOf(facts);
  const changes = unsettledChanges(facts) + facts.unkept;
  const busy = keeping.type === 'keeping';
  const here = new Set<DeviceId | undefined>();
  for (const { deviceId, state, sameDevice } of peers)
    if (!sameDevice && (state === 'connected' || state === 'through')) here.add(deviceId);
  const devices = devicesOf(facts, here);
  const whole = facts.unkept === 0 && facts.isHeld;
  const hasHistory = facts.verification.type !== 'promised';
  const copies = fullCopiesOf(devices, whole && hasHistory, facts.failure === undefined && hasHistory);
  const { holding, known, coming } = copies;
  const pill = ((): Pill => {
    if (keeping.type === 'not-kept') return keeping;
    if (!online && here.size === 0) return { type: 'offline', changes };
    if (here.size > 0) return { type: 'together', holding, known, keeping: busy || coming > 0, signaling };
    if (known === 1) return { type: 'only-here', keeping: busy, signaling };
    return { type: 'alone', changes, signaling };
  })();
  return {
    pill,
    keeping,
    online,
    ...(facts.isLocalOnly === true && { isLocalOnly: true }),
    signaling,
    peers,
    phiThreshold: phiSuspect,
    devices,
    copies,
    whole,
    lost: facts.lost,
    verification: facts.verification,
    takenBack: facts.takenBack,
    clockNote: clockNoteOf(links, peer => facts.devices.get(peer), facts.deviceId, facts.nowMs),
    forked: facts.forked.has(facts.deviceId),
  };
}

/** `here`: the devices that are there. */
function devicesOf(
  { otherDevices, beyond, areFresh, ackedByDevice }: StatusFacts,
  here: ReadonlySet<DeviceId | undefined>,
): DeviceStatus[] {
  return otherDevices.map((device): DeviceStatus => {
    const { deviceId, replicaIds } = device;
    const acked = ackedByDevice.get(deviceId);
    if (acked === undefined) return device;
    const lacks = beyond(acked);
    const isCatchingUp = lacks > 0 && here.has(deviceId) && areFresh(lacks, acked);
    return { deviceId, replicaIds, lacks, isCatchingUp };
  });
}

function keepingOf({ failure, unkept }: StatusFacts): Keeping {
  if (failure === 'cleared' || (failure !== undefined && unkept > 0))
    return { type: 'not-kept', reason: failure, changes: unkept };
  return unkept > 0 ? { type: 'keeping', changes: unkept } : { type: 'kept' };
}

/** Stored changes of this device, including its other tabs, that no other device is known to hold. */
function unsettledChanges({ durable, ownReplicas, settled }: StatusFacts): number {
  let changes = 0;
  for (const replicaId of ownReplicas) {
    // The certificate is not something a person wrote.
    const elsewhere = Math.max(1, settled.get(replicaId) ?? 0);
    changes += Math.max(0, (durable.get(replicaId) ?? 0) - elsewhere);
  }
  return changes;
}

/** The peers that we have or had a link with, and every member that is there. */
function peersOf(facts: StatusFacts): PeerStatus[] {
  const { peerNetwork } = facts;
  if (peerNetwork === undefined) return [];
  const { links: all, peers: records } = peerNetwork.exchange.linkTable;
  const links = new Map<ReplicaId, Link>();
  for (const link of all.values()) if (link.peer !== undefined) links.set(link.peer, link);
  const members = new Map<ReplicaId, Member>();
  for (const member of peerNetwork.members.list()) members.set(member.replicaId, member);
  const isThere = ({ state }: Member) => state === 'alive' || state === 'suspect';
  const shown = [...members.values()].filter(isThere).map(({ replicaId }) => replicaId);
  return [...new Set([...records.keys(), ...shown])]
    .sort()
    .map(replicaId =>
      peerOf(
        facts,
        peerNetwork,
        replicaId,
        records.get(replicaId),
        links.get(replicaId),
        members.get(replicaId),
      ),
    );
}

function peerOf(
  facts: StatusFacts,
  peerNetwork: PeerNetwork,
  replicaId: ReplicaId,
  record: PeerRecord | undefined,
  link: Link | undefined,
  member: Member | undefined,
): PeerStatus {
  const { exchange, members } = peerNetwork;
  const deviceId = member?.deviceId ?? facts.devices.get(replicaId);
  const linkOn = !exchange.linkTable.isSwitchedOff(replicaId);
  // Without a link, what its device was last known to hold is newer than what it acknowledged on one.
  const known = link === undefined && deviceId !== undefined ? facts.ackedByDevice.get(deviceId) : undefined;
  const acknowledged = known ?? record?.acknowledged ?? new Map<ReplicaId, number>();
  const sameDevice = deviceId === facts.deviceId;
  const isNearby = link !== undefined && facts.nearby?.has(link.linkId) === true;
  const canReach = facts.online || ((sameDevice || isNearby) && facts.isLocalOnly === true);
  return {
    replicaId,
    deviceId,
    sameDevice,
    state: canReach ? stateOf(linkOn, link, member, () => hasWayTo(replicaId, peerNetwork)) : 'gone',
    member: member?.state,
    phi: members.phiOf(replicaId),
    behind: facts.beyond(acknowledged),
    ahead: facts.ahead(acknowledged),
    lengthWhenMet: link?.lengthWhenMet,
    forked: deviceId !== undefined && facts.forked.has(deviceId),
    silentMs: record === undefined ? Infinity : facts.nowMs - record.heardMs,
    roundTripMs: link && members.roundTripMsTo(replicaId),
    linkOn,
  };
}

function stateOf(
  linkOn: boolean,
  link: Link | undefined,
  member: Member | undefined,
  hasWay: () => boolean,
): PeerState {
  if (link !== undefined) return link.silent || !linkOn ? 'silent' : 'connected';
  if (member?.state === 'suspect') return 'silent';
  return member?.state === 'alive' && (linkOn || hasWay()) ? 'through' : 'gone';
}

const hasWayTo = (peer: ReplicaId, peerNetwork: PeerNetwork): boolean =>
  peerNetwork.reached().some(({ replicaId, isConnected }) => replicaId === peer && isConnected);

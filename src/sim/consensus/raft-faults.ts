/**
 * The faults that only Raft has: interrupted membership changes, leadership transfer, priority, and members
 * that are removed, emptied and added again.
 */
import {
  changeConfiguration,
  emptyConfiguration,
  membersOf,
  type Configuration,
  type ConfigurationChange,
} from '../../consensus/raft/configuration.ts';
import type { MemberId } from '../../consensus/member.ts';
import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import type { GroupFault } from './plan.ts';
import type { RaftDevice, RaftWorld } from './raft-world.ts';

/** The smallest group that survives the loss of a voter. */
const votersLeast = 3;
const pollMs = 50;
const leavesWithinMs = 400;
/** A member that was removed is emptied within this, or not added again. */
const emptiesWithinMs = 10_000;

export function inflictOnRaft(world: RaftWorld, fault: GroupFault, device: RaftDevice): void {
  switch (fault.type) {
    case 'clear-store':
      clearStore(world, device);
      return;
    case 'hand-over': {
      const leader = world.leader;
      if (leader?.driver === undefined || leader.asleep) return;
      world.say(leader, () => 'hands over');
      world.did(leader, leader.driver.handOver());
      // It receives nothing more, not even from its successor, and believes for a while that it leads.
      if (fault.device % 2 === 0)
        for (const { index } of world.devices)
          if (index !== leader.index) world.cut(index, leader.index, world.nowMs + 3 * world.electionMs);
      return;
    }
    case 'priority':
      setPriority(device, fault.priority);
      world.say(device, () => `has priority ${fault.priority} for ${fault.forMs}`);
      world.schedule(fault.forMs, () => {
        setPriority(device, undefined);
      });
      return;
    case 'change': {
      // A leader that may not know yet that it is deposed, or the next one in its first moment.
      const leaders = world.devices.filter(({ driver, asleep }) => driver?.isLeader === true && !asleep);
      const leader = leaders[Math.floor(fault.atMs) % Math.max(1, leaders.length)];
      if (leader === undefined || fault.other % 2 === 0)
        world.askNextLeader(next => {
          change(world, fault, next);
        });
      if (leader !== undefined) change(world, fault, leader);
      return;
    }
    default:
  }
}

function setPriority(device: RaftDevice, priority: number | undefined): void {
  device.priority = priority;
  device.driver?.setPriority(priority);
}

const isMember = (configuration: Configuration, id: MemberId): boolean => membersOf(configuration).has(id);

/**
 * Whether another member has forgotten its log and has not got it back. It may be a voter again that holds
 * nothing, and may follow an old message. Two such members could elect each other, and Raft guarantees
 * nothing then.
 */
const anotherForgot = ({ devices }: RaftWorld, device: RaftDevice): boolean =>
  devices.some(other => other !== device && hasForgotten(other));
const hasForgotten = ({ disk, mustReach }: RaftDevice): boolean => disk.hardState.commitIndex < mustReach;

/** Whether some configuration has a member that has lost its store. */
function isOneGone({ devices, logs }: RaftWorld): boolean {
  const present = new Set(devices.map(({ member }) => member));
  return logs.anyConfiguration(configuration => [...membersOf(configuration)].some(id => !present.has(id)));
}

/** One store at a time, and only where a majority is left without it. */
export function mayLoseLog(world: RaftWorld, device: RaftDevice): boolean {
  if (anotherForgot(world, device) || isOneGone(world)) return false;
  const { logs } = world;
  const few = (configuration: Configuration): boolean => {
    const { incoming, outgoing } = configuration;
    const halves = outgoing.length > 0 ? [incoming, outgoing] : [incoming];
    return isMember(configuration, device.member) && halves.some(half => half.length < votersLeast);
  };
  // A new, empty member has nothing to lose.
  return !logs.anyConfiguration(configuration => configuration.incoming.length > 0 && few(configuration));
}

/**
 * Makes a removed member forget its log, though not its vote. It may be added again. Every member must know
 * of the removal, also after a restart: it is committed on each disk, and a starting member applies that
 * before it becomes a candidate.
 */
function clearStore(world: RaftWorld, device: RaftDevice): boolean {
  const { member, disk } = device;
  const others = world.devices.filter(other => other !== device);
  const counts = (configuration: Configuration): boolean => isMember(configuration, member);
  if (disk.lastIndex === 0 || anotherForgot(world, device) || isOneGone(world)) return false;
  if (others.some(other => counts(committedOn(other.disk).configuration))) return false;
  // A newcomer that has a part of the log uses an old configuration, in which this one would vote for it with
  // nothing in its log.
  const lastChange = Math.max(...others.map(other => committedOn(other.disk).changedAt));
  const isBehind = ({ member, disk }: RaftDevice): boolean =>
    disk.hardState.commitIndex < lastChange &&
    world.logs.anyConfiguration(configuration => isMember(configuration, member));
  if (others.some(isBehind)) return false;
  const running = others.flatMap(({ driver }) => (driver === undefined ? [] : [driver.configuration]));
  if (running.some(counts) || world.logs.isMember(member)) return false;
  const { term, votedFor } = disk.hardState;
  world.kill(device, true);
  device.disk = new MemoryLogStorage();
  device.disk.hardState = {
    term: Math.max(term, disk.hardState.term),
    votedFor: disk.hardState.term > term ? disk.hardState.votedFor : votedFor,
    commitIndex: 0,
  };
  world.logs.cleared(member);
  device.cleared = true;
  device.mustReach = world.logs.committedIndex;
  world.say(device, () => 'forgets its log');
  world.start(device);
  return true;
}
/** The configuration after all changes that a disk knows to be committed. */
function committedOn(disk: MemoryLogStorage): {
  readonly configuration: Configuration;
  readonly changedAt: number;
} {
  let { configuration } = disk;
  let changedAt = disk.snapshot()?.index ?? 0;
  const from = Math.max(disk.firstIndex, (disk.snapshot()?.index ?? 0) + 1);
  const until = Math.min(disk.lastIndex, disk.hardState.commitIndex);
  if (from > until) return { configuration, changedAt };
  for (const entry of disk.entries(from, until + 1, Infinity)) {
    if (entry.type !== 'configuration') continue;
    const changed = changeConfiguration(configuration, entry.change);
    if (!changed.ok) continue;
    ({ configuration } = changed);
    changedAt = entry.index;
  }
  return { configuration, changedAt };
}

/**
 * The group's host adds it again: at once, or as soon as it may be emptied, which is what an
 * operator would wait for.
 */
function addAgain(world: RaftWorld, device: RaftDevice, empties: boolean, untilMs: number): void {
  world.schedule(empties ? pollMs : world.electionMs / 2, () => {
    const { leader } = world;
    if (world.isCalm || !device.isUp) return;
    if (empties && !clearStore(world, device)) {
      if (world.nowMs < untilMs) addAgain(world, device, empties, untilMs);
      return;
    }
    if (leader?.driver === undefined || leader.asleep) return;
    const wanted = { transition: 'auto', changes: [{ type: 'add-voter', id: device.member }] } as const;
    // An emptied member has much to write, and its first writes are slow.
    if (empties && Math.floor(world.nowMs) % 2 === 0) device.slowDiskUntilMs = world.nowMs + 1000;
    world.did(leader, leader.driver.proposeChange(wanted).effects);
  });
}

/** A leader fails just after a membership change: others may know of the change and not have applied it. */
function leaves(
  world: RaftWorld,
  { device: how, atMs }: GroupFault & { device: number },
  leader: RaftDevice,
): void {
  world.schedule(Math.floor(atMs) % leavesWithinMs, () => {
    if (world.isCalm || !leader.isUp) return;
    const forMs = 3 * world.electionMs;
    if (how % 2 === 0) world.sleep(leader, forMs, false);
    else {
      world.kill(leader, true);
      world.schedule(forMs, () => world.start(leader));
    }
  });
}

function change(world: RaftWorld, fault: Extract<GroupFault, { type: 'change' }>, leader: RaftDevice): void {
  if (leader.driver === undefined) return;
  const { configuration } = leader.driver.status();
  const { incoming } = configuration;
  const present = new Set(world.devices.map(({ member }) => member));
  const gone = [...membersOf(configuration)].find(id => !present.has(id));
  const [one, other] = [world.devices[fault.device]?.member, world.devices[fault.other]?.member];
  if (one === undefined || other === undefined) return;
  // Nobody is removed while a voter may hold nothing: the rest would depend on that voter.
  const forgot = world.devices.some(device => incoming.includes(device.member) && hasForgotten(device));
  const after = new Set(incoming);
  let wanted: ConfigurationChange;
  // A member that is gone for good is removed before anything else.
  if (gone !== undefined) {
    wanted = { transition: 'auto', changes: [{ type: 'remove', id: gone }] };
    after.delete(gone);
    // … in exchange for another, if there would be too few without it.
    if (after.size < votersLeast && !after.has(one) && one !== gone) {
      wanted = {
        transition: 'auto',
        changes: [
          { type: 'remove', id: gone },
          { type: 'add-voter', id: one },
        ],
      };
      after.add(one);
    }
  } else if (fault.kind === 'swap') {
    const [leaves, comes] = incoming.includes(one) ? [one, other] : [other, one];
    if (!incoming.includes(leaves) || incoming.includes(comes)) return;
    wanted = {
      transition: 'auto',
      changes: [
        { type: 'remove', id: leaves },
        { type: 'add-voter', id: comes },
      ],
    };
    after.delete(leaves);
    after.add(comes);
  } else if (fault.kind === 'readd') {
    wanted = { transition: 'auto', changes: [{ type: 'remove', id: one }] };
    after.delete(one);
  } else {
    wanted = { transition: 'auto', changes: [{ type: fault.kind, id: one }] };
    if (fault.kind === 'add-voter') after.add(one);
    else after.delete(one);
  }
  if (fault.other % 3 === 0)
    world.ofNextChange = changed => {
      leaves(world, fault, changed);
    };
  // Midway, the new half or the leader is cut off: both halves must still agree.
  if (fault.kind === 'swap' && fault.device % 2 === 0)
    world.ofNextJoint = ({ index, driver }) => {
      const { incoming: now, outgoing } = driver?.configuration ?? emptyConfiguration;
      const newcomers = world.devices.filter(
        ({ member }) => now.includes(member) && !outgoing.includes(member),
      );
      const side = [index, ...newcomers.map(newcomer => newcomer.index)];
      const untilMs = world.nowMs + 5 * world.electionMs;
      for (const { index: other } of world.devices)
        for (const at of side)
          if (!side.includes(other)) {
            world.cut(at, other, untilMs);
            world.cut(other, at, untilMs);
          }
    };
  if (forgot && incoming.some(id => !after.has(id))) return;
  const comesBack = gone === undefined && fault.kind === 'readd';
  // A small group only grows. It never gets too small to lose a member, except while that one is away.
  const isSmall =
    after.size < Math.min(votersLeast, incoming.length + 1) ||
    (after.size < votersLeast && after.size <= incoming.length);
  if (isSmall && !(comesBack && incoming.length >= votersLeast)) return;
  world.say(leader, () => `proposes ${wanted.changes.map(({ type, id }) => `${type} ${id}`).join(', ')}`);
  const { result, effects } = leader.driver.proposeChange(wanted);
  world.did(leader, effects);
  const removed = world.devices[fault.device];
  if (comesBack && result.ok && removed !== undefined)
    addAgain(world, removed, fault.other % 3 > 0, world.nowMs + emptiesWithinMs);
}

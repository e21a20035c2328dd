/**
 * Plays a plan of `locks`. Safety: as in the swarm. Liveness, twice: those who stay find the last
 * locks and each other with nobody's help; then every other honest device gets a new link, and brings
 * along what it has written meanwhile. Hostile devices stay online throughout.
 */
import { toHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { openReplica } from '../../replica/open-replica.ts';
import { violationOf, must } from '../checker.ts';
import { nameOf } from '../sync/checkers/causality.ts';
import { Disk } from '../disk.ts';
import { heal, schedule } from '../sync/inflict.ts';
import type { Device, Node } from '../node.ts';
import { convergeWithinMs, describe, hasConverged, takeTurns, type Outcome } from '../sync/play.ts';
import { rules } from './checker.ts';
import { Deeds } from './deeds.ts';
import { ana, type LocksPlan } from './plan.ts';
import type { Situations } from './situations.ts';
import { marksPage, type Tab } from './tab.ts';
import { LocksWorld } from './world.ts';

const lookEveryMs = 500;
/** Until then the founder's device may still go by the first lock that loses. */
const greetedWithinMs = 8000;

export function playLocks(plan: LocksPlan, trace?: (line: string) => void): Outcome & { counts: Situations } {
  const world = new LocksWorld(plan, trace);
  const violation = violationOf(() => {
    const deeds = new Deeds(world);
    schedule(world, plan.faults);
    deeds.schedule();
    world.run(plan.safetyMs);
    live(world, deeds);
    tellOwners(world);
  });
  if (violation !== undefined) world.say(-1, () => `VIOLATION ${violation.invariant}: ${violation.message}`);
  const { counts, situations, hash, nowMs, network } = world;
  counts.wireBytes = network.arrivedBytes;
  return {
    seed: plan.seed,
    violation,
    atMs: nowMs,
    counts: { ...counts, ...situations },
    hash: hash.toString(),
  };
}

function live(world: LocksWorld, deeds: Deeds): void {
  world.isTyping = false;
  world.say(-1, () => 'heals');
  heal(world, world.nodes);
  const honest = world.nodes.filter(({ device }) => world.isHonest(device) && world.profiles.has(device));
  const { leader } = world;
  const isCopy = ({ device }: Node) => world.partOf(device) === 'copy';
  if (honest.some(isCopy)) takeTurns(world, honest);
  if (world.situations.twoRoots > 0) world.run(world.nowMs + greetedWithinMs);
  const stayers = settle(world, leader, last => honest.filter(node => stays(world, honest, node, last)));
  const others = honest.filter(node => !stayers.includes(node));
  world.situations.stayers += devicesOf(stayers).length;
  if (others.length === 0) return;
  tellLeftBehind(world, stayers, others);
  const last = lastLocks(world, leader) ?? [];
  world.situations.stranded += devicesOf(others).filter(device => isLetIn(world, device, last)).length;
  // No link is made under two locks, and none leads back to a secret that a device has left.
  const locksAgain = last.length > 1 || world.situations.twoRoots > 0;
  if (locksAgain) {
    until(world, () => deeds.do({ type: 'lock', node: leader, removes: false, keepsLink: false }));
    until(world, () => world.tab(leader) !== undefined && !isUnder(world.tab(leader), last));
  }
  for (const { index: to } of devicesOf(locksAgain ? honest : others)) {
    if (to === leader) continue;
    world.saw('relinked');
    until(world, () => deeds.do({ type: 'link', node: leader, to, edits: true }));
  }
  if (others.some(isCopy)) takeTurns(world, honest);
  settle(world, leader, () => honest);
}

/** Whoever shares a room with a writer that it knows, and that has accepted an offer without it, stops. */
function tellLeftBehind(world: LocksWorld, stayers: readonly Node[], others: readonly Node[]): void {
  const founder = tabsOf(world, others).filter(({ node }) => node.device.index === ana);
  const isUntold = (tab: Tab): boolean =>
    tab.acceptance === undefined &&
    tabsOf(world, stayers).some(
      other =>
        other.node.device.index !== world.leader &&
        other.replica.gate?.records.some(
          ({ type, signer }) => type === 'receipt' && signer === other.device,
        ) === true &&
        tab.knows(other.device) &&
        tab.knows(other.line[0]?.signer ?? '') &&
        other.line[0]?.signer !== tab.line[0]?.signer &&
        [...other.rooms].includes(tab.secret),
    );
  until(
    world,
    () => !founder.some(isUntold),
    () => 'the founder is not told that the others went on',
    rules.behind,
  );
}

/** All honest devices have met by now. */
function tellOwners(world: LocksWorld): void {
  for (const [slot, owners] of world.owners) {
    const devices = new Set([...owners.values()].filter(device => world.profiles.has(device)));
    if (devices.size < 2) continue;
    world.saw('twoOwners');
    const untold = () =>
      [...devices].filter(({ index }) => world.tab(index)?.booker?.conflicts.includes(slot) !== true);
    const said = () =>
      `device ${untold()
        .map(({ index }) => index)
        .join(' and ')} shows no conflict`;
    until(world, () => untold().length === 0, said, rules.owners);
  }
}

function tabsOf(world: LocksWorld, nodes: readonly Node[]): Tab[] {
  return nodes.flatMap(({ index }) => world.tab(index) ?? []);
}
function devicesOf(nodes: readonly Node[]): Device[] {
  return [...new Set(nodes.map(({ device }) => device))];
}

function until(
  world: LocksWorld,
  holds: () => boolean,
  said = () => 'the founder cannot act',
  rule = rules.same,
): void {
  const untilMs = world.nowMs + convergeWithinMs;
  while (!holds()) {
    must(world.nowMs < untilMs, rule, said);
    world.run(world.nowMs + lookEveryMs);
  }
}

/**
 * The locks in force after the leader's last first lock. Of two that were signed at once, that is the
 * one that its device goes by. Undefined while it goes by none that it has signed.
 */
function lastLocks(world: LocksWorld, leader: number): readonly BatchId[] | undefined {
  const { history } = world;
  const tab = world.tab(leader);
  if (tab === undefined) return undefined;
  const first = history.locksOf(tab.under).map(lock => history.firstOf(lock))[0];
  if (first?.signer !== tab.device && history.locks.some(({ signer }) => signer === tab.device))
    return undefined;
  return first === undefined ? [] : history.inForce(first);
}

/** It may write under these locks, or has the link that they keep, or was given one under them. */
function isLetIn(world: LocksWorld, device: Device, last: readonly BatchId[]): boolean {
  const { firstSecret, invitedTo } = world.profiles.get(device) ?? {};
  const [lock, second] = world.history.locksOf(last);
  if (lock === undefined || (lock.keptLink && !second && firstSecret)) return true;
  return String(invitedTo) === String(last) || world.history.writers(last).has(toHex(device.keys.deviceKey));
}

/** Nothing is promised to a device that shares no room with any that has the locks. */
function stays(world: LocksWorld, honest: readonly Node[], node: Node, last: readonly BatchId[]): boolean {
  if (!isLetIn(world, node.device, last)) return false;
  // A profile and its copy have one name, and never link: only a third can tell one of the other.
  const isThird = ({ device }: Node) => device.keys !== node.device.keys && isLetIn(world, device, last);
  if (world.partOf(node.device) === 'copy' && !honest.some(isThird)) return false;
  const tab = world.tab(node.index);
  // The record of its link may have been lost with the founder's device.
  const gate = tab?.replica.gate;
  const isEntering = gate?.isReader === false && !gate.mayWrite(node.device.keys.deviceKey);
  if (isEntering && world.situations.foundersLost > 0) return false;
  if (tab !== undefined && isParted(world, tab.under, last)) return false;
  const told = tabsOf(world, honest).filter(one => isUnder(one, last));
  return tab === undefined || told.some(one => [...one.rooms].some(room => [...tab.rooms].includes(room)));
}

/**
 * The founder has signed two first locks, and neither line is sure to let in just a part of the other's
 * devices. Following either could undo a removal.
 */
function isParted({ history }: LocksWorld, one: readonly BatchId[], other: readonly BatchId[]): boolean {
  const [ours, theirs] = [one, other].map(ids => history.locksOf(ids).map(lock => history.firstOf(lock))[0]);
  if (ours === undefined || theirs === undefined || ours === theirs || ours.signer !== theirs.signer)
    return false;
  const devices = new Set([...ours.devices, ...theirs.devices].map(({ deviceKey }) => deviceKey));
  const isNested = devices.size === Math.max(ours.devices.length, theirs.devices.length);
  return !isNested || [ours, theirs].some(first => !history.inForce(first).includes(first.batch.id));
}

function isUnder(tab: Tab | undefined, locks: readonly BatchId[]): boolean {
  return tab !== undefined && String(tab.under) === String(locks);
}

/** Waits until those who stay have the same, and judges that. */
function settle(world: LocksWorld, leader: number, stayersOf: (last: readonly BatchId[]) => Node[]): Node[] {
  let stayers: Node[] = [];
  let last: readonly BatchId[] | undefined;
  const isSettled = (): boolean => {
    const locks = (last = lastLocks(world, leader));
    if (locks === undefined || !isUnder(world.tab(leader), locks)) return false;
    stayers = stayersOf(locks);
    return stayers.every(({ index }) => isUnder(world.tab(index), locks)) && hasConverged(stayers);
  };
  until(world, isSettled, () => {
    const behind = [leader, ...stayers.map(({ index }) => index)].filter(
      index => !isUnder(world.tab(index), last ?? ['' as BatchId]),
    );
    if (behind.length > 0) return `node ${behind.join(', ')} has not the last locks`;
    // Where a batch is missing, that says more than clocks do.
    judge(world, tabsOf(world, stayers));
    return describe(stayers);
  });
  world.watch.checkpoint(world.processes());
  judge(world, tabsOf(world, stayers));
  return stayers;
}

function judge(world: LocksWorld, tabs: readonly Tab[]): void {
  const { history } = world;
  const [first] = tabs;
  if (first === undefined) return;
  const writers = history.writers(first.under);
  const devices = new Set(tabs.map(({ node }) => node.device.index));
  const isOwed = (author: string) => first.under.length === 0 || writers.has(author);
  const owed = history.closure(({ author, device }) => devices.has(device) && isOwed(author));
  const plain = replayed(world, first);
  for (const tab of tabs)
    for (const id of owed)
      must(tab.replica.has(id), rules.arrives, () => `${nameOf(tab)} lacks ${id.slice(0, 8)}`);
  for (const tab of tabs) {
    const { replica } = tab;
    for (const page of [...world.documents, marksPage]) {
      const isSame = replica.text(page).toString() === plain.text(page).toString();
      must(isSame, rules.same, () => `${nameOf(tab)} shows another text than its batches give`);
    }
  }
}

/** A replica without a gate, on a disk that has just what the tab's log has. */
function replayed(world: LocksWorld, { replica, keys, node }: Tab) {
  const disk = new Disk();
  const batches = [...world.history.batches.values()].filter(({ batch }) => replica.has(batch.id));
  disk.commit({
    durability: 'strict',
    batches: batches.map(({ batch }) => ({ ...batch, batchId: batch.id })),
  });
  const { crypto, random } = world;
  const { keys: device, clock } = node.device;
  const config = { keys, slot: 99, device, crypto, clock, random, session: '', documents: documentEngine };
  return openReplica(config, disk.load());
}

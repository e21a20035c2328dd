/**
 * Runs a plan of the scenario `locks`. Safety: as in the swarm. Liveness, twice: the devices that stay find
 * the last access lists and each other without help; then every other honest device gets a new link, and
 * brings along what it has written meanwhile. Hostile devices stay online throughout. A device **follows** an
 * access list by switching to its key. A **first** list starts a chain; one that users must accept is an
 * **offer**.
 */
import { toHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { openReplica } from '../../replica/open-replica.ts';
import { must, type Outcome } from '../checker.ts';
import { nameOf } from '../sync/checkers/causality.ts';
import { Disk } from '../disk.ts';
import { violationIn } from '../year/violation.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { convergeWithinMs } from '../sync/run.ts';
import { idsOf, isListed } from '../../sync/access/access.ts';
import { rules } from './checker.ts';
import { Deeds } from './deeds.ts';
import { describe, hasConverged, takeTurns } from './convergence.ts';
import type { AccessDevice } from './device.ts';
import { Faults } from './faults.ts';
import { ana, type AccessPlan } from './plan.ts';
import type { Situations } from './situations.ts';
import { marksPage, type TabView } from './tab-view.ts';
import { AccessWorld, type AccessNode } from './access-world.ts';

const pollEveryMs = 500;
/** Until then the founder's device may still follow the first access list that loses. */
const greetedWithinMs = 8000;

export async function runAccessPlan(
  plan: AccessPlan,
  trace?: (line: string) => void,
): Promise<Outcome<Situations>> {
  const world = new AccessWorld(plan, trace);
  const violation = await violationIn(world.virtual, async () => {
    const deeds = new Deeds(world);
    const faults = new Faults(world);
    deeds.schedule();
    await world.virtual.sleep(plan.safetyMs);
    world.isTyping = false;
    world.say(-1, () => 'heals');
    faults.heal();
    await live(world, deeds);
    await checkOwners(world);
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

async function live(world: AccessWorld, deeds: Deeds): Promise<void> {
  await until(world, () => !deeds.isRotating);
  const honest = world.nodes.filter(({ device }) => device.isHonest && device.state === 'member');
  const { leader } = world;
  const isCopy = ({ device }: AccessNode) => device.part === 'copy';
  if (honest.some(isCopy)) await takeTurns(world, honest);
  if (world.situations.twoRoots > 0) await world.virtual.sleep(greetedWithinMs);
  const stayers = await settle(world, leader, last =>
    honest.filter(node => stays(world, honest, node, last)),
  );
  const others = honest.filter(node => !stayers.includes(node));
  world.situations.stayers += devicesOf(stayers).length;
  if (others.length === 0) return;
  await checkLeftBehind(world, stayers, others);
  const last = lastAccessLists(world, leader) ?? [];
  world.situations.stranded += devicesOf(others).filter(device => isLetIn(world, device, last)).length;
  // No link is made under two concurrent access lists, and none leads back to a secret that a device has
  // left.
  const rotatesAgain = last.length > 1 || world.situations.twoRoots > 0;
  if (rotatesAgain) {
    await until(world, () => deeds.do({ type: 'lock', node: leader, removes: false, keepsLink: false }));
    await until(world, () => world.tab(leader) !== undefined && !isUnder(world.tab(leader), last));
  }
  for (const { index: to } of devicesOf(rotatesAgain ? honest : others)) {
    if (to === leader) continue;
    world.saw('relinked');
    await until(world, () => deeds.do({ type: 'link', node: leader, to, edits: true }));
  }
  if (others.some(isCopy)) await takeTurns(world, honest);
  await settle(world, leader, () => honest);
}

/** A device must stop if it shares a room with a known writer that has accepted an offer without it. */
async function checkLeftBehind(
  world: AccessWorld,
  stayers: readonly AccessNode[],
  others: readonly AccessNode[],
): Promise<void> {
  const founder = tabsOf(world, others).filter(({ node }) => node.device.index === ana);
  const isUntold = (tab: TabView): boolean =>
    tab.acceptedBy === undefined &&
    tabsOf(world, stayers).some(
      other =>
        other.node.device.index !== world.leader &&
        other.replica.gate?.records.some(
          ({ type, signer }) => type === 'receipt' && signer === other.device,
        ) === true &&
        tab.knows(other.device) &&
        tab.knows(other.line[0]?.signer ?? '') &&
        other.line[0]?.signer !== tab.line[0]?.signer &&
        other.rooms.includes(tab.secret),
    );
  await until(
    world,
    () => !founder.some(isUntold),
    () => 'the founder is not told that the others went on',
    rules.behind,
  );
}

/** All honest devices have connected by now. */
async function checkOwners(world: AccessWorld): Promise<void> {
  for (const [slot, owners] of world.owners) {
    const devices = new Set([...owners.values()].filter(device => device.state === 'member'));
    if (devices.size < 2) continue;
    world.saw('twoOwners');
    const untold = () =>
      [...devices].filter(
        ({ index }) => world.nodes[index]?.process?.booker?.conflicts.includes(slot) !== true,
      );
    const describe = () =>
      `device ${untold()
        .map(({ index }) => index)
        .join(' and ')} shows no conflict`;
    await until(world, () => untold().length === 0, describe, rules.owners);
  }
}

function tabsOf(world: AccessWorld, nodes: readonly AccessNode[]): TabView[] {
  return nodes.flatMap(({ index }) => world.tab(index) ?? []);
}
function devicesOf(nodes: readonly AccessNode[]): AccessDevice[] {
  return [...new Set(nodes.map(({ device }) => device))];
}

async function until(
  world: AccessWorld,
  holds: () => boolean,
  describe = () => 'the founder cannot act',
  rule = rules.same,
): Promise<void> {
  const untilMs = world.nowMs + convergeWithinMs;
  while (!holds()) {
    must(world.nowMs < untilMs, rule, describe);
    await world.virtual.sleep(pollEveryMs);
  }
}

/**
 * The access lists in force after the leader's last first list. Of two concurrent first lists, that is the
 * one that its device follows. Undefined while it follows none that it has signed.
 */
function lastAccessLists(world: AccessWorld, leader: number): readonly BatchId[] | undefined {
  const { history } = world;
  const tab = world.tab(leader);
  if (tab === undefined) return undefined;
  const first = history.accessListsOf(tab.under).map(accessList => history.firstOf(accessList))[0];
  if (first?.signer !== tab.device && history.accessLists.some(({ signer }) => signer === tab.device))
    return undefined;
  return first === undefined ? [] : history.inForce(first);
}

/**
 * It may write under these access lists, or has the link that they leave valid, or was given one under them.
 */
function isLetIn(world: AccessWorld, device: AccessDevice, last: readonly BatchId[]): boolean {
  const { credentials, invitedTo } = device;
  const [accessList, second] = world.history.accessListsOf(last);
  if (accessList === undefined || (accessList.keptLink && !second && credentials.secret)) return true;
  const key = toHex(device.deviceKey);
  // A joiner that has connected to nobody yet gives up its key for the next link that it opens, even an older
  // one.
  const hasKey =
    isListed(accessList, key) ||
    String(world.accessListsOf(credentials.keyring?.key?.secret ?? '')) === String(last);
  return String(invitedTo) === String(last) || (hasKey && world.history.writers(last).has(key));
}

/** Nothing is guaranteed to a device that shares no room with any that has the access lists. */
function stays(
  world: AccessWorld,
  honest: readonly AccessNode[],
  node: AccessNode,
  last: readonly BatchId[],
): boolean {
  if (!isLetIn(world, node.device, last)) return false;
  // A profile and its copy have one name, and never link: only a third can tell one of the other.
  const isThird = ({ device }: AccessNode) =>
    device.deviceKey !== node.device.deviceKey && isLetIn(world, device, last);
  if (node.device.part === 'copy' && !honest.some(isThird)) return false;
  const tab = world.tab(node.index);
  // The record of its link may have been lost with the founder's device.
  const gate = tab?.replica.gate;
  const isEntering = gate?.isReader === false && !gate.mayWrite(node.device.deviceKey);
  if (isEntering && world.situations.foundersLost > 0) return false;
  if (tab !== undefined && isSplit(world, idsOf(tab.line), last)) return false;
  const informed = tabsOf(world, honest).filter(one => isUnder(one, last));
  return tab === undefined || informed.some(one => one.rooms.some(room => tab.rooms.includes(room)));
}

/**
 * The founder has signed two first access lists, and neither chain is sure to admit only a subset of the
 * other's devices. Following either could undo a removal.
 */
function isSplit({ history }: AccessWorld, one: readonly BatchId[], other: readonly BatchId[]): boolean {
  const [ours, theirs] = [one, other].map(
    ids => history.accessListsOf(ids).map(accessList => history.firstOf(accessList))[0],
  );
  if (ours === undefined || theirs === undefined || ours === theirs || ours.signer !== theirs.signer)
    return false;
  const devices = new Set([...ours.devices, ...theirs.devices].map(({ deviceKey }) => deviceKey));
  const isNested = devices.size === Math.max(ours.devices.length, theirs.devices.length);
  return !isNested || [ours, theirs].some(first => !history.inForce(first).includes(first.batch.id));
}

function isUnder(tab: TabView | undefined, accessLists: readonly BatchId[]): boolean {
  return tab !== undefined && String(tab.under) === String(accessLists);
}

/** Waits until the devices that stay have converged, and checks the result. */
async function settle(
  world: AccessWorld,
  leader: number,
  stayersOf: (last: readonly BatchId[]) => AccessNode[],
): Promise<AccessNode[]> {
  let stayers: AccessNode[] = [];
  let last: readonly BatchId[] | undefined;
  const isSettled = (): boolean => {
    const accessLists = (last = lastAccessLists(world, leader));
    if (accessLists === undefined || !isUnder(world.tab(leader), accessLists)) return false;
    stayers = stayersOf(accessLists);
    return stayers.every(({ index }) => isUnder(world.tab(index), accessLists)) && hasConverged(stayers);
  };
  await until(world, isSettled, () => {
    const behind = [leader, ...stayers.map(({ index }) => index)].filter(
      index => !isUnder(world.tab(index), last ?? ['' as BatchId]),
    );
    if (behind.length > 0) return `node ${behind.join(', ')} has not the last locks`;
    // A missing batch makes a clearer report than differing clocks.
    judge(world, tabsOf(world, stayers));
    return describe(stayers);
  });
  world.watch.checkpoint(world.processes());
  judge(world, tabsOf(world, stayers));
  return stayers;
}

function judge(world: AccessWorld, tabs: readonly TabView[]): void {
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
      must(
        tab.replica.has(id, history.batches.get(id)?.batch),
        rules.arrives,
        () => `${nameOf(tab)} lacks ${id.slice(0, 8)}`,
      );
  for (const tab of tabs) {
    const { replica } = tab;
    for (const page of [...world.documents, marksPage]) {
      const isSame = replica.text(page).toString() === plain.text(page).toString();
      must(isSame, rules.same, () => `${nameOf(tab)} shows another text than its batches give`);
    }
  }
}

/** A replica without a gate, on a disk that has just what the tab's log has. */
function replayed(world: AccessWorld, { replica, runtime }: TabView) {
  const disk = new Disk();
  const batches = [...world.history.batches.values()].filter(({ batch }) => replica.has(batch.id, batch));
  disk.commit({
    durability: 'strict',
    batches: batches.map(({ batch }) => ({ ...batch, batchId: batch.id })),
  });
  const { keys } = runtime;
  const { device, clock, random } = runtime.platform;
  const config = {
    keys,
    tabIndex: 99,
    device,
    crypto: nobleCrypto,
    clock,
    random,
    session: '',
    documents: documentEngine,
  };
  return openReplica(config, disk.load());
}

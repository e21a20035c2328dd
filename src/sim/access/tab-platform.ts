/** A device's virtual platform as one tab has it: it can freeze and go offline, and checkers watch its disk. */
import { toHex } from '../../base/bytes.ts';
import { isReplaced, type Keyring } from '../../base/keyring.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import type { EnterOldRoom } from '../../space/access/old-rooms.ts';
import type { Disk, OpenedPlatform, System } from '../../space/runtime/platform.ts';
import { changedGateOf, ChangedAccessLists } from './forgeries.ts';
import type { AccessWorld } from './access-world.ts';
import { LossyMesh } from './lossy-mesh.ts';
import type { TabProcess } from './tab-process.ts';
import type { TabView } from './tab-view.ts';
import { isSignedBy } from '../signer.ts';

/** How soon a page notices that it is no longer throttled. */
const throttleCheckMs = 1000;

export async function openTabPlatform(world: AccessWorld, tab: TabProcess): Promise<OpenedPlatform> {
  const { node } = tab;
  const { platform, initial } = await node.device.openPlatform(node.tabIndex, systemOf(world, tab));
  const { network, host, load } = platform;
  const locks = {
    ...(await load.access()),
    ...(node.device.part === 'cheat' && { gateOf: changedGateOf }),
    ...(!node.device.isHonest && { SpaceAccess: ChangedAccessLists }),
    enterOldRoom: oldRoomsOf(world, tab),
  };
  return {
    initial,
    platform: {
      ...platform,
      verify: ({ deviceKey, message, signature }, answer) =>
        tab.after(0.1 + node.random.fraction(), () => answer(isSignedBy(deviceKey, message, signature))),
      disk: diskOf(world, tab, platform.disk),
      pipelines: world.plan.pipelines === true,
      load: { ...load, access: () => Promise.resolve(locks) },
      host: { ...host, isOnline: () => node.online, watch: notify => (tab.onHostEvent = notify) },
      network: {
        ...network,
        enter: room => {
          const view = tab.view as TabView;
          room.onNetworkReady(PeerNetwork);
          network.mesh.renew(() => Promise.resolve(new LossyMesh(world, view, room)));
        },
      },
    },
  };
}

function systemOf(world: AccessWorld, tab: TabProcess): System {
  const { node } = tab;
  return {
    ...world.virtual.system,
    clock: node.device.clock,
    after: (ms, run) => {
      let isCancelled = false;
      const fire = (): void => {
        if (isCancelled) return;
        const lateMs = node.timerAt(Math.floor(world.nowMs)) - Math.floor(world.nowMs);
        if (lateMs > 0) tab.after(Math.min(lateMs, throttleCheckMs), fire);
        else run();
      };
      tab.after(Math.max(1, ms), fire);
      return () => (isCancelled = true);
    },
  };
}

function oldRoomsOf(world: AccessWorld, { node }: TabProcess): EnterOldRoom {
  return ({ topic }, _servers, events) => {
    const session = toHex(world.chance(16));
    const present = new Set<string>();
    const occupant = { node, topic, session, present, onNote: events.note, onPresent: events.present };
    return {
      present,
      setOnline: online => world.signaling.setInRoom(occupant, online),
      send: (to, text) => world.sendNote(node, occupant, to, text),
      close: () => world.signaling.setInRoom(occupant, false),
      answerNearby: () => Promise.resolve(undefined),
    };
  };
}

function diskOf(world: AccessWorld, tab: TabProcess, disk: Disk): Disk {
  const { node } = tab;
  const { device } = node;
  /** A frozen tab gets its answers late, and one that has ended gets none. */
  const whenAwake = <Value>(answer: Promise<Value>): Promise<Value> =>
    answer.finally(() => new Promise<void>(resolve => tab.whenAwake(resolve)));
  let guard: { readonly secret: string | undefined; readonly replaced: () => void } | undefined;
  return {
    ...disk,
    load: () => {
      tab.beginRead();
      return whenAwake(disk.load());
    },
    scrub: (after, recordsMax) => whenAwake(disk.scrub(after, recordsMax)),
    readKeyring: () => whenAwake(disk.readKeyring()),
    updateKeyring: change =>
      whenAwake(
        disk.updateKeyring((before: Keyring | undefined) => {
          const after = change(before);
          world.keyringChanged(tab, before, after);
          return after;
        }),
      ),
    // The runtime calls this before it starts each replica.
    guardKey: (secret, replaced) => {
      if (device.isBrowser) guard = { secret, replaced };
      tab.beginView();
    },
    commit: async commit => {
      const { view } = tab;
      const { transaction, sign } = commit;
      // Like a tab's Worker, which reads the keyring while it writes.
      const isStale =
        sign !== undefined && guard !== undefined && isReplaced(device.disk.keyring, guard.secret);
      if (isStale && view?.isMoving === false) world.saw('staleAtBatch', device);
      if (view !== undefined) world.committing(view, commit);
      const committed = await whenAwake(disk.commit(commit));
      if (isStale) guard?.replaced();
      if (view !== undefined && committed.result.ok) world.watch.confirmed(view, transaction);
      return committed;
    },
  };
}

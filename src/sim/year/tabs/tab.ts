/** One of several tabs of a browser. It has the app's services, and can be frozen. */
import { assert } from '../../../base/assert.ts';
import type { Disk, OpenedPlatform, System } from '../../../space/runtime/platform.ts';
import { claimTabIndex } from '../../../space/runtime/tab-locks.ts';
import type { VirtualDevice } from '../device.ts';
import { Member } from '../member.ts';
import type { VirtualWorld } from '../world.ts';
import { Freezer } from './freezer.ts';
import type { LockManager } from './lock-manager.ts';

export interface Browser {
  /** Its keys and its disk. It is never opened itself. */
  readonly profile: VirtualDevice;
  readonly locks: LockManager;
}

export class Tab extends Member {
  readonly browser: Browser;
  readonly freezer: Freezer;

  constructor(world: VirtualWorld, name: string, browser: Browser) {
    super(world, name);
    this.browser = browser;
    this.freezer = new Freezer(world);
    this.shareProfile(browser.profile);
  }

  override async openPlatform(): Promise<OpenedPlatform> {
    const { browser, freezer } = this;
    const locks = browser.locks.locksOf(freezer);
    const slot = await claimTabIndex(locks, this.credentials.spaceId);
    assert(slot !== undefined, 'a story has few tabs');
    const { platform, initial } = await super.openPlatform(slot.number, this.#system());
    const { mesh } = platform.network;
    const subscribe = mesh.subscribe.bind(mesh);
    mesh.subscribe = notify => subscribe(event => freezer.run('network', () => notify(event)));
    const disk: Disk = {
      ...platform.disk,
      // The Worker that writes is frozen with its tab, so a commit may begin long after it was asked for.
      commit: async commit => {
        await freezer.deliver('disk', this.world.sleep(10));
        return freezer.deliver('disk', platform.disk.commit(commit));
      },
      shared: {
        locks,
        memberLock: slot.memberLock,
        readToken: () => this.#transact(() => Promise.resolve(this.disk.fencingToken)),
        readMemberStates: () => this.#transact(() => this.store.resume()),
        raiseToken: () =>
          this.#transact(async () => ({
            token: ++this.disk.fencingToken,
            stored: await this.store.resume(),
          })),
      },
      close: cleanEnd => platform.disk.close(cleanEnd).finally(() => browser.locks.closed(freezer)),
    };
    return { initial, platform: { ...platform, disk } };
  }

  #transact<Value>(run: () => Promise<Value>): Promise<Value> {
    return this.freezer.deliver('disk', this.world.sleep(this.world.random.below(30)).then(run));
  }

  #system(): System {
    const { system } = this.world;
    return {
      ...system,
      after: (ms, run) => {
        let isCancelled = false;
        system.after(ms, () => this.freezer.run('timers', () => isCancelled || run()));
        return () => (isCancelled = true);
      },
    };
  }
}

/** Tabs of one browser in virtual time. `year` has the random stories, and e2e/bookings/frozen-tabs.spec.ts real tabs. */
import { expect, test } from 'vitest';
import { VirtualDevice } from '../../sim/year/device.ts';
import { LockManager } from '../../sim/year/tabs/lock-manager.ts';
import { Tab } from '../../sim/year/tabs/tab.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

function inBrowser(story: (first: Tab, open: () => Promise<Tab>, world: VirtualWorld) => Promise<void>) {
  const world = new VirtualWorld(1);
  const browser = { profile: new VirtualDevice(world, 'Ana'), locks: new LockManager(world) };
  const open = async () => {
    const tab = new Tab(world, 'Ana', browser);
    await tab.visit();
    await world.sleep(15_000);
    return tab;
  };
  return world.run(async () => story(await open(), open, world));
}
const put = ({ group }: Tab, value: number) =>
  new Promise(done => group.client.put('key', Uint8Array.of(value), done));
const get = ({ group }: Tab) => new Promise(done => group.client.get('key', done));

test('[AGREE35] a tab that responds stays the primary tab', { tags: 'rest' }, () =>
  inBrowser(async (first, open) => {
    const second = await open();
    expect([first.group.tabIndex, second.group.tabIndex, first.browser.locks.thefts]).toEqual([0, 1, 0]);
  }),
);

test(
  '[AGREE36] [AGREE37] [AGREE38] a frozen tab that resumes serves no stale read, keeps its edit, and takes a free tab index',
  { tags: 'rest' },
  () =>
    inBrowser(async (first, open, world) => {
      await put(first, 1);
      first.write('<1>');
      first.freezer.freeze();
      const second = await open();
      expect(await put(second, 2)).toMatchObject({ ok: true });
      await second.runtime.close();
      const third = await open();
      expect([third.runtime.platform.disk.tabIndex, third.group.tabIndex]).toEqual([1, 0]);
      first.freezer.thaw();
      expect(await get(first)).toEqual({ ok: false, reason: 'in-doubt' });
      await world.sleep(15_000);
      expect([first.group.tabIndex, third.page.text()]).toEqual([2, '<1>']);
      expect(await get(first)).toMatchObject({ ok: true, value: { value: Uint8Array.of(2) } });
    }),
);

test('[AGREE37] a tab that was only asleep serves reads once it has checked that it is still primary', () =>
  inBrowser(async (first, _open, world) => {
    first.freezer.freeze();
    await world.sleep(60_000);
    first.freezer.thaw();
    expect(await get(first)).toMatchObject({ ok: true });
  }));

test('[AGREE39] a running tab of an older version keeps the vote, and is reported until it closes', () =>
  inBrowser(async (first, open, world) => {
    const { group, runtime } = await open();
    const { driver, replica } = runtime;
    driver.step({
      type: 'other-version',
      session: 'older',
      peer: { version: 1, deviceId: replica.deviceId },
    });
    await world.sleep(5000);
    expect([group.tabIndex, group.tabInTheWay]).toEqual([1, 'older-version']);
    await first.runtime.close();
    await world.sleep(1000);
    expect([group.tabIndex, group.tabInTheWay]).toEqual([0, undefined]);
  }));

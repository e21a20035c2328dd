/** The runtime and its services in virtual time. e2e/library/lifecycle.spec.ts runs them on the real platforms. */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { whenDelivered } from '../services/delivery.ts';
import { RaftGroupService } from '../services/raft-group.ts';
import { MailboxService } from '../services/mailbox.ts';
import { useNames } from '../services/names.ts';
import { until } from '../until.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

type Club = Record<'ana' | 'bo' | 'cy', VirtualDevice> & { world: VirtualWorld };

/** Runs a story of three devices that are open and know each other. Ana is the founder. */
function inClub<Value>(story: (club: Club) => Promise<Value>, seed = 1): Promise<Value> {
  const world = new VirtualWorld(seed);
  return world.run(async () => {
    const ana = new VirtualDevice(world, 'Ana');
    const link = (await ana.open()).locks.shareLink();
    const [bo, cy] = [new VirtualDevice(world, 'Bo', link), new VirtualDevice(world, 'Cy', link)];
    await Promise.all([bo.open(), cy.open()]);
    ana.append('#');
    await world.sleep(5000);
    return story({ world, ana, bo, cy });
  });
}
const lock = ({ runtime }: VirtualDevice, ...stay: VirtualDevice[]) =>
  runtime.locks.lock({ stay: stay.map(device => device.runtime.replica.deviceId), name: 'Ana' });
const delivered = ({ runtime }: VirtualDevice, copies = 1, mailbox?: MailboxService) =>
  whenDelivered(runtime, copies, mailbox, undefined);

test('closing waits for a disk that takes a minute for each commit', { tags: 'rest' }, () =>
  inClub(async ({ ana, world }) => {
    world.network.links.partition([['Ana']]);
    ana.disk.commitMs = 60_000;
    for (const word of ['one', 'two']) ana.append(word);
    await ana.runtime.close();
    await ana.open();
    expect(ana.page.text()).toBe('#onetwo');
  }),
);

test('closing rejects with the cause if the disk stays full, and not if it recovers', () =>
  inClub(async ({ ana, world }) => {
    ana.disk.isFull = true;
    ana.append('lost');
    await expect(ana.runtime.close()).rejects.toMatchObject({
      name: 'CloseFailure',
      reason: 'full',
      cause: 'ENOSPC',
    });
    expect(ana.runtime.state).toBe('closed');
    await ana.open();
    ana.append('stored');
    world.system.after(1000, () => (ana.disk.isFull = false));
    await ana.runtime.close();
    await ana.open();
    expect(ana.page.text()).toBe('#stored');
  }));

test('a full disk that lacks only batches of others does not prevent closing', () =>
  inClub(async ({ ana, bo, world }) => {
    bo.disk.isFull = true;
    ana.append('theirs');
    await world.sleep(100);
    await expect(bo.runtime.close()).resolves.toBeUndefined();
  }));

test(
  'a key change completes beside a writer that never pauses for as long as a read takes',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, world }) => {
      const { topic } = bo.runtime.keys;
      bo.disk.loadMs = 1000;
      void lock(ana, bo);
      for (let key = 0; key < 200; key++) {
        bo.append('x');
        await world.sleep(30);
      }
      expect(bo.runtime.keys.topic).not.toBe(topic);
      await delivered(bo);
      expect(ana.page.text()).toBe(`#${'x'.repeat(200)}`);
      expect(ana.runtime.replica.forkedDevices.size).toBe(0);
    }),
);

test('[SYNC58] an edit right after opening a disk that lost its tail forks nothing', () =>
  inClub(async ({ ana, bo }) => {
    const backup = structuredClone(bo.store.rows);
    bo.append('tail ');
    await delivered(bo, 2);
    await bo.crash();
    Object.assign(bo.store.rows, backup);
    await bo.open();
    bo.append('next');
    await delivered(bo, 2);
    expect(ana.page.text()).toBe('#tail next');
    expect(ana.runtime.replica.forkedDevices.size).toBe(0);
  }));

test(
  'delivery counts devices that have stored the edits, and fails on a removed device',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, cy, world }) => {
      cy.disk.isFull = true;
      ana.append('one');
      await delivered(ana);
      const both = delivered(ana, 2).then(() => 'delivered');
      expect(await Promise.race([both, world.sleep(60_000)])).toBeUndefined();
      cy.disk.isFull = false;
      await both;
      cy.append('mine');
      const never = delivered(cy, 3);
      void lock(ana, bo);
      await expect(never).rejects.toMatchObject({ name: 'DeliveryFailure', reason: 'removed' });
    }),
);

/** Random visits with all services. Whatever `close` or `whenDelivered` has promised must reach everybody. */
async function visits({ ana, bo, cy, world }: Club): Promise<string> {
  const { random } = world;
  const devices = [ana, bo, cy];
  const mailboxes = new Map<VirtualDevice, MailboxService>();
  const pending = new Map(devices.map(device => [device, [] as string[]]));
  const promised: string[] = [];
  const serve = (device: VirtualDevice): void => {
    const names = useNames(device.runtime);
    mailboxes.set(device, (names.mailbox = new MailboxService(device.runtime, { isOnByDefault: true })));
    names.setName(device.name);
    new RaftGroupService(device.runtime);
  };
  const ensureOpen = async (device: VirtualDevice): Promise<void> => {
    if (device.runtime.state === 'closed') await device.open().then(() => serve(device));
  };
  devices.forEach(serve);
  for (let step = 0, locksLeft = 3; step < 60; step++) {
    const device = devices[random.below(3)]!;
    const words = pending.get(device)!;
    await ensureOpen(device);
    device.disk.loadMs = 1 + random.below(600);
    words.push(`<${String(step)}>`);
    device.append(words.at(-1)!);
    const action = random.below(8);
    if (action === 0) await device.crash().then(() => words.splice(0));
    if (action === 1) await device.runtime.close().then(() => promised.push(...words.splice(0)));
    if (action === 2)
      await delivered(device, 1, mailboxes.get(device)).then(() => promised.push(...words.splice(0)));
    if (action === 3) world.network.links.partition(random.below(2) === 0 ? [[device.name]] : []);
    if (action === 4 && ana.runtime.state === 'running' && locksLeft-- > 0) void lock(ana, bo, cy);
    await world.sleep(random.below([50, 500, 5000][random.below(3)]!));
  }
  for (const { runtime } of devices) if (runtime.state !== 'closed') await runtime.close();
  await world.sleep(30 * 24 * 3_600_000);
  world.network.links.partition([]);
  for (const device of devices) await ensureOpen(device);
  await world.sleep(90_000);
  for (const { runtime, page } of devices) {
    expect([runtime.state, runtime.keys.topic, page.text()]).toEqual([
      'running',
      ana.runtime.keys.topic,
      ana.page.text(),
    ]);
    expect(runtime.replica.forkedDevices.size).toBe(0);
    await until(runtime.driver, () => runtime.replica.group?.view().decides === true);
  }
  for (const word of promised) expect(ana.page.text()).toContain(word);
  return toHex(ana.runtime.replica.fingerprint());
}

test(
  'a seed repeats exactly, so nothing bypasses the platform’s time and randomness',
  { tags: 'slow' },
  async () => {
    expect(await inClub(visits, 7)).toBe(await inClub(visits, 7));
  },
);

test.for([1, 2, 3])(
  'crashes, closes and key changes lose nothing that was acknowledged (seed %i)',
  { tags: 'slow' },
  async seed => {
    await inClub(visits, seed);
  },
);

test.for(Array.from({ length: 60 }, (_, at) => 10 + at))(
  'crashes, closes and key changes lose nothing, with further seed %i',
  { tags: 'slow' },
  async seed => {
    await inClub(visits, seed);
  },
);

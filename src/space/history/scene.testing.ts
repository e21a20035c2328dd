/** Devices with long logs, in virtual time. */
import { VirtualDevice } from '../../sim/year/device.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

export class Scene {
  readonly world = new VirtualWorld(1);
  readonly ana = new VirtualDevice(this.world, 'Ana');

  async join(name: string, { isProbe = false } = {}): Promise<VirtualDevice> {
    const device = new VirtualDevice(this.world, name, this.ana.runtime.locks.shareLink());
    device.isProbe = isProbe;
    await device.open();
    return device;
  }
  async type(device: VirtualDevice, keys: number, letter = 'a'): Promise<void> {
    for (let key = 0; key < keys; key++) {
      device.append(letter);
      await this.world.sleep(50);
    }
  }
  settle(ms = 10_000): Promise<void> {
    return this.world.sleep(ms);
  }
  isolate(...names: string[]): void {
    this.world.network.links.partition(names.map(name => [name]));
  }
}

export async function reopen(device: VirtualDevice): Promise<void> {
  await device.runtime.close();
  await device.open();
}

/** Counts the bytes of packs that a device reads from its disk during `action`. */
export async function bytesRead({ store }: VirtualDevice, action: () => Promise<unknown>): Promise<number> {
  const readPacks = store.readPacks.bind(store);
  let bytes = 0;
  store.readPacks = async keys => {
    const records = await readPacks(keys);
    for (const record of records) bytes += record?.length ?? 0;
    return records;
  };
  await action();
  store.readPacks = readPacks;
  return bytes;
}

/** Disks on which version 1.0 stored a checkpoint of the erased generation. */
import { afterEach, expect, test, vi } from 'vitest';
import { Gate } from '../../replica/access/gate.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import * as stranded from './stranded.ts';

afterEach(() => vi.restoreAllMocks());

function runVersion1() {
  vi.spyOn(Gate.prototype, 'hasErased').mockReturnValue(false);
  vi.spyOn(stranded, 'repairStranded').mockResolvedValue(false);
}

class Scene {
  world = Object.assign(new VirtualWorld(1), { longLogBatches: 16 });
  ana = new VirtualDevice(this.world, 'Ana');
  bo = new VirtualDevice(this.world, 'Bo');
  typed = '';
  whileErasing = () => Promise.resolve();

  async type(device: VirtualDevice, letters: string) {
    for (const letter of letters) {
      device.append(letter);
      await this.world.sleep(50);
    }
    this.typed += letters;
    await this.world.sleep(5000);
  }
  async reopen(...devices: VirtualDevice[]) {
    for (const device of devices) {
      await device.runtime.close();
      await device.open();
      await this.world.sleep(3000);
    }
  }
  /** Reading takes so long on `slow` that a checkpoint falls due between the move and the next replica. */
  async erase(...slow: VirtualDevice[]) {
    const { ana, bo, world } = this;
    await ana.open();
    bo.invite(ana.runtime.locks.shareLink());
    await bo.open();
    await this.type(ana, 'a'.repeat(40));
    await this.type(bo, 'b');
    void this.whileErasing();
    for (const { disk } of slow)
      disk.onCommit = ({ snapshot }) => {
        if (snapshot === null) disk.loadMs = 4000;
        // Bo waits for the base, and would have stored his checkpoint by then.
        if (snapshot === null && disk === bo.disk) bo.runtime.replica.historyPort.renewCheckpoint();
      };
    expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await world.sleep(12_000);
    for (const { disk } of slow) Object.assign(disk, { onCommit: undefined, loadMs: 20 });
    await this.type(ana, 'cc');
    await this.reopen(...slow);
  }
  async expectHealed() {
    const { ana, bo, world } = this;
    await this.type(ana, 'y');
    await this.type(bo, 'z');
    await this.reopen(ana, bo);
    const cy = new VirtualDevice(world, 'Cy', ana.runtime.locks.shareLink());
    await cy.open();
    await world.sleep(5000);
    for (const { page, runtime } of [ana, bo, cy]) {
      expect(page.text()).toBe(this.typed);
      expect(runtime.replica.status().lost + runtime.replica.undeliveredCount).toBe(0);
      expect([...runtime.replica.forkedDevices]).toEqual([]);
    }
  }
}

function story(name: string, run: (scene: Scene) => Promise<void>) {
  test(`[ERASE12] ${name}`, { tags: 'rest' }, () => {
    const scene = new Scene();
    return scene.world.run(() => run(scene));
  });
}

story('no checkpoint of the erased logs is stored after the switch to the new logs', async scene => {
  const repair = vi.spyOn(stranded, 'repairStranded');
  await scene.erase(scene.ana, scene.bo);
  await scene.expectHealed();
  expect(repair).not.toHaveBeenCalled();
});

const meanwhile: Record<string, (scene: Scene) => Promise<unknown>> = {
  'single records': () => Promise.resolve(),
  'compacted packs': async scene => {
    await scene.ana.runtime.replica.history!.compact();
    await scene.type(scene.ana, 'p'.repeat(70));
  },
  'a disk whose checkpoint a later lock has replaced': async ({ ana, bo, world }) => {
    const lock = { name: 'Ana', stay: [bo.runtime.replica.deviceId] };
    expect(await ana.runtime.locks.lock(lock)).toEqual({ ok: true });
    await world.sleep(5000);
    ana.store.rows.snapshot.clear();
  },
  'a disk that was full at the first attempt': async scene => {
    vi.restoreAllMocks();
    scene.ana.disk.isFull = true;
    await scene.reopen(scene.ana);
    scene.ana.disk.isFull = false;
  },
};
for (const [where, step] of Object.entries(meanwhile))
  story(`edits that depend on erased history are sent from ${where}`, async scene => {
    runVersion1();
    await scene.erase(scene.ana);
    await scene.type(scene.ana, 'stranded');
    await step(scene);
    expect(scene.bo.page.text()).not.toContain('stranded');
    vi.restoreAllMocks();
    await scene.reopen(scene.ana);
    await scene.expectHealed();
  });

story(
  'two devices whose edits depend on erased history and on each other are repaired one after the other',
  async scene => {
    const { ana, bo } = scene;
    runVersion1();
    await scene.erase(ana, bo);
    for (const device of [ana, bo, ana, bo]) await scene.type(device, device.name);
    await bo.runtime.close();
    vi.restoreAllMocks();
    await scene.reopen(ana, ana);
    expect(ana.runtime.replica.undeliveredCount).toBeGreaterThan(0);
    await scene.reopen(bo);
    await scene.world.sleep(10_000);
    await scene.expectHealed();
  },
);

for (const away of ['', 'away'])
  story(
    `a member who received edits that depend on erased history before applying the erasure is repaired too, with its edit "${away}"`,
    async scene => {
      const { ana, bo, world } = scene;
      runVersion1();
      scene.whileErasing = async () => {
        while (bo.runtime.replica.gate?.isBehind !== true) await world.sleep(5);
        bo.runtime.setOnline(false);
        if (away !== '') bo.page.write([{ from: 0, to: 0, insert: away }]);
        scene.typed = away + scene.typed;
        await bo.runtime.close();
      };
      await scene.erase(ana);
      await scene.type(ana, 'stranded');
      await bo.open();
      await world.sleep(15_000);
      await scene.reopen(bo);
      expect(bo.runtime.replica.undeliveredCount).toBeGreaterThan(0);
      vi.restoreAllMocks();
      await scene.reopen(ana, bo);
      await scene.expectHealed();
    },
  );

test(
  '[READ1] a member that has learned of an erasure does not read the erased history into memory',
  { tags: 'rest' },
  () => {
    const scene = new Scene();
    const { ana, bo, world } = scene;
    return world.run(async () => {
      await ana.open();
      bo.invite(ana.runtime.locks.shareLink());
      const { driver } = await bo.open();
      await scene.type(ana, 'a'.repeat(150));
      const answers = new Set<boolean>();
      driver.subscribe(() => {
        const { replica } = driver;
        if (replica.gate?.isBehind && replica.delivered.heldFrom) answers.add(replica.readFurther());
      });
      await ana.runtime.locks.eraseHistory('Ana');
      await world.sleep(12_000);
      expect([...answers]).toEqual([false]);
    });
  },
);

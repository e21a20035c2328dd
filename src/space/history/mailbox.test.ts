/** Long histories in a mailbox, by the bytes that devices download. */
import { expect, test, vi } from 'vitest';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { isSigned } from '../../sync/batch.ts';
import { storedBatches } from '../reading/whole-log.testing.ts';
import { MailboxService } from '../services/mailbox.ts';
import { reopen, Scene } from './scene.testing.ts';

const typed = 'a'.repeat(600);

/**
 * Ana and Bo have 600 keystrokes, and Ana has just switched the mailbox on. Nobody connects to anybody after
 * that.
 */
function story(
  name: string,
  tags: string[],
  run: (scene: Scene, bo: VirtualDevice, mailbox: MailboxService) => Promise<void>,
): void {
  test(name, { timeout: 120_000, tags }, () => {
    const scene = new Scene();
    scene.world.longLogBatches = 16;
    return scene.world.run(async () => {
      await scene.ana.open();
      await scene.type(scene.ana, typed.length);
      const bo = await scene.join('Bo');
      await scene.settle();
      scene.isolate('Ana', 'Bo');
      const mailbox = new MailboxService(scene.ana.runtime);
      mailbox.setOn(true);
      await mailbox.sync();
      await run(scene, bo, mailbox);
    });
  });
}

const storedBytes = ({ world: { host } }: Scene): number =>
  [...host.folder.keys()].flatMap(name => host.partsOf(name)).reduce((sum, { size }) => sum + size, 0);

async function bytesOfFirstVisit({ world: { host } }: Scene, device: VirtualDevice): Promise<number> {
  let bytes = 0;
  host.intercept = async (_request, address, serve) => {
    const answer = await serve();
    if (address === device.name && answer.type === 'parts')
      for (const part of answer.parts) bytes += part.bytes?.length ?? 0;
    return answer;
  };
  expect(await new MailboxService(device.runtime).sync()).toMatchObject({ isCurrent: true });
  return bytes;
}

story(
  '[MAIL16] [MAIL17] compressed packs are transferred first, and neither a new device nor a member waits for single batches',
  [],
  async (scene, bo, mailbox) => {
    expect(mailbox.status.isCurrent).toBe(true);
    expect(storedBytes(scene)).toBeLessThan(20_000);
    await scene.settle();
    expect(storedBytes(scene)).toBeGreaterThan(100_000);
    const verify = vi.spyOn(bo.runtime.platform, 'verify');
    expect(await bytesOfFirstVisit(scene, bo)).toBeLessThan(15_000);
    expect(verify.mock.calls.length).toBeLessThan(5);
    const cy = await scene.join('Cy');
    expect(await bytesOfFirstVisit(scene, cy)).toBeLessThan(15_000);
    expect(cy.page.text()).toBe(typed);
    await scene.settle(5000);
    expect((await storedBatches(cy.runtime)).every(isSigned)).toBe(true);
  },
);

story(
  '[MAIL16] single batches are dropped from a server mailbox that has no room for them',
  ['rest'],
  async (scene, bo, mailbox) => {
    scene.world.host.limits.mailboxMegabytes = 0.14;
    await scene.settle(60_000);
    expect(storedBytes(scene)).toBeLessThan(20_000);
    await scene.type(scene.ana, 3, 'b');
    expect(await mailbox.sync()).toMatchObject({ isCurrent: true, failure: undefined });
    await bytesOfFirstVisit(scene, bo);
    expect(bo.page.text()).toBe(`${typed}bbb`);
  },
);

story(
  '[PACK9] compaction frees the mailbox, and survives another admin’s key rotation and an erasure of history',
  ['rest'],
  async (scene, bo) => {
    const { ana } = scene;
    scene.isolate();
    await scene.settle();
    await ana.runtime.replica.history?.compact();
    await (await ana.runtime.locks.load()).addAdmin(bo.runtime.replica.deviceId);
    await scene.settle(30_000);
    expect(storedBytes(scene)).toBeLessThan(20_000);
    for (const change of [
      () => bo.runtime.locks.lock({ stay: [ana.runtime.replica.deviceId], name: 'Bo' }),
      () => bo.runtime.locks.eraseHistory('Bo'),
      () => ana.runtime.locks.eraseHistory('Ana'),
    ]) {
      expect(await change()).toEqual({ ok: true });
      await scene.settle(30_000);
      for (const device of [ana, bo]) {
        await reopen(device);
        expect((await device.runtime.history()).isCompacted).toBe(true);
      }
    }
  },
);

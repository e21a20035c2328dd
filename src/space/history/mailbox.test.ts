/** Long histories in a mailbox, by the bytes that devices download. */
import { expect, test, vi } from 'vitest';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { MailboxService } from '../services/mailbox.ts';
import { Scene } from './scene.testing.ts';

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

story('[MAIL16] [MAIL17] a mailbox holds a long history once, in packs', [], async (scene, bo, mailbox) => {
  expect(mailbox.status.isCurrent).toBe(true);
  expect(storedBytes(scene)).toBeLessThan(20_000);
  await scene.settle();
  expect(storedBytes(scene)).toBeLessThan(20_000);
  const verify = vi.spyOn(bo.runtime.platform, 'verify');
  expect(await bytesOfFirstVisit(scene, bo)).toBeLessThan(15_000);
  // One for each pack of 32, and none for a key.
  expect(verify.mock.calls.length).toBeLessThan(typed.length / 32 + 5);
  const cy = await scene.join('Cy');
  expect(await bytesOfFirstVisit(scene, cy)).toBeLessThan(15_000);
  expect(cy.page.text()).toBe(typed);
});

story('[MAIL16] packs replace the single batches of later typing', ['rest'], async (scene, bo, mailbox) => {
  await scene.type(scene.ana, 400, 'b');
  await scene.settle(60_000);
  expect(await mailbox.sync()).toMatchObject({ isCurrent: true, failure: undefined });
  expect(storedBytes(scene)).toBeLessThan(30_000);
  await bytesOfFirstVisit(scene, bo);
  expect(bo.page.text()).toBe(typed + 'b'.repeat(400));
});

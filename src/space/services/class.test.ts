import { expect, test, vi } from 'vitest';
import { VirtualDevice } from '../../sim/year/device.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import { MailboxService } from './mailbox.ts';

/** Uploads while a phone types twenty keys, half a second apart. */
async function uploadsAmong(others: number): Promise<number> {
  const world = new VirtualWorld(1);
  let uploads = 0;
  await world.run(async () => {
    const phone = new VirtualDevice(world, 'Phone');
    await phone.open();
    const { host } = phone.runtime.platform;
    const traits = { ...host.traits(), isMobile: true };
    vi.spyOn(host, 'traits').mockReturnValue(traits);
    const mailbox = new MailboxService(phone.runtime);
    await mailbox.sync();
    mailbox.setOn(true);
    for (let n = 0; n < others; n++)
      await new VirtualDevice(world, `Pupil ${String(n)}`, phone.runtime.locks.shareLink()).open();
    await world.sleep(15_000);
    world.host.intercept = (request, _from, serve) => {
      if (request.type === 'put') uploads++;
      return serve();
    };
    for (let key = 0; key < 20; key++) {
      phone.append('a');
      await world.sleep(500);
    }
    await world.sleep(3000);
    expect(mailbox.status.isCurrent).toBe(true);
  });
  return uploads;
}

test(
  'a phone uploads at each short pause in typing, but not in a classroom that shares one IP address’s rate limit',
  { tags: 'rest' },
  async () => {
    expect(await uploadsAmong(1)).toBeGreaterThan(10);
    expect(await uploadsAmong(5)).toBe(1);
  },
);

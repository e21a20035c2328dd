/** The setup and steps that tests of a space's services share, in virtual time. */
import { expect } from 'vitest';
import { Member } from '../../sim/year/member.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

export const dayMs = 24 * 3_600_000;

/** Ana, Bo and Eli have synced, and the mailbox is on. Only Ana, the founder, is open. */
export function inClub(
  story: (club: Record<'ana' | 'bo' | 'eli', Member>, world: VirtualWorld) => Promise<void>,
) {
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const ana = new Member(world, 'Ana');
    await ana.visit();
    ana.append('#');
    ana.mailbox.setOn(true);
    const link = ana.runtime.locks.shareLink();
    const [bo, eli] = [new Member(world, 'Bo', link), new Member(world, 'Eli', link)];
    await Promise.all([bo.visit(), eli.visit()]);
    await world.sleep(15_000);
    await Promise.all([bo.runtime.close(), eli.runtime.close()]);
    await story({ ana, bo, eli }, world);
  });
}
export async function visit(world: VirtualWorld, member: Member, text = ''): Promise<void> {
  await member.visit();
  await world.sleep(5000);
  if (text !== '') member.append(text);
  await world.sleep(5000);
  await member.runtime.close();
}
/** `admin` is open. The others learn it at their next visit. */
export async function makeAdmins(world: VirtualWorld, admin: Member, ...members: Member[]): Promise<void> {
  for (const { runtime } of members)
    expect(await admin.runtime.locks.addAdmin(runtime.replica.deviceId)).toBe(true);
  await world.sleep(5000);
}
export async function keepOnly(
  world: VirtualWorld,
  { runtime }: Member,
  ...staying: Member[]
): Promise<void> {
  const stay = staying.map(member => member.runtime.replica.deviceId);
  expect(await runtime.locks.lock({ stay, name: 'Ana' })).toEqual({ ok: true });
  await world.sleep(5000);
}

/** The people and steps that the stories about lost devices share. */
import { expect } from 'vitest';
import type { Member } from '../../sim/year/member.ts';
import { Browser, type Printout } from '../../sim/year/people/browser.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

interface Scene {
  readonly world: VirtualWorld;
  readonly ana: Browser;
  readonly bo: Browser;
  /** Ana's. */
  readonly code: Printout;
}

export const clubOn = ({ spaces }: Browser): Member => [...spaces.values()][0]!;
export const locksOn = (browser: Browser) => clubOn(browser).runtime.locks.loaded!;

export async function found(browser: Browser, text: string): Promise<Member> {
  const member = await browser.join();
  member.append(text);
  member.mailbox.setOn(true);
  await browser.openAll();
  return member;
}

export async function visit(...browsers: Browser[]): Promise<void> {
  for (const browser of browsers) {
    await browser.openAll();
    await browser.close();
  }
}

/** Ana has founded a club with a mailbox, and Bo is in it. Both are closed. */
export const story = (run: (scene: Scene) => Promise<void>) => () => {
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const ana = await Browser.open(world, 'Ana');
    const bo = await Browser.open(world, 'Bo');
    const code = await ana.makeCode();
    await bo.join((await found(ana, 'Club')).runtime.locks.shareLink());
    await visit(bo, ana);
    await run({ world, ana, bo, code });
  });
};

export async function paired(world: VirtualWorld, first: Browser): Promise<Browser> {
  const second = await Browser.open(world, 'Second');
  await first.add(second, [clubOn(first).runtime.spaceId]);
  await visit(first, second);
  return second;
}

export async function recovered(world: VirtualWorld, code: Printout, outcome = 'here'): Promise<Browser> {
  const next = await Browser.open(world, 'Next');
  expect(await next.recover(code)).toEqual([outcome]);
  return next;
}

/** Ana comes back by her code, and reports her first device. `own`: her other devices. */
export async function reported({ world, ana, code }: Scene, own: readonly Browser[] = []): Promise<Browser> {
  const next = await recovered(world, code);
  await next.reportLost(ana, own, code);
  await next.close();
  return next;
}

/** The host puts yesterday's folder back, on whole runtimes in virtual time. */
import { expect, test } from 'vitest';
import { openAsGuest } from '../../sim/year/guest.ts';
import { addGuestDocuments, pollId } from '../../sim/year/guests.ts';
import type { VirtualWorld } from '../../sim/year/world.ts';
import { inClub, keepOnly } from './club.testing.ts';

const ways = ['while the server runs', 'after a long outage', 'over the present files'] as const;

/** Returns a function that restores the backup, and then lets a minute pass. */
function backUp(world: VirtualWorld, way: (typeof ways)[number]): () => Promise<void> {
  const { host } = world;
  const backup = [...host.folder].map(([name, { parts, visitedMs }]) => ({
    name,
    visitedMs,
    parts: [...parts],
  }));
  return async () => {
    host.isDown = way !== 'while the server runs';
    await world.sleep(way === 'after a long outage' ? 600_000 : 100_000);
    if (way !== 'over the present files') host.folder.clear();
    for (const { name, visitedMs, parts } of backup)
      host.folder.set(name, {
        visitedMs,
        parts: new Map([...parts, ...(host.folder.get(name)?.parts ?? [])]),
      });
    host.isDown = false;
    await world.sleep(60_000);
  };
}

const endsAgain = (way: (typeof ways)[number], keepsMailbox = true) =>
  inClub(async ({ ana }, world) => {
    addGuestDocuments(ana);
    const link = await ana.guests.create(pollId);
    if (typeof link === 'string') throw new Error(link);
    await world.sleep(10_000);
    const restore = backUp(world, way);
    ana.guests.end(link);
    ana.mailbox.setOn(keepsMailbox);
    await world.sleep(30_000);
    await restore();
    expect((await openAsGuest(world, ana.guests.fragmentOf(link))).state).toBe('ended');
    const parts = [...world.host.folder.keys()].flatMap(name => world.host.partsOf(name));
    expect(parts.filter(({ owner }) => owner === link.id)).toHaveLength(1);
  });

test(`[MAIL27] a revoked link is revoked again after a server restore ${ways[0]}`, () => endsAgain(ways[0]));
test.for(ways.slice(1))(
  '[MAIL27] a revoked link is revoked again after a server restore %s',
  { tags: 'rest' },
  way => endsAgain(way),
);
test(
  '[MAIL27] a revoked link is revoked again after a server restore, with the mailbox switched off',
  { tags: 'rest' },
  () => endsAgain(ways[0], false),
);

test.for(ways)(
  '[MAIL27] the access list is uploaded again, and own changes are withdrawn, after a server restore %s',
  { tags: 'rest' },
  way =>
    inClub(async ({ ana, bo }, world) => {
      const { host } = world;
      const [earlier = ''] = host.folder.keys();
      const restore = backUp(world, way);
      await keepOnly(world, ana, bo);
      await keepOnly(world, ana);
      await world.sleep(30_000);
      await restore();
      const own = host.partsOf(earlier).filter(({ owner }) => host.uploaders.get(owner) === 'Ana');
      expect(own.map(({ isLock }) => isLock)).toEqual([true]);
    }),
);

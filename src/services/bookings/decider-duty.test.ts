/** A sheet's rules while the decider changes, in virtual time. */
import { expect, test } from 'vitest';
import { guestIdPrefix, type DeviceId } from '../../base/ids.ts';
import { syncAll } from '../../crdt/document/shared.testing.ts';
import { sheetTree } from './booking-sheet.ts';
import { club } from './club.testing.ts';

/** Any member may be the one who has a guest's request. */
const guest = guestIdPrefix.padEnd(32, '1') as DeviceId;

/** Ana leads three voters. Slots 1 and 2 have one place, and slot 3 has three. */
async function sheet(limit: number, hasSheets = true) {
  const members = await club({ hasDecider: true });
  const { world, ana, meet } = members;
  ana.hasSheets = hasSheets;
  world.until(() => ana.tab.group.view().voters.length === 3 && !ana.tab.group.view().isChanging);
  expect(world.leader).toBe(ana.tab);
  ana.add(1);
  ana.add(2);
  ana.add(3, 3);
  ana.edit(({ root }) => {
    root.set('limit', limit);
    root.set('offlineSignUp', false);
  });
  meet();
  return members;
}

test(
  '[BOOK9] a request that a former leader has under way does not pass the limit',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, cleo, pass, meet, outcomes } = await sheet(1);
    // The first booking of a slot takes more steps than one command.
    ana.book(3);
    meet();
    world.split(ana.tab);
    const first = ana.book(3, false, guest);
    pass();
    const second = bo.book(2, false, guest);
    syncAll(bo.document, cleo.document);
    pass();
    world.heal();
    pass();
    meet();
    expect(outcomes(first, second)).toEqual(['refused', 'confirmed']);
  },
);

test('[BOOK9] nor does it get a place that the slot no longer has', { tags: 'rest' }, async () => {
  const { world, ana, bo, cleo, pass, meet, outcomes } = await sheet(0);
  const first = ana.book(3);
  meet();
  world.split(ana.tab);
  const second = ana.book(3);
  pass();
  bo.edit(document => document.tree(sheetTree).set(bo.slot(3).id, 'places', 1));
  syncAll(bo.document, cleo.document);
  pass();
  world.heal();
  pass();
  meet();
  expect(outcomes(first, second)).toEqual(['confirmed', 'taken']);
});

test(
  '[BOOK9] a new leader counts a booking whose request has not reached its sheet',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, cleo, pass, meet, outcomes } = await sheet(1);
    const first = ana.book(1, false, guest);
    pass();
    world.split(ana.tab);
    const second = bo.book(2, false, guest);
    const other = bo.book(3);
    syncAll(bo.document, cleo.document);
    pass();
    world.heal();
    pass();
    expect(outcomes(first, second, other)).toEqual(['confirmed', 'undecided', 'confirmed']);
    meet();
    expect(outcomes(first, second)).toEqual(['confirmed', 'refused']);
  },
);

test(
  '[BOOK9] under a leader without sheets, two members do not pass the limit together',
  { tags: 'rest' },
  async () => {
    const { bo, cleo, pass, meet, outcomes } = await sheet(1, false);
    const requests = [bo.book(1, false, guest), cleo.book(2, false, guest)];
    pass();
    meet();
    expect(outcomes(...requests).sort()).toEqual(['confirmed', 'refused']);
  },
);

test(
  '[BOOK9] under a leader without sheets, a member goes on when the last to submit is gone',
  { tags: 'rest' },
  async () => {
    const { bo, cleo, pass, outcomes } = await sheet(1, false);
    const first = bo.book(1);
    pass();
    bo.tab.kill();
    const second = cleo.book(2);
    pass();
    expect(outcomes(first, second)).toEqual(['confirmed', 'confirmed']);
  },
);

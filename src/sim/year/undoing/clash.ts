/** An act of a year: one time comes to be on a sheet twice, and two guests have booked it. Both must be told (GUEST7). */
import { assert } from '../../../base/assert.ts';
import { SeededRandom } from '../../../base/random.ts';
import { datedTitle } from '../../../base/time-span.ts';
import { sheetTree } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';
import type { OpId } from '../../../crdt/context.ts';
import { addDocument } from '../../../workspace/model/catalogue.ts';
import { restoreNode, trashNode } from '../../../workspace/model/edits.ts';
import { must } from '../../checker.ts';
import { VirtualDevice } from '../device.ts';
import { itemsOf, openAsGuest } from '../guest.ts';
import { shiftsId } from '../guests.ts';
import { Member } from '../member.ts';
import { pick, storyOf, type Story } from '../steps.ts';
import { eventually } from '../violation.ts';
import { VirtualWorld } from '../world.ts';
import { sessionOf, undo } from './session.ts';

/** How the first slot comes back. An undo restores it only if its admin has not seen the second one. */
export const comebacks = ['restored from Deleted', 'restored while apart', 'undone while apart'] as const;

interface ClashPlan {
  readonly seed: string;
  readonly steps: readonly (typeof comebacks)[number][];
}

export const planClash = (seed: string): ClashPlan => ({
  seed,
  steps: [pick(new SeededRandom(seed).split('clash'), comebacks)],
});

const hourMs = 3_600_000;
const patienceMs = 120_000;

async function clash(world: VirtualWorld, comeback: (typeof comebacks)[number]): Promise<void> {
  const ana = new Member(world, 'Ana');
  await ana.visit();
  const startMs = world.system.clock.wallMs() + 100 * hourMs;
  const when = { label: 'Boat', startMs, endMs: startMs + hourMs, zone: 'UTC', isAllDay: false };
  const sheetOf = (device: VirtualDevice) => sessionOf(device).valuesOf(shiftsId);
  const slots: OpId[] = [];
  const addSlot = (): void =>
    sheetOf(ana).transact(document => {
      slots.push(addSlotNode(document, { title: datedTitle(when), kind: 'slot', places: 1, when }));
    });
  ana.catalogue.transact(catalogue => addDocument(catalogue, shiftsId, 'bookings', ''));
  addSlot();
  const link = await ana.guests.create(shiftsId);
  assert(typeof link !== 'string', 'a writer can make a link');
  const fragment = ana.guests.fragmentOf(link);
  const kim = new VirtualDevice(world, 'Kim', ana.runtime.locks.shareLink());
  const laptop = new VirtualDevice(world, 'Laptop', ana.runtime.locks.shareLink());
  for (const device of [kim, laptop]) await device.open();

  const browsers = { Pia: new Map<string, string>(), Una: new Map<string, string>() };
  const expectState = (name: keyof typeof browsers, wanted: string): Promise<void> =>
    eventually(world, patienceMs, async () => {
      const state = (await openAsGuest(world, fragment, browsers[name])).requests[0]?.state;
      must(state === wanted, 'guests see a clash', () => `${name} reads ${String(state)}, and not ${wanted}`);
    });
  const book = async (name: keyof typeof browsers): Promise<void> => {
    await world.sleep(15_000);
    const page = await openAsGuest(world, fragment, browsers[name]);
    await page.book(name, itemsOf(page)[0] ?? '');
    await expectState(name, 'confirmed');
  };

  await book('Pia');
  const first = slots[0] as OpId;
  sheetOf(kim).transact(document => void trashNode(document.tree(sheetTree), first, sessionOf(kim).self));
  await world.sleep(2000);
  if (comeback !== 'restored from Deleted') laptop.runtime.setOnline(false);
  addSlot();
  await book('Una');
  const devices = [kim.runtime.replica.deviceId];
  if (comeback === 'undone while apart')
    await undo(laptop, { type: 'undo', devices, sinceMs: 0, keepsComments: false });
  else sheetOf(laptop).transact(document => void restoreNode(document.tree(sheetTree), first, false));
  laptop.runtime.setOnline(true);
  await expectState('Pia', 'conflict');
  await expectState('Una', 'conflict');

  // The organiser settles it.
  sheetOf(ana).transact(document => void trashNode(document.tree(sheetTree), first, sessionOf(ana).self));
  await expectState('Una', 'confirmed');
}

export function runClash({ seed, steps }: ClashPlan): Promise<Story> {
  const world = new VirtualWorld(seed);
  const story = steps.map(comeback => `a booked slot is deleted, added and booked again, and ${comeback}`);
  return storyOf(world, { seed, devices: 3 }, { counts: { clashChecks: steps.length }, story }, async () => {
    for (const comeback of steps) await clash(world, comeback);
  });
}

import { expect, test } from 'vitest';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addRequest } from '../../services/bookings/sheet-edits.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import { goodLine } from '../../sim/year/device.ts';
import { addGuestDocuments, shiftsId } from '../../sim/year/guests.ts';
import type { Member } from '../../sim/year/member.ts';
import { inClub, keepOnly } from './club.testing.ts';

function request({ name: who, runtime }: Member, at: number): string {
  let requestId = '';
  runtime.documents.valuesOf(shiftsId).transact(document => {
    const slot = readBookings(document, shiftsId).slots[at]!;
    const place = slot.kind === 'slot' ? 1 : 0;
    const { deviceId } = runtime.replica;
    requestId = addRequest(document, { deviceId, who, colour: 1, slot, place, random: new Uint8Array(8) });
  });
  return requestId;
}

test.for([
  ['a pooled slot', 0],
  ['a slot of its own', 2],
] as const)(
  '[BOOK7] %s that a removed Raft leader confirmed unknown to the others is a conflict for both',
  { tags: 'rest' },
  ([, at]) =>
    inClub(async ({ ana, bo, eli }, world) => {
      addGuestDocuments(ana, 1);
      for (const member of [bo, eli]) await member.visit();
      await world.sleep(8000);
      ana.group.confirmers.choose(bo.runtime.replica.deviceId);
      await world.sleep(20_000);
      await ana.runtime.close();
      for (const member of [bo, eli]) member.line = { ...goodLine, uploadBytesMax: 0 };
      const lost = request(eli, at);
      await world.sleep(15_000);
      expect(eli.decisions.decisionOf(lost)?.type).toBe('confirmed');
      for (const member of [bo, eli]) await member.runtime.close();
      eli.line = goodLine;

      await ana.visit();
      await world.sleep(8000);
      const won = request(ana, at);
      await keepOnly(world, ana, eli);
      await world.sleep(60_000);
      await eli.visit();
      await world.sleep(60_000);
      for (const { runtime, decisions } of [ana, eli])
        expect(
          conflictsIn(runtime.replica.document(shiftsId), shiftsId, [], resource =>
            decisions.owners(resource),
          ),
        ).toMatchObject([{ wish: lost, owner: won }]);
    }),
);

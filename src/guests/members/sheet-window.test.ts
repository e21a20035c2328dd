import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SheetSlot } from '../../services/bookings/booking-sheet.ts';
import { windowOf } from './sheet-window.ts';

const dayMs = 86_400_000;
const dayOf = ({ when }: SheetSlot): number => Math.floor(when!.startMs / dayMs);

test('[GUEST22] the published range of slots has as many whole days as fit, or else a part of the first', async () => {
  const perDay = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(perDay, fc.integer({ min: 1, max: 30 }), (counts, most) => {
      const slots = counts.flatMap((count, day) =>
        Array.from({ length: count }, (_, hour) => {
          const startMs = (day + 1) * dayMs + hour * 3_600_000;
          return {
            when: { startMs, endMs: startMs + 1, zone: 'UTC', isAllDay: false, label: '' },
          } as SheetSlot;
        }),
      );
      const { offered, reach } = windowOf(slots, { slots: most, hasPast: true, hasNames: true }, 0);
      const whole = slots.filter(slot => slots.filter(other => dayOf(other) <= dayOf(slot)).length <= most);
      expect([...offered]).toEqual(whole.length > 0 ? whole : slots.slice(0, most));
      expect(reach?.more ?? 0).toBe(slots.length - offered.size);
    }),
  );
});

/** Records what each user is shown of each booking, and for how long. */
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Booking } from '../../recording/recording.ts';
import type { ShownBooking } from './device-app.ts';

type Open = { -readonly [Field in keyof Booking]: Booking[Field] };

export class Bookings {
  readonly all: Open[] = [];
  /** By device and booking request: what its screen shows. */
  readonly #shown = new Map<DeviceIndex, Map<string, Open>>();

  shows(device: DeviceIndex, nowMs: number, current: ReadonlyMap<string, ShownBooking>): void {
    let shown = this.#shown.get(device);
    if (shown === undefined) this.#shown.set(device, (shown = new Map<string, Open>()));
    for (const [requestId, booking] of shown) {
      const now = current.get(requestId);
      if (now?.state === booking.state && now.words === booking.words) continue;
      booking.untilMs = nowMs;
      shown.delete(requestId);
    }
    for (const [requestId, now] of current) {
      if (shown.has(requestId)) continue;
      const booking: Open = { device, ...now, fromMs: nowMs, untilMs: Infinity };
      shown.set(requestId, booking);
      this.all.push(booking);
    }
  }

  finish(endsMs: number): readonly Booking[] {
    for (const booking of this.all) booking.untilMs = Math.min(booking.untilMs, endsMs);
    return this.all.filter(({ fromMs, untilMs }) => untilMs > fromMs);
  }
}

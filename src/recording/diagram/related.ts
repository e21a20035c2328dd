/**
 * The causes and effects of an event, as the space-time diagram highlights them: messages, events and bars.
 * Pure.
 */
import { CauseFinder } from '../causes.ts';
import type { Booking, Knot, Message } from '../recording.ts';
import type { Happening, Timeline } from './timeline.ts';

/** Everybody receives heartbeats, so through them everything would have caused everything. */
const carries = ({ kind }: Message): boolean => kind !== 'heartbeat' && kind !== 'members';

export class Related {
  readonly #finder: CauseFinder;
  /** What a user is shown counts as an event at that device. */
  readonly #bookingEvents: ReadonlyMap<Knot, Booking>;

  constructor({ recording, bars }: Timeline) {
    this.#bookingEvents = new Map(
      bars.map(bar => [{ device: bar.device, atMs: bar.fromMs, kind: 'writes', words: bar.words }, bar]),
    );
    const knots = [...recording.knots, ...this.#bookingEvents.keys()];
    this.#finder = new CauseFinder({ ...recording, knots }, carries);
  }

  /** Includes the event itself. Undefined for a fault, which comes from outside. */
  of(happening: Happening): ReadonlySet<unknown> | undefined {
    const causes = this.#causesOf(happening);
    if (causes === undefined) return undefined;
    const lit = new Set<unknown>(Object.values(happening));
    for (const { messages, knots } of [causes.before, causes.after]) {
      for (const message of messages) lit.add(message);
      for (const knot of knots) lit.add(this.#bookingEvents.get(knot) ?? knot);
    }
    return lit;
  }

  #causesOf(happening: Happening): ReturnType<CauseFinder['ofKnot']> | undefined {
    switch (happening.type) {
      case 'message':
        return this.#finder.ofMessage(happening.message);
      case 'knot':
        return this.#finder.ofKnot(happening.knot);
      case 'booking': {
        const bookingEvent = [...this.#bookingEvents].find(([, bar]) => bar === happening.booking);
        return bookingEvent && this.#finder.ofKnot(bookingEvent[0]);
      }
      case 'fault':
        return undefined;
    }
  }
}

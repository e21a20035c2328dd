/**
 * The causes and effects of an event: happened-before (Lamport, *Time, Clocks, and the Ordering of Events*,
 * 1978). On one device an earlier event may have caused a later one; between two devices, only a message
 * carries causality.
 *
 * Following each path from event to event takes as long as there are paths. It is enough to know for each
 * device *until when* its events may have caused the event: one pass over the messages, the last to arrive
 * first, since what a message can add lies before it.
 */
import type { Knot, Message, Recording } from './recording.ts';

export interface Lit {
  readonly messages: ReadonlySet<Message>;
  readonly knots: ReadonlySet<Knot>;
}
export interface Causes {
  readonly before: Lit;
  readonly after: Lit;
}

type Arrived = Message & { readonly arrivedMs: number };
const hasArrived = (message: Message): message is Arrived => message.arrivedMs !== undefined;

export class CauseFinder {
  readonly #knots: readonly Knot[];
  readonly #devices: number;
  readonly #bySending: readonly Message[];
  readonly #byArrival: readonly Arrived[];

  /**
   * `carries`: which messages count. Everybody receives a heartbeat a second, which would connect everything.
   */
  constructor(
    { experiment, messages, knots }: Pick<Recording, 'experiment' | 'messages' | 'knots'>,
    carries: (message: Message) => boolean = () => true,
  ) {
    this.#knots = knots;
    this.#devices = experiment.devices.length;
    this.#bySending = messages.filter(carries);
    this.#byArrival = this.#bySending.filter(hasArrived).toSorted((a, b) => a.arrivedMs - b.arrivedMs);
  }

  ofMessage(message: Message): Causes {
    const after = hasArrived(message) ? this.#after(message.to, message.arrivedMs) : nothing;
    return {
      before: without(message, this.#before(message.from, message.sentMs)),
      after: without(message, after),
    };
  }
  ofKnot(knot: Knot): Causes {
    const [before, after] = [this.#before(knot.device, knot.atMs), this.#after(knot.device, knot.atMs)];
    // Events at the same moment of a device are listed in the order in which they happened.
    const at = this.#knots.indexOf(knot);
    const isTied = (other: Knot) => other.device === knot.device && other.atMs === knot.atMs;
    const only = (lit: Lit, isOn: (n: number) => boolean): Lit => ({
      messages: lit.messages,
      knots: new Set([...lit.knots].filter(other => !isTied(other) || isOn(this.#knots.indexOf(other)))),
    });
    return { before: only(before, n => n < at), after: only(after, n => n > at) };
  }

  #before(device: number, atMs: number): Lit {
    const untilMs = new Array<number>(this.#devices).fill(-Infinity);
    untilMs[device] = atMs;
    const messages = new Set<Message>();
    for (let n = this.#byArrival.length - 1; n >= 0; n--) {
      const message = this.#byArrival[n] as Arrived;
      const { from, to, sentMs, arrivedMs } = message;
      if (arrivedMs > (untilMs[to] as number)) continue;
      messages.add(message);
      untilMs[from] = Math.max(untilMs[from] as number, sentMs);
    }
    return { messages, knots: this.#knotsWhere(knot => knot.atMs <= (untilMs[knot.device] as number)) };
  }
  #after(device: number, atMs: number): Lit {
    const fromMs = new Array<number>(this.#devices).fill(Infinity);
    fromMs[device] = atMs;
    const messages = new Set<Message>();
    for (const message of this.#bySending) {
      const { from, to, sentMs, arrivedMs = Infinity } = message;
      if (sentMs < (fromMs[from] as number)) continue;
      messages.add(message);
      fromMs[to] = Math.min(fromMs[to] as number, arrivedMs);
    }
    return { messages, knots: this.#knotsWhere(knot => knot.atMs >= (fromMs[knot.device] as number)) };
  }
  #knotsWhere(isLit: (knot: Knot) => boolean): ReadonlySet<Knot> {
    return new Set(this.#knots.filter(isLit));
  }
}

const nothing: Lit = { messages: new Set(), knots: new Set() };

function without(message: Message, { messages, knots }: Lit): Lit {
  return { messages: new Set([...messages].filter(other => other !== message)), knots };
}

/**
 * An index for reading a recording at any moment: the pictures query it sixty times a second, so nothing is
 * scanned from the beginning. Pure.
 */
import type { DeviceIndex } from '../experiment.ts';
import type { Block } from '../picture.ts';
import type {
  Booking,
  Fault,
  Knot,
  Knowledge,
  LinkChange,
  Message,
  MessageKind,
  Recording,
  Verdict,
} from '../recording.ts';

/** A message in flight, and its progress from 0 to 1. */
export interface Flight {
  readonly message: Message;
  readonly share: number;
}

/** What the user can choose, and step to. */
export type Happening =
  | { readonly type: 'message'; readonly message: Message; readonly atMs: number }
  | { readonly type: 'knot'; readonly knot: Knot; readonly atMs: number }
  | { readonly type: 'booking'; readonly booking: Booking; readonly atMs: number }
  | { readonly type: 'fault'; readonly fault: Fault; readonly atMs: number };

/** A lost message is shown for this long, on half of its way. */
export const lostForMs = 40;

/** How many of a sorted list are not after `ms`. */
export function countUntil<T>(list: readonly T[], ms: number, timeOf: (item: T) => number): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (timeOf(list[middle] as T) <= ms) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** When it is no longer in flight, though a frozen page may not have handled it. */
export const cameMsOf = ({ sentMs, arrivedMs = sentMs + lostForMs, cameMs = arrivedMs }: Message): number =>
  cameMs;

const keyOf = (from: DeviceIndex, to: DeviceIndex): string => `${String(from)} ${String(to)}`;
const atMsOf = ({ atMs }: { readonly atMs: number }): number => atMs;
const sentMsOf = ({ sentMs }: Message): number => sentMs;

interface Lasting {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Joins consecutive bookings whose text changes while their state does not. */
function joined(bookings: readonly Booking[]): readonly Booking[] {
  const bars: Booking[] = [];
  for (const booking of bookings) {
    const { device, place, state, fromMs, untilMs } = booking;
    const at = bars.findLastIndex(bar => bar.device === device && bar.place === place);
    const last = bars[at];
    if (last?.state === state && booking.label === undefined && last.untilMs >= fromMs)
      bars[at] = { ...last, untilMs };
    else bars.push(booking);
  }
  return bars;
}

export class Timeline {
  readonly recording: Recording;
  /** What one user was shown of one place: one bar for as long as that stays the same. */
  readonly bars: readonly Booking[];
  /** From the first to the last. */
  readonly messages: readonly Message[];
  /** The kinds of messages that occur. */
  readonly kinds: ReadonlySet<MessageKind>;
  readonly #longestMs: number;
  readonly #knowledge: readonly (readonly Knowledge[])[];
  readonly #links = new Map<string, LinkChange[]>();
  /** By device, the bytes that it had sent by each time; computed on demand. */
  readonly #sent = new Map<DeviceIndex, readonly { readonly atMs: number; readonly bytes: number }[]>();
  #happenings: { readonly kinds: ReadonlySet<MessageKind>; readonly list: readonly Happening[] } | undefined;

  constructor(recording: Recording) {
    this.recording = recording;
    this.messages = recording.messages.toSorted((a, b) => a.sentMs - b.sentMs);
    this.kinds = new Set(recording.messages.map(({ kind }) => kind));
    this.bars = joined(recording.bookings);
    this.#longestMs = this.messages.reduce(
      (longest, message) => Math.max(longest, cameMsOf(message) - message.sentMs),
      lostForMs,
    );
    this.#knowledge = recording.experiment.devices.map((_, device) =>
      recording.knowledge.filter(known => known.device === device),
    );
    for (const change of recording.links) {
      const key = keyOf(change.from, change.to);
      const changes = this.#links.get(key);
      if (changes === undefined) this.#links.set(key, [change]);
      else changes.push(change);
    }
  }

  get devices(): readonly string[] {
    return this.recording.experiment.devices;
  }
  nameOf(device: DeviceIndex | undefined): string {
    return (device === undefined ? undefined : this.devices[device]) ?? 'nobody';
  }

  /** What a device knows; undefined before it was opened. The same value while nothing changes. */
  knowledge(device: DeviceIndex, ms: number): Knowledge | undefined {
    const own = this.#knowledge[device] ?? [];
    return own[countUntil(own, ms, atMsOf) - 1];
  }

  /** The bytes that this device has sent since the beginning. */
  sentBytes(device: DeviceIndex, ms: number): number {
    let sent = this.#sent.get(device);
    if (sent === undefined) {
      let bytes = 0;
      sent = this.messages
        .filter(({ from }) => from === device)
        .map(message => ({ atMs: message.sentMs, bytes: (bytes += message.bytes) }));
      this.#sent.set(device, sent);
    }
    return sent[countUntil(sent, ms, atMsOf) - 1]?.bytes ?? 0;
  }

  /** When its page was open. */
  upTimes(device: DeviceIndex): readonly { readonly fromMs: number; readonly toMs: number }[] {
    const own = this.#knowledge[device] ?? [];
    return own.flatMap((known, at) =>
      known.isUp ? [{ fromMs: known.atMs, toMs: own[at + 1]?.atMs ?? this.recording.endsMs }] : [],
    );
  }

  underWay(ms: number, kinds: ReadonlySet<MessageKind>): readonly Flight[] {
    const { messages } = this;
    const flights: Flight[] = [];
    for (let at = countUntil(messages, ms, sentMsOf) - 1; at >= 0; at--) {
      const message = messages[at] as Message;
      if (ms - message.sentMs > this.#longestMs) break;
      if (!kinds.has(message.kind)) continue;
      const { sentMs } = message;
      const share = (ms - sentMs) / Math.max(1, cameMsOf(message) - sentMs);
      if (share < 1) flights.push({ message, share: message.isLost ? share / 2 : share });
    }
    return flights;
  }

  link(from: DeviceIndex, to: DeviceIndex, ms: number): LinkChange['state'] {
    const changes = this.#links.get(keyOf(from, to)) ?? [];
    return changes[countUntil(changes, ms, atMsOf) - 1]?.state ?? 'none';
  }

  /** What lasts until the end is there at the end, too. */
  #isAt(ms: number): (lasting: Lasting) => boolean {
    const { endsMs } = this.recording;
    return ({ fromMs, untilMs }) => fromMs <= ms && (ms < untilMs || untilMs >= endsMs);
  }
  faults(ms: number): readonly Fault[] {
    return this.recording.faults.filter(this.#isAt(ms));
  }
  /** The partition at that time; undefined if there is none. */
  split(ms: number): Fault | undefined {
    return this.faults(ms).findLast(({ groups }) => groups !== undefined);
  }
  bookings(device: DeviceIndex, ms: number): readonly Booking[] {
    const isAt = this.#isAt(ms);
    return this.recording.bookings.filter(booking => booking.device === device && isAt(booking));
  }
  verdict(ms: number): Verdict | undefined {
    const { verdicts } = this.recording;
    return verdicts[countUntil(verdicts, ms, atMsOf) - 1];
  }
  /** What a protocol draws in the side panel. */
  blocks(ms: number): readonly Block[] {
    const { frames = [] } = this.recording;
    return frames[countUntil(frames, ms, atMsOf) - 1]?.blocks ?? [];
  }
  leader(ms: number): DeviceIndex | undefined {
    const leaders = this.devices
      .map((_, device) => this.knowledge(device, ms))
      .filter(known => known?.isUp === true && known.role === 'leader')
      .sort((a, b) => (b?.term ?? 0) - (a?.term ?? 0));
    return leaders[0]?.device;
  }

  /**
   * All that can be stepped to, in order. It has only messages of these kinds, at their arrival. Within one instant,
   * a fault or a message comes before what it causes.
   */
  happenings(kinds: ReadonlySet<MessageKind>): readonly Happening[] {
    if (this.#happenings?.kinds === kinds) return this.#happenings.list;
    const { knots, faults, beginsMs } = this.recording;
    const messagesThat = (arrive: boolean): Happening[] =>
      this.messages
        .filter(({ kind, arrivedMs }) => kinds.has(kind) && (arrivedMs !== undefined) === arrive)
        .map(message => ({ type: 'message', message, atMs: message.arrivedMs ?? message.sentMs }));
    const list = [
      ...faults.map((fault): Happening => ({ type: 'fault', fault, atMs: fault.fromMs })),
      ...messagesThat(true),
      ...knots.map((knot): Happening => ({ type: 'knot', knot, atMs: knot.atMs })),
      ...this.bars.map((booking): Happening => ({ type: 'booking', booking, atMs: booking.fromMs })),
      ...messagesThat(false),
    ]
      .filter(({ atMs }) => atMs >= beginsMs)
      .sort((a, b) => a.atMs - b.atMs);
    this.#happenings = { kinds, list };
    return list;
  }
  /** `reached`: where the last step has ended, since several things can happen at `ms`. */
  next(ms: number, kinds: ReadonlySet<MessageKind>, reached?: Happening): Happening | undefined {
    const list = this.happenings(kinds);
    const at = list.indexOf(reached as Happening);
    return list[at === -1 ? countUntil(list, ms, atMsOf) : at + 1];
  }
  previous(ms: number, kinds: ReadonlySet<MessageKind>, reached?: Happening): Happening | undefined {
    const list = this.happenings(kinds);
    const at = list.indexOf(reached as Happening);
    return at === -1 ? list.findLast(({ atMs }) => atMs < ms) : list[at - 1];
  }
}

/** The run as it was before the visitor branched from it at `fromMs`. */
export interface PreviousRun {
  readonly fromMs: number;
  readonly timeline: Timeline;
}

/**
 * The port for a protocol in the Lab. It brings its own requests, picture and verdict, and gets
 * devices with timers, disks, clocks and a network on which the visitor can do anything.
 */
import type { Random } from '../../base/ports.ts';
import type { DeviceIndex, Prose, Settings } from '../../recording/experiment.ts';
import type { Badge, Block } from '../../recording/picture.ts';
import type { Knot, Knowledge, MessageKind, OwnLine, Timer } from '../../recording/recording.ts';

export interface SendOptions {
  /** `log` by default. `heartbeat` is hidden at first; `vote` is a second kind that can be hidden. */
  readonly kind?: MessageKind;
  /** On top of the link's latency, which is 20 to 60 ms. Later messages on the link wait behind it. */
  readonly delayMs?: number;
  /** Its fields, where the message itself is bytes or hard to read. */
  readonly content?: unknown;
}

/** What a device gives the process on it. Timers and writes that are pending die with a crash. */
export interface Host<Message> {
  readonly device: DeviceIndex;
  readonly nowMs: number;
  /** The wall clock, which the step `clock` sets wrong. */
  readonly wallMs: number;
  /** Then `write` waits for room. */
  readonly isDiskFull: boolean;
  readonly random: Random;
  /** `words` label it on the map: about 20 characters. Bytes count as they are, anything else as JSON. */
  send(to: DeviceIndex, message: Message, words: string, options?: SendOptions): void;
  after(ms: number, run: () => void): void;
  /** One disk transaction: `change` runs when it is durable, and then `done`. */
  write(change: () => void, done: () => void): void;
  /** An event on the space-time diagram. `label` is the short text beside it. */
  note(kind: Knot['kind'], words: string, label?: string): void;
  /** Stops showing the answer to this device's last request, once it is out of date. */
  clearAnswer(): void;
}

/** `ok` and `failed` are answers; `unknown` is a request that timed out or is in doubt. */
export type Reply = (outcome: 'ok' | 'failed' | 'unknown', words: string) => void;

export interface Shown {
  /** Below the device's name: `primary`, `prepared`. */
  readonly role: string;
  /** Draws a ring around the device. */
  readonly isLeader?: boolean;
  readonly badges?: readonly Badge[];
  /** Requests that the visitor gets a button for. */
  readonly offers?: readonly string[];
  /** Its election timer, drawn as a ring that runs out. */
  readonly timer?: Timer | undefined;
  /** Its variables, for the view of one device. */
  readonly lines?: readonly OwnLine[];
  /** For a member of a consensus group. */
  readonly log?: Pick<Knowledge, 'role' | 'term' | 'firstIndex' | 'entries' | 'committed'>;
}

export interface Process<Message> {
  /** When `pass` should be called next, for cores that keep their own timers. */
  readonly nextMs?: number;
  pass?(): void;
  receive(from: DeviceIndex, message: Message): void;
  /** A step `book` arrives as `book PLACE`. `request` may come from a link, and be any text: answer `failed` to what is not understood. */
  ask(request: string, reply: Reply): void;
  show(): Shown;
}

export interface Setup {
  readonly names: readonly string[];
  /** May come from a link: read them with `numberSetting` and `choiceSetting`. */
  readonly settings: Settings;
  readonly random: Random;
  readonly nowMs: number;
  isUp(device: DeviceIndex): boolean;
}

/** One run. `panel` and `verdict` see all devices at once, and are called after every event. */
export interface Run<Message> {
  /** Makes a device's disk, at the start and after a wipe. The result starts a process on that disk. */
  install(device: DeviceIndex): (host: Host<Message>) => Process<Message>;
  /** Is copied into the recording whenever it differs, so it should not change with time alone. */
  panel(): readonly Block[];
  verdict(): { readonly holds: boolean; readonly isBlocked?: boolean; readonly words: Prose };
}

export type Protocol<Message = unknown> = (setup: Setup) => Run<Message>;

export function numberSetting({ settings }: Setup, name: string, min: number, max: number): number {
  const value = settings[name];
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw new Error(`the setting "${name}" must be a number from ${min} to ${max}`);
}
export function choiceSetting<const Choice extends string>(
  { settings }: Setup,
  name: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find(one => one === settings[name]);
  if (choice !== undefined) return choice;
  throw new Error(`the setting "${name}" must be one of ${choices.join(', ')}`);
}

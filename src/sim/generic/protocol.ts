/** What a protocol provides to run in the generic world (world.ts), and what the world reports. */
import type { SeededRandom } from '../../base/random.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { Device } from './device.ts';
import type { Fault } from './plan.ts';

/** The effects that the world carries out itself. A process may have others: see `Protocol.effect`. */
export type CommonEffect<Change, Outcome> =
  /** One transaction, one at a time; `persisted(token)` follows when it is on disk. */
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly Change[] }
  | { readonly type: 'send'; readonly to: MemberId; readonly bytes: Uint8Array }
  | { readonly type: 'answered'; readonly request: number; readonly outcome: Outcome }
  | { readonly type: 'refused'; readonly from: MemberId; readonly reason: string };

type Effects = readonly { readonly type: string }[];

/** A pure core: inputs in, effects out. */
export interface Process {
  /** When `pass` is due on the monotonic clock. `-Infinity`: at once. `Infinity`: never. */
  readonly nextTickMs: number;
  ask(request: number, ask: never): Effects;
  receive(from: MemberId, bytes: Uint8Array): Effects;
  persisted(token: number): Effects;
  pass(nowMs: number): Effects;
}

export type EffectOf<P extends Process> = ReturnType<P['pass']>[number];
export type AskOf<P extends Process> = Parameters<P['ask']>[1];
export type ChangeOf<P extends Process> =
  Extract<EffectOf<P>, { type: 'persist' }> extends { changes: readonly (infer Change)[] } ? Change : never;
export type OutcomeOf<P extends Process> =
  Extract<EffectOf<P>, { type: 'answered' }> extends { outcome: infer Outcome } ? Outcome : never;

/** `P` is the process and `D` its disk. Devices may differ in role: make `P` their common type. */
export interface Protocol<P extends Process, D> {
  /** Seeds the random streams, together with the plan's seed. */
  readonly name: string;
  newDisk(member: MemberId): D;
  /** Creates the process from `device.disk`, at the beginning and after each crash. */
  start(device: Device<P, D>, random: SeededRandom): P;
  /** Applies one change of a transaction to `device.disk`. */
  write(device: Device<P, D>, change: ChangeOf<P>): void;
  /** The process is running: start its clients here. */
  started?(device: Device<P, D>): void;
  /** The process is about to crash; its open requests will never be answered. */
  stopping?(device: Device<P, D>): void;
  /** Sees every effect before the world acts on it, and carries out those that are not common. */
  effect?(device: Device<P, D>, effect: EffectOf<P>): void;
  /** Runs after each input and its effects: the place for invariants. */
  after?(device: Device<P, D>): void;
  /** Added to the plan's latency, for example between regions. */
  extraLatencyMs?(from: MemberId, to: MemberId): number;
}

/** For a recording. A duplicated message is sent twice, under two ids. */
export type WorldEvent =
  | {
      readonly type: 'sent';
      readonly id: number;
      readonly from: MemberId;
      readonly to: MemberId;
      readonly bytes: Uint8Array;
    }
  | { readonly type: 'delivered'; readonly id: number }
  | { readonly type: 'dropped'; readonly id: number; readonly reason: 'partition' | 'loss' | 'down' }
  | { readonly type: 'started' | 'crashed' | 'woke' | 'persisted'; readonly member: MemberId }
  | { readonly type: 'fault'; readonly fault: Fault }
  | { readonly type: 'healed' };

export interface WorldOptions {
  readonly trace?: ((line: string) => void) | undefined;
  readonly watch?: (event: WorldEvent, atMs: number) => void;
}

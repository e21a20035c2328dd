/**
 * A Byzantine member, made of twins (Bano and others, *Twins: BFT Systems Made Robust*, 2020): it runs twice
 * with one key, and which twin each device is connected to changes all the time. Each twin is honest by
 * itself, so together they send whatever a liar might, at the worst moments. It also falls silent for a
 * while, sometimes for good when nothing else fails; it delays messages, and tampers with them in the ways
 * that the engine's world defines.
 */
import { utf8 } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { requestBytes } from '../../consensus/bft/signed-requests.ts';
import { put } from '../../consensus/machine/commands.ts';
import { decodeEntry, encodeEntry } from '../../consensus/machine/entries-codec.ts';
import { decodeValue, encodeItem, encodeValue } from '../../consensus/bft/value.ts';
import type { MemberId } from '../../consensus/member.ts';
import { signatureOf } from '../signer.ts';

export const keyOf = (member: MemberId): Uint8Array => utf8(`key of ${member}`);
export const forgedKey = 'forged';

/** For this long each device stays connected to the same twin. */
const periodMs = 1500;
const lateMs = 4000;
const untrue = encodeItem({ type: 'command', data: encodeEntry({ type: 'advance', byMs: 10_000 }) });

/** An engine's own lies: the frames to send in place of a message, or undefined to leave it alone. */
export type Tamper = (
  message: Uint8Array,
  before: Uint8Array,
  random: SeededRandom,
) => readonly Uint8Array[] | undefined;

export interface DelayedFrame {
  readonly afterMs: number;
  readonly frame: Uint8Array;
}

export class Liar {
  readonly #random: SeededRandom;
  readonly #seed: string;
  readonly #tamper: Tamper;
  readonly #choices = new Map<string, number>();
  readonly #goes: boolean;
  /** A broadcast is tampered with alike for all recipients. */
  #last: { readonly frame: Uint8Array; readonly said: readonly Uint8Array[] } | undefined = undefined;

  constructor(seed: string, tamper: Tamper) {
    this.#tamper = tamper;
    this.#seed = seed;
    this.#random = new SeededRandom(`liar ${seed}`);
    this.#goes = this.#random.below(2) === 0;
  }
  /** Whether this device and this twin, 0 or 1, are connected. */
  isConnected(device: number, twin: number, nowMs: number): boolean {
    const period = Math.floor(nowMs / periodMs);
    const name = `${device} ${period}`;
    const choice = this.#choices.get(name) ?? new SeededRandom(`${this.#seed} ${name}`).below(8);
    this.#choices.set(name, choice);
    // Three times in eight the first twin, as often the second, else both; now and then neither.
    if (choice === 7) return period % 4 > 0;
    return choice === 6 || choice % 2 === twin;
  }
  /** What is sent in place of one twin's message. `isCalm`: nothing else fails. */
  framesFor(frame: Uint8Array, isCalm: boolean): readonly DelayedFrame[] {
    if (isCalm && this.#goes) return [];
    if (this.#last?.frame !== frame) this.#last = { frame, said: this.#changed(frame) };
    return this.#last.said.map(said => {
      return { frame: said, afterMs: this.#random.below(10) === 0 ? this.#random.below(lateMs) : 0 };
    });
  }
  #changed(frame: Uint8Array): readonly Uint8Array[] {
    const changed =
      frame[1] === 0 ? this.#tamper(frame.subarray(2), frame.subarray(0, 2), this.#random) : undefined;
    return changed ?? [frame];
  }
}

export function withUntrueTime(value: Uint8Array): Uint8Array {
  const items = decodeValue(value);
  return encodeValue([untrue, ...(items.ok ? items.value.map(({ bytes }) => bytes) : [])]);
}
/** A value that nobody has asked for. */
export const anotherValue = (random: SeededRandom): Uint8Array =>
  encodeValue([encodeItem({ type: 'command', data: utf8(`not in turn ${random.below(1000)}`) })]);

/**
 * Now and then, the batch with the signed requests of others rewritten: under their signature, the
 * liar's own, or none.
 */
export function withForgedRequests(
  value: Uint8Array,
  liar: MemberId,
  random: SeededRandom,
): Uint8Array | undefined {
  const items = decodeValue(value);
  if (!items.ok || !items.value.some(({ item }) => item.author) || random.below(3) > 0) return undefined;
  const way = random.below(4) % 3;
  return encodeValue(
    items.value.map(({ item, bytes }) => {
      const entry = item.type === 'command' && item.author?.by !== liar ? decodeEntry(item.data) : undefined;
      if (!entry?.ok || entry.value.type !== 'request') return bytes;
      const data = encodeEntry({ ...entry.value, command: put(forgedKey, utf8('lie')) });
      const forged = { type: 'command', data } as const;
      const own = { by: liar, signature: signatureOf(keyOf(liar), requestBytes(liar, forged)) };
      return encodeItem({ ...forged, author: [item.author, own, undefined][way] });
    }),
  );
}

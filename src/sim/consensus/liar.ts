/**
 * A member that lies, by twins (Bano and others, *Twins: BFT Systems Made Robust*, 2020): it runs
 * twice, with one key, and who hears which of the two changes all the time. Each is honest for
 * itself, so together they say whatever a liar might say, at the worst moments. Besides, it is
 * silent for a while, at times for good when all else is well; it says things late, tells the group
 * of more time than has passed, and proposes when it is not its turn.
 */
import { utf8 } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { encodeEntry } from '../../consensus/machine/entries-codec.ts';
import { decodeMessage, encodeMessage } from '../../consensus/tendermint/codec.ts';
import { decodeValue, encodeItem, encodeValue } from '../../consensus/tendermint/value.ts';

/** So long everybody hears the same of the two. */
const periodMs = 1500;
const lateMs = 4000;
const untrue = encodeItem({ type: 'command', data: encodeEntry({ type: 'advance', byMs: 10_000 }) });

export interface Said {
  readonly afterMs: number;
  readonly frame: Uint8Array;
}

export class Liar {
  readonly #random: SeededRandom;
  readonly #seed: string;
  readonly #drawn = new Map<string, number>();
  readonly #goes: boolean;
  /** One message goes to all, and is changed for all alike. */
  #last: { readonly frame: Uint8Array; readonly said: readonly Uint8Array[] } | undefined = undefined;

  constructor(seed: string) {
    this.#seed = seed;
    this.#random = new SeededRandom(`liar ${seed}`);
    this.#goes = this.#random.below(2) === 0;
  }
  /** Whether this device and this one of the two, 0 or 1, hear each other. */
  hears(device: number, twin: number, nowMs: number): boolean {
    const period = Math.floor(nowMs / periodMs);
    const name = `${device} ${period}`;
    const drawn = this.#drawn.get(name) ?? new SeededRandom(`${this.#seed} ${name}`).below(8);
    this.#drawn.set(name, drawn);
    // Three times of eight the one, as often the other, else both; now and then nobody.
    if (drawn === 7) return period % 4 > 0;
    return drawn === 6 || drawn % 2 === twin;
  }
  /**
   * What comes of a message that one of the two sends to somebody. `isCalm`: nothing else fails.
   */
  says(frame: Uint8Array, isCalm: boolean): readonly Said[] {
    if (isCalm && this.#goes) return [];
    if (this.#last?.frame !== frame) this.#last = { frame, said: this.#changed(frame) };
    return this.#last.said.map(said => {
      return { frame: said, afterMs: this.#random.below(10) === 0 ? this.#random.below(lateMs) : 0 };
    });
  }
  #changed(frame: Uint8Array): readonly Uint8Array[] {
    const random = this.#random;
    const decoded = frame[1] === 0 ? decodeMessage(frame.subarray(2)) : undefined;
    if (decoded?.ok !== true) return [frame];
    const message = decoded.value;
    const before = frame.subarray(0, 2);
    if (message.type === 'proposal' && message.validRound < 0 && random.below(3) === 0) {
      const items = decodeValue(message.value);
      const value = encodeValue([untrue, ...(items.ok ? items.value.map(({ bytes }) => bytes) : [])]);
      return [encodeMessage({ ...message, value }, before)];
    }
    if (message.type !== 'votes' || random.below(10) > 0) return [frame];
    const { height, votes } = message;
    const round = (votes[0]?.round ?? 0) + random.below(2);
    const data = utf8(`not in turn ${random.below(1000)}`);
    const value = encodeValue([encodeItem({ type: 'command', data })]);
    return [
      encodeMessage({ type: 'proposal', height, round, value, validRound: -1, proof: [] }, before),
      frame,
    ];
  }
}

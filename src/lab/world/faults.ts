/**
 * Records lasting faults, each with its description, beginning and end: a step begins each, and another ends
 * it.
 */
import type { DeviceIndex, LinkState } from '../../recording/experiment.ts';
import type { Fault } from '../../recording/recording.ts';

type Open = { -readonly [Field in keyof Fault]: Fault[Field] };

const linkText: Readonly<Record<Exclude<LinkState, 'whole'>, string>> = {
  slow: 'is slow',
  lossy: 'loses messages',
  cut: 'is cut',
  held: 'is held back',
};
const lieOf = (device: DeviceIndex): string => `lie ${device}`;
/** Healing brings no disk back, and ends no twin. */
const lasting = /^(?:lost|lie) /;
/** A smaller offset does not count as a wrong clock. */
const clockOffMs = 1000;

export class Faults {
  readonly all: Open[] = [];
  readonly #names: readonly string[];
  readonly #world: { readonly nowMs: number };
  /** The open faults, by their subject. */
  readonly #open = new Map<string, Open>();

  constructor(names: readonly string[], world: { readonly nowMs: number }) {
    this.#names = names;
    this.#world = world;
  }

  part(groups: readonly (readonly DeviceIndex[])[]): void {
    this.#end('part');
    const sides = groups.filter(({ length }) => length > 0);
    if (sides.length < 2) return;
    const words = sides.map(side => side.map(device => this.#nameOf(device)).join(', ')).join(' | ');
    this.#begin('part', words, sides.flat(), sides);
  }
  link(from: DeviceIndex, to: DeviceIndex, state: LinkState): void {
    const key = `link ${from} ${to}`;
    this.#end(key);
    if (state === 'whole') return;
    this.#begin(key, `${this.#nameOf(from)} → ${this.#nameOf(to)} ${linkText[state]}`, [from, to]);
  }
  page(device: DeviceIndex, isKilled: boolean): void {
    if (isKilled) this.frozen(device, false);
    this.#of(`page ${device}`, device, isKilled ? 'process has crashed' : undefined);
  }
  frozen(device: DeviceIndex, isFrozen: boolean): void {
    this.#of(`frozen ${device}`, device, isFrozen ? 'process is paused' : undefined);
  }
  disk(device: DeviceIndex, isFull: boolean): void {
    this.#of(`disk ${device}`, device, isFull ? 'disk is full' : undefined);
  }
  clock(device: DeviceIndex, offMs: number): void {
    const by = `${Math.round(Math.abs(offMs) / 1000)} s ${offMs > 0 ? 'ahead' : 'behind'}`;
    this.#of(`clock ${device}`, device, Math.abs(offMs) < clockOffMs ? undefined : `clock is ${by}`);
  }
  /** What the network is like, from the beginning to the end. */
  network(words: string): void {
    this.#begin('network', words, []);
  }
  lies(device: DeviceIndex): void {
    this.#begin(lieOf(device), `${this.#nameOf(device)} is Byzantine: it runs twice`, [device]);
  }
  isLying(device: DeviceIndex): boolean {
    return this.#open.has(lieOf(device));
  }
  /** The sides of the current partition; empty if there is none. */
  get sides(): readonly (readonly DeviceIndex[])[] {
    return this.#open.get('part')?.groups ?? [];
  }
  wiped(device: DeviceIndex): void {
    this.frozen(device, false);
    this.#of(`lost ${device}`, device, 'disk was wiped');
  }
  heal(): void {
    for (const key of [...this.#open.keys()]) if (!lasting.test(key)) this.#end(key);
  }

  #nameOf(device: DeviceIndex): string {
    return this.#names[device] ?? '';
  }
  #of(key: string, device: DeviceIndex, words: string | undefined): void {
    this.#end(key);
    if (words !== undefined) this.#begin(key, `${this.#nameOf(device)}’s ${words}`, [device]);
  }
  #begin(
    key: string,
    words: string,
    devices: readonly DeviceIndex[],
    groups?: readonly (readonly DeviceIndex[])[],
  ): void {
    const fault: Open = { words, devices, fromMs: this.#world.nowMs, untilMs: Infinity };
    if (groups !== undefined) fault.groups = groups;
    this.#open.set(key, fault);
    this.all.push(fault);
  }
  #end(key: string): void {
    const fault = this.#open.get(key);
    if (fault !== undefined) fault.untilMs = this.#world.nowMs;
    this.#open.delete(key);
  }

  finish(endsMs: number): readonly Fault[] {
    for (const fault of this.all) fault.untilMs = Math.min(fault.untilMs, endsMs);
    return this.all;
  }
}

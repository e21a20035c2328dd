/** A network and disks that work at once, for any core that answers its inputs with effects. */
import { SeededRandom } from '../../src/base/random.ts';

/** By the term of a handbook row. An example gets the export that its row names. */
export type Examples = Record<string, (exported: never) => unknown>;

interface Core<Effect> {
  receive(from: number, bytes: Uint8Array): readonly Effect[];
  persisted(token: number): readonly Effect[];
}
type Basic =
  | { type: 'persist'; token: number }
  | { type: 'send'; to: number; bytes: Uint8Array }
  | { type: 'other' };

export class Network<Effect extends { type: string }> {
  nowMs = 1000;
  readonly clock = { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs };
  readonly random = new SeededRandom('handbook');
  readonly members = new Map<number, Core<Effect>>();
  /** These neither send nor receive. */
  readonly cut = new Set<number>();
  /** Every effect so far. */
  readonly effects: (Effect & { by: number })[] = [];
  /** Sees each effect first. A `send` for which it returns false is dropped. */
  onEffect: (by: number, effect: Effect) => unknown = () => undefined;
  readonly #queue: (readonly [number, Effect])[] = [];

  run(by: number, effects: readonly Effect[]): void {
    const isRunning = this.#queue.length > 0;
    this.#queue.push(...effects.map(effect => [by, effect] as const));
    if (isRunning) return;
    for (const [from, effect] of this.#queue) {
      this.effects.push({ ...effect, by: from });
      const isDropped = this.onEffect(from, effect) === false;
      const basic = effect as unknown as Basic;
      if (basic.type === 'persist') this.run(from, this.members.get(from)!.persisted(basic.token));
      else if (basic.type === 'send' && !isDropped && !this.cut.has(from) && !this.cut.has(basic.to))
        this.run(basic.to, this.members.get(basic.to)!.receive(from, basic.bytes));
    }
    this.#queue.length = 0;
  }
  /** Lets time pass. `pass` gives a member the time. */
  wait(ms: number, pass: (id: number) => readonly Effect[]): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      this.nowMs += 50;
      for (const id of this.members.keys()) this.run(id, pass(id));
    }
  }
  /** The effects of one type, oldest first. */
  all<Type extends Effect['type']>(type: Type): (Extract<Effect, { type: Type }> & { by: number })[] {
    return this.effects.filter(effect => effect.type === type) as never;
  }
}

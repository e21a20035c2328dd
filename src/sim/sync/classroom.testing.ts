/**
 * Many people type on one page: production replicas with a tab's settings, in virtual time, on hops of 20 to
 * 30 ms. Every keystroke is a different letter, so each can be timed to each screen.
 */
import { assert } from '../../base/assert.ts';
import { SeededRandom } from '../../base/random.ts';
import { Scene, type SceneOptions } from './scene.ts';

export interface ClassroomOptions extends Pick<SceneOptions, 'seed' | 'isUnwatched'> {
  readonly present: number;
  readonly typing: number;
}

/** The overlay has formed by then. */
const settleMs = 12_000;
/** Three keystrokes a second on average. */
const keyGapMs = { min: 100, spread: 466 };
/** From here to the surrogates there is room for 35,000 keystrokes. */
const firstLetter = 0x4e00;
const lettersEnd = 0xd800;
const awayMs = 3000;
const churnEveryMs = 5000;

export class Classroom {
  readonly scene: Scene;
  /** From a keystroke to another screen, for each reader whose tab was open all that time. */
  readonly delaysMs: number[] = [];
  readonly #random: SeededRandom;
  readonly #keys = new Map<string, { readonly by: number; readonly atMs: number }>();
  readonly #reopenedMs = new Map<number, number>();
  /** Letters that were shown to somebody but their author. Others may be lost with a tab that stops. */
  readonly #shared = new Set<string>();
  #isTyping = true;

  constructor({ present, typing, ...options }: ClassroomOptions) {
    this.scene = new Scene({
      isUnwatched: true,
      ...options,
      replicas: present,
      pipelines: true,
    });
    this.#random = new SeededRandom(`classroom ${String(options.seed)}`);
    this.scene.run(settleMs);
    this.scene.onShown = (reader, changes) => {
      for (const { insert } of changes) for (const letter of insert) this.#shown(reader, letter);
    };
    for (let by = 0; by < typing; by++) this.#typeLater(by, undefined);
  }

  get keyCount(): number {
    return this.#keys.size;
  }

  /** The time within which this share of the keystrokes was seen. */
  delayMs(share: number): number {
    const sorted = this.delaysMs.toSorted((a, b) => a - b);
    return sorted[Math.floor(share * sorted.length)] ?? Number.NaN;
  }

  /** Presses one key after the letter `previous`, and returns its letter. */
  type(by: number, previous?: string): string {
    const { scene } = this;
    assert(firstLetter + this.#keys.size < lettersEnd, 'there is a letter for each key');
    const letter = String.fromCharCode(firstLetter + this.#keys.size);
    const at = previous === undefined ? 0 : scene.textOf(by).indexOf(previous) + 1;
    this.#keys.set(letter, { by, atMs: scene.world.nowMs });
    scene.type(by, letter, at);
    scene.peer(by).process.select(scene.document(), at + 1, at + 1);
    return letter;
  }

  /** Every five seconds another tenth of the class is gone for three, every other one without a goodbye. */
  runWithChurn(forMs: number): void {
    const { scene } = this;
    for (let leftMs = forMs; leftMs > 0; leftMs -= churnEveryMs) {
      scene.run((churnEveryMs - awayMs) / 2);
      const away = new Set<number>();
      while (away.size < scene.peers.length / 10) away.add(this.#random.below(scene.peers.length));
      for (const [n, index] of [...away].entries()) {
        if (n % 2 === 0) scene.crash(index);
        else scene.close(index);
      }
      scene.run(awayMs);
      for (const index of away) {
        scene.open(index);
        this.#reopenedMs.set(index, scene.world.nowMs);
      }
      scene.run((churnEveryMs - awayMs) / 2);
    }
  }

  /**
   * Stops typing. Throws unless all come to read one text, with each keystroke once. Returns how long that
   * took.
   */
  finish(): number {
    const { scene } = this;
    this.#isTyping = false;
    const tookMs = scene.converge(120_000);
    assert(tookMs !== undefined, 'the class converges');
    const text = scene.textOf(0);
    for (const { index } of scene.peers) assert(scene.textOf(index) === text, 'all read the same text');
    const letters = new Set(text);
    assert(letters.size === text.length, 'no key shows twice');
    for (const [letter, { by, atMs }] of this.#keys) {
      const mayBeUnsaved = atMs < (this.#reopenedMs.get(by) ?? 0) && !this.#shared.has(letter);
      assert(letters.has(letter) || mayBeUnsaved, 'no key is lost');
    }
    return tookMs;
  }

  #shown(reader: number, letter: string): void {
    const key = this.#keys.get(letter);
    assert(key !== undefined, 'only what was typed is shown');
    if (key.by === reader) return;
    this.#shared.add(letter);
    if (key.atMs >= (this.#reopenedMs.get(reader) ?? 0))
      this.delaysMs.push(this.scene.world.nowMs - key.atMs);
  }

  /** Each person writes on after their `previous` letter. */
  #typeLater(by: number, previous: string | undefined): void {
    const { scene } = this;
    const { world } = scene;
    world.at(world.nowMs + keyGapMs.min + keyGapMs.spread * this.#random.fraction(), () => {
      if (!this.#isTyping) return;
      // As in the app, a tab that has crashed takes no keys until it has recovered.
      if (!scene.peer(by).running || scene.peer(by).replica.isRecovering) {
        this.#typeLater(by, previous);
        return;
      }
      this.#typeLater(by, this.type(by, previous));
    });
  }
}

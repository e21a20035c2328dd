/**
 * The simulated user of a node: edits, moves the caret and changes the name. It has its own random streams.
 */
import type { SeededRandom } from '../../base/random.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Mirror } from './mirror.ts';
import type { AnyNode } from '../node.ts';
import type { Workload } from './plan.ts';
import type { ReplicaProcess } from './replica-process.ts';
import type { World } from './world.ts';

const words = ['the ', 'page', ' and', 'müde ', '\n', '😀', 'of ', 'a', 'loom '];

type Editor = Pick<ReplicaProcess, 'replica' | 'mirrors' | 'edit' | 'select' | 'setProfile'>;

interface TypingWorld extends Pick<World, 'nowMs' | 'at' | 'isTyping' | 'documents' | 'counts'> {
  process(node: number): Editor | undefined;
}

export class Typist {
  readonly #world: TypingWorld;
  readonly #node: AnyNode;
  readonly #workload: Workload;
  readonly #when: SeededRandom;
  readonly #what: SeededRandom;
  #caret = 0;
  #inBurst = 0;
  #restsAtMs = Infinity;

  constructor(world: TypingWorld, node: AnyNode, workload: Workload) {
    this.#world = world;
    this.#node = node;
    this.#workload = workload;
    this.#when = node.random.split('when');
    this.#what = node.random.split('what');
  }

  start(): void {
    const { editsPerS, spells } = this.#workload;
    if (editsPerS === 0) return;
    if (spells !== undefined) this.#restsAtMs = this.#when.fraction() * spells.typesMs;
    this.#next();
  }

  /** How long the typist pauses now, if the burst of typing is over. */
  #rest(): number {
    const { spells } = this.#workload;
    const { nowMs } = this.#world;
    if (spells === undefined || nowMs < this.#restsAtMs) return 0;
    const restMs = spells.restsMs * (0.25 + 1.5 * this.#when.fraction());
    this.#restsAtMs = nowMs + restMs + spells.typesMs * (0.25 + 1.5 * this.#when.fraction());
    return restMs;
  }

  #next(): void {
    const { editsPerS, burst } = this.#workload;
    const evenMs = 1000 / editsPerS;
    const spread = 0.25 + 1.5 * this.#when.fraction();
    let gapMs = evenMs * spread;
    if (burst > 1) {
      if (this.#inBurst > 0) {
        this.#inBurst--;
        gapMs = Math.min(evenMs, 20) * spread;
      } else {
        const length = 1 + this.#when.below(2 * burst - 1);
        this.#inBurst = length - 1;
        gapMs = (evenMs * length - Math.min(evenMs, 20) * (length - 1)) * spread;
      }
    }
    this.#world.at(this.#world.nowMs + this.#rest() + gapMs, () => {
      if (!this.#world.isTyping) return;
      const process = this.#world.process(this.#node.index);
      if (process !== undefined && this.#node.isAwake) this.#act(process);
      this.#next();
    });
  }

  #act(process: Editor): void {
    const what = this.#what;
    const documents = this.#world.documents;
    const documentId = documents[what.below(10) < 8 ? 0 : what.below(documents.length)] ?? documents[0];
    const mirror = documentId === undefined ? undefined : process.mirrors.get(documentId);
    if (documentId === undefined || mirror === undefined || process.replica.isRecovering) return;
    const roll = what.below(200);
    if (roll === 0) process.setProfile(`Name ${String(what.below(9))}`, 1 + what.below(12));
    else if (roll < 8) process.select(documentId, this.#position(mirror), this.#position(mirror));
    else {
      this.#world.counts.edits++;
      process.edit(documentId, [this.#change(mirror)]);
    }
  }

  #position(mirror: Mirror): number {
    const { place } = this.#workload;
    let at = Math.min(this.#caret, mirror.length);
    if (place === 'end') at = mirror.length;
    else if (place === 'anywhere' || this.#what.below(16) === 0) at = this.#what.below(mirror.length + 1);
    return wholeAt(mirror, at);
  }

  #change(mirror: Mirror): TextChange {
    const { deletes, lengthMax, pastes } = this.#workload;
    const what = this.#what;
    const from = this.#position(mirror);
    const [share, kind] = [what.fraction(), what.fraction()];
    const tooLong = mirror.length > lengthMax;
    let to = from;
    let insert = '';
    if (tooLong || share < deletes) {
      const most = tooLong ? Math.max(8, mirror.length - lengthMax) : 8;
      const start = Math.max(0, from - 1 - what.below(most));
      if (from > 0) {
        this.#caret = wholeAt(mirror, start);
        if (kind < 0.7) return { from: this.#caret, to: from, insert };
        insert = this.#word();
        this.#caret += insert.length;
        return { from: this.#caret - insert.length, to: from, insert };
      }
      to = wholeAt(mirror, Math.min(mirror.length, from + 1 + what.below(most)));
      if (to > from) return { from, to, insert };
    }
    insert =
      kind < pastes ? this.#word().repeat(50 + what.below(kind < pastes / 20 ? 6000 : 100)) : this.#word();
    this.#caret = from + insert.length;
    return { from, to, insert };
  }

  #word(): string {
    const n = this.#what.below(words.length + 9);
    return words[n] ?? String.fromCharCode(97 + this.#node.index, 97 + n);
  }
}

/** `at`, or the position before it when that is inside a surrogate pair: no editor puts a caret there. */
function wholeAt(mirror: Mirror, at: number): number {
  const unit = mirror.unit(at);
  return unit >= 0xdc00 && unit <= 0xdfff ? at - 1 : at;
}

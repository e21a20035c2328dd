/** Real replicas on virtual time, each linked to all others. Links differ in their delay, so edits cross in flight. */
import { assert } from '../../../base/assert.ts';
import { End, page, spaceId, type Medium } from '../../../replica/line.testing.ts';
import { heldBatches } from '../../../replica/log/concurrent-batches.ts';
import { EventHeap } from '../../../base/event-heap.ts';
import { Conversion } from '../../../space/erasure/conversion.ts';
import { countedIncarnation } from '../../../sync/generation.ts';
import { encodeCarried } from '../../../sync/access/carried.ts';
import { microtasks } from './microtasks.ts';

interface Link {
  readonly ends: readonly End[];
  readonly delayMs: number;
}

const redialMs = 250;

export class Mesh implements Medium {
  nowMs = 1000;
  readonly ends: readonly End[];
  /** Links are numbered from 1, as they are made. */
  delayMsOf = (link: number): number => 40 + ((link * 110) % 200);
  readonly #heap = new EventHeap();
  readonly #online = new Set<End>();
  readonly #links = new Map<string, Link>();
  #linksMade = 0;

  readonly #generation: number;

  constructor(count: number, generation = 0) {
    this.#generation = generation;
    this.ends = Array.from(
      { length: count },
      (_, n) => new End(this, n + 1, generation && countedIncarnation(generation, 0)),
    );
  }

  /** The same devices after an erasure. The first one carries the page over, blanked by the code that ships. */
  erased(): Mesh {
    const generation = this.#generation + 1;
    const next = new Mesh(this.ends.length, generation);
    const [old] = this.ends;
    const [carrier] = next.ends;
    assert(old !== undefined && carrier !== undefined, 'a mesh has a device');
    const { replicaId } = carrier.replica;
    const context = { spaceId, generation, replicaId, deviceKey: new Uint8Array(32), wallMs: 0 };
    const steps = Conversion.of(context, heldBatches(old.replica.delivered));
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    // These replicas have no access list, without which they store a carrier but do not apply it.
    for (const carried of step.value.carried.flat().filter(({ documentId }) => documentId === page))
      for (const end of next.ends) {
        const documents = end.replica.inspect(({ delivery }) => delivery.documents);
        documents.applyCarried(carried);
        if (end === carrier) documents.addPending(encodeCarried([carried]));
      }
    carrier.driver.edit(page, []);
    return next;
  }

  after(forMs: number, run: () => void): void {
    this.#heap.push(this.nowMs + Math.max(0, forMs), run);
  }

  carry(from: End, lane: 'data' | 'control', bytes: Uint8Array, linkId: string): void {
    this.after(this.#links.get(linkId)?.delayMs ?? 0, () => {
      const to = this.#links.get(linkId)?.ends.find(end => end !== from);
      to?.driver.step({ type: 'message', linkId, lane, bytes });
    });
  }

  setDelay(delayMs: number): void {
    for (const [linkId, link] of this.#links) this.#links.set(linkId, { ...link, delayMs });
  }

  connect(end: End): void {
    if (this.#online.has(end)) return;
    for (const other of this.#online) this.#link([end, other]);
    this.#online.add(end);
  }

  disconnect(end: End): void {
    this.#online.delete(end);
    for (const [linkId, { ends }] of this.#links) if (ends.includes(end)) this.#unlink(linkId);
  }

  /** A replica has given a link up. Like a real transport, this dials again. */
  drop(linkId: string): void {
    this.after(redialMs, () => {
      const link = this.#links.get(linkId);
      this.#unlink(linkId);
      if (link !== undefined) this.#link(link.ends);
    });
  }

  #link(ends: readonly End[]): void {
    const linkId = String(this.#linksMade++);
    this.#links.set(linkId, { ends, delayMs: this.delayMsOf(this.#linksMade) });
    for (const { driver } of ends) driver.step({ type: 'link-up', linkId });
  }

  #unlink(linkId: string): void {
    const ends = this.#links.get(linkId)?.ends ?? [];
    this.#links.delete(linkId);
    for (const { driver } of ends) driver.step({ type: 'link-down', linkId, reason: 'closed' });
  }

  /** Microtasks run after each event, as they would after a task. */
  async run(forMs: number): Promise<void> {
    const untilMs = this.nowMs + forMs;
    while (this.#heap.nextMs <= untilMs) {
      this.nowMs = this.#heap.nextMs;
      this.#heap.pop()?.run();
      await microtasks();
    }
    this.nowMs = untilMs;
  }
}

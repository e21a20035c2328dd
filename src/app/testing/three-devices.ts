/** Three real replicas with the app's documents and upkeep. They are partitioned, except while some of them meet. */
import { End, type Medium } from '../../replica/line.testing.ts';
import { EventHeap } from '../../base/event-heap.ts';
import { deviceOn, type DeviceSession } from './two-devices.ts';

const delayMs = 5;

/** A link's id names its two ends, such as `02`. */
class Triangle implements Medium {
  nowMs = 1000;
  readonly #heap = new EventHeap();
  readonly #links = new Set<string>();
  readonly ends = [1, 2, 3].map(number => new End(this, number));

  after(forMs: number, run: () => void): void {
    this.#heap.push(this.nowMs + Math.max(0, forMs), run);
  }
  carry(from: End, lane: 'data' | 'control', bytes: Uint8Array, linkId: string): void {
    const to = this.#endsOf(linkId).find(end => end !== from);
    this.after(
      delayMs,
      () => this.#links.has(linkId) && to?.driver.step({ type: 'message', linkId, lane, bytes }),
    );
  }
  #endsOf(linkId: string): End[] {
    return this.ends.filter((_, at) => linkId.includes(String(at)));
  }

  pass(forMs: number): void {
    const untilMs = this.nowMs + forMs;
    this.after(forMs, () => undefined);
    while (this.nowMs < untilMs) {
      const event = this.#heap.pop();
      this.nowMs = event?.atMs ?? untilMs;
      event?.run();
    }
  }

  exchange(linkIds: readonly string[]): void {
    this.pass(100);
    for (const linkId of linkIds) {
      this.#links.add(linkId);
      for (const { driver } of this.#endsOf(linkId)) driver.step({ type: 'link-up', linkId });
    }
    this.pass(2000);
    this.#links.clear();
    for (const linkId of linkIds)
      for (const { driver } of this.#endsOf(linkId))
        driver.step({ type: 'link-down', linkId, reason: 'closed' });
  }
}

/** `meet` takes the indexes of devices. They exchange everything, repair, and exchange the repairs. */
export function threeDevices(): { sessions: readonly DeviceSession[]; meet: (...indexes: number[]) => void } {
  const triangle = new Triangle();
  const devices = triangle.ends.map((end, at) => deviceOn(end, ['Ana', 'Bo', 'Cy'][at] ?? ''));
  const meet = (...indexes: number[]): void => {
    const linkIds = indexes.flatMap(a => indexes.filter(b => a < b).map(b => `${String(a)}${String(b)}`));
    triangle.exchange(linkIds);
    const upkeeps = devices.filter((_, at) => indexes.includes(at)).map(({ upkeep }) => upkeep());
    for (const nowMs of [0, 60_000, 70_000, 80_000]) {
      for (const upkeep of upkeeps) upkeep.tick(nowMs);
      triangle.pass(100);
    }
    triangle.exchange(linkIds);
  };
  meet(0, 1, 2);
  return { sessions: devices.map(({ session }) => session), meet };
}

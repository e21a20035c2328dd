/**
 * Checks that pages converge: devices with the same edits show the same text, in whatever order they arrived
 * (strong eventual consistency: Shapiro and others 2011). It also checks that no status claims a copy that
 * does not exist.
 */
import type { SyncChecker } from '../../../sim/checker.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { ReplicaProcess } from '../../../sim/sync/replica-process.ts';
import type { World } from '../../../sim/sync/world.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Verdict } from '../../../recording/recording.ts';
import type { Cast } from '../cast.ts';

const pollEveryMs = 250;
/**
 * An edit is on the screen a moment before it counts as one, and a page that opens reads its disk
 * first.
 */
const lastsMs = 1000;

interface Page {
  readonly device: DeviceIndex;
  readonly clock: ReadonlyVectorClock;
  /** The devices that have everything that it has, according to its status. */
  readonly copies: readonly DeviceIndex[];
  /** Equal for two devices with the same edits. */
  readonly edits: string;
  readonly text: string;
}

/** A violation, while it lasts. */
interface Wrong {
  readonly words: string;
  readonly devices: readonly DeviceIndex[];
}

export class Pages implements SyncChecker {
  readonly invariant = 'the pages of an experiment';
  /** Only the first disagreement is reported. */
  verdict: Verdict | undefined;
  readonly #world: World;
  readonly #cast: Cast;
  #polledMs = 0;
  /** By the description of a violation: since when it has lasted. */
  #since = new Map<string, number>();

  constructor(world: World, cast: Cast) {
    this.#world = world;
    this.#cast = cast;
  }

  after(): void {
    const { nowMs } = this.#world;
    // If a disk was restored or a device lies, one id stands for two edits.
    if (this.#world.forked || this.verdict !== undefined || nowMs - this.#polledMs < pollEveryMs) return;
    this.#polledMs = nowMs;
    const pages = this.#world.processes().flatMap(process => this.#pageOf(process));
    const since = new Map<string, number>();
    for (const { words, devices } of [...this.#different(pages), ...this.#short(pages)]) {
      const sinceMs = this.#since.get(words) ?? nowMs;
      since.set(words, sinceMs);
      const shownBy = devices.map(device => ({ device, atMs: nowMs }));
      if (nowMs - sinceMs >= lastsMs) this.verdict ??= { atMs: nowMs, holds: false, words, shownBy };
    }
    this.#since = since;
  }

  /** Undefined if the disk is full: what is written there is no edit yet. */
  #pageOf({ node, replica }: ReplicaProcess): readonly Page[] {
    if (node.device.disk.failure !== undefined || replica.isRecovering) return [];
    const [page] = this.#world.documents;
    if (page === undefined) return [];
    const { clock } = replica;
    const edits = [...clock].map(([log, count]) => `${log} ${String(count)}`).sort();
    const copies = replica
      .status()
      .devices.flatMap(({ deviceId, lacks }) => (lacks === 0 ? (this.#cast.ofDevice(deviceId) ?? []) : []));
    const text = replica.text(page).toString();
    return [{ device: node.index, clock, copies, edits: edits.join(), text }];
  }

  #different(pages: readonly Page[]): readonly Wrong[] {
    return pages.flatMap((one, n) =>
      pages.slice(n + 1).flatMap(other => {
        if (one.edits !== other.edits || one.text === other.text) return [];
        const devices = [one.device, other.device];
        const [name = '', otherName = ''] = devices.map(device => this.#cast.nameOf(device));
        return { words: `${name} and ${otherName} have the same edits, and different pages.`, devices };
      }),
    );
  }
  #short(pages: readonly Page[]): readonly Wrong[] {
    return pages.flatMap(({ device, clock, copies }) =>
      pages.flatMap(copy => {
        const isShort = [...clock].some(([log, count]) => (copy.clock.get(log) ?? 0) < count);
        if (!isShort || !copies.includes(copy.device)) return [];
        const devices = [device, copy.device];
        const [name = '', other = ''] = devices.map(one => this.#cast.nameOf(one));
        return { words: `${name} is told that ${other} has a full copy. It has not.`, devices };
      }),
    );
  }
}

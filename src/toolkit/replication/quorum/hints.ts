/**
 * Hinted handoff (Dynamo, section 4.6). A hint is a copy that this member stores for an unreachable **home**,
 * one of the N members that should store the key. Sending it proves nothing, so it stays until the home has
 * it on disk.
 */
import type { Dot } from '../../../clocks/dotted-version-vector.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { Host } from './host.ts';
import { mergeVersions, nameOf, type Version } from './versions.ts';

/** Unacknowledged hints to one home, so that a returning home is not flooded. */
export const handoffWindow = 16;
/** Keys for one home. Beyond that, anti-entropy has to bring it up to date. */
const hintsMax = 10_000;

export class Hints {
  /** When hints are sent again. */
  dueMs: number;
  readonly #host: Host;
  /** By home, the keys sent in this round and not yet acknowledged. */
  readonly #inFlight = new Map<MemberId, Set<string>>();

  constructor(host: Host) {
    this.#host = host;
    this.dueMs = host.state.hints.size > 0 ? -Infinity : Infinity;
  }

  /** The versions of a key in the hints for all its homes. */
  versionsOf(key: string): readonly Version[] {
    let versions: readonly Version[] = [];
    for (const hints of this.#host.state.hints.values())
      versions = mergeVersions(versions, hints.get(key) ?? []);
    return versions;
  }

  /** Returns false if there is no room. */
  store(home: MemberId, key: string, incoming: readonly Version[]): boolean {
    const { state, settings } = this.#host;
    const hints = state.hints.get(home);
    const before = hints?.get(key);
    if (before === undefined && (hints?.size ?? 0) >= hintsMax) return false;
    const versions = mergeVersions(before ?? [], incoming);
    if (versions !== before) this.#host.change({ type: 'hint', home, key, versions });
    this.dueMs = Math.min(this.dueMs, settings.clock.monotonicMs() + settings.handoffMs);
    return true;
  }

  pass(nowMs: number): void {
    if (nowMs < this.dueMs) return;
    const { state, settings } = this.#host;
    this.#inFlight.clear();
    for (const home of state.hints.keys()) this.handOff(home);
    this.dueMs = state.hints.size > 0 ? nowMs + settings.handoffMs : Infinity;
  }

  /** Sends hints until the window is full. */
  handOff(home: MemberId): void {
    const inFlight = this.#inFlight.get(home) ?? new Set();
    this.#inFlight.set(home, inFlight);
    for (const [key, versions] of this.#host.state.hints.get(home) ?? []) {
      if (inFlight.size >= handoffWindow) break;
      if (inFlight.has(key)) continue;
      inFlight.add(key);
      this.#host.outbox.send(home, { type: 'handoff', key, versions });
    }
  }

  /** The home has `dots` on disk. A hint that has grown meanwhile stays whole, and is sent again. */
  handed(home: MemberId, key: string, dots: readonly Dot[]): void {
    const stored = new Set(dots.map(nameOf));
    const hint = this.#host.state.hints.get(home)?.get(key);
    if (hint === undefined) return;
    if (hint.every(({ dot }) => stored.has(nameOf(dot))))
      this.#host.change({ type: 'hint', home, key, versions: [] });
    if (this.#inFlight.get(home)?.delete(key) === true) this.handOff(home);
  }
}

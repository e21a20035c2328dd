/**
 * Sets the election priority by page visibility. Browsers slow hidden pages down, so a hidden member stands
 * for election last, and transfers leadership to one that is visible or always on.
 */
import type { Driver } from '../../consensus/raft/driver.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { RaftGroupConfig } from './config.ts';
import type { KnownMembers } from './known-members.ts';

export class Attention {
  readonly #isAlwaysOn: boolean;
  readonly #hiddenMs: number;
  readonly #knownMembers: KnownMembers;
  #isVisible: boolean;
  #hiddenSinceMs: number | undefined;

  constructor({ traits }: RaftGroupConfig, hiddenMs: number, knownMembers: KnownMembers) {
    this.#isAlwaysOn = traits.isAlwaysOn;
    this.#isVisible = traits.isVisible;
    this.#hiddenMs = hiddenMs;
    this.#knownMembers = knownMembers;
  }

  get isVisible(): boolean {
    return this.#isVisible;
  }
  setAway(away: boolean, nowMs: number): void {
    this.#isVisible = !away;
    this.#hiddenSinceMs = away ? (this.#hiddenSinceMs ?? nowMs) : undefined;
  }
  isLongHidden(nowMs: number): boolean {
    return this.#hiddenSinceMs !== undefined && nowMs - this.#hiddenSinceMs >= this.#hiddenMs;
  }

  /** Members that are connected and visible, or always on. */
  attentive(epochId: string | undefined): ReadonlySet<MemberId> {
    const members = new Set<MemberId>();
    for (const { known, peer } of this.#knownMembers.here(epochId))
      if (peer.isConnected && (known.traits.isVisible || known.traits.isAlwaysOn)) members.add(known.member);
    return members;
  }
  /** Whether another voter could lead in our place. */
  isRelieved(driver: Driver | undefined, epochId: string | undefined): boolean {
    const attentive = this.attentive(epochId);
    return driver?.configuration.incoming.some(voter => attentive.has(voter)) === true;
  }

  /** Our election priority. */
  priority(nowMs: number, driver: Driver | undefined, epochId: string | undefined): number {
    if (this.#isAlwaysOn || this.#hiddenSinceMs === undefined) return 3;
    return this.isLongHidden(nowMs) && this.isRelieved(driver, epochId) ? 0 : 1;
  }
}

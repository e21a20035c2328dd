/**
 * Whether the page of this member is seen, and what follows for who leads: browsers slow hidden
 * pages down, so they stand for election last and hand over to one that is seen, or always on.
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

  /** Members that are there and seen, or always on. */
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

  /** With which we stand for election. */
  priority(nowMs: number, driver: Driver | undefined, epochId: string | undefined): number {
    if (this.#isAlwaysOn || this.#hiddenSinceMs === undefined) return 3;
    return this.isLongHidden(nowMs) && this.isRelieved(driver, epochId) ? 0 : 1;
  }
}

/** Which members store a key (its **homes**), as seen from one member. Each region has its own hash ring. */
import type { MemberId } from '../../../consensus/member.ts';
import type { Settings } from './config.ts';
import { Ring } from './ring.ts';

export interface KeyPlacement {
  /** In this member's region. */
  readonly homes: readonly MemberId[];
  readonly standIns: readonly MemberId[];
  /** In the other regions. */
  readonly remoteHomes: readonly MemberId[];
  readonly allHomes: readonly MemberId[];
}

const cachedKeysMax = 1024;

export class Placement {
  readonly #n: number;
  /** This member's region comes first. */
  readonly #rings: readonly Ring[];
  readonly #cache = new Map<string, KeyPlacement>();

  constructor({ id, n, regions }: Settings) {
    this.#n = n;
    this.#rings = regions
      .toSorted((a, b) => Number(b.includes(id)) - Number(a.includes(id)))
      .map(region => new Ring(region));
  }

  of(key: string): KeyPlacement {
    const cached = this.#cache.get(key);
    if (cached !== undefined) return cached;
    const [local = [], ...remote] = this.#rings.map(ring => ring.preferenceList(key));
    const homes = local.slice(0, this.#n);
    const remoteHomes = remote.flatMap(list => list.slice(0, this.#n));
    const placement = {
      homes,
      standIns: local.slice(this.#n),
      remoteHomes,
      allHomes: [...homes, ...remoteHomes],
    };
    if (this.#cache.size >= cachedKeysMax) this.#cache.clear();
    this.#cache.set(key, placement);
    return placement;
  }
}

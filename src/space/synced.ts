/**
 * Whether a copy has caught up. Comparing clocks at one instant would flicker while others type, so
 * each link is latched once we have everything that its peer has reported since the link came up.
 */
import type { Link } from '../replica/peers/peers.ts';
import type { ReplicaDriver } from '../replica/replica-driver.ts';
import type { SyncStatus } from '../replica/status.ts';
import type { Locks } from './access/api.ts';
import { counted } from './waits.ts';

/** @internal */
export class Synced {
  readonly #driver: ReplicaDriver;
  readonly #access: Locks;
  readonly #nameCounts: ReadonlyMap<string, number>;
  readonly #caughtUp = new WeakSet<Link>();

  constructor(driver: ReplicaDriver, access: Locks, nameCounts: ReadonlyMap<string, number>) {
    this.#nameCounts = nameCounts;
    this.#driver = driver;
    this.#access = access;
    driver.subscribe(() => {
      for (const link of driver.replica.links) {
        if (link.resyncing || link.silent) this.#caughtUp.delete(link);
        else if (!this.#caughtUp.has(link) && link.clock.ahead === 0 && this.#hasHistory)
          this.#caughtUp.add(link);
      }
    });
  }

  holds({ copies }: SyncStatus): boolean {
    const { replica } = this.#driver;
    if (replica.verification.type === 'promised' || replica.lacksStates) return false;
    // After an erasure, its own unsent edits show only once they are carried into the new log (ERASE5).
    const { gate } = replica;
    if (gate !== undefined && !gate.isReader && (gate.isBehind || gate.leftovers.length > 0)) return false;
    const links = [...replica.links].filter(
      ({ peer, resyncing, silent }) => peer !== undefined && replica.canReach(peer) && !resyncing && !silent,
    );
    if (links.length === 0) return copies.known === 1 && this.#access.state.isFounder;
    return links.every(link => this.#caughtUp.has(link));
  }

  /** What it is waiting for, while it does not hold. */
  get lacked(): string {
    const links = [...this.#driver.replica.links].filter(({ silent }) => !silent);
    const ahead = Math.max(0, ...links.map(({ clock }) => clock.ahead));
    if (ahead > 0) return `${counted(ahead, 'change')} that a peer has`;
    return links.length > 0 && this.#hasHistory ? 'its peers’ history' : 'a peer that has the space';
  }

  /**
   * Newcomers who have connected only to each other hold nothing but their certificates and names. Their link
   * is not latched yet, because the space may still arrive through it.
   */
  get #hasHistory(): boolean {
    const { replica } = this.#driver;
    const { founder, lock } = this.#access.state;
    if (founder !== undefined || lock !== undefined) return true;
    return [...replica.clock].some(
      ([name, count]) =>
        count > 1 + (this.#nameCounts.get(name) ?? 0) && replica.deviceOf(name) !== replica.deviceId,
    );
  }
}

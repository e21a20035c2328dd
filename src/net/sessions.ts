/**
 * Which session of each replica is the newest. A page that reloads is the same replica under a new session
 * id. Its old session may leave something behind, such as a socket that the server still holds or a half-open
 * link, which must not count as a second peer. So the session that has proven itself last wins, and we do not
 * connect to the earlier ones again.
 *
 * Only what a handshake has proven gets here. A replica's id depends on its device key, so nobody can push
 * out somebody else's.
 */
import type { ReplicaId } from '../base/ids.ts';
import { roomPeersMax } from '../base/limits.ts';
import type { LinkId } from './transport.ts';

/**
 * How many old sessions we remember: several full rooms' worth, until the server has dropped them.
 */
export const oldSessionsMax = 4 * roomPeersMax;

export class Sessions {
  readonly #newest = new Map<ReplicaId, LinkId>();
  /** In the order in which they became old. */
  readonly #old = new Set<LinkId>();

  /** Whether a newer session of the same replica has followed this one. */
  isOld(session: LinkId): boolean {
    return this.#old.has(session);
  }
  get remembered(): number {
    return this.#newest.size + this.#old.size;
  }

  /** The earlier session of this replica, which must now be closed; undefined if there is none. */
  proven(session: LinkId, replicaId: ReplicaId): LinkId | undefined {
    const before = this.#newest.get(replicaId);
    this.#newest.set(replicaId, session);
    if (before === undefined || before === session) return undefined;
    this.#old.add(before);
    const [first] = this.#old;
    if (this.#old.size > oldSessionsMax && first !== undefined) this.#old.delete(first);
    return before;
  }

  /** Its link has ended. */
  ended(session: LinkId): void {
    for (const [replicaId, newest] of this.#newest) if (newest === session) this.#newest.delete(replicaId);
  }
}

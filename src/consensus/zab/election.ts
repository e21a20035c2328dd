/**
 * Leader election: the server with the best **standing** should lead, which is the highest epoch, then the
 * latest last entry, then its id. That is only advice: discovery finds out whether it was right.
 *
 * ZooKeeper's election counts votes in rounds. Here each server keeps sending its standing and whom it would
 * follow, and what it has not repeated for a while expires.
 */
import { nobody, type MemberId } from '../member.ts';
import { isQuorum, type Members } from './members.ts';
import type { Look } from './messages.ts';
import { isBehind, type Standing } from './zxid.ts';

/** A majority must want the same leader for this many ticks in a row. */
const sureTicks = 2;

interface Heard {
  readonly look: Look;
  readonly atTick: number;
}

export class Election {
  readonly #id: MemberId;
  readonly #forgetTicks: number;
  readonly #heard = new Map<MemberId, Heard>();
  #wantedTicks = 0;

  constructor(id: MemberId, forgetTicks: number) {
    this.#id = id;
    this.#forgetTicks = forgetTicks;
  }
  hear(from: MemberId, look: Look, tick: number): void {
    this.#heard.set(from, { look, atTick: tick });
  }
  clear(): void {
    this.#heard.clear();
    this.#wantedTicks = 0;
  }
  /** Whether a majority is in contact. A server could not lead without one. */
  hears(members: Members): boolean {
    return isQuorum(members, id => id === this.#id || this.#heard.has(id));
  }
  /** Whom to follow, among the candidates. `own`: this server's standing, if it is a candidate. */
  choice(own: Standing | undefined): MemberId {
    let best = own === undefined ? undefined : { id: this.#id, standing: own };
    for (const [id, { look }] of this.#heard) {
      if (!look.stands) continue;
      const isBetter =
        best === undefined ||
        isBehind(best.standing, look) ||
        (!isBehind(look, best.standing) && id > best.id);
      if (isBetter) best = { id, standing: look };
    }
    return best?.id ?? nobody;
  }
  /** Drops what has expired. Call it once a tick. */
  forget(tick: number): void {
    for (const [id, { atTick }] of this.#heard) if (tick - atTick > this.#forgetTicks) this.#heard.delete(id);
  }
  /** Once a tick: whether this one should lead by now. */
  isWanted(members: Members, choice: MemberId): boolean {
    const wants = (id: MemberId): boolean =>
      (id === this.#id ? choice : this.#heard.get(id)?.look.choice) === this.#id;
    this.#wantedTicks = isQuorum(members, wants) ? this.#wantedTicks + 1 : 0;
    return this.#wantedTicks >= sureTicks;
  }
}

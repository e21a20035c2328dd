/**
 * Who should lead, among those who look for a leader: the one that has most, by epoch, then by its
 * last entry, then by its number. That is advice: discovery finds out whether it was right.
 *
 * ZooKeeper's election counts votes in rounds. Here each says again and again what it has and whom
 * it would follow, and what was not said for a while does not count.
 */
import { nobody, type MemberId } from '../member.ts';
import { isQuorum, type Members } from './members.ts';
import type { Look } from './messages.ts';
import { isBehind, type Standing } from './zxid.ts';

/** So many ticks in a row a majority must want the same. */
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
  /** A server that hears no majority could not lead it. */
  hears(members: Members): boolean {
    return isQuorum(members, id => id === this.#id || this.#heard.has(id));
  }
  /** Whom to follow, among those who stand; `own` is what this one has, if it stands. */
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
  /** Once a tick. */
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

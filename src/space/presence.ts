/**
 * Who is there, and what they say about themselves. It is never stored, and is gone when they
 * leave.
 */
import type { ReplicaId } from '../base/ids.ts';
import { cleanName, type Profile } from '../replica/peers/profile.ts';
import type { ReplicaDriver } from '../replica/replica-driver.ts';
import { isolated } from './edits.ts';

export interface Present extends Profile {
  /** The id of this tab or process, for as long as the space is open in it. */
  readonly id: ReplicaId;
  /** Its page is hidden. */
  readonly away: boolean;
}

const colours = 12;

/**
 * For people who have not given a name yet.
 * @internal
 */
export const someone = (): Profile => ({
  name: 'Someone',
  colour: 1 + ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) % colours),
});

export class Presence {
  readonly #driver: ReplicaDriver;
  readonly #readers = new Set<() => void>();
  #own: Profile;

  /** @internal */
  constructor(driver: ReplicaDriver, own: Profile) {
    this.#driver = driver;
    this.#own = own;
  }

  get own(): Profile {
    return this.#own;
  }
  /** `colour`: one of twelve, 1–12. Omitted fields stay as they are. */
  set({ name = this.#own.name, colour = this.#own.colour }: Partial<Profile>): void {
    if (!(Number.isInteger(colour) && colour >= 1 && colour <= colours))
      throw new RangeError(`there is no colour ${String(colour)}: they are 1 to ${String(colours)}`);
    this.#own = { name: cleanName(name), colour };
    this.#driver.setProfile(this.#own);
    this.changed();
  }

  /** Everybody who is there, except this tab or process, as far as they have said who they are. */
  others(): Present[] {
    const { replica } = this.#driver;
    return replica.status().peers.flatMap(({ replicaId, state }) => {
      const said = replica.presenceOf(replicaId);
      if (said === undefined || state === 'gone') return [];
      return [{ id: replicaId, name: said.name, colour: said.colour, away: said.away === true }];
    });
  }

  subscribe(notify: () => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  /**
   * Called by the space.
   * @internal
   */
  changed(): void {
    for (const notify of this.#readers) isolated(notify);
  }
}

/**
 * Presence: who has the space open, and what they share about themselves. It is never stored, and is gone
 * when they leave.
 */
import { checkArgumentCount, checkKnown, checkLength, checkType } from '../base/arguments.ts';
import type { ReplicaId } from '../base/ids.ts';
import { nameLengthMax } from '../base/limits.ts';
import { Listeners } from '../base/listeners.ts';
import { isEqual } from '../base/sharing.ts';
import { storable, immutable, type Storable, type Value } from '../crdt/value.ts';
import { cleanName, type Profile } from '../replica/peers/profile.ts';
import { isolated } from './edits.ts';
import type { SpaceRuntime } from './runtime/space-runtime.ts';
import type { Transient } from './transient/transient.ts';

/** A member who has the space open. */
export interface Present extends Profile {
  /** The id of this tab or process, for as long as the space is open in it. */
  readonly id: ReplicaId;
  /** Its page is hidden. */
  readonly away: boolean;
  /** What it gave to `setState`. The same object until it changes. */
  readonly state?: Value;
}

const colours = 12;
const topic = 'presence';

/**
 * For people who have not given a name yet.
 * @internal
 */
export const someone = (): Profile => ({
  name: 'Someone',
  colour: 1 + ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) % colours),
});

/** Who is in the space now, and what this tab or process shows of itself. */
export class Presence {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Presence';
  readonly #runtime: SpaceRuntime;
  readonly #onName: (name: string) => void;
  readonly #readers = new Listeners();
  readonly #transient: Transient;
  #state: Value | undefined;
  /** Who was there at the last `poll`. */
  #polled: readonly object[] = [];

  /** @internal */
  constructor(runtime: SpaceRuntime, transient: Transient, onName: (name: string) => void) {
    this.#transient = transient;
    transient.watch(() => this.changed());
    this.#runtime = runtime;
    this.#onName = onName;
  }

  /** The `id` under which others see this tab or process, in `others()` and as the sender of messages. */
  get id(): ReplicaId {
    return this.#runtime.replica.replicaId;
  }
  /** The name and colour that others see. */
  get own(): Profile {
    return this.#runtime.profile;
  }
  /** `colour`: one of twelve, 1–12. Omitted fields stay as they are. The name, of up to 40 characters, is also
   * signed into the log, and stored for the next opening. */
  set(profile: Partial<Profile>): void {
    checkType('profile', profile, 'object');
    checkKnown('presence.set()', profile, ['name', 'colour']);
    const { name, colour = this.own.colour } = profile;
    checkLength('name', name ?? '', nameLengthMax);
    if (!(Number.isInteger(colour) && colour >= 1 && colour <= colours))
      throw new RangeError(`there is no colour ${String(colour)}: they are 1 to ${String(colours)}`);
    this.#runtime.setProfile({ name: cleanName(name ?? this.own.name), colour });
    if (name !== undefined) this.#onName(this.own.name);
    this.changed();
  }

  /** The value last given to `setState`. */
  get state(): Value | undefined {
    return this.#state;
  }
  /**
   * Shares any value, such as a pointer's position, until it is replaced; `undefined` withdraws it.
   * Peers get the latest one, at most 20 times a second. Throws a `RangeError` above 16,000 bytes.
   */
  setState<T = Value>(state: Storable<T> | undefined): void {
    checkArgumentCount('presence.setState(state)', arguments, 1);
    this.#transient.setState(topic, state);
    this.#state = state === undefined ? undefined : immutable(storable(state));
    this.changed();
  }

  /** Everybody present, except this tab or process and those who have not sent their profile. */
  others(): Present[] {
    const { replica } = this.#runtime;
    const states = this.#transient.statesOf(topic);
    const found = new Map<ReplicaId, Profile & { readonly away?: boolean | undefined }>();
    for (const { replicaId, state } of replica.status().peers) {
      const presence = replica.presenceOf(replicaId);
      if (presence !== undefined && state !== 'gone') found.set(replicaId, presence);
    }
    // Members that are reached only through other peers.
    for (const { replicaId, state, name, colour, visible } of found.size > 0 ? replica.members() : []) {
      const presence = replica.presenceOf(replicaId);
      if (state === 'alive' || (state === 'suspect' && presence !== undefined))
        found.set(replicaId, presence ?? { name, colour, away: !visible });
    }
    return Array.from(found, ([id, { name, colour, away }]) => {
      const [present, state] = [{ id, name, colour, away: away === true }, states.get(id)];
      return state === undefined ? present : { ...present, state };
    });
  }

  /** Calls `notify` when presence changes. Returns a function that unsubscribes. */
  subscribe(notify: () => void): () => void {
    return this.#readers.subscribe(notify);
  }
  /**
   * Members that are reached through others come and go without an effect.
   * @internal
   */
  poll(): void {
    if (this.#readers.size === 0) return;
    const present = this.others().map(other => ({ ...other, state: undefined }));
    if (!isEqual(present, this.#polled)) queueMicrotask(() => this.changed());
    this.#polled = present;
  }
  /**
   * Called by the space.
   * @internal
   */
  changed(): void {
    isolated(() => this.#readers.notify());
  }
}

/**
 * A member of a space in this process, on a real mesh, with its disk in memory: for tests of the
 * always-on replica.
 */
import { firstPageIdOf, type DocumentId } from '../src/base/ids.ts';
import { SeededRandom } from '../src/base/random.ts';
import { spaceKeysOf } from '../src/base/space-keys.ts';
import type { RaftGroupTuning } from '../src/replica/raft-group/config.ts';
import { RaftGroup } from '../src/replica/raft-group/raft-group.ts';
import type { Replica } from '../src/replica/replica.ts';
import { MemoryStore } from '../src/storage/memory-store.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { openMember } from './open-member.ts';

export class Person {
  readonly replica: Replica;
  readonly #runtime: SpaceRuntime;
  readonly #page: DocumentId;
  readonly #answered: Map<number, () => void>;

  private constructor(
    replica: Replica,
    runtime: SpaceRuntime,
    answered: Map<number, () => void>,
    page: DocumentId,
  ) {
    this.#answered = answered;
    this.replica = replica;
    this.#runtime = runtime;
    this.#page = page;
  }

  static async open(secret: Uint8Array, signalingUrl: string, seed: number): Promise<Person> {
    const answered = new Map<number, () => void>();
    const { replica, runtime } = await openMember({
      secret,
      signalingUrl,
      seed,
      store: new MemoryStore(),
      shown: effect => {
        if (effect.type === 'group' && effect.told.type === 'answered') answered.get(effect.told.request)?.();
      },
    });
    const { spaceId } = spaceKeysOf(nobleCrypto, secret);
    return new Person(replica, runtime, answered, firstPageIdOf(nobleCrypto, spaceId));
  }

  get text(): string {
    return this.replica.text(this.#page).toString();
  }
  append(text: string): void {
    this.insert(this.text.length, text);
  }
  insert(at: number, text: string): void {
    this.#runtime.driver.edit(this.#page, [{ from: at, to: at, insert: text }]);
  }
  /** From now on it is a member of the space's Raft group. */
  joinGroup(isFounder: boolean, tuning: RaftGroupTuning): void {
    const traits = {
      isAlwaysOn: false,
      isVisible: true,
      isPersisted: false,
      isInstalled: false,
      isMobile: false,
    };
    const stored = { agreement: [], damaged: [] };
    const random = new SeededRandom(this.replica.replicaId);
    this.#runtime.driver.join(
      host => new RaftGroup(host, { stored, tabIndex: 0, isFounder, traits, random, tuning }),
    );
  }
  /** Offers a boat, and books it once the Raft group has agreed on that. */
  book(requestId: string): void {
    const command = { type: 'book', wish: requestId, resource: 'boat', place: 1 } as const;
    this.#answered.set(1, () => this.#runtime.driver.withRaftGroup(group => group.request(command, 2)));
    this.#runtime.driver.withRaftGroup(group =>
      group.request({ type: 'offer', resource: 'boat', places: 1 }, 1),
    );
  }
  /** How many devices, this one included, have everything that was written here. */
  get holding(): number {
    const { pill } = this.replica.status();
    return pill.type === 'together' ? pill.holding : 1;
  }
  leave(): void {
    this.#runtime.driver.leave();
    // Without a goodbye.
    this.#runtime.platform.network.mesh.close();
    void this.#runtime.stop();
  }
}

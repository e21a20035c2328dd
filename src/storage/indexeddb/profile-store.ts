/**
 * What belongs to the device and not to a space: its keys, its person's name and colour, and which
 * spaces it has. It is one small database, which is strict for keys: a device that loses its key is
 * a stranger in its own spaces.
 */
import type { DBSchema } from 'idb';
import type { DocumentId, SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { carriedProfile, carryProfile } from './carried-profile.ts';
import { Connection } from './connection.ts';
import { makeDeviceKeys, readDeviceKeys, type DeviceKeys, type StoredKeys } from './device-keys.ts';
import { storeAside, storedAside } from './spaces-aside.ts';
import { MissingInBrowser, storageForKeys } from './missing-in-browser.ts';

/** Pinned: stored by field name. */
export interface SpaceRecord {
  readonly spaceId: SpaceId;
  /**
   * The secret from before the first access list; a device that joined later has none. Readable, since an
   * invitation must carry it. It never changes: a tab of the first release derives the space's id from it.
   */
  readonly secret?: Uint8Array<ArrayBuffer>;
  /** Missing until an access list is received. */
  readonly keyring?: Keyring;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
  /**
   * The space was made here, and we do not know yet that its Raft group is founded. A device that finds this
   * on its own space may found the group, once.
   */
  readonly founds?: boolean;
  /**
   * The last position: what was last shown of the space, for the space list and for reopening it. Missing
   * until something was shown. The name is stored.
   */
  readonly place?: LastPositionRecord;
  /**
   * The incarnation with which this device's logs begin. It rises each time that the browser has lost what it
   * had stored of the space.
   */
  readonly losses?: number;
  /** The servers that the last invitation has named in its query, if any has. */
  readonly named?: readonly string[];
  /** For the library: its `space.link`, the names that open it, and the name that presence shows. */
  readonly link?: string;
  readonly names?: readonly string[];
  readonly ownName?: string;
}

export interface LastPositionRecord {
  readonly lastDocument: DocumentId;
  readonly name: string;
  readonly documents: number;
  /** The last opened first. Missing in records of older versions. */
  readonly recent?: readonly RecentRecord[];
}

/** A document that was open here. */
export interface RecentRecord {
  readonly documentId: DocumentId;
  /** Its title at that time. */
  readonly title: string;
  readonly kind: string;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
}

/** Pinned: stored by field name. */
export interface StoredProfile {
  readonly name: string;
  readonly colour: number;
}

interface ProfileSchema extends DBSchema {
  /** Null if a browser cannot read back what it was given: see device-keys.ts. */
  device: { key: 'keys'; value: StoredKeys | null };
  profile: { key: 'me'; value: StoredProfile };
  spaces: { key: SpaceId; value: SpaceRecord };
}

export class ProfileStore {
  readonly #connection: Connection<ProfileSchema>;
  /** At most one for each space: a newer position cancels the write of an older one. */
  readonly #positionWrites = new Map<SpaceId, AbortController>();
  /** As this page last read or wrote them, for `refill`. */
  readonly #records = new Map<SpaceId, SpaceRecord>();
  #keys: StoredKeys | undefined;
  /** Only its write decides what is carried: an earlier one may end after it has failed. */
  #latestProfile: StoredProfile | undefined;

  private constructor(connection: Connection<ProfileSchema>) {
    this.#connection = connection;
  }

  static async open(): Promise<ProfileStore> {
    const connection = await new Connection<ProfileSchema>('peerloom', 1).open({
      upgrade: db => {
        db.createObjectStore('device');
        db.createObjectStore('profile');
        const spaces = db.createObjectStore('spaces');
        // The database is new, but spaces are known: the browser has lost it.
        for (const space of storedAside()) spaces.put(space, space.spaceId).catch(() => undefined);
      },
    });
    return new ProfileStore(connection);
  }

  /**
   * The device's keys. The first call stores `made`, or new ones. If two tabs make them at once,
   * both end with the same pairs. Rejects with `MissingInBrowser` if the browser cannot hold any.
   */
  async deviceKeys(made?: Promise<StoredKeys>): Promise<DeviceKeys> {
    const stored = await this.#connection.use(database => database.get('device', 'keys'));
    if (stored) return readDeviceKeys((this.#keys = stored));
    const fresh = await (made ?? makeDeviceKeys());
    return this.#connection.use(async database => {
      const transaction = database.transaction('device', 'readwrite', { durability: 'strict' });
      const first = await transaction.store.get('keys');
      try {
        if (!first) await transaction.store.put(fresh, 'keys');
      } catch (cause) {
        // Some iPhones clone a key, but cannot wrap it for the disk. Raw bytes would work, but any script could steal them.
        const isRefused =
          cause instanceof DOMException && ['DataCloneError', 'DataError'].includes(cause.name);
        throw isRefused ? new MissingInBrowser(storageForKeys, cause) : cause;
      }
      await transaction.done;
      return readDeviceKeys((this.#keys = first ?? fresh));
    });
  }

  /** After the browser has cleared the database: stores the keys, the profile and a space's record, where it lacks them. */
  async refill(opened: SpaceRecord, profile: StoredProfile): Promise<void> {
    await this.#connection.recreate();
    await this.deviceKeys(this.#keys && Promise.resolve(this.#keys));
    if (profile.name !== '' && (await this.profile()) === undefined) await this.setProfile(profile);
    const { spaceId, founds: _, ...rest } = opened;
    await this.#change(
      spaceId,
      before => ({ spaceId, ...rest, ...this.#records.get(spaceId), ...before }),
      'strict',
    );
  }

  /** The public key with which the device signs, or will if `made` is stored. */
  async signingKey(made: Promise<StoredKeys>): Promise<Uint8Array> {
    const { signing } =
      (await this.#connection.use(database => database.get('device', 'keys'))) ?? (await made);
    return new Uint8Array(await crypto.subtle.exportKey('raw', signing.publicKey));
  }

  async profile(): Promise<StoredProfile | undefined> {
    const carried = carriedProfile();
    if (carried === undefined) return this.#connection.use(database => database.get('profile', 'me'));
    await this.setProfile(carried).catch(() => undefined);
    return carried;
  }
  /** If the database refuses, this rejects, and the next `profile()` of any page retries the write. */
  async setProfile(profile: StoredProfile): Promise<void> {
    this.#latestProfile = profile;
    try {
      await this.#connection.use(database => database.put('profile', profile, 'me'));
      if (profile === this.#latestProfile) carryProfile(undefined);
    } catch (error) {
      if (profile === this.#latestProfile) carryProfile(profile);
      throw error;
    }
  }

  /** The last opened first. */
  async spaces(): Promise<SpaceRecord[]> {
    const spaces = await this.#connection.use(database => database.getAll('spaces'));
    return spaces.sort((a, b) => b.openedMs - a.openedMs);
  }
  async space(spaceId: SpaceId): Promise<SpaceRecord | undefined> {
    const space = await this.#connection.use(database => database.get('spaces', spaceId));
    if (space !== undefined) this.#records.set(spaceId, space);
    return space;
  }
  /**
   * As any tab of the device has last stored it. If the database cannot be reopened, the copy in
   * local storage is the fallback.
   */
  async keyring(spaceId: SpaceId): Promise<Keyring | undefined> {
    try {
      return (await this.space(spaceId))?.keyring;
    } catch {
      return storedAside().find(space => space.spaceId === spaceId)?.keyring;
    }
  }
  /** Records that the space is opened now. Its last position stays. */
  async storeSpace(space: SpaceRecord): Promise<SpaceRecord> {
    const before = await this.space(space.spaceId);
    const stored = before === undefined ? space : { ...before, ...space };
    const writing = this.#store(space, before === undefined ? 'strict' : 'relaxed');
    // If the space is known, only the time is new, and nobody waits for that.
    if (before === undefined) await writing;
    else writing.catch(() => undefined);
    return stored;
  }
  async #store(space: SpaceRecord, durability: 'strict' | 'relaxed'): Promise<void> {
    await this.#change(space.spaceId, before => ({ ...before, ...space }), durability);
  }
  /** From now on the device knows the space, if it did not. Resolves with its record. */
  async storeKeyring(
    spaceId: SpaceId,
    changed: (space: SpaceRecord) => Keyring,
  ): Promise<SpaceRecord & { keyring: Keyring }> {
    const change = (space: SpaceRecord = { spaceId, openedMs: Date.now() }) => ({
      ...space,
      keyring: changed(space),
    });
    return (await this.#change(spaceId, change, 'strict')) as ReturnType<typeof change>;
  }
  async update(spaceId: SpaceId, fields: Pick<SpaceRecord, 'link' | 'ownName'>): Promise<void> {
    await this.#change(spaceId, before => before && { ...before, ...fields }, 'strict');
  }
  /** Gives a known space this name, unless another has it. Resolves with the one that has it now. */
  claimName(name: string, spaceId: SpaceId): Promise<SpaceId> {
    return this.#connection.use(async database => {
      const transaction = database.transaction('spaces', 'readwrite', { durability: 'strict' });
      const spaces = await transaction.store.getAll();
      const owner = spaces.find(({ names }) => names?.includes(name));
      const space = spaces.find(one => one.spaceId === spaceId);
      const named = owner === undefined && space && { ...space, names: [...(space.names ?? []), name] };
      if (named) await transaction.store.put(named, spaceId);
      await transaction.done;
      if (named) this.#stored(named);
      return owner?.spaceId ?? spaceId;
    });
  }
  /** For a space that was never open here. */
  async beginAt(spaceId: SpaceId, incarnation: number): Promise<void> {
    await this.#change(spaceId, before => before && { ...before, losses: incarnation }, 'relaxed');
  }
  /** What was stored of the space is gone. Resolves with the incarnation with which its logs now begin. */
  async countLoss(spaceId: SpaceId): Promise<number> {
    const counted = await this.#change(
      spaceId,
      before => before && { ...before, losses: (before.losses ?? 0) + 1 },
      'strict',
    );
    return counted?.losses ?? 1;
  }
  /**
   * A copy of this profile is running. From now on both must write new logs, and not the same ones.
   */
  async countCopy(spaceId: SpaceId): Promise<void> {
    const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
    // Higher than anybody reaches by counting, as after a fork (src/replica/open-replica.ts).
    const losses = 2 ** 40 + (high % 2 ** 8) * 2 ** 32 + low;
    await this.#change(spaceId, before => before && { ...before, losses }, 'strict');
  }
  async storePosition(spaceId: SpaceId, position: LastPositionRecord): Promise<void> {
    this.postponePosition(spaceId);
    const write = new AbortController();
    // The first one is never postponed: without a position, a cleared space looks like a new one.
    const signal = this.#positionWrites.has(spaceId) ? write.signal : undefined;
    this.#positionWrites.set(spaceId, write);
    try {
      await this.#change(spaceId, before => before && { ...before, place: position }, 'relaxed', signal);
    } catch (error) {
      if (signal?.aborted !== true) throw error;
      if (this.#positionWrites.get(spaceId) === write) await this.storePosition(spaceId, position);
    }
  }
  /**
   * Aborts an unfinished `storePosition`, which retries in a later task. A transaction stays open while its
   * page is busy, and the Worker has to read the keyring in the same record for each edit (SYNC132).
   */
  postponePosition(spaceId: SpaceId): void {
    this.#positionWrites.get(spaceId)?.abort();
  }

  /** Somebody has founded its Raft group, so nobody founds it again. */
  async founded(spaceId: SpaceId): Promise<void> {
    await this.#change(
      spaceId,
      before => {
        const { founds, ...space } = before ?? {};
        return founds === true ? (space as SpaceRecord) : undefined;
      },
      'strict',
    );
  }

  /** Replaces the record by the result of `changed`; if that is undefined, the record stays. */
  #change(
    spaceId: SpaceId,
    changed: (before: SpaceRecord | undefined) => SpaceRecord | undefined,
    durability: 'strict' | 'relaxed',
    signal?: AbortSignal,
  ): Promise<SpaceRecord | undefined> {
    return this.#connection.use(async database => {
      signal?.throwIfAborted();
      const transaction = database.transaction('spaces', 'readwrite', { durability });
      signal?.addEventListener('abort', () => {
        try {
          transaction.abort();
        } catch {
          // It is committing or finished, and no longer needs the page.
        }
      });
      const space = changed(await transaction.store.get(spaceId));
      if (space !== undefined) await transaction.store.put(space, spaceId);
      await transaction.done;
      if (space !== undefined) this.#stored(space);
      return space;
    });
  }
  #stored(space: SpaceRecord): void {
    this.#records.set(space.spaceId, space);
    storeAside(space);
  }

  close(): void {
    this.#connection.close();
  }
}

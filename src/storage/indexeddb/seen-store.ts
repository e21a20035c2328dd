/**
 * The devices that were seen in a space, under which name, and when last: for showing people who are offline.
 * This is a separate database beside the profile's, because it is written all the time, and losing it costs
 * only some text on a screen. For the same reason its writes are relaxed.
 */
import type { DBSchema } from 'idb';
import type { DeviceId, SpaceId } from '../../base/ids.ts';
import { Connection } from './connection.ts';

/** Pinned: stored by field name. */
export interface SeenDevice {
  readonly deviceId: DeviceId;
  /** The name that it last gave. */
  readonly name: string;
  readonly colour: number;
  /** When we last received anything from it, in milliseconds since 1970 by our clock. */
  readonly metMs: number;
}

interface MetSchema extends DBSchema {
  met: { key: [SpaceId, DeviceId]; value: SeenDevice };
}

export class SeenStore {
  readonly #connection: Connection<MetSchema>;
  readonly #spaceId: SpaceId;

  private constructor(connection: Connection<MetSchema>, spaceId: SpaceId) {
    this.#connection = connection;
    this.#spaceId = spaceId;
  }

  static async open(spaceId: SpaceId): Promise<SeenStore> {
    const connection = await new Connection<MetSchema>('peerloom-met', 1).open({
      upgrade: db => {
        db.createObjectStore('met');
      },
    });
    connection.onGone = () => void connection.recreate().catch(() => undefined);
    return new SeenStore(connection, spaceId);
  }

  all(): Promise<SeenDevice[]> {
    const range = IDBKeyRange.bound([this.#spaceId, ''], [this.#spaceId, '\uffff']);
    return this.#connection.use(database => database.getAll('met', range));
  }

  /** Each tab stores the devices that it has seen; the later time wins. */
  store(devices: readonly SeenDevice[]): Promise<void> {
    return this.#connection.use(async database => {
      const transaction = database.transaction('met', 'readwrite', { durability: 'relaxed' });
      for (const device of devices) {
        const key: [SpaceId, DeviceId] = [this.#spaceId, device.deviceId];
        const known = await transaction.store.get(key);
        if (known === undefined || known.metMs <= device.metMs) await transaction.store.put(device, key);
      }
      await transaction.done;
    });
  }

  close(): void {
    this.#connection.close();
  }
}

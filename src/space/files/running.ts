/** A `FileNode` with its ports. It loads with the space's first file. */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { FileNode } from '../../services/files/file-node.ts';
import { standardLayout } from '../../services/files/layout.ts';
import { dayMs } from '../../services/files/policy.ts';
import type { FilePeer, FilePorts } from '../../services/files/ports.ts';
import type { PeerStatus } from '../../replica/status.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { withheldFiles } from '../readers/omissions.ts';
import type { FileDriver } from './file-driver.ts';
import type { NamedFileList } from './file-list.ts';
import { writeClaims, writeDevice } from './claims.ts';
import { sha256 } from './hashing.ts';
import { add, cancel, read } from './transfers.ts';

const measureEveryMs = 5000;

const freeBytesOf = (store: FileStore): Promise<number> => store.freeBytes().catch(() => Infinity);

/** @internal */
export class Running {
  readonly node: FileNode;
  readonly store: FileStore<Blob>;
  readonly hash: typeof sha256;
  readonly transfers = { add, cancel, read };
  readonly #files: FileDriver;
  /** The list that the node has. */
  #given: NamedFileList | undefined;
  #freeBytes: number;
  #measuredMs: number;
  #announcedDay = 0;

  static async start(files: FileDriver, store: FileStore<Blob>, hash = sha256): Promise<Running> {
    return new Running(files, store, hash, ...(await Promise.all([store.load(), freeBytesOf(store)])));
  }
  private constructor(
    files: FileDriver,
    store: FileStore<Blob>,
    hash: typeof sha256,
    records: Awaited<ReturnType<FileStore['load']>>,
    freeBytes: number,
  ) {
    this.#freeBytes = freeBytes;
    this.#measuredMs = files.nowMs;
    this.#files = files;
    this.store = store;
    this.hash = hash;
    const config = {
      layout: standardLayout,
      device: files.device,
      bytesMax: files.host.bytesMax ?? Infinity,
    };
    this.node = new FileNode(config, this.#portsOf(store), records);
  }

  async measure(): Promise<void> {
    this.#measuredMs = this.#files.nowMs;
    this.#freeBytes = await freeBytesOf(this.store);
  }

  #portsOf(store: FileStore): FilePorts {
    const { mesh, list, driver, isProtected, jobs, runtime, system } = this.#files.host;
    return {
      clock: system.clock,
      random: system.random,
      send: (link, bytes) => void mesh.send(link, 'data', bytes),
      dial: devices => {
        for (const { deviceId, state, session } of driver.replica.members())
          if (state === 'alive' && devices.includes(deviceId)) mesh.dial(session);
      },
      hash: (bytes, answer) => void this.hash(bytes).then(hash => answer(toHex(hash))),
      read: (id, index, answer) =>
        void jobs()
          .attempt('reading a file', () => store.read(id, index))
          .then(read => answer(read.ok ? (read.value ?? 'missing') : 'failed')),
      update: (id, change, answer) =>
        void store.update(id, change).then(result => {
          if (change.type === 'piece') this.#freeBytes -= change.bytes.length;
          else if (change.type !== 'read') this.#measuredMs = -Infinity;
          answer(result);
        }),
      publish: claims => {
        const { device } = this.#files;
        if (device !== undefined && !this.#files.isClosed)
          list.transact(document => writeClaims(document, device, claims));
      },
      freeBytes: () => this.#freeBytes,
      isProtected,
      isWithheld: id => withheldFiles(runtime)(id),
      changed: () => this.#files.changed(),
    };
  }

  tick(): void {
    const { node } = this;
    if (this.#files.nowMs - this.#measuredMs > measureEveryMs) void this.measure();
    const { peers } = this.#files.host.driver.replica.status();
    const links = this.#links(peers);
    // Only while a peer is linked, so that it never shows as an unsent change.
    if (links.length > 0 && this.#files.list.files.size > 0) this.announce();
    node.setDevice(this.#files.device);
    if (this.#given !== this.#files.list) {
      this.#given = this.#files.list;
      node.setList(this.#given);
    }
    const distant = peers.flatMap(({ state, deviceId }) =>
      state === 'through' && deviceId !== undefined && this.#files.list.devices.has(deviceId)
        ? [deviceId]
        : [],
    );
    node.setLinks(links, distant);
    node.tick();
  }

  /** Lists this device as one that stores files, once a day. */
  announce(): void {
    const { device } = this.#files;
    const seenDay = Math.floor(this.#files.wallMs / dayMs);
    if (device === undefined || seenDay === this.#announcedDay || this.#files.isClosed) return;
    this.#announcedDay = seenDay;
    const isAlwaysOn = this.#files.host.isAlwaysOn === true;
    const listed = this.#files.list.devices.get(device);
    if (listed?.seenDay !== seenDay || listed.isAlwaysOn !== isAlwaysOn)
      this.#files.host.list.transact(document => writeDevice(document, device, { seenDay, isAlwaysOn }));
  }

  #links(peers: readonly PeerStatus[]): FilePeer[] {
    const { driver, mesh } = this.#files.host;
    return peers.flatMap(({ replicaId, state }) => {
      const link = state === 'connected' || state === 'silent' ? driver.replica.linkOf(replicaId) : undefined;
      const route = link === undefined ? undefined : mesh.routeOf(link);
      if (link === undefined || route === undefined) return [];
      return [{ link, device: this.#writerOf(replicaId), isRelayed: route !== 'direct' }];
    });
  }
  /** The handshake has proven the replica, and its certificate names the device. */
  #writerOf(replicaId: ReplicaId): DeviceId | undefined {
    const { replica } = this.#files.host.driver;
    const key = replica.keyOf(replicaId);
    return key === undefined || replica.gate?.mayWrite(key) === false
      ? undefined
      : replica.deviceOf(replicaId);
  }
}

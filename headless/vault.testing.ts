/**
 * For tests: a device that sets up a vault, in this process and on real WebRTC. The catalogue's
 * value and the notes are fields here, so that a test can lose them or put old ones back.
 */
import { firstPageIdOf } from '../src/base/ids.ts';
import { spaceKeysOf, type SpaceKeys } from '../src/base/space-keys.ts';
import { covers } from '../src/clocks/vector-clock.ts';
import { ingestBackup } from '../src/space/backup/ingest-backup.ts';
import type { AttachedFiles } from '../src/space/vault/attachments.ts';
import { asVisitor, fetchFiles, type Fetched } from '../src/space/vault/fetch.ts';
import {
  bringUpToDate,
  generateKey,
  type Holdings,
  type StoredSpace,
  type Notes,
} from '../src/space/vault/keeper.ts';
import { nobody, type Network, type Signer } from '../src/space/vault/room.ts';
import { MemoryStore } from '../src/storage/memory-store.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { encodeKeepFragment } from '../src/services/vault/link.ts';
import { openMember, type OpenMember } from './open-member.ts';
import type { VaultReach } from './vault-folder.ts';
import { diskOf, randomWords, Search } from './vault-search.testing.ts';
import { nodeNetwork, Vault, type VaultEvent } from './vault.ts';

export const never = new AbortController().signal;

/** It connects to no other member, so all that it gets comes from a vault. */
export class Laptop {
  readonly secret: Uint8Array;
  readonly network: Network;
  /** The key with which it sets up a vault. */
  readonly firstKey = generateKey();
  device: Signer;
  keys: SpaceKeys;
  entry: Uint8Array | undefined;
  attached: AttachedFiles | undefined;
  notes: Notes = { pending: this.firstKey };
  readonly #member: OpenMember;

  private constructor(secret: Uint8Array, signalingUrl: string, member: OpenMember, device: Signer) {
    this.secret = secret;
    this.network = nodeNetwork([signalingUrl]);
    this.device = device;
    this.keys = spaceKeysOf(nobleCrypto, secret);
    this.#member = member;
  }

  static async open(signalingUrl: string, secret = generateKey()): Promise<Laptop> {
    const member = await openMember({
      secret,
      signalingUrl,
      seed: 1,
      store: new MemoryStore(),
      shown: () => undefined,
    });
    member.mesh.setOnline(false);
    return new Laptop(secret, signalingUrl, member, await nobody());
  }

  get space(): StoredSpace {
    const { replica, driver } = this.#member;
    const taking = { replica, driver, run: driver.run.bind(driver), patienceMs: 30_000 };
    return {
      ...{ keys: this.keys, device: this.device, replica, driver },
      take: encrypted => ingestBackup(nobleCrypto, this.keys, encrypted, taking),
      store: () => undefined,
      attached: () => Promise.resolve(this.attached),
      entry: { get: () => this.entry, set: value => (this.entry = value) },
      notes: { get: () => this.notes, set: changed => (this.notes = { ...this.notes, ...changed }) },
    };
  }
  get text(): string {
    return this.#member.replica.text(firstPageIdOf(nobleCrypto, this.keys.spaceId)).toString();
  }

  /** Resolves once its disk has it. */
  async write(text: string): Promise<void> {
    const { replica, driver } = this.#member;
    const at = this.text.length;
    driver.edit(firstPageIdOf(nobleCrypto, this.keys.spaceId), [{ from: at, to: at, insert: text }]);
    while (replica.isBatching || !covers(replica.durableClock, replica.clock))
      await new Promise(resolve => setTimeout(resolve, 5));
  }
  /** To a vault, a key rotation is only another storage key. */
  rotateKey(): void {
    this.keys = { ...this.keys, storage: generateKey() };
  }

  /** Resolves once the server has the vault in its room. */
  async startVault(
    dataDir: string,
    bytesMax = 1e9,
    reach?: VaultReach,
  ): Promise<Vault & { news: VaultEvent[] }> {
    const link = `http://localhost/s#${encodeKeepFragment({ key: this.firstKey, owner: this.device.deviceKey })}`;
    const options = {
      link,
      dataDir,
      bytesMax,
      signalingUrls: this.network.signalingUrls,
      vitalsPort: undefined,
    };
    const news: VaultEvent[] = [];
    const vault = await Vault.open(options, one => news.push(one), reach);
    while (vault.signaling !== 'connected') await new Promise(resolve => setTimeout(resolve, 5));
    return Object.assign(vault, { news });
  }
  bringUpToDate(): Promise<Holdings | undefined> {
    return bringUpToDate(this.space, this.network, never);
  }
  fetch(key: Uint8Array): Promise<Fetched> {
    return asVisitor(this.network, { key }, never, async visit =>
      fetchFiles(visit, (await visit.list()).files, this.space.take),
    );
  }

  close(): void {
    void this.#member.runtime.stop();
  }
}

/** Puts a thousand words into a vault in `dataDir`, and returns what its disk gives away. */
export async function leaksOnDisk(signalingUrl: string, dataDir: string) {
  const ana = await Laptop.open(signalingUrl);
  const vault = await ana.startVault(dataDir);
  const words = randomWords(1000);
  try {
    for (const half of [words.slice(0, 500), words.slice(500)]) {
      await ana.write(half.join(' '));
      await ana.bringUpToDate();
    }
    const { replica, keys } = ana.space;
    const batches = [...replica.batchesBeyond(new Map())];
    const search = new Search({ words, spaceId: keys.spaceId, replicaIds: [replica.replicaId], batches });
    return { files: vault.listing.files.length, found: search.in(diskOf(dataDir)), search, batches };
  } finally {
    await vault.close();
    ana.close();
  }
}

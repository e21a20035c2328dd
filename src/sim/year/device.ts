/** A device in a virtual world: its keys, its disk, and a platform for each run. */
import { concatBytes, fromHex, toHex } from '../../base/bytes.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { foundedSecret, type SpaceLink } from '../../base/space-keys.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { portsOf } from '../mailbox/visit.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { spaceIdOf } from '../../space/locks/opening.ts';
import type { MailboxAdapter } from '../../space/mailbox/ports.ts';
import * as mover from '../../space/erasure/move.ts';
import * as locks from '../../space/web/space-locks.ts';
import type { Device, Platform } from '../../space/runtime/platform.ts';
import { RenewableMesh } from '../../space/runtime/renewable-mesh.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { TextSession } from '../../space/documents.ts';
import { invitationOf } from '../../space/link.ts';
import type { VirtualWorld } from './world.ts';
import { hashCurves } from '../locks/curves.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import type { MemoryStore } from '../../storage/memory-store.ts';
import { VirtualDisk } from './disk.ts';
import { VirtualFileStore } from './file-store.ts';

/** Each way. */
const requestMs = 20;

const unsupported = (): never => {
  throw new Error('a virtual world has no sockets');
};

/** Real curves would take a third of a seed's time. */
export const ciphers = { crypto: nobleCrypto, curves: hashCurves(nobleCrypto) };
const signerOf = (key: Uint8Array) => (message: Uint8Array) => Promise.resolve(signatureOf(key, message));
class SpaceLocks extends locks.SpaceLocks {
  constructor(...[held, host]: ConstructorParameters<typeof locks.SpaceLocks>) {
    super(held, host, ciphers);
  }
}

export class VirtualDevice {
  readonly name: string;
  readonly disk: VirtualDisk;
  readonly fileStore = new VirtualFileStore(() => this.disk.isFull);
  /** Of the last `open`. */
  runtime!: SpaceRuntime;
  /** It meets nobody and uploads nothing. */
  isProbe = false;
  device: Device;
  #link: SpaceLink;
  protected readonly world: VirtualWorld;

  /** Without a link, it founds a space. */
  constructor(world: VirtualWorld, name: string, link?: string) {
    const { randomBytes } = world.system;
    const deviceKey = randomBytes(32);
    const sealing = randomBytes(32);
    const agree = (theirs: Uint8Array) => Promise.resolve(ciphers.curves.agree(sealing, theirs));
    this.name = name;
    this.world = world;
    this.device = {
      deviceKey,
      sealingKey: ciphers.curves.sealingKeyOf(sealing),
      sign: signerOf(deviceKey),
      agree,
    };
    this.disk = new VirtualDisk(world);
    this.#link = { secret: foundedSecret(nobleCrypto, deviceKey, randomBytes(16)) };
    if (link !== undefined) this.invite(link);
  }
  /** Before the first `open`. */
  invite(link: string): void {
    this.disk.isFounder = false;
    this.#link = invitationOf(link);
    const { secret, locked } = this.#link;
    if (locked) this.disk.keyring = locks.keyringWith(locked, secret, locked);
  }
  /** While it is closed: becomes a copy of that device's profile, with its keys. */
  copyProfile(original: VirtualDevice): void {
    this.device = original.device;
    this.#link = original.#link;
    this.disk.copyFrom(original.disk);
  }

  get store(): MemoryStore {
    return this.disk.store;
  }
  get page(): TextSession {
    return this.runtime.documents.textOf(firstPageIdOf(nobleCrypto, this.runtime.spaceId));
  }
  append(insert: string): void {
    const { length } = this.page.text();
    this.page.write([{ from: length, to: length, insert }]);
  }

  async open(): Promise<SpaceRuntime> {
    const [{ secret, locked }, stored] = [this.#link, await this.store.resume()];
    const initial = {
      credentials: {
        spaceId: spaceIdOf(this.#link),
        secret: locked ? undefined : secret,
        keyring: this.disk.keyring,
      },
      stored,
      wasClosedCleanly: stored.heads.some(({ batchId }) => batchId === this.disk.cleanEnds.get(0)),
      incarnationMin: 0,
      isFounder: this.disk.isFounder,
    };
    this.runtime = await SpaceRuntime.open(
      { platform: this.#platform(), initial },
      {
        profile: { name: this.name, colour: 1 },
        replica: { documents: documentEngine },
        reopensInPlace: () => true,
      },
    );
    await this.runtime.start();
    return this.runtime;
  }
  /** Commits that are under way are lost. */
  async crash(): Promise<void> {
    this.runtime.platform.network.mesh.close();
    await this.runtime.stop();
    this.disk.cleanEnds.clear();
  }

  #platform(): Platform {
    const { world } = this;
    const { system } = world;
    const mesh = new RenewableMesh(system);
    let tickMs = 250;
    return {
      ...system,
      device: this.device,
      verify: ({ deviceKey, message, signature }, answer) =>
        void system.after(1, () => answer(isSignedBy(deviceKey, message, signature))),
      disk: this.disk.open(this.device),
      commits: { coalesces: true, pipelines: true },
      network: {
        mesh,
        canMeet: true,
        servers: { urls: ['ws://virtual/signal'], random: system.random, openSocket: unsupported },
        linkOf: fragment => `#${fragment}`,
        enter: room => {
          room.onNetworkReady(PeerNetwork);
          if (!this.isProbe) mesh.renew(() => Promise.resolve(world.network.connect(this.name, room)));
        },
      },
      scheduler: {
        idle: run => void system.after(1, run),
        setSlowTicks: isSlow => (tickMs = isSlow ? 500 : 250),
        startTicks: tick => {
          const next = (): void => {
            cancel = system.after(tickMs, next);
            tick();
          };
          let cancel = system.after(tickMs, next);
          return () => cancel();
        },
      },
      host: {
        isOnline: () => true,
        isVisible: () => true,
        traits: () => ({ isAlwaysOn: false, isInstalled: false, isMobile: false }),
      },
      load: {
        locks: () =>
          Promise.resolve({
            ...locks,
            SpaceLocks,
            loadMover: () => Promise.resolve(mover),
            gateOf: (held, key) => locks.gateOf(held, key, ciphers),
            enterOldRoom: world.network.enterOldRoom,
          }),
        files: () => Promise.resolve(this.fileStore.engine()),
        mailbox: () => Promise.resolve(this.#mailbox()),
      },
    };
  }

  #mailbox(): MailboxAdapter {
    const { world } = this;
    const { host, system } = world;
    const standIns = portsOf(this.device.deviceKey, unsupported);
    return {
      seal: (key, backup) => standIns.seal(key, backup),
      open: (key, file) => standIns.open(key, file),
      verify: isSignedBy,
      cipher: (operation, key, bytes) =>
        Promise.resolve(operation === 'encrypt' ? concatBytes(key, bytes) : bytes.slice(key.length)),
      request: async (_server, request, signal) => {
        if (signal.aborted || (this.isProbe && request.type === 'put'))
          return { type: 'refused', reason: 'unreachable' };
        await world.sleep(requestMs);
        return host.request(request, this.name).finally(() => world.sleep(requestMs));
      },
      notes: {
        read: () => Promise.resolve(this.disk.mailboxNotes),
        update: change => Promise.resolve((this.disk.mailboxNotes = change(this.disk.mailboxNotes))),
      },
      newUploadKey: (seed = system.randomBytes(32)) =>
        Promise.resolve({ owner: toHex(seed), secret: toHex(seed) }),
      importUploadKey: ({ owner, secret }) => Promise.resolve({ owner, sign: signerOf(fromHex(secret)) }),
    };
  }
}

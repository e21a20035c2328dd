/** A device in a virtual world: its keys, its disk, and a platform for each run. */
import { concatBytes, fromHex, toHex, equalBytes } from '../../base/bytes.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { foundedSecret, type SpaceLink } from '../../base/space-keys.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { spaceIdOf, type SpaceCredentials } from '../../space/access/opening.ts';
import { encodeAnswer } from '../../services/mailbox/messages.ts';
import { readAccessLists } from '../../space/mailbox/access-lists.ts';
import type { MailboxAdapter } from '../../space/mailbox/ports.ts';
import * as mover from '../../space/erasure/move.ts';
import * as locks from '../../space/web/space-access.ts';
import type { Device, HostEvent, OpenedPlatform, Platform, System } from '../../space/runtime/platform.ts';
import { RenewableMesh } from '../../space/runtime/renewable-mesh.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { TextSession } from '../../space/document-sessions.ts';
import { invitationOf } from '../../space/link.ts';
import type { VirtualWorld } from './world.ts';
import { hashCurves } from '../access/curves.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import type { MemoryStore } from '../../storage/memory-store.ts';
import { VirtualDisk } from './disk.ts';
import { VirtualFileStore } from './file-store.ts';
import { fakeEncryption } from './encryption.ts';

/** A device's connection to the mailbox host. */
export interface Line {
  /** Each way. */
  readonly delayMs: number;
  /** Larger uploads break off. */
  readonly uploadBytesMax: number;
  /** An answer breaks off after this many bytes of its parts, if its caller can resume. */
  readonly downloadBytesMax?: number;
}
const server = 'ws://virtual/signal';
export const goodLine: Line = { delayMs: 20, uploadBytesMax: Infinity };

/** Real curves would take a third of a seed's time. */
export const ciphers = { crypto: nobleCrypto, curves: hashCurves(nobleCrypto) };
const signerOf = (key: Uint8Array) => (message: Uint8Array) => Promise.resolve(signatureOf(key, message));
class SpaceAccess extends locks.SpaceAccess {
  constructor(...[held, host]: ConstructorParameters<typeof locks.SpaceAccess>) {
    super(held, host, ciphers);
  }
}

export class VirtualDevice {
  readonly name: string;
  disk: VirtualDisk;
  readonly fileStore = new VirtualFileStore(() => this.disk.isFull);
  /** The runtime of the last `open`. */
  runtime!: SpaceRuntime;
  /** It connects to nobody and uploads nothing. */
  isProbe = false;
  /** If not, it has only the mailbox. */
  isLinking = true;
  /** As the app does. */
  startsFromCheckpoint = false;
  /** How far its wall clock is ahead. */
  clockOffsetMs = 0;
  line = goodLine;
  #isVisible = true;
  #notifyHost: ((event: HostEvent) => void) | undefined;
  device: Device;
  #link: SpaceLink;
  protected readonly world: VirtualWorld;

  /** Without a link, it founds a space. `device`: its keys, if it has other spaces too. */
  constructor(world: VirtualWorld, name: string, link?: string, device?: Device) {
    const { randomBytes } = world.system;
    const deviceKey = randomBytes(32);
    const encryptionSecret = randomBytes(32);
    const agree = (theirs: Uint8Array) => Promise.resolve(ciphers.curves.agree(encryptionSecret, theirs));
    this.name = name;
    this.world = world;
    this.device = device ?? {
      deviceKey,
      sealingKey: ciphers.curves.encryptionKeyOf(encryptionSecret),
      sign: signerOf(deviceKey),
      agree,
    };
    this.disk = new VirtualDisk(world);
    this.#link = { secret: foundedSecret(nobleCrypto, this.device.deviceKey, randomBytes(16)) };
    if (link !== undefined) this.invite(link);
  }
  /** Before the first `open`. */
  invite(link: string): void {
    this.disk.isFounder = false;
    this.#link = invitationOf(link);
    this.disk.keyring = undefined;
    this.openLink(link);
  }
  /** While it is closed: another link to the space that it has. */
  openLink(link: string): void {
    const { secret, locked } = invitationOf(link);
    if (locked) this.disk.keyring = locks.keyringWith(this.credentials, secret, locked);
  }
  /** While it is closed: becomes a copy of that device's profile, with its keys. */
  copyProfile(original: VirtualDevice): void {
    this.device = original.device;
    this.#link = original.#link;
    this.disk.copyFrom(original.disk);
  }
  /** Before the first `open`: becomes another tab of that device. */
  protected shareProfile(original: VirtualDevice): void {
    this.device = original.device;
    this.#link = original.#link;
    this.disk = original.disk;
  }

  get credentials(): SpaceCredentials {
    const { secret, locked } = this.#link;
    return {
      spaceId: spaceIdOf(this.#link),
      secret: locked ? undefined : secret,
      keyring: this.disk.keyring,
    };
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

  /** The platform for one runtime. Each tab of a device has its own tab index. */
  async openPlatform(tabIndex = 0, system = this.world.system): Promise<OpenedPlatform> {
    const stored = await this.store.resume();
    const initial = {
      credentials: this.credentials,
      stored,
      wasClosedCleanly: stored.heads.some(({ batchId }) => batchId === this.disk.cleanEnds.get(tabIndex)),
      incarnationMin: 0,
      isFounder: this.disk.isFounder,
    };
    return { platform: this.#platform(tabIndex, system), initial };
  }
  async open(): Promise<SpaceRuntime> {
    const { system } = this.world;
    const clock = { ...system.clock, wallMs: () => system.clock.wallMs() + this.clockOffsetMs };
    this.runtime = await SpaceRuntime.open(await this.openPlatform(0, { ...system, clock }), {
      profile: { name: this.name, colour: 1 },
      replica: { documents: documentEngine },
      reopensInPlace: () => true,
      startsFromCheckpoint: this.startsFromCheckpoint,
    });
    await this.runtime.start();
    return this.runtime;
  }
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#notifyHost?.('visibility');
  }
  /** Commits that are under way are lost. */
  async crash(): Promise<void> {
    this.runtime.platform.network.mesh.close();
    await this.runtime.stop();
    this.disk.cleanEnds.clear();
  }

  #platform(tabIndex: number, system: System): Platform {
    const { world } = this;
    const mesh = new RenewableMesh(system);
    let tickMs = 250;
    return {
      ...system,
      device: this.device,
      verify: ({ deviceKey, message, signature }, answer) =>
        void system.after(1, () => answer(isSignedBy(deviceKey, message, signature))),
      disk: this.disk.open(this.device, tabIndex),
      pipelines: true,
      network: {
        mesh,
        canConnect: true,
        servers: {
          urls: [server],
          random: system.random,
          openSocket: (_url, first) =>
            world.host.openSocket(first, run => void system.after(this.line.delayMs, run)),
        },
        linkOf: fragment => `#${fragment}`,
        enter: room => {
          room.onNetworkReady(PeerNetwork);
          if (this.isLinking && !this.isProbe)
            mesh.renew(() => Promise.resolve(world.network.connect(this.name, room, server)));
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
        isVisible: () => this.#isVisible,
        watch: notify => void (this.#notifyHost = notify),
        traits: () => ({ isAlwaysOn: false, isInstalled: false, isMobile: false }),
      },
      load: {
        access: () =>
          Promise.resolve({
            ...locks,
            SpaceAccess,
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
    return {
      ...fakeEncryption,
      readAccessLists,
      verify: isSignedBy,
      cipher: (operation, key, bytes) =>
        operation === 'encrypt'
          ? Promise.resolve(concatBytes(key, bytes))
          : equalBytes(key, bytes.subarray(0, key.length))
            ? Promise.resolve(bytes.slice(key.length))
            : Promise.reject(new DOMException('wrong key', 'OperationError')),
      request: async (_server, request, signal) => {
        if (signal.aborted || (this.isProbe && request.type === 'put'))
          return { type: 'refused', reason: 'unreachable' };
        const { delayMs, uploadBytesMax, downloadBytesMax = Infinity } = this.line;
        await world.sleep(delayMs);
        if (request.type === 'put' && request.bytes.length > uploadBytesMax)
          return { type: 'refused', reason: 'unreachable' };
        const reply = await host.request(request, this.name).finally(() => world.sleep(delayMs));
        if (reply.type !== 'parts' || request.type !== 'fetch' || request.page === undefined) return reply;
        const lostBytes = reply.parts.reduce(
          (sum, { bytes }) => sum + (bytes?.length ?? 0),
          -downloadBytesMax,
        );
        if (lostBytes <= 0) return reply;
        const arrived = encodeAnswer(reply).subarray(0, -lostBytes);
        return { type: 'refused', reason: 'unreachable', arrived, wasSilent: false };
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

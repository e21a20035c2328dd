/**
 * Platforms in virtual time. Every port answers from memory, so once the microtasks have run, nothing
 * happens before the next timer. A seed decides all keys and delays.
 */
import { setImmediate as microtasksDone } from 'node:timers/promises';
import { equalBytes, fromHex, toHex } from '../../base/bytes.ts';
import { firstPageIdOf, type BatchId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { foundedSecret } from '../../base/space-keys.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { EventHeap } from '../../sim/event-heap.ts';
import { Host } from '../../sim/mailbox/host.ts';
import { portsOf } from '../../sim/mailbox/visit.ts';
import { signatureOf } from '../../sim/signer.ts';
import { MemoryStore } from '../../storage/memory-store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { nobleCurves } from '../../sync/locks/noble-curves.ts';
import { spaceIdOf } from '../locks/opening.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import { MemoryNetwork } from '../process/memory-network.ts';
import * as locks from '../web/space-locks.ts';
import type { Device, Disk, Platform, System } from './platform.ts';
import { RenewableMesh } from './renewable-mesh.ts';
import { SpaceRuntime } from './space-runtime.ts';
import { storeDisk } from './store-disk.ts';

const nothing = (): undefined => undefined;
const unsupported = (): never => {
  throw new Error('a virtual world has no sockets and no attached files');
};

export class VirtualWorld {
  readonly network = new MemoryNetwork(task => this.system.after(5, task));
  readonly random: SeededRandom;
  readonly system: System;
  /** Every signature that was made, by key and message: checking them again would take most of the time. */
  readonly signatures = new Map<string, Uint8Array>();
  /** Of the first device, which founds the space. */
  secret: Uint8Array | undefined;
  nowMs = 0;
  readonly #timers = new EventHeap();
  readonly #mailboxes = new Map<string, Host>();

  constructor(seed = 1) {
    const random = (this.random = new SeededRandom(seed));
    this.system = {
      random,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => Date.UTC(2030, 0) + Math.floor(this.nowMs) },
      randomBytes: length => Uint8Array.from({ length }, () => random.below(256)),
      after: (ms, run) => {
        let isCancelled = false;
        this.#timers.push(this.nowMs + Math.max(1, ms), () => isCancelled || run());
        return () => (isCancelled = true);
      },
    };
  }

  sleep(ms: number): Promise<void> {
    return new Promise(resolve => void this.system.after(ms, resolve));
  }

  /** Advances time until `story` has settled. */
  async run<Value>(story: () => Promise<Value>): Promise<Value> {
    let eventsLeft = 500_000;
    const outcome = story().finally(() => (eventsLeft = -1));
    outcome.catch(nothing);
    await microtasksDone();
    while (eventsLeft >= 0) {
      const event = this.#timers.pop();
      if (event === undefined || eventsLeft-- === 0) throw new Error('the story never ends');
      this.nowMs = event.atMs;
      event.run();
      await microtasksDone();
    }
    return outcome;
  }

  readonly verify = (key: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean =>
    equalBytes(this.signatures.get(toHex(key) + toHex(message)) ?? new Uint8Array(), signature);

  readonly requestMailbox: MailboxAdapter['request'] = async (_server, request) => {
    const name = toHex(request.token);
    const host = this.#mailboxes.get(name) ?? new Host(nobleCrypto, this.random, nothing);
    this.#mailboxes.set(name, Object.assign(host, { faults: [] }));
    await this.sleep(30);
    return host.request(request);
  };
}

export class VirtualDevice {
  readonly name: string;
  readonly store = new MemoryStore();
  /** Of the last `open`. */
  runtime!: SpaceRuntime;
  commitMs = 2;
  loadMs = 20;
  isFull = false;
  readonly #world: VirtualWorld;
  readonly #device: Device;
  readonly #disk: Disk;
  #isFounder: boolean;
  #cleanEnd: BatchId | undefined;
  #notes: string | undefined;

  constructor(world: VirtualWorld, name: string) {
    const { randomBytes } = world.system;
    const [signing, sealing] = [randomBytes(32), randomBytes(32)];
    const deviceKey = nobleCurves.signingKeyOf(signing);
    this.name = name;
    this.#world = world;
    this.#device = {
      deviceKey,
      sealingKey: nobleCurves.sealingKeyOf(sealing),
      agree: async theirs => nobleCurves.agree(sealing, theirs),
      sign: async message => {
        const signature = nobleCurves.sign(signing, message);
        world.signatures.set(toHex(deviceKey) + toHex(message), signature);
        return signature;
      },
    };
    this.#disk = storeDisk(this.store, this.#device);
    this.#isFounder = world.secret === undefined;
    world.secret ??= foundedSecret(nobleCrypto, deviceKey, randomBytes(16));
  }

  get page() {
    return this.runtime.documents.textOf(firstPageIdOf(nobleCrypto, this.runtime.spaceId));
  }
  append(insert: string): void {
    const { length } = this.page.text();
    this.page.write([{ from: length, to: length, insert }]);
  }

  async open(): Promise<SpaceRuntime> {
    const [secret, stored] = [this.#world.secret!, await this.store.resume()];
    const initial = {
      credentials: { spaceId: spaceIdOf({ secret }), secret, keyring: await this.#disk.readKeyring() },
      stored,
      wasClosedCleanly: stored.heads.some(({ batchId }) => batchId === this.#cleanEnd),
      incarnationMin: 0,
      isFounder: this.#isFounder,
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
    this.#cleanEnd = undefined;
  }

  #platform(): Platform {
    const world = this.#world;
    const { system } = world;
    const mesh = new RenewableMesh(system);
    const emptyRoom = {
      present: new Set<string>(),
      setOnline: nothing,
      send: nothing,
      close: nothing,
      answerPasted: unsupported,
    };
    return {
      ...system,
      device: this.#device,
      verify: ({ deviceKey, message, signature }, answer) =>
        void system.after(1, () => answer(world.verify(deviceKey, message, signature))),
      disk: this.#slowDisk(),
      commits: { coalesces: true },
      network: {
        mesh,
        canMeet: true,
        servers: { urls: ['ws://virtual/signal'], random: system.random, openSocket: unsupported },
        linkOf: fragment => `#${fragment}`,
        enter: room => {
          room.onNetworkReady(PeerNetwork);
          mesh.renew(async () => world.network.connect(this.name, room));
        },
      },
      scheduler: {
        idle: run => void system.after(1, run),
        startTicks: tick => {
          const next = (): void => {
            cancel = system.after(250, next);
            tick();
          };
          let cancel = system.after(250, next);
          return () => cancel();
        },
      },
      host: {
        isOnline: () => true,
        isVisible: () => true,
        traits: () => ({ isAlwaysOn: false, isInstalled: false, isMobile: false }),
      },
      load: {
        locks: async () => ({ ...locks, enterOldRoom: () => emptyRoom }),
        files: unsupported,
        mailbox: async () => this.#mailbox(),
      },
    };
  }

  #slowDisk(): Disk {
    let isClosed = false;
    return {
      ...this.#disk,
      load: () => this.store.load().finally(() => this.#world.sleep(this.loadMs)),
      commit: async commit => {
        await this.#world.sleep(this.commitMs);
        if (!isClosed && !this.isFull) return this.#disk.commit(commit);
        return { result: { ok: false, reason: 'full', cause: 'ENOSPC' }, signature: undefined, sent: [] };
      },
      markFounded: () => (this.#isFounder = false),
      close: async cleanEnd => void ([isClosed, this.#cleanEnd] = [true, cleanEnd]),
    };
  }

  #mailbox(): MailboxAdapter {
    const { requestMailbox: request, verify, system } = this.#world;
    const { seal, open } = portsOf(this.#device.deviceKey, unsupported);
    return {
      ...{ request, verify, seal, open },
      notes: { read: async () => this.#notes, update: async change => (this.#notes = change(this.#notes)) },
      newUploadKey: async () => ({ owner: toHex(system.randomBytes(32)), secret: '' }),
      importUploadKey: async ({ owner }) => ({
        owner,
        sign: message => signatureOf(fromHex(owner), message),
      }),
    };
  }
}

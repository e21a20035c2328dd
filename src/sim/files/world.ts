/**
 * `FileNode`s on the generic world. A device may have several tabs on one disk. The log is modelled,
 * not run: each device's writes reach the others in order, late, and only while a path is open.
 */
import { fromHex, utf8 } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { SeededRandom } from '../../base/random.ts';
import { FileNode } from '../../services/files/file-node.ts';
import { tickEveryMs } from '../../services/files/timing.ts';
import type { Layout } from '../../services/files/layout.ts';
import { encodeManifest } from '../../services/files/manifest.ts';
import type { Claim, FileList, FilePolicy } from '../../services/files/placement.ts';
import { dayMs } from '../../services/files/policy.ts';
import type { FilePeer, FilePorts } from '../../services/files/ports.ts';
import type { CopyChange, FileId } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import type { Device } from '../generic/device.ts';
import type { Plan } from '../generic/plan.ts';
import { World } from '../generic/world.ts';
import { FileDisk, quickHash } from './disk.ts';

export interface FileSetup {
  readonly layout: Layout;
  readonly policy: FilePolicy;
  /** Each of these lists devices by index. */
  readonly twoTabs?: readonly number[];
  readonly unprotected?: readonly number[];
  readonly readers?: readonly number[];
  readonly alwaysOn?: readonly number[];
  readonly isRelayed?: boolean;
  /** Each device sends one message after the other at this rate. */
  readonly uplinkBytesPerS?: (device: number) => number;
}

export interface FileWatcher {
  /** Returns the message as it is to arrive. */
  sent?(device: FileDevice, bytes: Uint8Array): Uint8Array;
  updated?(device: FileDevice, id: FileId, change: CopyChange): void;
  claimed?(device: FileDevice, id: FileId, claim: Claim | undefined): void;
}

/** A device's tabs. They act through their ports, so they return no effects. */
class Tabs {
  readonly nextTickMs = Infinity;
  readonly nodes: FileNode[] = [];
  diskFreeMs = 0;
  uplinkFreeMs = 0;

  receive(from: number, bytes: Uint8Array): [] {
    const [fromTab = 0, toTab = 0] = bytes;
    this.nodes[toTab]?.receive(`${from - 1}.${fromTab}`, bytes.subarray(2));
    return [];
  }
  readonly ask = (): [] => [];
  readonly persisted = this.ask;
  readonly pass = this.ask;
}
export type FileDevice = Device<Tabs, FileDisk>;

/** One author's part of the log. */
interface Written {
  readonly version: number;
  readonly seenDay: number | undefined;
  readonly added: readonly FileId[];
  readonly deleted: ReadonlyMap<FileId, number | undefined>;
  readonly claims: ReadonlyMap<FileId, Claim | undefined>;
}
const nothingWritten: Written = {
  version: 0,
  seenDay: undefined,
  added: [],
  deleted: new Map(),
  claims: new Map(),
};

export class FileWorld {
  readonly world: World<Tabs, FileDisk>;
  /** The true pieces of each file, the manifest first. */
  readonly files = new Map<FileId, { readonly size: number; readonly pieces: readonly Uint8Array[] }>();
  readonly deviceIds: readonly DeviceId[];
  /** Added to every wall clock. */
  skippedMs = 0;
  readonly #setup: FileSetup;
  readonly #watcher: FileWatcher;
  /** What each device has of each author's log. */
  readonly #logs: Written[][];
  readonly #random: SeededRandom;

  constructor(plan: Plan, setup: FileSetup, watcher: FileWatcher = {}, trace?: (line: string) => void) {
    this.#setup = setup;
    this.#watcher = watcher;
    this.world = new World<Tabs, FileDisk>(
      plan,
      {
        name: 'files',
        newDisk: () => new FileDisk(),
        start: (device, random) => this.#start(device, random),
        write: () => undefined,
        started: device => this.#tick(device, true),
      },
      { trace },
    );
    const { devices } = this.world;
    this.#random = this.world.random.split('files');
    this.deviceIds = devices.map(
      ({ index }) => quickHash(utf8(`${index} ${plan.seed}`)).slice(0, 32) as DeviceId,
    );
    this.#logs = devices.map(() => devices.map(() => nothingWritten));
  }

  #writerId(index: number): DeviceId | undefined {
    return this.#setup.readers?.includes(index) === true ? undefined : this.deviceIds[index];
  }
  #start(device: FileDevice, random: SeededRandom): Tabs {
    const tabs = new Tabs();
    const config = { layout: this.#setup.layout, device: this.#writerId(device.index), bytesMax: Infinity };
    const count = this.#setup.twoTabs?.includes(device.index) === true ? 2 : 1;
    for (let tab = 0; tab < count; tab++)
      tabs.nodes.push(
        new FileNode(config, this.#portsOf(device, tabs, tab, random), [...device.disk.records.values()]),
      );
    tabs.nodes[random.below(count)]?.elect();
    return tabs;
  }

  #portsOf(device: FileDevice, tabs: Tabs, tab: number, random: SeededRandom): FilePorts {
    const { world } = this;
    const { disk, clock, index } = device;
    /** The disk works in order. A crash may come between a write and its answer. */
    const onDisk = <Result>(work: () => Result, answer: (result: Result) => void): void => {
      const [least, most] = world.nowMs < device.slowDiskUntilMs ? [100, 1000] : world.plan.diskMs;
      tabs.diskFreeMs = Math.max(tabs.diskFreeMs, world.nowMs) + least + random.below(most - least + 1) + 1;
      world.later(device, tabs.diskFreeMs - world.nowMs, () => {
        const result = work();
        world.later(device, 0.5, () => answer(result));
      });
    };
    return {
      clock: { monotonicMs: () => clock.monotonicMs(), wallMs: () => clock.wallMs() + this.skippedMs },
      random,
      send: (link, message) => {
        const [to = 0, toTab = 0] = link.split('.').map(Number);
        const bytes = new Uint8Array(2 + message.length);
        bytes.set([tab, toTab]);
        bytes.set(this.#watcher.sent?.(device, message) ?? message, 2);
        const send = (): void => world.input(device, () => [{ type: 'send', to: to + 1, bytes }]);
        const rate = this.#setup.uplinkBytesPerS?.(index);
        if (rate === undefined) send();
        else {
          tabs.uplinkFreeMs = Math.max(tabs.uplinkFreeMs, world.nowMs) + (1000 * bytes.length) / rate;
          world.later(device, tabs.uplinkFreeMs - world.nowMs, send);
        }
      },
      dial: () => undefined,
      hash: (bytes, answer) => world.later(device, 0.1, () => answer(quickHash(bytes))),
      read: (id, piece, answer) => onDisk(() => disk.pieces.get(id)?.[piece]?.slice() ?? 'missing', answer),
      update: (id, change, answer) =>
        onDisk(() => {
          const result = disk.update(id, change);
          if (result.type !== 'done') return result;
          world.counts.writes++;
          if (change.type !== 'piece')
            world.say(device, () => `${change.type} ${id.slice(0, 6)}: ${result.record?.state ?? 'gone'}`);
          this.#watcher.updated?.(device, id, change);
          world.later(device, random.below(200), () => tabs.nodes[1 - tab]?.refresh(id));
          return result;
        }, answer),
      publish: claims => {
        for (const [id, claim] of claims) this.#watcher.claimed?.(device, id, claim);
        this.#write(device, own => ({ claims: new Map([...own.claims, ...claims]) }));
      },
      freeBytes: () => (disk.full === 'announced' ? 0 : Infinity),
      isProtected: () => this.#setup.unprotected?.includes(index) !== true,
      isWithheld: () => false,
      changed: () => undefined,
    };
  }

  // ── The log ────────────────────────────────────────────────────────────────────────────────────

  #write(device: FileDevice, change: (own: Written) => Partial<Written>): void {
    const log = this.#logs[device.index] ?? [];
    const own = log[device.index] ?? nothingWritten;
    log[device.index] = { ...own, ...change(own), version: own.version + 1 };
    this.#showList(device);
  }
  #showList({ index, process }: FileDevice): void {
    const log = this.#logs[index] ?? [];
    const authors = this.deviceIds.map((id, at) => [id, log[at] ?? nothingWritten, at] as const);
    const deleted = new Map(log.flatMap(written => [...written.deleted]));
    const claimsOf = (file: FileId): Map<DeviceId, Claim> =>
      new Map(
        authors.flatMap(([id, { claims }]) => {
          const claim = claims.get(file);
          return claim === undefined ? [] : [[id, claim] as const];
        }),
      );
    const list: FileList = {
      policy: this.#setup.policy,
      devices: new Map(
        authors.flatMap(([id, { seenDay }, at]) =>
          seenDay === undefined
            ? []
            : [[id, { seenDay, isAlwaysOn: this.#setup.alwaysOn?.includes(at) === true }] as const],
        ),
      ),
      files: new Map(
        log
          .flatMap(({ added }) => added)
          .map(id => [
            id,
            { id, size: this.files.get(id)?.size ?? 0, deletedMs: deleted.get(id), claims: claimsOf(id) },
          ]),
      ),
    };
    for (const node of process?.nodes ?? []) node.setList(list);
  }

  #tick(device: FileDevice, isFirst = false): void {
    const { world } = this;
    const log = this.#logs[device.index] ?? [];
    const links: FilePeer[] = [];
    let isNews = isFirst;
    for (const { index, member, process } of world.devices) {
      if (index === device.index || process === undefined) continue;
      if (world.isCut(member, device.member) && world.isCut(device.member, member)) continue;
      for (const tab of process.nodes.keys())
        links.push({
          link: `${index}.${tab}`,
          device: this.#writerId(index),
          isRelayed: this.#setup.isRelayed === true,
        });
      if (world.isCut(member, device.member) || this.#random.below(3) === 0) continue;
      for (const [author, written] of (this.#logs[index] ?? []).entries()) {
        if (written.version <= (log[author]?.version ?? 0)) continue;
        log[author] = written;
        isNews = true;
      }
    }
    const seenDay = Math.floor((device.clock.wallMs() + this.skippedMs) / dayMs);
    if (this.#writerId(device.index) !== undefined && log[device.index]?.seenDay !== seenDay)
      this.#write(device, () => ({ seenDay }));
    else if (isNews) this.#showList(device);
    for (const node of device.process?.nodes ?? []) {
      node.setLinks(links);
      node.tick();
    }
    world.later(device, tickEveryMs, () => this.#tick(device));
  }

  // ── What users do ──────────────────────────────────────────────────────────────────────────────

  /** Stores a file of random bytes, and lists it if that succeeds. */
  add(device: FileDevice, size: number): FileId {
    const { layout } = this.#setup;
    const data = Array.from({ length: layout.piecesOf(size) - 1 }, (_, at) => {
      const piece = new Uint8Array(layout.lengthOf(size, at + 1));
      for (let byte = 0; byte < Math.min(piece.length, 256); byte++) piece[byte] = this.#random.below(256);
      return piece;
    });
    const manifest = encodeManifest(
      size,
      data.map(piece => fromHex(quickHash(piece))),
    );
    const id = quickHash(manifest);
    const pieces = [manifest, ...data];
    const copies = device.process?.nodes[0]?.copies;
    const store = (index: number): void => {
      const piece = pieces[index];
      if (piece !== undefined) copies?.store(id, index, piece, () => store(index + 1));
      else if (isWhole(copies?.records.get(id)))
        this.#write(device, own => ({
          added: [...own.added, id],
          claims: new Map([...own.claims, [id, 'held']]),
        }));
    };
    this.files.set(id, { size, pieces });
    copies?.begin(id, size, { isPinned: true }, () => store(0));
    return id;
  }
  setDeleted(device: FileDevice, id: FileId, deletedMs: number | undefined): void {
    this.#write(device, own => ({ deleted: new Map([...own.deleted, [id, deletedMs]]) }));
  }

  /** Files whose author has listed them. */
  get listed(): FileId[] {
    return this.#logs.flatMap((log, index) => log[index]?.added ?? []);
  }
  claimOf({ index }: FileDevice, id: FileId): Claim | undefined {
    return this.#logs[index]?.[index]?.claims.get(id);
  }
  holdersOf(id: FileId): FileDevice[] {
    return this.world.devices.filter(({ disk }) => isWhole(disk.records.get(id)));
  }
}

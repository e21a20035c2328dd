/**
 * `peerloom/testing`: several devices in one Node process, on an in-memory network that a test can
 * partition. Everything above the links is real: signatures, the disk, Raft and time.
 */
import { setMaxListeners } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkKnown } from '../base/arguments.ts';
import { invitationOf } from './link.ts';
import { FolderDirectory } from './process/folder-directory.ts';
import { MemoryNetwork } from './process/memory-network.ts';
import { openInFolder } from './process/open-in-folder.ts';
import { Space } from './space.ts';
import { waitsOf } from './waits.ts';
import { labelOf } from './inspection-text.ts';
import { describeCopies } from './copies-report.ts';
import type { InspectedPeer } from './inspection.ts';

const lookEveryMs = 100;

/** The options of a test network. */
export interface TestNetworkOptions {
  /**
   * This many devices vote, so that the others take over within seconds if the leader is cut off. Spaces
   * then have a store by default, and opening the last of these devices resolves once all of them vote.
   */
  readonly voters?: 3 | 5 | undefined;
  /**
   * `sync()`, and the wait for the voters, reject with every space's `inspect()` once they have come no further
   * for this long. By default 20 seconds.
   */
  readonly timeoutMs?: number | undefined;
}

/** The options of a space on a test network. */
export interface TestSpaceOptions {
  /** By default, the link of the first space that was opened on this network. */
  readonly link?: string | undefined;
  /** Joins the space's Raft group, so that `space.store` can be used. */
  readonly store?: boolean;
  /** As for `openSpace`. */
  readonly autoReopen?: boolean;
}

/**
 * Several devices in one Node process, on an in-memory network that a test can partition.
 *
 * @group Start here
 * @example
 * ```ts
 * import { TestNetwork } from 'peerloom/testing';
 *
 * const network = new TestNetwork();
 * const ana = await network.open('ana');
 * const bo = await network.open('bo');
 * network.partition(['ana'], ['bo']);
 * ana.document('poll').counter('votes').add(1);
 * bo.document('poll').counter('votes').add(2);
 * network.heal();
 * await network.sync(ana, bo);
 * console.log(JSON.stringify(bo.document('poll'))); // {"votes":3}
 * await network.close();
 * ```
 */
export class TestNetwork {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'TestNetwork';
  readonly #network = new MemoryNetwork(setImmediate);
  /** With the names of their devices. */
  readonly #spaces = new Map<Space, string>();
  readonly #timeoutMs: number;
  readonly #devices = new Map<string, number>();
  #groups: readonly (readonly string[])[] = [];
  #folder: Promise<string> | undefined;
  #link: Promise<string> | undefined;
  readonly #voters: TestNetworkOptions['voters'];
  /** By device, until `#voters` have come. */
  readonly #candidates = new Map<string, Space>();

  constructor(options: TestNetworkOptions = {}) {
    checkKnown('TestNetwork', options, ['voters', 'timeoutMs']);
    const { timeoutMs = 20_000 } = options;
    if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be above 0; got ${String(timeoutMs)}`);
    this.#timeoutMs = timeoutMs;
    if (![undefined, 3, 5].includes(options.voters))
      throw new RangeError(`voters must be 3 or 5; got ${String(options.voters)}`);
    this.#voters = options.voters;
  }

  /**
   * Opens the space on the device of this name; the first call creates it. A device keeps its disk
   * until the network is closed, so closing its space and opening it again is a reload.
   */
  open(device: string, options: TestSpaceOptions = {}): Promise<Space> {
    checkKnown('network.open()', options, ['link', 'store', 'autoReopen']);
    const space = this.#open(device, options.link ?? this.#link, {
      store: this.#voters !== undefined,
      ...options,
    });
    this.#link ??= space.then(({ link }) => link);
    // The caller gets the same rejection.
    this.#link.catch(() => undefined);
    return space;
  }
  async #open(
    device: string,
    given: Promise<string> | string | undefined,
    options: TestSpaceOptions,
  ): Promise<Space> {
    if (!this.#devices.has(device)) this.#devices.set(device, this.#devices.size);
    const link = await given;
    const { secret, locked } = link === undefined ? {} : invitationOf(link);
    const folder = await (this.#folder ??= mkdtemp(join(tmpdir(), 'peerloom-test-')));
    const folderOptions = {
      secret,
      locked,
      signalingUrls: [],
      dataDir: join(folder, String(this.#devices.get(device))),
      connect: this.#network.connect.bind(this.#network, device),
    };
    const directory = new FolderDirectory(folderOptions.dataDir);
    const space = await Space.open(runtime => openInFolder(folderOptions, runtime), options, directory);
    this.#spaces.set(space, device);
    if (options.store === true) await this.#addVoter(device, space);
    return space;
  }
  async #addVoter(device: string, space: Space): Promise<void> {
    const [count, candidates] = [this.#voters, this.#candidates];
    if (count === undefined || candidates.size === count) return;
    if (candidates.size === 0) space.internals.group?.confirmers.choose('majority', count);
    if (candidates.set(device, space).size < count) return;
    await this.#unlessStalled('network.open()', [...candidates.values()], async signal => {
      for (const { internals } of candidates.values()) {
        const status = () => internals.group?.confirmers.status();
        await internals.until(
          () => `it waits for ${String(count)} voters, and knows ${String(status()?.voters.length ?? 0)}`,
          () => status()?.voters.length === count && status()?.pending === undefined,
          signal,
        );
      }
    });
  }

  /**
   * From now on, devices reach only those of their group. All that are in no group form one more, so
   * `partition(['ana'])` isolates one device.
   */
  partition(...groups: readonly (readonly string[])[]): void {
    if (groups.some(group => !Array.isArray(group)))
      throw new TypeError("partition() takes arrays of names, such as partition(['ana'], ['bo'])");
    const unknown = groups.flat().find(device => !this.#devices.has(device));
    if (unknown !== undefined) throw new RangeError(`no device "${unknown}" was opened on this network`);
    this.#groups = groups;
    this.#network.partition(groups);
  }
  /** Ends the partition. */
  heal(): void {
    this.partition();
  }

  /**
   * Resolves once each of `spaces` has everything that any of them had when this was called, also in a Yjs provider.
   * If that stalls for `timeoutMs`, it rejects with an error that says who lacks what.
   */
  async sync(...spaces: readonly Space[]): Promise<void> {
    if (spaces.length < 2)
      throw new TypeError('network.sync() needs two or more spaces, as in sync(ana, bo)');
    for (const { flushers } of spaces) flushers.notify();
    await this.#unlessStalled('network.sync()', spaces, async signal => {
      const tokens = await Promise.all(spaces.map(space => space.token({ signal })));
      await Promise.all(spaces.flatMap(space => tokens.map(token => space.reach(token, { signal }))));
    });
  }

  async #unlessStalled(
    call: string,
    spaces: readonly Space[],
    wait: (signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    const stop = new AbortController();
    // Each pair of spaces has a wait.
    setMaxListeners(0, stop.signal);
    let [progress, stalledMs] = ['', 0];
    // It counts its own turns, so the time for which the process is busy is no stall.
    const timer = setInterval(() => {
      const now = spaces.flatMap(({ runtime }) => waitsOf(runtime.driver)).join();
      stalledMs = now === progress ? stalledMs + lookEveryMs : 0;
      progress = now;
      if (stalledMs < this.#timeoutMs) return;
      const title = `${call} has come no further for ${String(this.#timeoutMs)} ms.`;
      stop.abort([title, ...this.#report(spaces)].join('\n'));
    }, lookEveryMs);
    try {
      await wait(stop.signal);
    } catch (error) {
      throw stop.signal.aborted ? new DOMException(String(stop.signal.reason), 'TimeoutError') : error;
    } finally {
      clearInterval(timer);
    }
  }
  #report(spaces: readonly Space[]): string[] {
    const names = new Map([...this.#spaces].map(([{ runtime }, name]) => [runtime.replica.deviceId, name]));
    const nameOf = (peer: InspectedPeer): string =>
      (peer.deviceId && names.get(peer.deviceId)) ?? labelOf(peer);
    const copies = spaces.map(space => ({ inspection: space.inspect(), clock: space.runtime.replica.clock }));
    return [
      ...(this.#groups.length > 0 ? [`The network is partitioned: ${JSON.stringify(this.#groups)}`] : []),
      ...describeCopies(copies, nameOf),
    ];
  }

  /** Closes all spaces, and deletes their disks. */
  async close(): Promise<void> {
    const spaces = [...this.#spaces.keys()];
    this.#spaces.clear();
    await Promise.all(spaces.map(space => space.close()));
    const folder = await this.#folder;
    if (folder !== undefined) await rm(folder, { recursive: true, force: true });
  }
}

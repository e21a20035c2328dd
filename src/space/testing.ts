/**
 * `peerloom/testing`: several devices in one Node process, on an in-memory network that a test can
 * partition. Everything above the links is real: signatures, the disk, Raft and time.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkKnown } from '../base/arguments.ts';
import { invitationOf } from './link.ts';
import { FolderDirectory } from './process/folder-directory.ts';
import { MemoryNetwork } from './process/memory-network.ts';
import { openInFolder } from './process/open-in-folder.ts';
import { Space } from './space.ts';

/** The options of a test network. */
export interface TestNetworkOptions {
  /**
   * This many devices vote, so that the others take over within seconds if the leader is cut off. Spaces
   * then have a store by default, and opening the last of these devices resolves once all of them vote.
   */
  readonly voters?: 3 | 5 | undefined;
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
  readonly #spaces: Space[] = [];
  readonly #devices = new Map<string, number>();
  #folder: Promise<string> | undefined;
  #link: Promise<string> | undefined;
  readonly #voters: TestNetworkOptions['voters'];
  /** By device, until `#voters` have come. */
  readonly #candidates = new Map<string, Space>();

  constructor(options: TestNetworkOptions = {}) {
    checkKnown('TestNetwork', options, ['voters']);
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
    this.#spaces.push(space);
    if (options.store === true) await this.#addVoter(device, space);
    return space;
  }
  async #addVoter(device: string, space: Space): Promise<void> {
    const [count, candidates] = [this.#voters, this.#candidates];
    if (count === undefined || candidates.size === count) return;
    if (candidates.size === 0) space.internals.group?.confirmers.choose('majority', count);
    if (candidates.set(device, space).size < count) return;
    for (const { internals } of candidates.values()) {
      const isInEffect = (): boolean => {
        const status = internals.group?.confirmers.status();
        return status?.voters.length === count && status.pending === undefined;
      };
      await internals.until(isInEffect, undefined);
    }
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
    this.#network.partition(groups);
  }
  /** Ends the partition. */
  heal(): void {
    this.partition();
  }

  /** Resolves once each of `spaces` has everything that any of them had when this was called, also in a Yjs provider. */
  async sync(...spaces: readonly Space[]): Promise<void> {
    if (spaces.length < 2)
      throw new TypeError('network.sync() needs two or more spaces, as in sync(ana, bo)');
    for (const { flushers } of spaces) flushers.notify();
    const tokens = await Promise.all(spaces.map(space => space.token()));
    await Promise.all(spaces.flatMap(space => tokens.map(token => space.reach(token))));
  }

  /** Closes all spaces, and deletes their disks. */
  async close(): Promise<void> {
    await Promise.all(this.#spaces.splice(0).map(space => space.close()));
    const folder = await this.#folder;
    if (folder !== undefined) await rm(folder, { recursive: true, force: true });
  }
}

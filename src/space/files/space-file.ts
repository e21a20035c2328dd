/** One file of a space: where its copies are, and what can be done with it. */
import { checkKnown, signalOf } from '../../base/arguments.ts';
import type { DeviceId } from '../../base/ids.ts';
import { standardLayout } from '../../services/files/layout.ts';
import { activeDevices, claimDaysMax, copiesForSafety, copiesWanted } from '../../services/files/policy.ts';
import type { ReleaseOutcome } from '../../services/files/releases.ts';
import { deletedKeptMs, relayedBytesPerS } from '../../services/files/timing.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { CopyRecord } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { SpaceClosed } from '../edits.ts';
import { ReadOnly } from '../read-only.ts';
import { fileAddressOf } from './address.ts';
import { FileFailure } from './failure.ts';
import type { FileDriver } from './file-driver.ts';
import { writeDeleted, type FileEntry } from './file-list.ts';
import { counted, waiting } from '../waits.ts';

/** Where a file's copies are, and the progress of its transfer. */
export interface FileStatus {
  /**
   * On this device. `waiting`: it is wanted, and no source is in reach or others go first.
   * `no-room`: it is wanted, and does not fit.
   */
  readonly local: 'here' | 'fetching' | 'waiting' | 'no-room' | 'absent';
  readonly receivedBytes: number;
  /** While fetching, once the rate is known. */
  readonly secondsLeft: number | undefined;
  /** It is being fetched through the server. */
  readonly isRelayed: boolean;
  /** A piece of the local copy failed its hash, and is being fetched again. */
  readonly isRepairing: boolean;
  /** The devices that have promised to store it, and were seen in the last 30 days. Readers never count. */
  readonly holders: readonly {
    readonly deviceId: string;
    readonly isSelf: boolean;
    readonly isReachable: boolean;
  }[];
  /** The devices that have promised to store it, and were not seen for longer. */
  readonly silentHolders: readonly string[];
  /** If this device holds its copy in place of an absent device (hinted handoff): that device. */
  readonly keptFor: string | undefined;
  /** How many copies the space aims at, and how many make the file safe. */
  readonly wanted: number;
  readonly needed: number;
  readonly isSafe: boolean;
}

/** The options of a call that waits for a file. */
export interface FileOptions {
  readonly signal?: AbortSignal | undefined;
}

/** The rate of a transfer is that of about the last ten seconds. */
const rateSpanMs = 10_000;

/** @internal */
export function edit(driver: FileDriver, edits: (document: Document) => void): void {
  if (driver.isClosed) throw new SpaceClosed();
  if (driver.device === undefined) throw new ReadOnly();
  driver.host.list.transact(edits);
}

/** An attached file, whose content may still be on other devices. */
export class SpaceFile {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'SpaceFile';
  /** SHA-256 over the size and the hashes of the pieces: the same content has the same id. */
  readonly id: string;
  readonly #driver: FileDriver;
  #known: FileEntry;
  #samples: { readonly atMs: number; readonly bytes: number }[] = [];

  /** @internal */
  constructor(driver: FileDriver, entry: FileEntry) {
    this.id = entry.id;
    this.#driver = driver;
    this.#known = entry;
  }

  get #entry(): FileEntry {
    return (this.#known = this.#driver.list.files.get(this.id) ?? this.#known);
  }
  get #record(): CopyRecord | undefined {
    return this.#driver.running?.node.copies.records.get(this.id);
  }

  get name(): string {
    return this.#entry.name;
  }
  /** The media type that its author gave. Never trust it for an object URL. */
  get type(): string {
    return this.#entry.type;
  }
  get size(): number {
    return this.#entry.size;
  }
  get addedMs(): number {
    return this.#entry.addedMs;
  }
  /** For a Markdown link that the app shows as this file. */
  get address(): string {
    return fileAddressOf(this.id);
  }
  get isDeleted(): boolean {
    return this.#entry.deletedMs !== undefined;
  }
  /** Until when a deleted file can be restored, in milliseconds since 1970. */
  get restorableUntilMs(): number | undefined {
    const { deletedMs } = this.#entry;
    const { stamp, seenMs } = this.#record?.deletion ?? {};
    const sinceMs = stamp === deletedMs ? seenMs : deletedMs;
    return sinceMs === undefined ? undefined : sinceMs + deletedKeptMs;
  }

  get status(): FileStatus {
    const { list, device, running } = this.#driver;
    const { claims, size } = this.#entry;
    const record = this.#record;
    const isHere = isWhole(record);
    const reachable = running?.node.reachable ?? new Set([device]);
    const claimed = [...claims].flatMap(([one, claim]) => (claim === 'held' && one !== device ? [one] : []));
    const recent = [...reachable, ...activeDevices(list, this.#driver.wallMs, claimDaysMax)];
    const others = claimed.filter(one => recent.includes(one));
    const hasOwn = running === undefined && device !== undefined ? claims.get(device) === 'held' : isHere;
    const holders: DeviceId[] = hasOwn && device !== undefined ? [device, ...others] : others;
    const devices = activeDevices(list, this.#driver.wallMs).length;
    const needed = copiesForSafety(list.policy, devices);
    const receivedBytes = Math.min(size, Math.max(0, (record?.stored ?? 0) - 1) * standardLayout.pieceBytes);
    const source = isHere ? undefined : running?.node.downloadOf(this.id)?.source;
    // Another tab of this device may be the one that fetches.
    const rate =
      this.#rate(isHere ? 0 : receivedBytes) ?? (source?.isRelayed === true ? relayedBytesPerS : undefined);
    const local = isHere ? 'here' : this.#progress(source !== undefined || rate !== undefined);
    return {
      local,
      receivedBytes,
      secondsLeft: local === 'fetching' && rate !== undefined ? (size - receivedBytes) / rate : undefined,
      isRelayed: source?.isRelayed === true,
      isRepairing: record?.state === 'damaged',
      holders: holders.map(deviceId => ({
        deviceId,
        isSelf: deviceId === device,
        isReachable: reachable.has(deviceId),
      })),
      silentHolders: claimed.filter(one => !recent.includes(one)),
      keptFor:
        record?.hintFor !== undefined && claims.get(record.hintFor) !== 'held' ? record.hintFor : undefined,
      wanted: copiesWanted(list.policy, devices),
      needed,
      isSafe: holders.length >= needed,
    };
  }
  #progress(isMoving: boolean): FileStatus['local'] {
    const node = this.#driver.running?.node;
    const record = this.#record;
    if (record?.state === 'declined' || this.isDeleted) return 'absent';
    if (node?.tooLarge.has(this.id) === true) return 'no-room';
    if (isMoving) return 'fetching';
    return record?.isPinned === true || record?.state === 'damaged' || node?.downloadOf(this.id) !== undefined
      ? 'waiting'
      : 'absent';
  }
  /** In bytes per second; undefined unless pieces have come lately. */
  #rate(bytes: number): number | undefined {
    const atMs = this.#driver.nowMs;
    if (bytes !== this.#samples.at(-1)?.bytes) this.#samples.push({ atMs, bytes });
    this.#samples = this.#samples.filter(one => atMs - one.atMs < rateSpanMs && one.bytes <= bytes);
    const [first] = this.#samples;
    return first === undefined || first.bytes === bytes
      ? undefined
      : (1000 * (bytes - first.bytes)) / Math.max(1, atMs - first.atMs);
  }

  /**
   * The content, read from disk on demand. Fetches the file if it is not here, verifies every
   * piece, and repairs what is damaged; it waits for as long as that takes. From then on the copy
   * stays until `freeUpSpace()`. Aborting stops the wait, and `cancel()` the transfer.
   */
  async blob(options: FileOptions = {}): Promise<Blob> {
    checkKnown('file.blob()', options, ['signal']);
    const driver = this.#driver;
    const running = await driver.start();
    const describe = () => `blob() waits for a device that has ${JSON.stringify(this.name)} to send it`;
    return waiting(driver.host.driver, describe, running.transfers.read(driver, running, this, options));
  }

  /** Resolves once `copies` devices have promised to store the file; by default, once it is safe. */
  async kept(copies?: number, options: FileOptions = {}): Promise<void> {
    const signal = signalOf('file.kept()', options);
    if (copies !== undefined && !(Number.isInteger(copies) && copies >= 1))
      throw new RangeError(`kept() takes a whole number of copies from 1 on; got ${String(copies)}`);
    const lacking = (): number => (copies ?? this.status.needed) - this.status.holders.length;
    const describe = () =>
      `kept() waits for ${counted(lacking(), 'more device')} to store ${JSON.stringify(this.name)}`;
    const keeping = this.#driver.until(() => {
      if (lacking() <= 0) return true;
      if (this.isDeleted) throw new FileFailure('deleted');
      return undefined;
    }, signal);
    await waiting(this.#driver.host.driver, describe, keeping);
  }

  /** Stops the transfer to this device. The file is not fetched again until `blob()` asks for it. */
  async cancel(): Promise<void> {
    const running = await this.#driver.start();
    await running.transfers.cancel(running, this);
  }

  /** Drops the local copy, if enough other devices confirm theirs now. */
  async freeUpSpace(): Promise<ReleaseOutcome> {
    const { node } = await this.#driver.start();
    let outcome: ReleaseOutcome | undefined;
    node.release(this.id, result => {
      outcome = result;
      this.#driver.changed();
    });
    return this.#driver.until(() => outcome, undefined);
  }

  /** For everybody. Each device erases its copy 30 days after it learns of this. */
  delete(): void {
    if (!this.isDeleted) edit(this.#driver, document => writeDeleted(document, this.id, this.#driver.wallMs));
  }
  restore(): void {
    edit(this.#driver, document => writeDeleted(document, this.id, undefined));
  }
}

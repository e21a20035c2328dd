/**
 * Runs a `FileNode` beside a replica, in a tab or a process: its ports are the space's links,
 * WebCrypto, a `FileStore`, and the list of files in the log. Nothing is opened, written or sent
 * until the space has a file.
 */
import type { DeviceId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import { tickEveryMs } from '../../services/files/timing.ts';
import type { Document } from '../../crdt/document/document.ts';
import { isFileMessage, type LinkId, type Transport } from '../../net/transport.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { isolated, SpaceClosed } from '../edits.ts';
import type { OmissionsSource } from '../readers/omissions.ts';
import type { System } from '../runtime/platform.ts';
import { FileFailure } from './failure.ts';
import { readFileList, type NamedFileList } from './file-list.ts';
import { hasFiles } from './list-id.ts';
import type { Running } from './running.ts';
import type { Jobs } from '../runtime/jobs.ts';

/** @internal */
export interface FileHost {
  readonly driver: ReplicaDriver;
  readonly runtime: OmissionsSource;
  readonly system: System;
  /** The jobs of the driver's current replica. */
  readonly jobs: () => Jobs;
  readonly mesh: Pick<Transport, 'send' | 'dial' | 'subscribe'> & {
    routeOf(link: LinkId): string | undefined;
  };
  /** The document with the id `fileListIdOf(spaceId)`. */
  readonly list: {
    readonly document: Document;
    transact(edits: (document: Document) => void): void;
    subscribe(notify: () => void): () => void;
  };
  /** The code that stores and moves files. In a page of the library it is a chunk of its own. */
  readonly load: () => Promise<FileEngine>;
  readonly isProtected: () => boolean;
  readonly isAlwaysOn?: boolean;
  readonly bytesMax?: number;
}

/** @internal */
export interface FileEngine {
  readonly Running: Pick<typeof Running, 'start'>;
  readonly openStore: () => Promise<FileStore<Blob>>;
}

/**
 * After the last event, ticks go on at full rate for this long: new links and hinted handoff take a moment.
 */
const awakeMs = 6000;
/** Then only retries and expiry are left, which are in no hurry. */
const idleTickMs = 10_000;

/** @internal */
export class FileDriver {
  readonly host: FileHost;
  running: Running | undefined;
  readonly #subscribers = new Listeners();
  readonly #ends: (() => void)[] = [];
  #starting: Promise<Running> | undefined;
  #list: NamedFileList | undefined;
  #writers = '';
  #cancelTimer: (() => void) | undefined;
  #tickDueMs = Infinity;
  #wokenMs = -Infinity;
  #isChanged = false;
  #isClosed = false;

  constructor(host: FileHost) {
    this.host = host;
    this.#wake();
    this.#ends.push(
      () => this.#cancelTimer?.(),
      host.list.subscribe(() => {
        this.#list = undefined;
        this.changed();
      }),
      host.mesh.subscribe(event => {
        if (this.running !== undefined && ['link-up', 'link-down', 'rerouted'].includes(event.type))
          this.#wake();
        if (event.type === 'message' && isFileMessage(event.bytes))
          this.running?.node.receive(event.linkId, event.bytes);
      }),
    );
  }

  get nowMs(): number {
    return this.host.system.clock.monotonicMs();
  }
  get wallMs(): number {
    return this.host.system.clock.wallMs();
  }
  get isClosed(): boolean {
    return this.#isClosed || this.host.driver.isClosed;
  }
  /** Undefined on a reader. */
  get device(): DeviceId | undefined {
    const { replica } = this.host.driver;
    return replica.isReader ? undefined : replica.deviceId;
  }
  get list(): NamedFileList {
    const { removedDevices } = this.host.driver.replica;
    return (this.#list ??= readFileList(this.host.list.document, device => !removedDevices.includes(device)));
  }

  /** Changes are gathered, and reported at most four times a second. */
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }
  changed(): void {
    this.#isChanged = true;
    this.#wake();
  }
  #wake(): void {
    this.#wokenMs = this.nowMs;
    this.#tickIn(tickEveryMs);
  }
  #tickIn(ms: number): void {
    if (this.#isClosed || this.nowMs + ms >= this.#tickDueMs) return;
    this.#cancelTimer?.();
    this.#tickDueMs = this.nowMs + ms;
    this.#cancelTimer = this.host.system.after(ms, () => {
      this.#tickDueMs = Infinity;
      this.#tick();
    });
  }
  /** Resolves with the first result that is not undefined. */
  async until<Value>(poll: () => Value | undefined, signal: AbortSignal | undefined): Promise<Value> {
    for (;;) {
      signal?.throwIfAborted();
      if (this.isClosed) throw new SpaceClosed();
      const value = poll();
      if (value !== undefined) return value;
      await new Promise<void>(resolve => {
        const wake = (): void => {
          unsubscribe();
          signal?.removeEventListener('abort', wake);
          resolve();
        };
        const unsubscribe = this.subscribe(wake);
        signal?.addEventListener('abort', wake);
      });
    }
  }

  start(): Promise<Running> {
    if (this.isClosed) return Promise.reject(new SpaceClosed());
    const failed = (cause: unknown): never => {
      throw new FileFailure('disk', { cause });
    };
    return (this.#starting ??= this.host
      .load()
      .then(engine => this.#start(engine).catch(failed))
      .catch((error: unknown) => {
        this.#starting = undefined;
        throw error;
      }));
  }
  async #start(engine: FileEngine): Promise<Running> {
    const running = await engine.Running.start(this, await engine.openStore());
    const { node, store } = running;
    store.watch({ changed: id => node.refresh(id), elected: isElected => node.elect(isElected) });
    this.running = running;
    this.changed();
    this.#tick();
    return running;
  }

  #tick(): void {
    if (this.isClosed) {
      void this.close();
      return;
    }
    const { removedDevices, isReader } = this.host.driver.replica;
    const writers = `${String(isReader)} ${removedDevices.join()}`;
    if (writers !== this.#writers) [this.#writers, this.#list, this.#isChanged] = [writers, undefined, true];
    if (this.running !== undefined) this.running.tick();
    else if (hasFiles(this.host.list.document))
      this.host.jobs().poll('opening the store of files', () => this.start());
    // A space without files has no timer.
    if (this.running?.node.isBusy === true) this.#tickIn(tickEveryMs);
    else if (hasFiles(this.host.list.document))
      this.#tickIn(this.nowMs - this.#wokenMs < awakeMs ? tickEveryMs : idleTickMs);
    if (!this.#isChanged) return;
    this.#isChanged = false;
    isolated(() => this.#subscribers.notify());
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const end of this.#ends.splice(0)) end();
    isolated(() => this.#subscribers.notify());
    this.#subscribers.clear();
    const running = await this.#starting?.catch(() => undefined);
    await running?.store.close();
  }
}

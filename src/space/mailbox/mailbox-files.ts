/**
 * Moves attached files through the mailbox of one key (MAIL15). A device that has uploaded a file writes the
 * ids of its parts (one upload for each piece) into the list of files. So the host's listing shows which
 * files are there, and only a writer's upload counts. Transfers run beside the exchange of changes, and never
 * delay it.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toHex } from '../../base/bytes.ts';
import type { StoreOutcome } from '../../services/files/copies.ts';
import { standardLayout } from '../../services/files/layout.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { FileParts } from '../../services/mailbox/file-parts.ts';
import type { MailboxKeys } from '../../services/mailbox/keys.ts';
import { isFull } from '../../services/mailbox/parts.ts';
import type { MailboxFailure, MailboxPorts } from '../../services/mailbox/ports.ts';
import { hasPiece, type FileId } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import type { ValuesSession } from '../document-sessions.ts';
import { readFileList, type FileEntry } from '../files/file-list.ts';
import type { Files } from '../files/files.ts';
import { fileListIdOf, hasFiles } from '../files/list-id.ts';
import type { Running } from '../files/running.ts';
import { withheldFiles } from '../readers/omissions.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import type { FileLeftOut } from './mailbox.ts';
import { type MailboxAdapter } from './ports.ts';
import { run } from './run.ts';
import type { Jobs } from '../runtime/jobs.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import { errorMessage } from '../../base/errors.ts';

/** Called only in a space that has files. */
export type FilesSource = () => Files | Promise<Files> | undefined;
type Ports = MailboxPorts & Pick<MailboxAdapter, 'cipher'>;

type ListedFile = FileEntry & { readonly uploads: readonly string[][] };

interface Owner {
  /** The jobs of this key. Transfers are cancelled with them. */
  readonly jobs: Jobs;
  readonly source: FilesSource;
  /** The mailbox is on, and the device is online. */
  isOn(): boolean;
  changed(): void;
  /** The line has broken during a transfer. The next `refresh` resumes it. */
  broken(): void;
  /** The keys of earlier mailboxes, the latest first. */
  earlier(): readonly MailboxKeys[];
}

/** In the list of files, under `file/device`: the ids of the parts, in the order of the pieces. */
const uploadsMap = 'mailbox' satisfies StoredKey<'files'>;
/**
 * Holders that are online together leave a file to one of them, until the listing has not changed for this
 * long.
 */
const leftToOtherMs = 20_000;
/** After a file did not fit, or did not decrypt. */
const retryMs = 600_000;
/** What is fetched is stored after this many, so a slow connection makes progress. */
const piecesAtOnce = 4;

const partIdsIn = (value: unknown): string[] =>
  value instanceof Uint8Array ? (toHex(value).match(/.{32}/g) ?? []) : [];

export class MailboxFiles {
  /** Why the last transfer has failed. The next `refresh` tries again. */
  failure: MailboxFailure | undefined;
  /** As in `MailboxStatus`. */
  localError: string | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #ports: Ports;
  readonly #parts: FileParts;
  readonly #owner: Owner;
  readonly #list: ValuesSession;
  readonly #ends: (() => void)[];
  readonly #retryAtMs = new Map<FileId, number>();
  /** Those that were listed because this mailbox lacks a file (MAIL22). */
  #earlier: FileParts[] = [];
  /** By name: those that hold no file any more. */
  readonly #exhausted = new Set<string>();
  #running: Running | undefined;
  #files: readonly ListedFile[] | undefined;
  #leftOut: readonly FileLeftOut[] | undefined;
  #activeMs = 0;
  #working: Promise<void> | undefined;
  #isStopped = false;
  /** Our log up to the entry of our last upload. */
  #published: ReadonlyVectorClock | undefined;

  constructor(runtime: SpaceRuntime, ports: Ports, keys: MailboxKeys, owner: Owner) {
    this.#runtime = runtime;
    this.#ports = ports;
    this.#parts = new FileParts(ports, keys);
    this.#owner = owner;
    this.#list = runtime.documents.valuesOf(fileListIdOf(runtime.spaceId));
    const changed = (): void => {
      this.#files = this.#leftOut = undefined;
      this.#activeMs = this.#nowMs;
    };
    this.#ends = [this.#list.subscribe(changed)];
    owner.jobs.signal.addEventListener('abort', () => this.#close());
    changed();
  }

  /** Nothing waits for another listing. */
  get isAtRest(): boolean {
    return this.failure === undefined && this.leftOut.every(({ reason }) => reason === 'too-large');
  }

  get leftOut(): readonly FileLeftOut[] {
    return (this.#leftOut ??= this.#all.flatMap(file => {
      const { id, name } = file;
      return this.#partsOf(file) === undefined ? { id, name, reason: this.#reasonFor(file) } : [];
    }));
  }
  /**
   * The parts that must not be deleted yet. With `isMoving`, those of the files that this mailbox lacks and could
   * accept. Otherwise those of the files that only their uploader is known to have.
   */
  stillNeeded(isMoving: boolean): Set<string> {
    const { deviceId } = this.#runtime.replica;
    const unmoved = new Set(this.leftOut.flatMap(({ id, reason }) => (reason === 'too-large' ? [] : id)));
    const isNeeded = ({ id, claims }: ListedFile): boolean => {
      if (isMoving) return unmoved.has(id);
      return claims.get(deviceId) !== 'held' && [...claims.values()].filter(one => one === 'held').length < 2;
    };
    return new Set(this.#all.filter(isNeeded).flatMap(({ uploads }) => uploads.flat()));
  }

  /** For a mailbox that is off. `knowsAll`: no change in it is unread, so none names other parts. */
  empty(knowsAll: boolean): Promise<MailboxFailure | undefined> {
    const kept = this.stillNeeded(false);
    return run(knowsAll ? this.#parts.empty(kept) : this.#parts.withdraw(kept));
  }

  /** Whether the mailbox `holds` the entry of our last upload. Without it, nobody finds the new parts. */
  isPublished(holds: (clock: ReadonlyVectorClock) => boolean): boolean {
    return this.#published === undefined || holds(this.#published);
  }

  /** No file is being sent, and the mailbox `holds` the entries of those that were. */
  isDelivered(holds: (clock: ReadonlyVectorClock) => boolean): boolean {
    if (this.#owner.isOn() && this.leftOut.some(({ reason }) => reason === 'sending')) return false;
    return this.isPublished(holds);
  }

  /** Call it after each fetch of changes. Resolves once the parts are listed; transfers go on after that. */
  async refresh(isVisit: boolean): Promise<MailboxFailure | undefined> {
    if (!hasFiles(this.#list.document)) return undefined;
    const { size } = this.#parts.listed;
    const fetched = await run(this.#parts.fetch([], isVisit));
    if (typeof fetched === 'string') return fetched;
    // What is withheld from readers changes without a change of the list.
    this.#files = undefined;
    if (this.#parts.listed.size !== size) this.#activeMs = this.#nowMs;
    this.#running ??= await this.#start().catch(ignoreExpected);
    await this.#listEarlier(isVisit);
    if (this.#isOn) this.#running?.announce();
    this.failure = undefined;
    this.localError = undefined;
    this.#wake();
    return undefined;
  }
  async #listEarlier(isVisit: boolean): Promise<void> {
    let lacking = this.#all.filter(
      file => file.uploads.length > 0 && !this.#partsOf(file) && this.#reasonFor(file) === 'not-here',
    );
    const earlier: FileParts[] = [];
    for (const keys of lacking.length > 0 ? this.#owner.earlier() : []) {
      if (this.#exhausted.has(keys.name)) continue;
      const parts = new FileParts(this.#ports, keys);
      if (typeof (await run(parts.fetch([], isVisit))) === 'string') return;
      if (!this.#all.some(file => this.#partsOf(file, parts))) this.#exhausted.add(keys.name);
      earlier.push(parts);
      lacking = lacking.filter(file => !this.#partsOf(file, parts));
      if (lacking.length === 0) break;
    }
    this.#earlier = earlier;
  }

  async #start(): Promise<Running | undefined> {
    const files = await this.#owner.source();
    const running = await files?.driver.start();
    this.#owner.jobs.signal.throwIfAborted();
    if (files !== undefined) this.#ends.push(files.subscribe(() => this.#wake()));
    return running;
  }

  /** Deletes this device's files from the server. False if that fails. */
  async withdraw(): Promise<boolean> {
    if (!hasFiles(this.#list.document)) return true;
    this.#isStopped = true;
    await this.#working;
    return (this.#isStopped = (await run(this.#parts.withdraw())) === undefined);
  }
  #close(): void {
    this.#isStopped = true;
    for (const end of this.#ends.splice(0)) end();
  }

  get #nowMs(): number {
    return this.#runtime.platform.clock.monotonicMs();
  }
  get #isOn(): boolean {
    return !this.#isStopped && this.#owner.isOn();
  }
  #isDue(id: FileId): boolean {
    return this.#nowMs >= (this.#retryAtMs.get(id) ?? 0);
  }

  /** The files that are neither deleted nor withheld from readers, who share this mailbox. The smallest first. */
  get #all() {
    if (this.#files !== undefined) return this.#files;
    const { document } = this.#list;
    const [map, uploads] = [document.map(uploadsMap), new Map<FileId, string[][]>()];
    for (const key of map.keys()) {
      const [[id = ''], value] = [key.split('/'), map.get(key)];
      if (value instanceof Uint8Array) uploads.set(id, [...(uploads.get(id) ?? []), partIdsIn(value)]);
    }
    const isWithheld = withheldFiles(this.#runtime);
    return (this.#files = [...readFileList(document, () => true).files.values()]
      .filter(({ id, deletedMs }) => deletedMs === undefined && !isWithheld(id))
      .map(file => ({ ...file, uploads: uploads.get(file.id) ?? [] }))
      .sort((a, b) => a.size - b.size));
  }
  /** Undefined unless the host lists all parts of an upload. */
  #partsOf(
    {
      size,
      uploads,
    }: {
      readonly size: number;
      readonly uploads: readonly string[][];
    },
    from = this.#parts,
  ): string[] | undefined {
    return uploads.find(
      ids => ids.length === standardLayout.piecesOf(size) && ids.every(id => from.listed.has(id)),
    );
  }
  #reasonFor({ id, size, claims }: FileEntry): FileLeftOut['reason'] {
    const { deviceId, isReader } = this.#runtime.replica;
    const records = this.#running?.node.copies.records;
    if (size > this.#parts.fileBytesMax) return 'too-large';
    if (isReader || !(records === undefined ? claims.get(deviceId) === 'held' : isWhole(records.get(id))))
      return 'not-here';
    return this.#isDue(id) ? 'sending' : 'no-room';
  }

  #wake(): void {
    const changed = (): void => {
      this.#leftOut = undefined;
      this.#owner.changed();
    };
    changed();
    const running = this.#running;
    if (running === undefined || this.failure !== undefined) return;
    this.#working ??= this.#owner.jobs
      .attempt('moving files through the mailbox', () => this.#work(running))
      .then(attempt => {
        this.failure = attempt.ok ? attempt.value : 'unreachable';
        this.localError = attempt.ok ? undefined : errorMessage(attempt.error);
        this.#working = undefined;
        if (attempt.ok && attempt.value === 'unreachable') this.#owner.broken();
        changed();
      });
  }
  async #work(running: Running): Promise<MailboxFailure | undefined> {
    const { node } = running;
    while (this.#isOn) {
      const sourceOf = (file: ListedFile) =>
        [this.#parts, ...this.#earlier].find(from => this.#partsOf(file, from));
      const wanted = this.#all.find(
        file => node.lacksSource(file.id) && this.#isDue(file.id) && sourceOf(file),
      );
      const unsent = this.#all.filter(file => !this.#partsOf(file) && this.#reasonFor(file) === 'sending');
      const own = node.isElected ? unsent.find(file => this.#isOurTurn(running, file)) : undefined;
      let failure;
      if (wanted !== undefined)
        failure = await this.#download(running, wanted, sourceOf(wanted) ?? this.#parts);
      else if (own !== undefined) failure = await this.#upload(running, own);
      // An interrupted upload keeps its parts, and continues from them.
      else return node.isElected && unsent.length === 0 ? this.#prune() : undefined;
      if (failure !== undefined) return failure;
    }
    return undefined;
  }
  #isOurTurn({ node }: Running, { addedBy, claims }: FileEntry): boolean {
    const { deviceId } = this.#runtime.replica;
    const holders = [...node.reachable].filter(
      one => one === deviceId || (one && claims.get(one) === 'held'),
    );
    const first = holders.includes(addedBy) ? addedBy : holders.map(String).sort()[0];
    return first === deviceId || this.#nowMs - this.#activeMs > leftToOtherMs;
  }

  async #upload({ node }: Running, file: FileEntry): Promise<MailboxFailure | undefined> {
    const [{ id, size }, { driver, replica }] = [file, this.#runtime];
    // Another device may have uploaded it since the last listing.
    const fetched = await run(this.#parts.fetch([]));
    if (typeof fetched === 'string') return fetched;
    if (this.#all.some(one => one.id === id && this.#partsOf(one))) return undefined;
    let ids = '';
    for (let index = 0; index < standardLayout.piecesOf(size) && this.#isOn; index++) {
      const piece = await new Promise<Uint8Array | undefined>(answer => node.copies.read(id, index, answer));
      const part =
        piece &&
        (await run(
          this.#parts.add(await this.#ports.cipher('encrypt', this.#parts.keyOf(id, index), piece)),
        ));
      if (typeof part === 'object') ids += part.id;
      else if (part !== undefined && !isFull(part) && part !== 'too-large') return part;
      else {
        this.#retryAtMs.set(id, this.#nowMs + retryMs);
        return this.#prune();
      }
    }
    const key = `${id}/${replica.deviceId}`;
    const before = this.#list.document.map(uploadsMap).get(key);
    if (!this.#isOn || (before instanceof Uint8Array && toHex(before) === ids)) return undefined;
    this.#published = new Map([[replica.replicaId, Infinity]]);
    this.#list.transact(document => document.map(uploadsMap).set(key, fromHex(ids)));
    this.#files = undefined;
    await until(driver, () => !driver.replica.isBatching);
    this.#published = new Map([[replica.replicaId, replica.clock.get(replica.replicaId) ?? 0]]);
    return undefined;
  }

  /** Frees the room of deleted files and of uploads that did not fit. */
  async #prune(): Promise<MailboxFailure | undefined> {
    const kept = new Set(this.#all.flatMap(({ uploads }) => uploads.flat()));
    return (await run(this.#parts.prune(kept))) ?? run(this.#parts.deleteListed(this.#partsOfDeleted(kept)));
  }
  /** A reader who learns a deleted file's id could decrypt them, and their uploader may be away. */
  #partsOfDeleted(kept: ReadonlySet<string>): string[] {
    const { replica } = this.#runtime;
    if (replica.isReader || replica.gate?.floor === undefined) return [];
    const map = this.#list.document.map(uploadsMap);
    const all = map.keys().flatMap(key => partIdsIn(map.get(key)));
    return all.filter(id => !kept.has(id));
  }

  /** Fetches the next few pieces. Storing them checks their hashes. */
  async #download({ node }: Running, file: ListedFile, from: FileParts): Promise<MailboxFailure | undefined> {
    const { id, size } = file;
    const parts = this.#partsOf(file, from) ?? [];
    const { copies } = node;
    if (!copies.records.has(id))
      await new Promise(answer => copies.begin(id, size, { isPinned: false }, answer));
    const missing = [...parts.entries()]
      .filter(([index]) => !hasPiece(copies.records.get(id), index))
      .slice(0, piecesAtOnce);
    const fetched = await run(from.fetch(missing.map(([, part]) => part)));
    if (typeof fetched === 'string') return fetched;
    if (missing.length === 0) this.#retryAtMs.set(id, this.#nowMs + retryMs);
    for (const [index, part] of missing) {
      const encrypted = fetched.get(part);
      if (encrypted === undefined && fetched.size > 0) continue;
      if (encrypted === undefined) return from.listed.has(part) ? 'unreachable' : undefined;
      const piece = await this.#ports
        .cipher('decrypt', from.keyOf(id, index), encrypted)
        .catch(ignoreExpected);
      const outcome =
        piece && (await new Promise<StoreOutcome>(answer => copies.store(id, index, piece, answer)));
      if (outcome === 'done') continue;
      if (outcome === 'full') node.diskFull(id);
      // A cancelled download may be asked for again at once.
      this.#retryAtMs.set(id, this.#nowMs + (outcome === 'refused' || outcome === 'full' ? 1000 : retryMs));
      break;
    }
    return undefined;
  }
}

/**
 * Compares the copies that this device has with those that it should have, and starts what closes
 * the gap: downloads, releases of surplus copies, expiry of deleted files, and claims in the log.
 * It keeps no state that matters, so a crash at any point only delays it.
 */
import { backoffMs } from '../../base/backoff.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { CopyRecord, FileId } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import type { Copies } from './copies.ts';
import type { Want } from './download.ts';
import { placementOf, ranked } from './placement.ts';
import { activeDevices, copiesWanted, dayMs } from './policy.ts';
import type { Claim, ListedFile, Placement } from './placement.ts';
import { reachableFrom, type NodeContext } from './ports.ts';
import type { Releases } from './releases.ts';
import { deletedKeptMs } from './timing.ts';

/** After a start, links come up and the list arrives. Until then every home seems to be away. */
const settleMs = 2000;
const standInAfterMs = 5000;
/** Another tab of this device is at work on a file if it has stored a piece this recently. */
const otherTabMs = 3000;
/** A tab that was closed while dropping a copy has left it `leaving`. */
const leavingMsMax = 300_000;
const retryBackoff = { firstMs: 5000, maxMs: 3_600_000 };
/** Two copies of a browser profile disagree on their claims; they must not flood the log. */
const republishMs = 60_000;
const claimsPerBatch = 200;

/** Exponential backoff for each file. */
class Retries {
  readonly #failures = new Map<FileId, { readonly count: number; readonly untilMs: number }>();

  failed(id: FileId, nowMs: number, extraMs = 0): void {
    const count = this.#failures.get(id)?.count ?? 0;
    const untilMs = nowMs + extraMs + backoffMs(retryBackoff, count);
    this.#failures.set(id, { count: count + 1, untilMs });
  }
  isDue(id: FileId, nowMs: number): boolean {
    return nowMs >= (this.#failures.get(id)?.untilMs ?? 0);
  }
  has(id: FileId): boolean {
    return this.#failures.has(id);
  }
  forget(id: FileId): void {
    this.#failures.delete(id);
  }
}

export class Planner {
  /** This tab manages the device's copies. Other tabs only do what their user asks for. */
  isElected = false;
  /** Files that should be here and do not fit. */
  readonly tooLarge = new Set<FileId>();
  /** Files that were opened in this tab, and when another tab last made progress on each. */
  readonly opened = new Map<FileId, number>();
  /** Files whose record this tab has changed. */
  readonly touched = new Set<FileId>();
  readonly writeFailures = new Retries();
  readonly #context: NodeContext;
  readonly #copies: Copies;
  readonly #releases: Releases;
  readonly #startedMs: number;
  readonly #releaseFailures = new Retries();
  /** When each withdrawal, by its nonce, is overdue. */
  readonly #overdueMs = new Map<string, number>();
  readonly #published = new Map<FileId, { readonly claim: Claim | undefined; readonly atMs: number }>();

  constructor(context: NodeContext, copies: Copies, releases: Releases) {
    this.#context = context;
    this.#copies = copies;
    this.#releases = releases;
    this.#startedMs = context.nowMs();
    for (const { nonce } of copies.records.values()) if (nonce !== undefined) this.#overdueMs.set(nonce, 0);
  }

  get isSettling(): boolean {
    return this.#context.nowMs() - this.#startedMs < settleMs + 500;
  }

  /** What is left for further files, by the disk and by the configured limit. */
  roomBytes(): number {
    let used = 0;
    for (const { state, size } of this.#copies.records.values()) if (state !== 'declined') used += size;
    return Math.max(0, Math.min(this.#context.ports.freeBytes(), this.#context.bytesMax - used));
  }

  /** Returns the files to fetch, in order of priority. */
  plan(): Want[] {
    const { list, device, ports } = this.#context;
    const active = activeDevices(list, ports.clock.wallMs());
    const reachable = reachableFrom(this.#context);
    const wants: Want[] = [];
    for (const listed of list.files.values()) {
      if (listed.deletedMs !== undefined) continue;
      const record = this.#copies.records.get(listed.id);
      if (record?.state === 'declined' || (isWhole(record) && record?.isPinned === true)) continue;
      // What this device claimed earlier about its room may be out of date.
      const file = { ...listed, claims: new Map([...listed.claims].filter(([one]) => one !== device)) };
      const placement = placementOf(list, file, active, one => reachable.has(one));
      const want = isWhole(record) ? undefined : this.#wantOf(file, record, placement);
      if (want !== undefined) wants.push(want);
      else if (this.isElected && record !== undefined)
        this.#shed(file, record, placement, reachable, active.length);
    }
    // The same order on every device keeps chains in step.
    wants.sort(
      (a, b) => Number(b.isUrgent) - Number(a.isUrgent) || a.size - b.size || (a.id < b.id ? -1 : 1),
    );
    const fitting = this.#fit(wants);
    if (this.isElected) for (const record of this.#copies.records.values()) this.#tidy(record);
    if (device !== undefined) this.#publish(device);
    return fitting;
  }

  #wantOf(
    file: ListedFile,
    record: CopyRecord | undefined,
    { chain, homes, standIns }: Placement,
  ): Want | undefined {
    const { device, list } = this.#context;
    const { id, size, claims } = file;
    const nowMs = this.#context.nowMs();
    const isUrgent = record !== undefined && (record.isPinned || record.state === 'damaged');
    if (!this.isElected && nowMs - (this.opened.get(id) ?? Infinity) < otherTabMs) return undefined;
    const at = device === undefined ? -1 : chain.indexOf(device);
    const waitMs = device !== undefined && homes.includes(device) ? settleMs : standInAfterMs;
    if (!isUrgent && (at < 0 || nowMs - this.#startedMs < waitMs)) return undefined;
    const holders = ranked(
      list,
      id,
      [...claims].flatMap(([one, claim]) => (claim === 'held' ? [one] : [])),
    );
    const predecessors = chain
      .slice(0, Math.max(0, at))
      .filter(one => !holders.includes(one))
      .reverse();
    return { id, size, isUrgent, hintFor: device && standIns.get(device), predecessors, holders };
  }

  #fit(wants: readonly Want[]): Want[] {
    const { layout, ports } = this.#context;
    const nowMs = this.#context.nowMs();
    let [free, room] = [ports.freeBytes(), this.roomBytes()];
    this.tooLarge.clear();
    return wants.filter(({ id, size }) => {
      const record = this.#copies.records.get(id);
      const missing =
        record === undefined ? size : Math.min(size, (record.pieces - record.stored) * layout.pieceBytes);
      const fits =
        missing <= (record === undefined ? Math.min(free, room) : free) || record?.state === 'damaged';
      if (!fits || !this.writeFailures.isDue(id, nowMs)) {
        this.tooLarge.add(id);
        return false;
      }
      free -= missing;
      if (record === undefined) room -= size;
      return true;
    });
  }

  /** Drops a copy that nobody here asked for, once the homes have theirs. */
  #shed(
    { id, claims }: ListedFile,
    record: CopyRecord,
    { homes }: Placement,
    reachable: ReadonlySet<DeviceId | undefined>,
    devices: number,
  ): void {
    const { list, ports } = this.#context;
    // This device's own claim is not among them, so a home never gets past this.
    if (record.isPinned || homes.length === 0 || !homes.every(home => claims.get(home) === 'held')) return;
    const needed = copiesWanted(list.policy, devices);
    const witnesses = [...claims].filter(([one, claim]) => claim === 'held' && reachable.has(one));
    if (witnesses.length < needed || !this.#releaseFailures.isDue(id, this.#context.nowMs())) return;
    if (record.state === 'partial') this.#copies.update(id, { type: 'abandon', declines: false });
    else if (record.state === 'held' && this.#releases.size < 4 && !this.#releases.has(id))
      this.#releases.begin(id, needed, false, ({ ok }) => {
        if (ok) this.#releaseFailures.forget(id);
        else
          this.#releaseFailures.failed(id, this.#context.nowMs(), ports.random.below(retryBackoff.firstMs));
      });
  }

  #tidy({ id, state, nonce = '', deletion }: CopyRecord): void {
    const nowMs = this.#context.nowMs();
    if (state === 'leaving' && !this.#releases.has(id)) {
      const overdueMs = this.#overdueMs.get(nonce) ?? nowMs + leavingMsMax;
      this.#overdueMs.set(nonce, overdueMs);
      if (nowMs >= overdueMs) this.#copies.update(id, { type: 'reinstate', nonce });
    }
    // A partial copy that is not listed is what an interrupted `add` left. A whole one is kept:
    // the log may only be missing.
    const file = this.#context.list.files.get(id);
    const isOrphan = file === undefined && state === 'partial';
    const stamp = isOrphan ? -1 : file?.deletedMs;
    const wallMs = this.#context.ports.clock.wallMs();
    if (stamp !== deletion?.stamp)
      this.#copies.update(id, {
        type: 'deletion',
        deletion: stamp === undefined ? undefined : { stamp, seenMs: wallMs },
      });
    else if (deletion !== undefined && wallMs - deletion.seenMs >= (isOrphan ? dayMs : deletedKeptMs))
      this.#copies.update(id, { type: 'expire', seenMs: deletion.seenMs });
  }

  #claimOf(id: FileId): Claim | undefined {
    const record = this.#copies.records.get(id);
    if (isWhole(record)) return 'held';
    if (record?.state === 'declined') return 'declined';
    return this.tooLarge.has(id) || this.writeFailures.has(id) ? 'full' : undefined;
  }
  #publish(device: DeviceId): void {
    const nowMs = this.#context.nowMs();
    const claims = new Map<FileId, Claim | undefined>();
    for (const { id, claims: listed } of this.#context.list.files.values()) {
      if (claims.size === claimsPerBatch) break;
      if (!this.touched.delete(id) && !this.isElected) continue;
      const [claim, last] = [this.#claimOf(id), this.#published.get(id)];
      // Right after a start, nothing has been found too large yet.
      if (claim === undefined && listed.get(device) === 'full' && nowMs - this.#startedMs < standInAfterMs)
        continue;
      const isRepeated = last !== undefined && last.claim === claim && nowMs - last.atMs < republishMs;
      if (claim === listed.get(device) || isRepeated) continue;
      claims.set(id, claim);
      this.#published.set(id, { claim, atMs: nowMs });
    }
    if (claims.size > 0) this.#context.ports.publish(claims);
  }
}

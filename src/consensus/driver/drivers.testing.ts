/** Some drivers, a network that the test controls, and disks that answer at once or when told. */
import { SeededRandom } from '../../base/random.ts';
import type { MemberId } from '../member.ts';
import { MemoryLogStorage, type StoredLog } from '../raft/log-storage.ts';
import { raft, type Driver } from '../raft/driver.ts';
import type { LogChange } from '../raft/log-change.ts';
import type { Engine } from '../engine.ts';
import type { Signing } from '../bft/outside.ts';
import type { EngineDriver, EngineKind } from './driver.ts';
import type { EngineDriverEffect } from './effects.ts';

export interface Sent {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly bytes: Uint8Array;
}

export class DriversOf<Change, Disk, Driver extends EngineDriver<Change, Engine<Change>, Signing>> {
  readonly kind: EngineKind<Change, Disk, Driver>;
  readonly all = new Map<MemberId, Driver>();
  readonly disks = new Map<MemberId, Disk>();
  readonly told: (EngineDriverEffect<Change> & { readonly by: MemberId })[] = [];
  readonly writes = new Map<MemberId, { readonly token: number; readonly changes: readonly Change[] }[]>();
  sent: Sent[] = [];
  /** Members that get and send nothing. */
  readonly cut = new Set<MemberId>();
  /** Members whose disks answer only when `write` is called. */
  readonly slow = new Set<MemberId>();
  nowMs = 0;
  readonly snapshotEveryEntries: number;

  constructor(
    kind: EngineKind<Change, Disk, Driver>,
    voters: readonly MemberId[],
    { joining = [] as readonly MemberId[], snapshotEveryEntries = 1000 } = {},
  ) {
    this.kind = kind;
    this.snapshotEveryEntries = snapshotEveryEntries;
    for (const id of voters) this.run(id, kind.founded(voters));
    for (const id of joining) this.run(id, kind.empty());
  }
  get(id: MemberId): Driver {
    const driver = this.all.get(id);
    if (driver === undefined) throw new Error(`no member ${id}`);
    return driver;
  }
  get leader(): Driver | undefined {
    return [...this.all.values()].find(driver => driver.isLeader && !this.cut.has(driver.id));
  }
  /** `life`: which start of this member it is. */
  run(id: MemberId, disk: Disk, life = 0): Driver {
    const random = new SeededRandom(`${id}/${life}`);
    const { snapshotEveryEntries } = this;
    const config = { id, random, tickMs: 100, electionTicks: 10, snapshotEveryEntries };
    const driver = this.kind.run(config, disk, this.nowMs);
    this.all.set(id, driver);
    this.disks.set(id, disk);
    return driver;
  }
  diskOf(id: MemberId): Disk {
    const disk = this.disks.get(id);
    if (disk === undefined) throw new Error(`no member ${id}`);
    return disk;
  }
  do(by: MemberId, effects: readonly EngineDriverEffect<Change, Signing>[]): void {
    for (const effect of effects) {
      if (effect.type === 'send') this.sent.push({ from: by, to: effect.to, bytes: effect.bytes });
      else if (effect.type === 'sign' || effect.type === 'verify' || effect.type === 'voted-twice')
        this.sign(by, effect);
      else if (effect.type !== 'persist') this.told.push({ ...effect, by });
      else {
        this.writes.set(by, [...(this.writes.get(by) ?? []), effect]);
        if (!this.slow.has(by)) this.write(by);
      }
    }
  }
  /** Where the engine asks for signatures. */
  protected sign(by: MemberId, _asked: Signing): void {
    throw new Error(`${by} has no key`);
  }
  /** The member's oldest write reaches its disk, and the member is told. */
  write(id: MemberId): void {
    const [first, ...rest] = this.writes.get(id) ?? [];
    if (first === undefined) return;
    this.writes.set(id, rest);
    for (const change of first.changes) this.kind.write(this.diskOf(id), change);
    this.do(id, this.get(id).persisted(first.token));
  }
  /** Delivers until nothing is on its way. */
  deliver(loses: (sent: Sent) => boolean = () => false): void {
    while (this.sent.length > 0) {
      const sent = this.sent;
      this.sent = [];
      for (const one of sent) {
        const { from, to, bytes } = one;
        if (this.cut.has(from) || this.cut.has(to) || loses(one)) continue;
        this.do(to, this.all.get(to)?.receive(from, bytes) ?? []);
      }
    }
  }
  pass(ms: number, loses?: (sent: Sent) => boolean): void {
    for (const untilMs = this.nowMs + ms; this.nowMs < untilMs;) {
      this.nowMs += 50;
      for (const [id, driver] of this.all) this.do(id, driver.pass(this.nowMs));
      this.deliver(loses);
    }
  }
  /** Runs until somebody leads. */
  elect(): Driver {
    for (let tries = 0; tries < 100 && this.leader === undefined; tries++) this.pass(100);
    const { leader } = this;
    if (leader === undefined) throw new Error('nobody leads');
    return leader;
  }
}

/** Those that Raft orders. */
export class Drivers extends DriversOf<LogChange, MemoryLogStorage, Driver> {
  constructor(
    voters: readonly MemberId[],
    options: { readonly joining?: readonly MemberId[]; readonly snapshotEveryEntries?: number } = {},
  ) {
    super(raft, voters, options);
  }
  start(id: MemberId, stored: StoredLog, life = 0): Driver {
    return this.run(id, MemoryLogStorage.restored(stored), life);
  }
  stored(id: MemberId): StoredLog {
    return this.diskOf(id).stored();
  }
}

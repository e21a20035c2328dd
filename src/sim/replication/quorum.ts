/** A quorum store under faults: clients at every member read, write on what they read, and delete. */
import type { SeededRandom } from '../../base/random.ts';
import { descends } from '../../clocks/dotted-version-vector.ts';
import type { MemberId } from '../../consensus/member.ts';
import { settingsOf } from '../../toolkit/replication/quorum/config.ts';
import type { CausalContext } from '../../toolkit/replication/quorum/host.ts';
import { decodeQuorumMessage } from '../../toolkit/replication/quorum/messages.ts';
import { Placement } from '../../toolkit/replication/quorum/placement.ts';
import type { MemoryQuorumStorage, QuorumChange } from '../../toolkit/replication/quorum/storage.ts';
import { nameOf, type Version } from '../../toolkit/replication/quorum/versions.ts';
import { must } from '../checker.ts';
import type { Plan } from '../generic/plan.ts';
import { World } from '../generic/world.ts';
import { CausalLedger } from './causal-ledger.ts';
import { quorumProtocol, type QuorumSetup, type QuorumWorld } from './protocols.ts';
import { bytesOf, checkNotRefused, hotKey, numberOf, repeat } from './workload.ts';

export const neverStale = 'no read is stale';
export const homesAgree = 'all homes agree after healing';
const healingMs = 30_000;
const betweenRegionsMs = 80;

type Member = QuorumWorld['devices'][number];
/** What one client last read of each key. */
type Seen = Map<string, { readonly values: readonly number[]; readonly context: CausalContext }>;

const valuesOf = (versions: readonly Version[]): number[] =>
  versions.flatMap(({ value }) => (value === undefined ? [] : [numberOf(value)]));
const covers = (versions: readonly Version[] | undefined, version: Version): boolean =>
  versions?.some(one => descends(one, version)) ?? false;

class QuorumRun {
  readonly world: QuorumWorld;
  readonly counts = {
    acknowledged: 0,
    reads: 0,
    staleReads: 0,
    siblings: 0,
    failed: 0,
    hints: 0,
    repairs: 0,
  };
  readonly #setup: QuorumSetup;
  readonly #forbidsStale: boolean;
  readonly #placement: Placement;
  readonly #ledger = new CausalLedger();
  /** By value, as first seen on a disk. */
  readonly #versions = new Map<number, Version>();
  #lastValue = 0;

  constructor(plan: Plan, setup: QuorumSetup, forbidsStale: boolean, trace?: (line: string) => void) {
    this.#setup = setup;
    this.#forbidsStale = forbidsStale;
    this.world = new World(
      plan,
      {
        ...quorumProtocol(setup),
        write: (device, change) => this.#write(device, change),
        started: device => {
          const seen: Seen = new Map();
          repeat(this.world, device, '', (random, next) => this.#step(device, seen, random, next));
        },
        effect: (device, effect) => {
          checkNotRefused(device.member, effect);
          if (effect.type !== 'send') return;
          const message = decodeQuorumMessage(effect.bytes);
          if (message.ok && message.value.type === 'repair') this.counts.repairs++;
        },
        extraLatencyMs: (from, to) => (this.#regionOf(from) === this.#regionOf(to) ? 0 : betweenRegionsMs),
      },
      { trace },
    );
    const clock = { monotonicMs: () => 0, wallMs: () => 0 };
    this.#placement = new Placement(settingsOf({ ...setup, id: 1, clock }));
  }

  #regionOf(member: MemberId): number {
    return this.#setup.regions?.findIndex(region => region.includes(member)) ?? 0;
  }
  #diskOf(member: MemberId): MemoryQuorumStorage | undefined {
    return this.world.devices[member - 1]?.disk;
  }

  #write({ member, disk }: Member, change: QuorumChange): void {
    if (change.type === 'record')
      for (const version of change.versions)
        if (version.value !== undefined) this.#versions.set(numberOf(version.value), version);
    if (change.type === 'hint' && change.versions.length === 0) {
      const { home, key } = change;
      this.counts.hints++;
      must(
        (disk.hints.get(home)?.get(key) ?? []).every(one =>
          covers(this.#diskOf(home)?.records.get(key), one),
        ),
        'a hint stays until its home has it',
        () => `${member} drops ${key} for ${home}`,
      );
    }
    disk.change(change);
  }

  #step(device: Member, seen: Seen, random: SeededRandom, next: () => void): void {
    const key = hotKey(this.world.nowMs, random);
    const action = random.below(10);
    const before = action === 9 ? undefined : seen.get(key);
    if (action < 5) this.#read(device, key, seen, next);
    else this.#put(device, key, before, action === 8, next);
  }
  #read(device: Member, key: string, seen: Seen, next: () => void): void {
    const beganMs = this.world.nowMs;
    this.world.ask(device, { type: 'read', key }, outcome => {
      if (outcome.ok) {
        const values = outcome.values.map(numberOf);
        this.world.say(device, () => `reads ${key}: [${values.join(', ')}]`);
        seen.set(key, { values, context: outcome.context });
        const stale = this.#ledger.staleness(key, values, beganMs, this.#regionOf(device.member));
        must(stale === undefined || !this.#forbidsStale, neverStale, () => stale ?? '');
        this.counts.reads++;
        if (stale !== undefined) this.counts.staleReads++;
        if (values.length > 1) this.counts.siblings++;
      } else this.counts.failed++;
      next();
    });
  }
  #put(
    device: Member,
    key: string,
    before: ReturnType<Seen['get']>,
    deletes: boolean,
    next: () => void,
  ): void {
    const context = before?.context;
    const value = deletes && context !== undefined ? undefined : ++this.#lastValue;
    const write = this.#ledger.begin(key, value, this.#regionOf(device.member), before?.values ?? []);
    const ask =
      value === undefined && context !== undefined
        ? ({ type: 'delete', key, context } as const)
        : ({ type: 'write', key, value: bytesOf(value ?? 0), context } as const);
    this.world.ask(device, ask, outcome => {
      this.world.say(
        device,
        () => `${ask.type} ${key} ${value ?? ''}: ${outcome.ok ? 'ok' : outcome.reason}`,
      );
      if (outcome.ok) {
        write.acknowledgedMs = this.world.nowMs;
        this.counts.acknowledged++;
        if (value !== undefined) this.#checkDurable(key, value);
      } else this.counts.failed++;
      next();
    });
  }
  #checkDurable(key: string, value: number): void {
    const version = this.#versions.get(value);
    const { allHomes } = this.#placement.of(key);
    const copies = this.world.devices.filter(({ member, disk }) => {
      const tables = allHomes.includes(member) ? [disk.records] : [...disk.hints.values()];
      return version !== undefined && tables.some(table => covers(table.get(key), version));
    });
    must(
      copies.length >= this.#setup.w,
      'an acknowledged write is on W disks',
      () => `${key} ${value} is on ${copies.length}`,
    );
  }

  checkHealed(): void {
    for (const { member, disk } of this.world.devices)
      must(disk.hints.size === 0, 'all hints are handed off', () => `${member} still has some`);
    for (const key of this.#ledger.keys) {
      const records = this.#placement
        .of(key)
        .allHomes.map(home => this.#diskOf(home)?.records.get(key) ?? []);
      const states = records.map(versions =>
        versions
          .map(({ dot }) => nameOf(dot))
          .sort()
          .join(' '),
      );
      must(new Set(states).size === 1, homesAgree, () => `${key}: ${states.join(' | ')}`);
      const stale = this.#ledger.staleness(key, valuesOf(records[0] ?? []), Infinity);
      must(stale === undefined, 'no acknowledged write is lost', () => stale ?? '');
    }
  }
}

export function runQuorum(
  plan: Plan,
  setup: QuorumSetup,
  forbidsStale: boolean,
  trace?: (line: string) => void,
) {
  const run = new QuorumRun(plan, { antiEntropyMs: 3000, ...setup }, forbidsStale, trace);
  const { world } = run;
  return world.outcomeOf(() => {
    world.run(plan.safetyMs);
    world.heal();
    world.run(plan.safetyMs + healingMs);
    run.checkHealed();
  }, run.counts);
}

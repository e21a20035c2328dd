/**
 * Users add, open, cancel and free files while devices crash, die, sleep and are cut off, disks
 * fill up and rot, and slices are corrupted on the way.
 */
import { equalBytes } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { Layout } from '../../services/files/layout.ts';
import { decodeFileMessage } from '../../services/files/messages.ts';
import { copiesWanted, dayMs } from '../../services/files/policy.ts';
import type { FileId } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { must, type Outcome } from '../checker.ts';
import { generatePlan, type Plan } from '../generic/plan.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { FileWorld, type FileDevice, type FileSetup, type FileWatcher } from './world.ts';

const enoughLeft = 'dropping a copy leaves as many as promised';
const healed = 'every file has N copies after healing';
const layout = new Layout(96, 3);
const filesMax = 6;
/** Long enough for the longest backoff after a run's failed writes. */
const healingMsMax = 900_000;

function pickSetup({ seed, devices }: Plan): FileSetup {
  const random = new SeededRandom(`files ${seed}`);
  const some = (oneIn: number): number[] =>
    Array.from({ length: devices }, (_, at) => at).filter(() => random.below(oneIn) === 0);
  const readers = devices > 3 && random.below(3) === 0 ? [devices - 1] : [];
  const copies = ([2, 2, 3, 3, 'all'] as const)[random.below(5)] ?? 3;
  const safe = random.below(6) === 0 ? 'all' : 'two';
  return {
    layout,
    policy: { copies, safe },
    readers,
    twoTabs: some(3),
    unprotected: some(4),
    alwaysOn: some(12),
  };
}

class Run implements FileWatcher {
  readonly counts = {
    files: 0,
    drops: 0,
    handoffs: 0,
    refusals: 0,
    repairs: 0,
    hints: 0,
    fullDisks: 0,
    corrupted: 0,
  };
  readonly files: FileWorld;
  readonly #setup: FileSetup;
  readonly #random: SeededRandom;
  /** `device/file`: copies that have been whole at some time. */
  readonly #wasWhole = new Set<string>();
  /** Files with a copy that has rotted, and those that a user has tried to free. */
  readonly #rotted = new Set<FileId>();
  readonly #freed = new Set<FileId>();

  constructor(plan: Plan, trace: ((line: string) => void) | undefined) {
    this.#setup = pickSetup(plan);
    this.files = new FileWorld(plan, this.#setup, this, trace);
    this.#random = this.files.world.random.split('users');
  }

  get #writers(): FileDevice[] {
    return this.files.world.devices.filter(({ index }) => this.#setup.readers?.includes(index) !== true);
  }
  /** Corruption is the disk's fault, not the protocol's, so a damaged copy counts. */
  #copiesOf(id: FileId): FileDevice[] {
    return this.#writers.filter(
      ({ disk }) => isWhole(disk.records.get(id)) || disk.records.get(id)?.state === 'damaged',
    );
  }

  // ── Invariants ─────────────────────────────────────────────────────────────────────────────────

  sent(device: FileDevice, bytes: Uint8Array): Uint8Array {
    const decoded = decodeFileMessage(bytes);
    if (!decoded.ok || decoded.value.type !== 'slice') return bytes;
    const { id, index, slice, bytes: sent } = decoded.value;
    const truth = layout.slice(this.files.files.get(id)?.pieces[index] ?? new Uint8Array(), slice);
    must(
      equalBytes(sent, truth),
      'no bad piece is passed on',
      () => `${device.member} sends a bad piece ${index} of ${id}`,
    );
    if (this.files.world.isCalm || this.#random.below(60) > 0) return bytes;
    this.counts.corrupted++;
    return bytes.with(-1, ~(bytes.at(-1) ?? 0));
  }
  updated(...[device, id, change]: Parameters<NonNullable<FileWatcher['updated']>>): void {
    if (isWhole(device.disk.records.get(id))) this.#wasWhole.add(`${device.index}/${id}`);
    if (change.type === 'damage') this.counts.repairs++;
    if (change.type === 'begin' && change.hintFor !== undefined) this.counts.hints++;
    if (change.type === 'piece') {
      const truth = this.files.files.get(id)?.pieces[change.index] ?? new Uint8Array();
      must(
        equalBytes(change.bytes, truth),
        'no bad piece is stored',
        () => `${device.member} stores a bad piece of ${id}`,
      );
    }
    if (change.type !== 'drop') return;
    this.counts[change.declines ? 'drops' : 'handoffs']++;
    // N holds as long as nobody has settled for two, and once all devices are known.
    const { policy } = this.#setup;
    const promised =
      this.#freed.has(id) || policy.copies === 'all' ? 2 : copiesWanted(policy, this.#writers.length);
    const left = this.#copiesOf(id).length;
    must(
      left >= promised,
      enoughLeft,
      () => `${device.member} drops ${id}, and leaves ${left} of ${promised} copies`,
    );
  }
  claimed(...[device, id, claim]: Parameters<NonNullable<FileWatcher['claimed']>>): void {
    const isBacked = claim !== 'held' || this.#wasWhole.has(`${device.index}/${id}`);
    must(
      isBacked,
      'a promise follows the disk',
      () => `${device.member} promises ${id}, which it has never had`,
    );
  }

  #describe(id: FileId): string {
    const { files } = this;
    return files.world.devices
      .map(device => `${device.disk.records.get(id)?.state ?? '-'}/${files.claimOf(device, id) ?? '-'}`)
      .join(' ');
  }
  /** What is still wrong; undefined once everything has healed. */
  #flaw(): string | undefined {
    const living = this.#writers.filter(({ isDead }) => !isDead);
    for (const id of this.files.listed) {
      const truth = this.files.files.get(id)?.pieces ?? [];
      const holders = living.filter(
        ({ disk }) =>
          isWhole(disk.records.get(id)) &&
          truth.every((piece, at) => equalBytes(piece, disk.pieces.get(id)?.[at] ?? new Uint8Array())),
      );
      // Its only good copy was on the device that died.
      if (holders.length === 0 && this.#copiesOf(id).some(({ isDead }) => isDead)) continue;
      const willing = living.filter(({ disk }) => disk.records.get(id)?.state !== 'declined');
      const wanted = Math.min(willing.length, copiesWanted(this.#setup.policy, living.length));
      if (holders.length < Math.max(1, wanted))
        return `${id.slice(0, 6)} has ${holders.length} of ${wanted} copies: ${this.#describe(id)}`;
      for (const device of living) {
        const promises = this.files.claimOf(device, id) === 'held';
        if (promises !== holders.includes(device)) return `the claim of ${device.member} to ${id} is wrong`;
        if (this.#setup.alwaysOn?.includes(device.index) === true && willing.includes(device) && !promises)
          return `the always-on copy ${device.member} lacks ${id}`;
      }
    }
    return undefined;
  }

  // ── Users and disks ────────────────────────────────────────────────────────────────────────────

  #pick<Item>(items: readonly Item[]): Item | undefined {
    return items[this.#random.below(Math.max(1, items.length))];
  }
  #free(device: FileDevice, id: FileId): void {
    this.#freed.add(id);
    this.files.world.later(device, this.#random.below(100), () =>
      this.#pick(device.process?.nodes ?? [])?.release(id, ({ ok }) => (this.counts.refusals += Number(!ok))),
    );
  }
  #act(): void {
    const { world, listed, files } = this.files;
    if (world.isCalm) return;
    world.schedule(this.#random.below(2000), () => this.#act());
    const [device, id] = [this.#pick(world.devices), this.#pick(listed)];
    const node = this.#pick(device?.process?.nodes ?? []);
    if (device === undefined || node === undefined || device.asleep) return;
    const size = files.get(id ?? '')?.size ?? 0;
    const choice = this.#random.below(20);
    // Half of the files are left to the planner alone.
    const isFreed = id !== undefined && listed.indexOf(id) % 2 === 0;
    if (id === undefined || choice < 3) {
      if (listed.length >= filesMax || !this.#writers.includes(device)) return;
      this.counts.files++;
      this.files.add(device, 8 + this.#random.below(4 * layout.pieceBytes));
    } else if (choice === 3) this.#fill(device);
    else if (choice === 4) this.#rot(device, id);
    else if (!isFreed) node.copies.verify(id, () => undefined);
    else if (choice === 5) node.cancel(id, size, () => undefined);
    else if (choice < 10) this.#free(device, id);
    else if (choice < 13) for (const holder of this.files.holdersOf(id)) this.#free(holder, id);
    else node.fetch(id, size, () => undefined);
  }
  #fill({ disk }: FileDevice): void {
    this.counts.fullDisks++;
    disk.full = this.#random.below(2) === 0 ? 'announced' : 'silent';
    this.files.world.schedule(this.#random.below(20_000), () => (disk.full = undefined));
  }
  /** One copy of a file at most, and never its only one. */
  #rot({ disk }: FileDevice, id: FileId): void {
    const piece = this.#pick(disk.pieces.get(id) ?? []);
    if (piece === undefined || !isWhole(disk.records.get(id))) return;
    if (this.#rotted.has(id) || this.#copiesOf(id).length < 2) return;
    this.#rotted.add(id);
    piece[0] = ~(piece[0] ?? 0);
  }

  play(): void {
    const { world } = this.files;
    world.schedule(500, () => this.#act());
    world.run(world.plan.safetyMs);
    world.heal();
    for (const { disk } of world.devices) disk.full = undefined;
    if (world.devices.some(({ isDead }) => isDead)) this.files.skippedMs = 16 * dayMs;
    for (const endMs = world.nowMs + healingMsMax; world.nowMs < endMs;) {
      // Rot is found by reading.
      for (const { process } of world.devices)
        for (const id of this.#rotted) process?.nodes[0]?.copies.verify(id, () => undefined);
      world.run(world.nowMs + 15_000);
      if (this.#flaw() === undefined) return;
    }
    must(false, healed, () => this.#flaw() ?? '');
  }
}

function runFiles(plan: Plan, trace?: (line: string) => void): Outcome {
  const run = new Run(plan, trace);
  return run.files.world.outcomeOf(() => run.play(), run.counts);
}

const faults = { crash: 8, die: 1, sleep: 3, cut: 8, 'slow-disk': 3 };

export const filesScenario: Scenario = {
  name: 'files',
  plays: 'files that are added, fetched and freed, with full disks and damaged pieces',
  invariant: enoughLeft,
  needs: {
    ...fromSeeds(0, 'messages', 'files'),
    ...fromSeeds(
      20,
      'crashes',
      'drops',
      'handoffs',
      'refusals',
      'repairs',
      'hints',
      'fullDisks',
      'corrupted',
    ),
  },
  swarm: { seeds: 30, minutes: 2 },
  ...planned(
    (seed, minutes) => generatePlan(seed, minutes, { devices: 3 + (Number(seed) % 4), faults }),
    runFiles,
  ),
};

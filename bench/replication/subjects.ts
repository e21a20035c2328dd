/** Each mode, and Raft, as a cluster in the generic world that can read and write one key. */
import { put } from '../../src/consensus/machine/commands.ts';
import { raft, type Driver, type DriverEffect } from '../../src/consensus/raft/driver.ts';
import type { MemoryLogStorage } from '../../src/consensus/raft/log-storage.ts';
import { modes } from '../../src/toolkit/replication/primary-backup/view.ts';
import { quorumPresets, type Quorum } from '../../src/toolkit/replication/quorum/config.ts';
import type { CausalContext } from '../../src/toolkit/replication/quorum/host.ts';
import { calmPlan } from '../../src/sim/generic/plan.ts';
import type { Process, WorldOptions } from '../../src/sim/generic/protocol.ts';
import { World } from '../../src/sim/generic/world.ts';
import { membersUpTo, primaryBackupProtocol, quorumProtocol } from '../../src/sim/replication/protocols.ts';

export interface Cluster {
  readonly world: Pick<World<Process, unknown>, 'run' | 'nowMs'>;
  /** At the primary, head or leader. */
  write(done: (ok: boolean) => void): void;
  read(replica: number, done: (ok: boolean) => void): void;
}
export interface Subject {
  readonly name: string;
  readonly replicas: number;
  begin(seed: string, options: WorldOptions): Cluster;
}

const key = 'seat 12';
const value = new Uint8Array(64);
const planOf = (devices: number, seed: string) =>
  calmPlan(devices, { seed, latencyMs: [10, 10], diskMs: [2, 2] });
function deviceOf<D>({ devices }: { readonly devices: readonly D[] }, member: number): D {
  const device = devices[member - 1];
  if (device === undefined) throw new Error(`there is no member ${member}`);
  return device;
}

const primaryBackup = (replicas: number): Subject[] =>
  modes.map(mode => ({
    name: mode,
    replicas,
    begin(seed, options) {
      const world = new World(planOf(replicas + 1, seed), primaryBackupProtocol(replicas, { mode }), options);
      return {
        world,
        write: done => world.ask(deviceOf(world, 1), { type: 'write', key, value }, ({ ok }) => done(ok)),
        read: (at, done) => world.ask(deviceOf(world, at), { type: 'read', key }, ({ ok }) => done(ok)),
      };
    },
  }));

const quorum = (sizes: Quorum): Subject => ({
  name: `quorum ${sizes.n}/${sizes.r}/${sizes.w}`,
  replicas: sizes.n,
  begin(seed, options) {
    const world = new World(
      planOf(sizes.n, seed),
      quorumProtocol({ ...sizes, members: membersUpTo(sizes.n) }),
      options,
    );
    let context: CausalContext | undefined;
    return {
      world,
      write: done =>
        world.ask(deviceOf(world, 1), { type: 'write', key, value, context }, outcome => {
          if (outcome.ok) context = outcome.context;
          done(outcome.ok);
        }),
      read: (at, done) => world.ask(deviceOf(world, at), { type: 'read', key }, ({ ok }) => done(ok)),
    };
  },
});

/** Raft's driver numbers its requests itself. One is open at a time here, so any answer is to that one. */
class RaftProcess {
  readonly driver: Driver;
  #request = 0;

  constructor(driver: Driver) {
    this.driver = driver;
  }
  get nextTickMs(): number {
    return this.driver.nextTickMs;
  }
  ask(request: number, type: 'read' | 'write') {
    this.#request = request;
    return this.#renumber(
      (type === 'read' ? this.driver.read() : this.driver.request(put(key, value))).effects,
    );
  }
  receive = (from: number, bytes: Uint8Array) => this.#renumber(this.driver.receive(from, bytes));
  persisted = (token: number) => this.#renumber(this.driver.persisted(token));
  pass = (nowMs: number) => this.#renumber(this.driver.pass(nowMs));
  #renumber(effects: readonly DriverEffect[]) {
    return effects.map(effect => {
      if (effect.type !== 'answered' && effect.type !== 'readable') return effect;
      const outcome = effect.type === 'readable' || effect.outcome.ok;
      return { type: 'answered', request: this.#request, outcome } as const;
    });
  }
}

const raftOf = (replicas: number): Subject => ({
  name: 'Raft',
  replicas,
  begin(seed, options) {
    const config = { tickMs: 200, electionTicks: 10, snapshotEveryEntries: 10_000 };
    const world = new World<RaftProcess, MemoryLogStorage>(
      planOf(replicas, seed),
      {
        name: 'raft',
        newDisk: () => raft.founded(membersUpTo(replicas)),
        start: ({ member, disk }, random) =>
          new RaftProcess(raft.run({ ...config, id: member, random }, disk, 0)),
        write: ({ disk }, change) => raft.write(disk, change),
      },
      options,
    );
    const leader = () => deviceOf(world, deviceOf(world, 1).process?.driver.leaderId ?? 0);
    return {
      world,
      write: done => world.ask(leader(), 'write', done),
      read: (at, done) => world.ask(deviceOf(world, at), 'read', done),
    };
  },
});

export const subjects: readonly Subject[] = [
  ...primaryBackup(3),
  quorum({ n: 3, r: 1, w: 1 }),
  quorum(quorumPresets.balanced),
  raftOf(3),
  ...primaryBackup(5),
  quorum(quorumPresets.readHeavy),
  quorum(quorumPresets.writeHeavy),
  raftOf(5),
];

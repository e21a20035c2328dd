/**
 * One run: one member writes one register again and again, each time after the answer, and all
 * members stand in one process, on one core. CASPaxos writes its register, Raft a key of its store.
 * Messages are bytes, disks answer at once.
 */
import process from 'node:process';
import { SeededRandom } from '../../src/base/random.ts';
import type { ProposerMode } from '../../src/consensus/caspaxos/proposer.ts';
import { Registers } from '../../src/consensus/caspaxos/registers.ts';
import { MemoryRegisters } from '../../src/consensus/caspaxos/storage.ts';
import { put } from '../../src/consensus/machine/commands.ts';
import { raft } from '../../src/consensus/raft/driver.ts';
import { errorMessage } from '../../src/base/errors.ts';

const [name = '', ...numbers] = process.argv.slice(2);
const [voters, count] = numbers.map(Number) as [number, number];
const ids = Array.from({ length: voters }, (_, at) => at + 1);
const value = new Uint8Array(64);

/** What a member of either kind asks of the world, without what only one of them does. */
type Effect =
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly unknown[] }
  | { readonly type: 'send'; readonly to: number; readonly bytes: Uint8Array }
  | { readonly type: 'answered'; readonly outcome: { readonly ok: boolean } }
  | { readonly type: 'readable' | 'refused' | 'store-lost' };
interface Member {
  receive(from: number, bytes: Uint8Array): readonly Effect[];
  persisted(token: number): readonly Effect[];
}

class World {
  readonly members: readonly Member[];
  answers = 0;
  #sent: { readonly from: number; readonly to: number; readonly bytes: Uint8Array }[] = [];

  constructor(members: readonly Member[]) {
    this.members = members;
  }
  do(by: number, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type === 'send') this.#sent.push({ from: by, to: effect.to, bytes: effect.bytes });
      else if (effect.type === 'answered' && effect.outcome.ok) this.answers++;
      else if (effect.type === 'persist') this.do(by, this.members[by - 1]?.persisted(effect.token) ?? []);
      else throw new Error(`member ${by}: ${effect.type}`);
    }
  }
  /** Until nothing is under way. */
  settle(): void {
    while (this.#sent.length > 0)
      for (const { from, to, bytes } of this.#sent.splice(0))
        this.do(to, this.members[to - 1]?.receive(from, bytes) ?? []);
  }
}

/** A world, and how one member writes in it. */
interface Group {
  readonly world: World;
  readonly write: () => void;
}

function registers(mode: ProposerMode): Group {
  const members = ids.map(id => {
    const config = { id, members: ids, random: new SeededRandom(id), mode };
    return new Registers(config, new MemoryRegisters());
  });
  const world = new World(members);
  const [first] = members;
  let request = 0;
  return {
    world,
    write: () => {
      world.do(1, first?.ask(request++, { type: 'write', key: 'seat 12', value }) ?? []);
    },
  };
}

function store(): Group {
  const members = ids.map(id => {
    const config = { id, random: new SeededRandom(id), tickMs: 100, electionTicks: 10 };
    return raft.run({ ...config, snapshotEveryEntries: 1000 }, raft.founded(ids), 0);
  });
  const world = new World(members);
  for (let nowMs = 0; !members.some(({ isLeader }) => isLeader); nowMs += 100)
    for (const driver of members) {
      world.do(driver.id, driver.pass(nowMs));
      world.settle();
    }
  const leader = members.find(({ isLeader }) => isLeader);
  return {
    world,
    write: () => {
      if (leader !== undefined) world.do(leader.id, leader.request(put('seat 12', value)).effects);
    },
  };
}

function measure({ world, write }: Group): number {
  const writeAll = (writes: number): void => {
    const before = world.answers;
    for (let n = 0; n < writes; n++) {
      write();
      world.settle();
    }
    if (world.answers !== before + writes) throw new Error('not every write was answered');
  };
  writeAll(Math.floor(count / 4));
  const before = process.cpuUsage();
  writeAll(count);
  const { user, system } = process.cpuUsage(before);
  return (1e6 * count) / (user + system);
}

const groups: Readonly<Record<string, () => Group>> = {
  Raft: store,
  CASPaxos: () => registers('classic'),
  'CASPaxos, one writer': () => registers('leader'),
};

try {
  const group = groups[name]?.();
  if (group === undefined) throw new Error(`there is no "${name}"`);
  process.stdout.write(`${JSON.stringify({ result: { proposals: measure(group) } })}\n`);
} catch (error) {
  process.stdout.write(`${JSON.stringify({ failed: errorMessage(error) })}\n`);
}

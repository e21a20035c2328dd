/**
 * One run: members of one group in one process, on one core, that agree on proposals of 64 bytes
 * behind the port of engines. Messages are bytes, as on a link; disks answer at once. Votes are
 * signed with Ed25519 where an engine asks for it. Every proposal is decided by every member, in
 * order, or the run is wrong.
 */
import { createHash, generateKeyPairSync, sign, verify } from 'node:crypto';
import process from 'node:process';
import { SeededRandom } from '../../src/base/random.ts';
import type { BftConfig, BftEngine } from '../../src/consensus/bft/engine.ts';
import type { Engine, EngineHost, Write } from '../../src/consensus/engine.ts';
import { foundingSlots } from '../../src/consensus/multi-paxos/driver.ts';
import { MultiPaxosEngine } from '../../src/consensus/multi-paxos/engine.ts';
import type { SlotChange } from '../../src/consensus/multi-paxos/slots.ts';
import { foundingPbftLog } from '../../src/consensus/pbft/driver.ts';
import { PbftEngine } from '../../src/consensus/pbft/engine.ts';
import type { PbftChange } from '../../src/consensus/pbft/log.ts';
import type { PbftVote } from '../../src/consensus/pbft/messages.ts';
import { foundingLog } from '../../src/consensus/raft/driver.ts';
import { RaftEngine } from '../../src/consensus/raft/engine.ts';
import type { LogChange } from '../../src/consensus/raft/log-change.ts';
import type { ChainChange } from '../../src/consensus/tendermint/chain.ts';
import { foundingChain } from '../../src/consensus/tendermint/driver.ts';
import { TendermintEngine } from '../../src/consensus/tendermint/engine.ts';
import type { Signing } from '../../src/consensus/bft/outside.ts';
import type { SignedVote } from '../../src/consensus/tendermint/messages.ts';
import { foundingHistory } from '../../src/consensus/zab/driver.ts';
import { ZabEngine } from '../../src/consensus/zab/engine.ts';
import type { HistoryChange } from '../../src/consensus/zab/history.ts';
import { errorMessage } from '../../src/base/errors.ts';

const [name = '', ...numbers] = process.argv.slice(2);
const [voters, batch, count] = numbers.map(Number) as [number, number, number];
const ids = Array.from({ length: voters }, (_, at) => at + 1);
const keepEvery = 4096;
const nothing = new Uint8Array(0);

class Group<Change, Own = never, Kind extends Engine<Change> = Engine<Change>> {
  readonly engines: readonly Kind[];
  readonly decidedTo = ids.map(() => 1);
  readonly #writes: Write<Change>[][] = ids.map(() => []);
  #keptTo = 1;
  #proposed = 0;
  #sent: { readonly from: number; readonly to: number; readonly bytes: Uint8Array }[] = [];
  readonly #asked: { readonly by: Kind; readonly what: Own }[] = [];
  readonly #answer: (by: Kind, what: Own) => void;

  constructor(
    begin: (id: number, host: EngineHost<Change, Own>) => Kind,
    answer: (by: Kind, what: Own) => void = () => undefined,
  ) {
    this.#answer = answer;
    this.engines = ids.map((id, at) => begin(id, this.#host(id, at)));
  }
  #host(from: number, at: number): EngineHost<Change, Own> {
    const wrong = (what: string): never => {
      throw new Error(what);
    };
    return {
      send: (to, bytes) => this.#sent.push({ from, to, bytes }),
      sendSnapshot: () => wrong('somebody was late'),
      write: write => this.#writes[at]?.push(write),
      decided: index => {
        if (index !== (this.decidedTo[at] ?? 0) + 1) wrong('proposals were not decided in order');
        this.decidedTo[at] = index;
      },
      readable: () => undefined,
      restore: () => wrong('somebody was late'),
      misread: (_from, _what, reason) => wrong(reason),
      refused: (_from, reason) => wrong(reason),
      ask: what => {
        const by = this.engines[at];
        if (by !== undefined) this.#asked.push({ by, what });
      },
    };
  }

  /** Each member does what it has to, and its disk too; then what was sent arrives. */
  round(): void {
    for (const [at, engine] of this.engines.entries()) {
      while (engine.hasWork()) {
        engine.work();
        for (const write of this.#writes[at]?.splice(0) ?? []) engine.written(write);
        for (const { by, what } of this.#asked.splice(0)) this.#answer(by, what);
        // PBFT asks for its checkpoints; Tendermint, as set up here, never does.
        if (engine.isLeader && engine.wantsSnapshot) engine.keep(this.decidedTo[at] ?? 0, nothing, 0);
      }
    }
    const arriving = this.#sent;
    this.#sent = [];
    for (const { from, to, bytes } of arriving) this.engines[to - 1]?.receive(from, bytes);
  }
  settle(): void {
    do this.round();
    while (this.#sent.length > 0 || this.engines.some(engine => engine.hasWork()));
  }
  tick(): void {
    for (const engine of this.engines) engine.tick();
    this.settle();
  }
  propose(proposals: number): void {
    const leader = this.engines.find(({ isLeader }) => isLeader);
    const target = Math.min(...this.decidedTo) + proposals;
    for (let proposed = 0; proposed < proposals; proposed += batch) {
      for (let n = 0; n < batch; n++)
        if (leader?.propose(this.#another()).ok !== true) throw new Error('a proposal was dropped');
      this.round();
      if (Math.min(...this.decidedTo) < this.#keptTo + keepEvery) continue;
      this.settle();
      this.tick();
      this.#keptTo = Math.min(...this.decidedTo);
      for (const engine of this.engines) engine.keep(this.#keptTo, nothing, this.#keptTo - keepEvery / 2);
      this.settle();
    }
    this.settle();
    // Followers hear what is decided from the next message.
    for (let ticks = 0; ticks < 100 && Math.min(...this.decidedTo) < target; ticks++) this.tick();
  }
  /** No two are alike: some engines take two that are for one. */
  #another(): Uint8Array {
    const data = new Uint8Array(64);
    new DataView(data.buffer).setUint32(0, this.#proposed++);
    return data;
  }
}

function measure<Change, Own, Kind extends Engine<Change>>(group: Group<Change, Own, Kind>): number {
  for (let ticks = 0; ticks < 100 && !group.engines.some(({ isLeader }) => isLeader); ticks++) group.tick();
  group.tick();
  group.propose(Math.floor(count / 4));
  const [from = 0] = group.decidedTo;
  const before = process.cpuUsage();
  group.propose(count);
  const { user, system } = process.cpuUsage(before);
  const [to = 0] = group.decidedTo;
  if (to - from < count || group.decidedTo.some(decidedTo => decidedTo !== to))
    throw new Error('not all was decided by all');
  return (1e6 * (to - from)) / (user + system);
}

const config = (id: number) => ({ id, random: new SeededRandom(id), electionTicks: 10 });

/** A group of a Byzantine engine, each member with a key of its own. */
function signingGroup<Change, Vote, Kind extends Engine<Change> & Pick<BftEngine, 'signed' | 'verified'>>(
  begin: (config: BftConfig, host: EngineHost<Change, Signing<Vote>>) => Kind,
): Group<Change, Signing<Vote>, Kind> {
  const keys = ids.map(() => generateKeyPairSync('ed25519'));
  const hash = (bytes: Uint8Array): Uint8Array => createHash('sha256').update(bytes).digest();
  const own = { tickMs: 100, snapshotEveryEntries: Infinity, hash };
  const keyOf = (id: number): (typeof keys)[number] => keys[id - 1] ?? generateKeyPairSync('ed25519');
  return new Group(
    (id, host) => begin({ ...config(id), ...own }, host),
    (by, asked) => {
      if (asked.type === 'sign')
        by.signed(asked.token, sign(null, asked.bytes, keyOf(by.leaderId).privateKey));
      else if (asked.type === 'verify')
        by.verified(
          asked.token,
          asked.claims.every(one => verify(null, one.bytes, keyOf(one.by).publicKey, one.signature)),
        );
      else throw new Error('an honest member was caught');
    },
  );
}

const engines: Readonly<Record<string, () => number>> = {
  Raft: () =>
    measure(new Group<LogChange>((id, host) => new RaftEngine(config(id), foundingLog(ids), host, nothing))),
  'Multi-Paxos': () =>
    measure(
      new Group<SlotChange>(
        (id, host) => new MultiPaxosEngine(config(id), foundingSlots(ids), host, nothing),
      ),
    ),
  Zab: () =>
    measure(
      new Group<HistoryChange>((id, host) => new ZabEngine(config(id), foundingHistory(ids), host, nothing)),
    ),
  Tendermint: () =>
    measure(
      signingGroup<ChainChange, SignedVote, TendermintEngine>(
        (own, host) =>
          new TendermintEngine(own, foundingChain(ids, { version: 1 }), host, nothing, () => false),
      ),
    ),
  PBFT: () =>
    measure(
      signingGroup<PbftChange, PbftVote, PbftEngine>(
        (own, host) => new PbftEngine(own, foundingPbftLog(ids, { version: 1 }), host, nothing, () => false),
      ),
    ),
};

try {
  const proposals = engines[name]?.();
  if (proposals === undefined) throw new Error(`there is no engine called "${name}"`);
  process.stdout.write(`${JSON.stringify({ result: { proposals } })}\n`);
} catch (error) {
  process.stdout.write(`${JSON.stringify({ failed: errorMessage(error) })}\n`);
}

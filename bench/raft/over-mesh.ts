/**
 * One run: how long a request at the leader takes to be answered among replicas on real WebRTC,
 * each with a LevelDB of its own that flushes. In the same moments: how long an echo on the same
 * links takes to the nearest majority, and how long the strict writes took that were made for the
 * request. Arguments: how many vote, and the delay of each link one way in milliseconds, beside
 * what the machine itself takes. With one voter, a second member runs a serializable transaction of
 * `space.store` in place of the request.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { committingThrough } from '../../headless/committing-through.ts';
import { LevelStore } from '../../src/space/process/level-store.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { put } from '../../src/consensus/machine/commands.ts';
import type { LinkId } from '../../src/net/transport.ts';
import { RaftGroupClient } from '../../src/replica/raft-group/client.ts';
import { raftGroupTuningDefault, type RaftGroupEvent } from '../../src/replica/raft-group/config.ts';
import { RaftGroup } from '../../src/replica/raft-group/raft-group.ts';
import { groupBackend } from '../../src/replica/store/backend.ts';
import { StoreSession } from '../../src/replica/store/session.ts';
import { Transactor } from '../../src/replica/store/transactor.ts';
import { webSystem } from '../../src/space/web/system.ts';
import type { PackReader, Store } from '../../src/storage/store.ts';
import { openMember, type OpenMember } from '../../headless/open-member.ts';
import { errorMessage } from '../../src/base/errors.ts';

const [voters, oneWayMs, count] = process.argv.slice(2).map(Number) as [number, number, number];
/** The first byte of what only this file says. */
const [askCode, echoCode] = [0xfe, 0xff];
const growMsMax = 60_000;
const warmUp = 20;
const traits = { isAlwaysOn: true, isVisible: true, isPersisted: true, isInstalled: true, isMobile: false };
const bounds = { ...raftGroupTuningDefault.bounds, stableMs: 500 };
const tuning = { ...raftGroupTuningDefault, bounds };

const medianOf = (figures: readonly number[]): number =>
  figures.toSorted((a, b) => a - b)[figures.length >> 1] ?? Number.NaN;

interface Voter extends OpenMember {
  readonly linkIds: readonly LinkId[];
  told: ((told: RaftGroupEvent) => void) | undefined;
  echoed: (() => void) | undefined;
}

interface Written {
  readonly fromMs: number;
  readonly tookMs: number;
}
/** What goes through it strictly is timed. */
function timed(store: LevelStore, written: Written[]): Store & PackReader {
  return committingThrough(store, async transaction => {
    const fromMs = performance.now();
    const result = await store.commit(transaction);
    if (transaction.durability === 'strict') written.push({ fromMs, tookMs: performance.now() - fromMs });
    return result;
  });
}

async function openVoter(
  secret: Uint8Array,
  signalingUrl: string,
  seed: number,
  store: Store & PackReader,
): Promise<Voter> {
  const linkIds: LinkId[] = [];
  const member = await openMember({
    secret,
    signalingUrl,
    seed,
    store,
    shown: effect => {
      if (effect.type === 'group') voter.told?.(effect.told);
    },
    receives: event =>
      event.type !== 'message' || (event.bytes[0] !== askCode && event.bytes[0] !== echoCode),
  });
  const voter: Voter = { ...member, linkIds, told: undefined, echoed: undefined };
  const { mesh } = member;
  mesh.subscribe(event => {
    if (event.type === 'link-up') {
      linkIds.push(event.linkId);
      mesh.conditioner.set(event.linkId, 'out', { delayMs: oneWayMs });
    } else if (event.type === 'message' && event.bytes[0] === askCode)
      mesh.send(event.linkId, 'control', Uint8Array.of(echoCode));
    else if (event.type === 'message' && event.bytes[0] === echoCode) voter.echoed?.();
  });
  return voter;
}

/** Until as many others have answered as make a majority with ourselves. */
function echo(voter: Voter): Promise<number> {
  const fromMs = performance.now();
  let missing = Math.max(1, Math.floor(voters / 2));
  return new Promise(resolve => {
    voter.echoed = () => {
      if (--missing === 0) resolve(performance.now() - fromMs);
    };
    for (const linkId of voter.linkIds) voter.mesh.send(linkId, 'control', Uint8Array.of(askCode));
  });
}
function agree(voter: Voter, n: number): Promise<number> {
  const fromMs = performance.now();
  return new Promise(resolve => {
    voter.told = ({ type }) => {
      if (type === 'answered') resolve(performance.now() - fromMs);
    };
    voter.driver.withRaftGroup(group => group.request(put(`key ${n % 7}`, new Uint8Array(64)), n));
  });
}

/** Reads a key and writes it, wired as in src/space/store/connection.ts. */
function transacting(member: Voter): typeof agree {
  const client = new RaftGroupClient(call => member.driver.withRaftGroup(call), webSystem.clock);
  const session = new StoreSession(
    groupBackend(client, () => member.replica.group),
    webSystem.clock,
  );
  const transactor = new Transactor(session, new SeededRandom('transactions'));
  member.told = told =>
    queueMicrotask(() => {
      client.onEvent(told);
      session.poll();
    });
  return (_, n) =>
    new Promise((resolve, reject) => {
      const [key, fromMs] = [`key ${n % 7}`, performance.now()];
      transactor.transact(
        tx => tx.put(key, Number(tx.get(key) ?? 0) + 1),
        {},
        outcome => (outcome.ok ? resolve(performance.now() - fromMs) : reject(new Error(outcome.reason))),
      );
    });
}

async function main(dir: string): Promise<Record<string, number>> {
  const server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
  const signalingUrl = `ws://127.0.0.1:${String(server.port)}/signal`;
  const secret = crypto.getRandomValues(new Uint8Array(32));
  const written: Written[] = [];
  const all: Voter[] = [];
  for (let n = 0; n < Math.max(2, voters); n++) {
    const store = timed(await LevelStore.open(join(dir, String(n))), written);
    all.push(await openVoter(secret, signalingUrl, n, store));
  }
  for (const [n, { driver }] of all.entries())
    driver.join(host => {
      const random = new SeededRandom(n);
      const stored = { agreement: [], damaged: [] };
      return new RaftGroup(host, { stored, tabIndex: 0, isFounder: n === 0, traits, random, tuning });
    });
  const [first] = all as [Voter];
  const isGrown = (): boolean => {
    const view = first.replica.group?.view();
    return view?.decides === true && view.voters.length === voters && !view.isChanging;
  };
  const untilMs = performance.now() + growMsMax;
  while (!isGrown()) {
    if (performance.now() > untilMs) throw new Error('the voters did not come together');
    await wait(100);
  }
  const leader = all.find(({ replica }) => replica.group?.view().role === 'leader');
  if (leader === undefined) throw new Error('nobody leads');
  const asker = voters === 1 ? (all[1] as Voter) : leader;
  const ask = voters === 1 ? transacting(asker) : agree;
  while (asker.replica.group?.view().decides !== true) await wait(100);
  const commitsMs: number[] = [];
  const echoesMs: number[] = [];
  const writesMs: number[] = [];
  for (let n = -warmUp; n < count; n++) {
    const echoMs = await echo(asker);
    const fromMs = performance.now();
    const commitMs = await ask(asker, n);
    const toMs = fromMs + commitMs;
    // Not in step with heartbeats, and until all disks have answered.
    await wait(20 + ((7 * n) % 23));
    const own = written.filter(write => write.fromMs >= fromMs && write.fromMs < toMs);
    written.length = 0;
    if (n < 0) continue;
    echoesMs.push(echoMs);
    commitsMs.push(commitMs);
    writesMs.push(medianOf(own.map(({ tookMs }) => tookMs)));
  }
  if (leader.replica.group?.view().role !== 'leader') throw new Error('another leads by now');
  return {
    commit: medianOf(commitsMs),
    'round trip': medianOf(echoesMs),
    'strict write': medianOf(writesMs),
  };
}

const dir = mkdtempSync(join(tmpdir(), 'peerloom-raft-'));
let line: string;
try {
  line = JSON.stringify({ result: await main(dir) });
} catch (error) {
  line = JSON.stringify({ failed: errorMessage(error) });
}
rmSync(dir, { recursive: true, force: true });
process.stdout.write(`${line}\n`, () => process.exit(0));

/**
 * An act (a sub-scenario) of `year`: a joiner starts from a checkpoint (a peer's signed state, without its
 * history), which may be false, and something happens before it is verified.
 */
import type { BatchId, DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import type { OpId } from '../../crdt/context.ts';
import { Text } from '../../crdt/text/text.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { sizeClasses } from '../../replica/history/index-format.ts';
import type { SharedCheckpoint } from '../../replica/history/shared-checkpoint.ts';
import { verifierInThread } from '../../space/history/joiner/verifier-port.ts';
import type { LazyAdapters } from '../../space/runtime/platform.ts';
import { within } from '../../space/until.ts';
import { must } from '../checker.ts';
import { Member } from './member.ts';
import { pick, type Story } from './steps.ts';
import { eventually, violationIn } from './violation.ts';
import { VirtualWorld } from './world.ts';

/** `letters`: other letters under the true ids. `words`: text that nobody wrote. `head`, `count`: batches that nobody wrote. */
export const lies = ['none', 'letters', 'words', 'head', 'count'] as const;
export const interruptions = [
  'none',
  'reload',
  'crash',
  'leaving',
  'lock',
  'removal',
  'fork',
  'erasure',
] as const;

export interface Arrival {
  readonly seed: string;
  readonly byMailbox: boolean;
  /** What has happened to the space before. */
  readonly past: 'nothing' | 'lock' | 'erasure' | 'compaction';
  readonly lie: (typeof lies)[number];
  readonly interruption: (typeof interruptions)[number];
}

export function planArrival(seed: string): Arrival {
  const random = new SeededRandom(`${seed} checkpoints`);
  return {
    seed,
    byMailbox: random.below(3) === 0,
    past: pick(random, ['nothing', 'lock', 'erasure', 'compaction'] as const),
    lie: random.below(3) === 0 ? 'none' : pick(random, lies),
    interruption: pick(random, interruptions),
  };
}

export async function runArrival(plan: Arrival): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.longLogBatches = 16;
  const violation = await violationIn(world, () => arrive(world, plan));
  const counts = { checkpointStarts: 1, falseCheckpoints: Number(plan.lie !== 'none') };
  return {
    seed: plan.seed,
    violation,
    atMs: world.nowMs,
    counts,
    hash: String(world.events),
    story: [JSON.stringify(plan)],
    devices: 3,
  };
}

const truth = 'TRUTH';
const joinerWords = ['<1>', '<2>'] as const;

async function arrive(world: VirtualWorld, plan: Arrival): Promise<void> {
  const { byMailbox, past, lie, interruption } = plan;
  const partition = (...names: string[]) => world.network.links.partition(names.map(name => [name]));
  const ana = new Member(world, 'Ana');
  await ana.visit();
  const eli = new Member(world, 'Eli', ana.runtime.locks.shareLink());
  await eli.visit();
  const rotateKey = (...stay: Member[]) =>
    ana.runtime.locks.lock({ stay: stay.map(({ runtime }) => runtime.replica.deviceId), name: 'Ana' });
  await world.sleep(2000);
  eli.append(truth);
  await world.sleep(1000);
  if (past === 'lock') await rotateKey(eli);
  if (past === 'erasure') await ana.runtime.locks.eraseHistory('Ana');
  await world.sleep(5000);
  const link = ana.runtime.locks.shareLink();
  for (let key = 0; key < 100; key++) {
    (key % 5 === 0 ? ana : eli).append('.');
    await world.sleep(50);
  }
  if (past === 'compaction') await ana.runtime.replica.history?.compact();
  await world.sleep(6000);

  // Eli is the joiner's only source.
  await ana.runtime.close();
  const port = eli.runtime.replica.historyPort;
  const share = port.shareCheckpoint.bind(port);
  port.shareCheckpoint = extras => [share(extras)].map(shared => shared && falsify(shared, lie, eli))[0];
  if (byMailbox) {
    eli.mailbox.setOn(true);
    await world.sleep(8000);
    partition('Eli');
  }
  const joiner = new Member(world, 'Gil', link);
  await joiner.visit();
  slowDownVerifier(world, joiner);
  const { platform, driver, replica } = joiner.runtime;
  const hasStarted = await within(platform, 10_000, driver, () => replica.verification.type === 'promised');
  must(hasStarted, 'a guest starts from a checkpoint', () => [...replica.refusals.entries()].join());
  joiner.page.write([{ from: 0, to: truth.length, insert: '' }]);
  for (const word of joinerWords) {
    await world.sleep(200);
    joiner.append(word);
  }
  await world.sleep(600);
  const isCounted = eli.runtime.replica
    .status()
    .devices.some(({ deviceId, lacks }) => deviceId === replica.deviceId && lacks === 0);
  must(
    replica.verification.type === 'promised' && !isCounted,
    'promised history is no copy',
    () => replica.verification.type,
  );
  if (lie === 'none' && !byMailbox)
    must(eli.page.text().endsWith(joinerWords.join('')), 'a guest writes at once', () => eli.page.text());

  if (interruption === 'leaving') {
    await eli.runtime.close();
    world.host.isDown = true;
    await world.sleep(15_000);
  }
  if (interruption === 'reload' || interruption === 'leaving') await joiner.runtime.close();
  if (interruption === 'crash') await joiner.crash();
  await joiner.visit();
  if (lie === 'none')
    must(
      joiner.page.text().endsWith(joinerWords.join('')) && joiner.runtime.replica.status().lost === 0,
      'what was saved stays',
      () => joiner.page.text(),
    );
  world.host.isDown = false;
  partition();
  await ana.visit();
  await world.sleep(2000);
  if (interruption === 'lock') await rotateKey(eli, joiner);
  if (interruption === 'removal') await rotateKey(joiner);
  if (interruption === 'erasure') await ana.runtime.locks.eraseHistory('Ana');
  if (interruption === 'fork') await fork(world, eli);
  await eli.visit();

  const staying = interruption === 'removal' ? [ana, joiner] : [ana, eli, joiner];
  await eventually(world, 300_000, () => {
    const all = pagesOf(ana);
    const { verification, undeliveredCount } = joiner.runtime.replica;
    must(verification.type === 'verified' && undeliveredCount === 0, 'a guest gets everything', () =>
      JSON.stringify([verification, undeliveredCount]),
    );
    for (const one of staying)
      must(
        pagesOf(one) === all,
        'those who stay have the same',
        () => `${one.name}: ${pagesOf(one)}; Ana: ${all}`,
      );
    for (const word of joinerWords)
      must(all.split(word).length === 2, 'a guest’s words appear once', () => all);
    must(!/FALSE|INVENTED/.test(all), 'nothing of a false checkpoint stays', () => all);
    // Erasing destroys the evidence.
    if (interruption === 'erasure') return;
    must(
      all.includes('signed by Eli') === (lie !== 'none'),
      'the signer of a false checkpoint is named, and no other',
      () => all,
    );
    if (lie !== 'none') must(all.includes(truth), 'what was deleted unseen can be restored', () => all);
  });
}

/** So that things can happen meanwhile. */
function slowDownVerifier(world: VirtualWorld, { runtime }: Member): void {
  const verifier: LazyAdapters['verifier'] = setup => {
    const port = verifierInThread(setup, documentEngine);
    return Promise.resolve({ ...port, replay: items => world.sleep(1500).then(() => port.replay(items)) });
  };
  Object.assign(runtime.platform.load, { verifier });
}

async function fork(world: VirtualWorld, member: Member): Promise<void> {
  const copy = new Member(world, 'Copy');
  await member.runtime.close();
  copy.copyProfile(member);
  for (const one of [copy, member]) {
    await one.open();
    one.append(one === copy ? 'x' : 'y');
    await world.sleep(2000);
    await one.runtime.close();
  }
}

function pagesOf({ page, catalogue, runtime }: Member): string {
  const ids = new Set([
    page.documentId,
    ...(catalogue.document.map('documents').keys().toSorted() as DocumentId[]),
  ]);
  return [...ids].map(id => runtime.replica.text(id).toString()).join('|');
}

function falsify(shared: SharedCheckpoint, lie: Arrival['lie'], { page, runtime }: Member): SharedCheckpoint {
  const { state, order } = shared;
  if (lie === 'none') return shared;
  if (lie === 'head' || lie === 'count') {
    const id = 'f'.repeat(64) as BatchId;
    const at = state.logs.findIndex(({ replicaId }) => replicaId === state.writer);
    const logs = state.logs.map((end, n) =>
      n === at ? { ...end, id, count: end.count + (lie === 'count' ? 1000 : 0) } : end,
    );
    const invented = new Array<number>(lie === 'count' ? 1000 : 0).fill(at * sizeClasses);
    return {
      ...shared,
      order: Uint16Array.from([...order, ...invented]),
      state: { ...state, logs, frontier: [id] },
    };
  }
  const first = runtime.replica.text(page.documentId).relativePosition(0, 1).id as OpId;
  const counter = { next: first.counter };
  const text = new Text(first.replicaId, counter);
  text.localInsert(0, 'FALSE');
  counter.next = 1_000_000;
  if (lie === 'words') text.localInsert(text.length, 'INVENTED');
  const texts = new Map(state.documents.texts).set(page.documentId, documentEngine.saveText(text));
  return { ...shared, state: { ...state, documents: { ...state.documents, texts } } };
}

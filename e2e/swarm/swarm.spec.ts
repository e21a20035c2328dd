/** The swarm: its schedule, its checks, a short run, and bugs that it must find. */
import { execFile } from 'node:child_process';
import process from 'node:process';
import { promisify } from 'node:util';
import { build } from 'vite';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { allowPageError } from '../support/page-errors.ts';
import { expect, test } from '../support/test.ts';
import { checkHistory } from './checks.ts';
import type { Operation, Screens } from './history.ts';
import { readOptions } from './options.ts';
import { reportOf } from '../../src/playwright/chaos/report.ts';
import { faultKinds, faultsOf, type FaultKind } from '../../src/playwright/chaos/schedule.ts';
import { cards, scheduleOf, type Action } from './schedule.ts';
import { runSwarm } from './swarm.ts';

const quiet = (): void => undefined;

test('a seed decides the schedule, which has every kind of fault and of action', () => {
  const plan = { peers: 8, seconds: 120, seed: 7, faults: faultKinds };
  const [{ steps }, faults] = [scheduleOf(plan), faultsOf(plan)];
  expect(scheduleOf(plan)).toEqual(scheduleOf(plan));
  expect(faultsOf({ ...plan, seed: 8 })).not.toEqual(faults);
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(faultKinds));
  expect(new Set(steps.map(({ action }) => action.type)).size).toBe(6);
  expect(scheduleOf({ ...plan, faults: [] })).toMatchObject({ steps });
  expect(faultsOf({ ...plan, faults: [] })).toEqual([]);
  expect(() => readOptions(['--faults', 'crash,flood'])).toThrow('no kind "flood"');
  expect(() => readOptions(['--peers', '2'])).toThrow('from 3 to 64');
});

test('the checks accept what a crash may lose, and nothing that was saved', () => {
  const done = (peer: number, action: Action, more: Partial<Operation> = {}): Operation => ({
    peer,
    action,
    invokedMs: 0,
    state: 'saved',
    ...more,
  });
  const booked = (peer: number, type: 'confirmed' | 'taken') =>
    done(peer, { type: 'book', slot: 'Boat' }, { outcome: { type, atMs: 5 } });
  const history = [
    done(0, { type: 'type', word: 'kept', at: 'End' }),
    done(0, { type: 'type', word: 'unsaved', at: 'End' }, { state: 'done' }),
    done(0, { type: 'count', counter: 'Apples', amount: 1 }),
    done(1, { type: 'count', counter: 'Apples', amount: 1 }, { state: 'done' }),
    done(0, { type: 'vote', answer: 'North' }, { chosen: 'North' }),
    booked(0, 'confirmed'),
  ];
  const first: Screens = {
    text: 'kept',
    board: { Done: cards },
    votes: { North: 1, South: 0, West: 0 },
    counts: { Apples: 2, Pears: 0 },
    owners: { Boat: 'Peer 1' },
    own: { vote: 'North', requests: { Boat: 'Confirmed' } },
  };
  const second = { ...first, own: { vote: undefined, requests: { Boat: 'Taken by Peer 1' } } };
  const failed = (change: Partial<Screens>, operations = [...history, booked(1, 'taken')]) =>
    new Set(
      checkHistory(operations, [
        { ...first, ...change },
        { ...second, ...change },
      ]).map(({ check }) => check),
    );
  expect(failed({})).toEqual(new Set());
  expect(failed({ text: 'unsaved' })).toEqual(new Set(['no saved word is lost']));
  expect(failed({ counts: { Apples: 3, Pears: 0 } })).toEqual(new Set(['counters']));
  expect(failed({ votes: { North: 0, South: 0, West: 0 } })).toEqual(new Set(['no saved vote is lost']));
  expect(failed({ board: { Done: cards.slice(1) } })).toEqual(new Set(['every card once']));
  expect(failed({ owners: { Boat: 'Peer 2' } })).toEqual(new Set(['linearizable bookings']));
  expect(failed({}, [...history, booked(1, 'confirmed')])).toEqual(new Set(['linearizable bookings']));
  expect(checkHistory([], [first, { ...first, text: 'other' }])).toContainEqual(
    expect.objectContaining({ check: 'equal screens' }),
  );
});

test('a short swarm passes, and its report has a lane for each peer @rest', async ({ browser, server }) => {
  const run = await runSwarm(browser, server, { peers: 4, seconds: 30, seed: 1, faults: faultKinds }, quiet);
  expect(run.violations).toEqual([]);
  expect(run.operations.filter(({ text }) => text.includes('confirmed')).length).toBeGreaterThan(0);
  const page = await browser.newPage();
  await page.setContent(reportOf(run, ''));
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Passed: 4 peers');
  await expect(page.getByRole('row', { name: /no saved word is lost [1-9]\d* words/ })).toBeVisible();
  await expect(page.getByRole('img')).toContainText('Peer 4');
});

test('a run that cannot be made ends with status 2 @rest', async () => {
  const run = promisify(execFile)(process.execPath, ['e2e/swarm/main.ts', '--seconds', 'soon']);
  await expect(run).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('--seconds takes') });
});

interface Plant {
  readonly file: string;
  readonly from: RegExp;
  readonly to: string;
  readonly faults: readonly FaultKind[];
  readonly check: RegExp;
}
const plants: Readonly<Record<string, Plant>> = {
  'a lost batch': {
    file: 'src/replica/documents/documents.ts',
    from: /let counter = batch\.body\.firstCounter;/g,
    to: `$& if (author !== this.#replicaId && performance.now() > 25_000 && !('hasLost' in globalThis))
      return void Object.assign(globalThis, { hasLost: true });`,
    faults: [],
    check: /equal screens|equal copies/,
  },
  'a counter applied twice': {
    file: 'src/crdt/document/handles/counter.ts',
    from: /localAdd\(amount\)/g,
    to: 'localAdd(2 * amount)',
    faults: [],
    check: /counters/,
  },
  'a commit without a majority': {
    file: 'src/consensus/majority.ts',
    from: /Math\.floor\([\w.]+ \/ 2\) \+ 1/g,
    to: '1',
    faults: ['partition'],
    check: /linearizable bookings/,
  },
};

for (const [name, { file, from, to, faults, check }] of Object.entries(plants))
  test(`${name} fails the run @slow`, async ({ browser }) => {
    allowPageError(/./);
    const distDir = test.info().outputPath('app');
    let isPlanted = false;
    const transform = (code: string, id: string): string | undefined => {
      if (!id.endsWith(file)) return undefined;
      const planted = code.replace(from, to);
      isPlanted = planted !== code;
      return planted;
    };
    await build({
      logLevel: 'error',
      build: { outDir: distDir },
      plugins: [{ name: 'plant', enforce: 'pre', transform }],
    });
    expect(isPlanted).toBe(true);
    const port = await freePort();
    const app = await createSignalingServer({ distDir, port });
    const server = {
      url: `http://localhost:${String(port)}`,
      start: () => Promise.resolve(),
      stop: () => app.close(),
    };
    const run = await runSwarm(browser, server, { peers: 4, seconds: 40, seed: 1, faults }, quiet).finally(
      server.stop,
    );
    expect(run.violations.map(violation => violation.check).join()).toMatch(check);
    expect(reportOf(run, '')).toContain('data:image/png');
  });

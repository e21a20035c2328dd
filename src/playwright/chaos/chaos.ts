/** `peers.chaos()`: the swarm's schedule around a test's own actions. */
import { writeFile } from 'node:fs/promises';
import { inspect, isDeepStrictEqual } from 'node:util';
import type { Page, TestInfo } from '@playwright/test';
import { checkKnown } from '../../base/arguments.ts';
import { nameOf } from '../peer.ts';
import type { Testbed } from '../testbed.ts';
import { paceOf, reportOf } from './report.ts';
import { ChaosRun, holdsWithin, stuckAfterMs } from './run.ts';
import { diceOf, faultKinds, turnsOf, type FaultKind, type Plan } from './schedule.ts';

/** Whose turn it is. */
export interface Action {
  /** The index of the page among all that the test has opened. */
  readonly peer: number;
  /** How often this page has acted before. */
  readonly step: number;
  /** A number from 0 to below 1. The seed decides it, whatever the timing is. */
  readonly random: () => number;
}

/** The options of `peers.chaos`. */
export interface ChaosOptions {
  /** It repeats the schedule, but not the timing. */
  readonly seed: number;
  /** How long the pages act and faults happen, from 5 on. */
  readonly seconds: number;
  /** Does one thing in a page. Each page is called every few seconds, and never while it is crashed or frozen. */
  readonly act: (page: Page, action: Action) => Promise<unknown>;
  /** What a page shows. At the end, this must be deeply equal in all of them. */
  readonly read?: ((page: Page) => Promise<unknown>) | undefined;
  /** By default all kinds that the browser allows. */
  readonly faults?: readonly FaultKind[] | undefined;
}

function planOf({ peers, isChromium }: Testbed, options: ChaosOptions): Plan {
  checkKnown('peers.chaos()', options, ['seed', 'seconds', 'act', 'read', 'faults']);
  const { seed, seconds, act } = options;
  const { faults = faultKinds.filter(kind => isChromium || !['crash', 'freeze'].includes(kind)) } = options;
  const unknown = faults.find(kind => !faultKinds.includes(kind));
  if (peers.length < 2) throw new TypeError('peers.chaos() needs two or more pages; call peers.open() first');
  if (!Number.isInteger(seed)) throw new TypeError(`seed must be a whole number; got ${String(seed)}`);
  if (!(seconds >= 5 && seconds <= 86_400))
    throw new RangeError(`seconds must be from 5 to 86400; got ${String(seconds)}`);
  if (typeof act !== 'function') throw new TypeError('act must be a function that does one thing in a page');
  if (unknown !== undefined)
    throw new RangeError(`There is no fault "${unknown}". The kinds are ${faultKinds.join(', ')}.`);
  return { peers: peers.length, seconds, seed, faults };
}

/** @internal */
export async function runChaos(testbed: Testbed, options: ChaosOptions, info: TestInfo): Promise<void> {
  const plan = planOf(testbed, options);
  const { act, read } = options;
  // A timeout of 0 is none.
  if (info.timeout > 0) info.setTimeout(info.timeout + 2000 * plan.seconds + 3 * stuckAfterMs);
  await testbed.heal();
  const run = new ChaosRun(testbed, plan);
  await run.play(
    turnsOf(plan).map(({ atMs, peer, step }) => {
      const dice = diceOf(plan, `${String(peer)}/${String(step)}`);
      const action = { peer, step, random: () => dice.fraction() };
      return { atMs, peer, text: `does step ${String(step)}`, run: ({ page }) => act(page, action) };
    }),
  );
  const isRead = read !== undefined && run.stuck.size === 0;
  if (isRead) await compareScreens(run, read);
  const timeline = await run.finish(
    isRead ? [{ name: 'equal screens', count: plan.peers, of: 'pages' }] : [],
  );
  const call = `peers.chaos({ seed: ${String(plan.seed)}, seconds: ${String(plan.seconds)} })`;
  const path = info.outputPath(`chaos-${String(plan.seed)}.html`);
  await writeFile(path, reportOf(timeline, call));
  await info.attach('timeline', { path, contentType: 'text/html' });
  if (timeline.violations.length === 0) return;
  const lines = timeline.violations.map(({ check, text }) => `${check}: ${text}`);
  throw new Error([`${call} has failed.`, ...lines, paceOf(timeline), `Timeline: ${path}`].join('\n\n'));
}

/** A page draws a moment after its copy has changed. */
async function compareScreens(run: ChaosRun, read: (page: Page) => Promise<unknown>): Promise<void> {
  const { peers, timeoutMs } = run.testbed;
  let screens: unknown[] = [];
  const differing = (): number => screens.findIndex(screen => !isDeepStrictEqual(screen, screens[0]));
  const areEqual = async (): Promise<boolean> => {
    screens = await Promise.all(peers.map(({ page }) => read(page)));
    return differing() === -1;
  };
  if (await holdsWithin(timeoutMs, areEqual)) return;
  const shown = [0, differing()].map(
    peer => `${nameOf(peer)} shows ${inspect(screens[peer], { depth: null, breakLength: 110 })}`,
  );
  run.violations.push({
    check: 'equal screens',
    text: ['All copies are equal, but the app shows them differently.', ...shown].join('\n'),
    peers: [0, differing()],
    operations: [],
  });
}

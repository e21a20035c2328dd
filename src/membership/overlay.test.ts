/**
 * Whom one member dials, and how soon it dials again. membership.test.ts shows what many members do
 * together.
 */
import { expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { SeededRandom } from '../base/random.ts';
import { activeMin, strangerAfterMs } from './config.ts';
import { Overlay } from './overlay.ts';
import { record, signedRecord } from './samples.testing.ts';
import { Table } from './table.ts';

const idOf = (n: number) => n.toString(16).padStart(32, '0') as ReplicaId;

/** One member among twenty. Its dials are recorded with their times. */
function lone(self = 0, seed = 'overlay') {
  const table = new Table();
  for (let n = 0; n < 20; n++)
    table.install({ ...record, replicaId: idOf(n), session: idOf(100 + n), neighbours: [] }, signedRecord, 0);
  const dials: { readonly atMs: number; readonly session: string }[] = [];
  const said: string[] = [];
  const clock = { nowMs: 0 };
  const overlay = new Overlay({
    self: idOf(self),
    random: new SeededRandom(seed),
    table,
    nowMs: () => clock.nowMs,
    send: (_peer, request) => said.push(request),
    dial: session => dials.push({ atMs: clock.nowMs, session }),
    reaches: () => true,
    drop: () => undefined,
    activated: () => undefined,
    deactivated: () => undefined,
  });
  const until = (ms: number) => {
    for (; clock.nowMs < ms; clock.nowMs += 250) overlay.tick();
  };
  return { overlay, dials, said, until };
}

test('[MEM32] when dials keep failing, fewer are made and later, since everyone may be dialling at once', () => {
  const { dials, until } = lone();
  until(100_000);
  expect(dials.map(({ atMs }) => atMs / 1000)).toEqual([0, 0, 0, 8, 8, 24, 56, 88]);
});

test('[MEM32] one successful link or one newly discovered peer resets the dial backoff', () => {
  for (const way of ['up', 'met']) {
    const { overlay, dials, until } = lone();
    until(70_000);
    const last = dials.at(-1)?.session ?? '';
    if (way === 'up') overlay.linkUp(idOf(Number.parseInt(last, 16) - 100), last);
    else overlay.discovered(last);
    dials.length = 0;
    until(70_250);
    // Otherwise it would have waited for 18 s more, and dialled one.
    expect(dials.length).toBeGreaterThan(1);
  }
});

test('[MEM33] a newcomer in a crowd asks on each link that comes up, since the other end may be full', () => {
  for (const [others, expected] of [
    [7, []],
    [8, ['ask-urgently']],
  ] as const) {
    // The lesser id asks, and the newcomer has the greater.
    const { overlay, said } = lone(19);
    for (let n = 0; n < others; n++) overlay.discovered(idOf(100 + n));
    overlay.linkUp(idOf(3), idOf(103));
    expect(said).toEqual(expected);
  }
});

test('[MEM34] members of a large group do not all dial a newcomer at once, and none forgets to', () => {
  const newcomer = idOf(999);
  const firstDials = Array.from({ length: 20 }, (_, self) => {
    const { overlay, dials, until } = lone(self, `member ${String(self)}`);
    const others = Array.from({ length: 19 }, (_, n) => (self + 1 + n) % 20);
    for (const n of others) overlay.discovered(idOf(100 + n));
    for (const n of others.slice(0, activeMin)) {
      overlay.linkUp(idOf(n), idOf(100 + n));
      overlay.received(idOf(n), 'accept');
    }
    overlay.discovered(newcomer);
    until(15_000);
    return dials.find(({ session }) => session === newcomer)?.atMs ?? Infinity;
  });
  expect(Math.min(...firstDials)).toBeGreaterThanOrEqual(strangerAfterMs);
  expect(firstDials.filter(atMs => atMs < strangerAfterMs + 2000).length).toBeLessThanOrEqual(8);
  expect(firstDials).not.toContain(Infinity);
});

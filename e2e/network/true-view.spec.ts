/**
 * A property: after any switches, once the network is at rest, every pane of every network view agrees with
 * the switches and with the other replicas' own state.
 */
import { commitSeed } from '../../scripts/commit.mjs';
import { SeededRandom } from '../../src/base/random.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const names = ['Ana', 'Bo', 'Cleo', 'Dev'];

/** What was done. A link carries messages unless either end has cut it or is off. */
class Switches {
  readonly off = new Set<number>();
  readonly cut = new Set<string>();
  carries(a: number, b: number): boolean {
    return !this.off.has(a) && !this.off.has(b) && !this.cut.has(`${a}>${b}`) && !this.cut.has(`${b}>${a}`);
  }
  componentOf(device: number): number[] {
    const reached = [device];
    for (const one of reached)
      for (const next of names.keys())
        if (!reached.includes(next) && this.carries(one, next)) reached.push(next);
    return reached;
  }
}

/** From the replica, without the network view's code. */
const stateOf = ({ page }: Writer) =>
  page.evaluate(() => {
    const { replica } = globalThis.peerloom!.session.runtime;
    const { role, term, commitIndex, isVoter } = replica.group!.member!.status();
    return {
      batches: [...replica.durableClock.values()].sort((a, b) => a - b),
      root: [...replica.durableRoot.subarray(0, 2)].map(byte => byte.toString(16).padStart(2, '0')).join(''),
      raft: `${role === 'follower' && !isVoter ? 'learner' : role} ${term} ${commitIndex}`,
    };
  });

const screenOf = ({ networkView }: Writer) =>
  networkView.evaluate(view => {
    const text = (element: Element | null) => element?.textContent.trim() ?? '';
    const rows = <Cell>(table: string, read: (row: Element) => Cell): Record<string, Cell> =>
      Object.fromEntries(
        [...view.querySelectorAll(`.${table} tbody tr`)].map(row => [
          text(row.querySelector('.name')),
          read(row),
        ]),
      );
    const figures = (row: Element) =>
      [...row.querySelectorAll('td.figure:not(.root)')].map(cell => Number(text(cell)));
    const map = view.querySelector('ws-mesh')!.shadowRoot!;
    return {
      ownLines: map.querySelectorAll('line.link').length,
      otherLines: map.querySelectorAll('line.other').length,
      present: map.querySelectorAll('.node:not(.away)').length,
      connected: rows('links', row => text(row.querySelector('.words')) === 'Connected'),
      states: rows('links', row => text(row.querySelector('.state'))),
      batches: rows('clocks', row =>
        figures(row)
          .filter(count => count > 0)
          .sort((a, b) => a - b),
      ),
      roots: rows('clocks', row => text(row.querySelector('.root'))),
      raft: rows('agreement', row =>
        [text(row.querySelector('.role')).toLowerCase(), ...figures(row)].join(' '),
      ),
    };
  });

async function expectTrue(writers: readonly Writer[], switches: Switches): Promise<void> {
  const states = await Promise.all(writers.map(stateOf));
  for (const [self, writer] of writers.entries()) {
    const screen = await screenOf(writer);
    const component = switches.componentOf(self);
    const others = component.slice(1);
    const linked = others.filter(other => switches.carries(self, other));
    const at = `on ${names[self]}’s screen`;
    expect([screen.ownLines, screen.present], at).toEqual([linked.length, component.length]);
    expect(screen.otherLines, at).toBe(
      others.flatMap(a => others.filter(b => a < b && switches.carries(a, b))).length,
    );
    expect(Object.keys(screen.raft), at).toHaveLength(component.length);
    for (const [device, state] of states.entries()) {
      const name = device === self ? 'You' : names[device]!;
      const about = `${name}, ${at}`;
      if (device !== self) {
        expect(screen.connected[name], about).toBe(linked.includes(device));
        expect(screen.states[name], about).toBe(others.includes(device) ? 'alive' : 'dead');
      }
      if (!component.includes(device)) continue;
      expect(screen.batches[name], about).toEqual(state.batches);
      expect(screen.raft[name], about).toBe(state.raft);
      // A root comes only on a link.
      expect(screen.roots[name], about).toBe(device === self || linked.includes(device) ? state.root : '–');
    }
  }
}

for (const [rounds, tag] of [
  [3, '@rest'],
  [25, '@slow'],
] as const)
  test(`after each of ${rounds} rounds of random switches, every pane agrees with the replicas ${tag}`, async ({
    browser,
    server,
  }) => {
    test.setTimeout(1_500_000);
    const context = () => browser.newContext({ viewport: { width: 1440, height: 900 } });
    const writers = [await Writer.open(await context(), server.url, 'Ana')];
    await writers[0]!.type('Start.');
    const link = await writers[0]!.shareLink();
    for (const name of names.slice(1)) writers.push(await Writer.open(await context(), link, name));
    for (const writer of writers) await writer.openNetworkView();
    const random = new SeededRandom(commitSeed());
    const switches = new Switches();
    const settled = () =>
      expect(() => expectTrue(writers, switches)).toPass({ timeout: 90_000, intervals: [500] });
    await settled();
    for (let round = 0; round < rounds; round++) {
      for (let turns = 0; turns < 2; turns++) {
        const [at, to] = [random.below(names.length), random.below(names.length)];
        const toggled = <Key>(set: Set<Key>, key: Key): boolean => set.delete(key) || !set.add(key);
        if (at === to) await writers[at]!.switchNetwork(toggled(switches.off, at));
        else await writers[at]!.switchLinks([names[to]!], toggled(switches.cut, `${at}>${to}`));
      }
      await writers[random.below(names.length)]!.append(` ${round}`);
      await test.step(`off: ${[...switches.off].join()}; cut: ${[...switches.cut].join()}`, settled);
    }
  });

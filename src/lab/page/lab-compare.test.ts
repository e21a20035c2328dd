import { expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { accessibilityFaults } from '../../app/testing/axe.ts';
import { focused } from '../../app/testing/focus.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import type { Experiment } from '../../recording/experiment.ts';
import { playGroup } from '../world/engines/play.ts';
import './lab-compare.ts';

const root = screenForEach();
const experiment: Experiment = {
  version: 1,
  seed: 'compare',
  devices: ['Ana', 'Bo', 'Cleo'],
  rules: { voters: [0, 1, 2] },
  text: 'What a group knows nothing of.',
  places: ['boat'],
  forMs: 9000,
  steps: [
    { atMs: 4000, type: 'book', device: 0, place: 'boat' },
    { atMs: 4200, type: 'book', device: 2, place: 'boat' },
  ],
};

async function open(change: Partial<Experiment> = {}) {
  const compare = document.createElement('lab-compare');
  Object.assign(compare, {
    recording: {
      ...playGroup({ ...experiment, rules: { group: { engine: 'caspaxos' } } }),
      experiment: { ...experiment, ...change },
    },
    play: async (one: Experiment) => playGroup(one),
  });
  root().append(compare);
  await compare.updateComplete;
  return compare;
}
const trigger = () => page.getByRole('button', { name: 'Compare engines' });
const whole = () => expect.element(page.getByRole('table')).toHaveAttribute('aria-busy', 'false');

test.each([
  ['light', 1280, 800],
  ['dark', 390, 844],
])('accessibility of the table, %s on %d × %d', { tags: 'rest' }, async (scheme, width, height) => {
  document.documentElement.style.setProperty('color-scheme', scheme);
  await page.viewport(width, height);
  await open();
  await userEvent.click(trigger());
  await whole();
  expect(await accessibilityFaults()).toEqual([]);
  expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
});

test('the keyboard alone opens the table, and the moment behind a metric', { tags: 'slow' }, async () => {
  const compare = await open();
  const opened = new Promise<HTMLElementEventMap['play-opened']['detail']>(resolve => {
    compare.addEventListener('play-opened', ({ detail }) => resolve(detail), { once: true });
  });
  (trigger().element() as HTMLElement).focus();
  await userEvent.keyboard('{Enter}');
  await whole();
  const silence = page.getByRole('row', { name: /^Zab/ }).getByRole('button', { name: /longest wait/ });
  while (focused() !== silence.element()) await userEvent.keyboard('{Tab}');
  await userEvent.keyboard('{Enter}');
  const { recording, atMs } = await opened;
  expect(recording.experiment.rules).toEqual({ voters: [0, 1, 2], group: { engine: 'zab' } });
  expect([4000, 4200]).toContain(atMs);
  expect(page.getByRole('dialog').query()).toBeNull();
});

test('each engine has a row, with the answers that its clients got', { tags: 'rest' }, async () => {
  await open();
  await userEvent.click(trigger());
  await whole();
  const rows = page.getByRole('row').elements().slice(1);
  expect(rows.map(row => row.querySelector('th')!.textContent.trim())).toEqual([
    ...['Raft', 'Multi-Paxos', 'Zab', 'Tendermint', 'CASPaxos', 'PBFT'],
  ]);
  for (const row of rows) expect(row.querySelector('td')!.textContent).toMatch(/^\s*2,/);
});

test.each([
  ['where nobody books', { steps: [{ atMs: 4000, type: 'kill', device: 0 }] }],
  ['where more than a group decides', { rules: { voters: [0, 1, 2], leaseMs: 2000 } }],
] as const)('%s there is nothing to compare', async (_, change) => {
  await open(change);
  expect(trigger().query()).toBeNull();
});

/** The page with an engine or a protocol: what one sees and does where there is no replica. */
import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { accessibilityFaults } from '../../app/testing/axe.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import type { Experiment } from '../../recording/experiment.ts';
import { storyOf } from '../experiments/stories.testing.ts';
import { playAny } from '../world/play-any.ts';
import './lab-page.ts';

const root = screenForEach();
let played: Experiment[] = [];

async function open(id: string, atMs: number) {
  played = [];
  const story = storyOf(id);
  const lab = document.createElement('lab-page');
  Object.assign(lab, { listings: [story] });
  lab.play = async asked => {
    played.push(asked);
    return playAny(asked);
  };
  root().append(lab);
  lab.show(playAny(story.experiment), atMs, story);
  await lab.updateComplete;
}

describe.each([
  ['light', 1440, 900],
  ['dark', 390, 844],
])('%s, %d × %d', (scheme, width, height) => {
  test.each(['one-lies', 'epoch-begins', 'no-leader', 'sets', 'gossip', 'slow-is-not-dead'])(
    'accessibility of %s',
    { tags: 'rest' },
    async id => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      await page.viewport(width, height);
      await open(id, storyOf(id).explanation[0]!.atMs);
      await expect.element(page.getByRole('button', { name: 'Play' })).toBeVisible();
      expect(await accessibilityFaults()).toEqual([]);
      expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
    },
  );
});

test(
  'the visitor acts as the network: a device’s messages are held back, and released',
  { tags: 'rest' },
  async () => {
    await open('you-are-the-network', 4000);
    await userEvent.click(page.getByRole('button', { name: /^Cleo / }));
    await userEvent.click(page.getByRole('button', { name: 'Hold back its messages' }));
    const steps = () => played.at(-1)?.steps.filter(({ atMs }) => atMs === 4000);
    const says = (state: string) =>
      [0, 1].map(to => ({ atMs: 4000, type: 'link', from: 2, to, state, bothWays: false }));
    await expect.poll(steps).toEqual(says('held'));
    await expect.element(page.getByRole('button', { name: 'Release its messages' })).toBeVisible();
  },
);

test(
  'a device’s state is shown in the engine’s own terms, each with its definition',
  { tags: 'rest' },
  async () => {
    await open('epoch-begins', 12_480);
    await userEvent.click(page.getByRole('button', { name: /^Cleo synchronizing with Bo/ }));
    await userEvent.click(page.getByRole('button', { name: 'last entry' }));
    await expect.element(page.getByText('The epoch in which it was proposed')).toBeVisible();
    const logs = page.getByRole('table', { name: /has its zxid/ });
    const cleo = logs.getByRole('row', { name: /^Cleo/ });
    await expect.element(cleo.getByRole('cell', { name: '1.3 Court 1 for Cleo', exact: true })).toBeVisible();
    expect(page.getByRole('textbox', { name: /’s page/ }).query()).toBeNull();
  },
);

test(
  'a control changes a setting of the protocol, and a device offers its requests',
  { tags: 'slow' },
  async () => {
    await open('gossip', 300);
    await userEvent.selectOptions(page.getByRole('combobox', { name: 'Fan-out' }), '4');
    await expect.poll(() => played.at(-1)?.rules.protocol?.settings).toEqual({ fanout: 4, mode: 'push' });
    await expect.element(page.getByRole('button', { name: 'Next', exact: true })).toBeVisible();
    await userEvent.click(page.getByRole('button', { name: /^Bo / }));
    await userEvent.click(page.getByRole('button', { name: 'start a rumour', exact: true }));
    await expect
      .poll(() => played.at(-1)?.steps[0])
      .toEqual({ atMs: 300, type: 'ask', device: 1, request: 'start a rumour' });
  },
);

test('R and W cannot exceed N, and follow it down', { tags: 'rest' }, async () => {
  await open('quorum-overlap', 1499);
  const control = (name: string) => page.getByRole('combobox', { name, exact: true });
  await expect.element(control('R').getByRole('option', { name: '4' })).toBeDisabled();
  await userEvent.selectOptions(control('R'), '3');
  await expect.poll(() => played.at(-1)?.rules.protocol?.settings).toMatchObject({ r: 3 });
  await userEvent.selectOptions(control('N'), '2');
  await expect.poll(() => played.at(-1)?.rules.protocol?.settings).toMatchObject({ n: 2, r: 2, w: 1 });
});

import { expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { accessibilityFaults } from '../../app/testing/axe.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import type { Recording } from '../../recording/recording.ts';
import './lab-clocks.ts';
import { recording } from './recording.testing.ts';
import { Timeline } from '../../recording/diagram/timeline.ts';

const root = screenForEach();

/** Ana’s clock is a minute ahead, and Bo answers her. */
const answered: Recording = {
  ...recording,
  writings: [
    {
      ...{ device: 0, atMs: 5000, words: 'Who brings bread?', edit: 1, wallMs: 65_000, lamport: 1 },
      ...{ vector: [1, 0, 0, 0, 0], hybrid: { wallMs: 65_000, logical: 0 } },
    },
    {
      ...{ device: 1, atMs: 7000, words: 'I do.', edit: 1, wallMs: 7000, lamport: 2 },
      ...{ vector: [1, 1, 0, 0, 0], hybrid: { wallMs: 65_000, logical: 1 } },
    },
  ],
};

async function open(ms: number) {
  const clocks = document.createElement('lab-clocks');
  Object.assign(clocks, { timeline: new Timeline(answered), ms });
  root().append(clocks);
  await clocks.updateComplete;
  return clocks;
}

test(
  'an event that is ordered before one that its author had read is reported as too early, and each clock has a sentence',
  { tags: 'rest' },
  async () => {
    const clocks = await open(8000);
    const orders = Array.from(clocks.renderRoot.querySelectorAll('dd'), dd =>
      dd.textContent.replace(/\s+/g, ' ').trim(),
    );
    expect(orders).toEqual([
      'Bo, too early 7.0→Ana 65.0',
      'Ana 1→Bo 2',
      'Ana 65.0→Bo 65.0 + 1',
      'Ana 1·0·0·0·0→Bo 1·1·0·0·0',
    ]);
    expect(await accessibilityFaults()).toEqual([]);
    await userEvent.click(page.getByRole('button', { name: 'Lamport' }));
    await expect.element(page.getByText('Each event adds 1')).toBeVisible();
  },
);

test('a single write shows no ordering', async () => {
  expect((await open(6000)).renderRoot.textContent.trim()).toBe('');
});

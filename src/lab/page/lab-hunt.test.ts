import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { faultsInTheme } from '../../app/testing/axe.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import { bugs } from '../hunt/bugs.ts';
import type { Found } from '../hunt/hunt.ts';
import './lab-hunt.ts';
import type { Listener } from './lab-hunt-workers.ts';
import { experiment, recording } from './recording.testing.ts';

const [bug] = bugs;
const found: Found = {
  plays: 41,
  steps: 3,
  recording,
  verdict: { atMs: 11_100, holds: false, words: 'Two were told *confirmed*.', shownBy: [] },
};

const root = screenForEach();

async function open({ isPlanted = true, chosen = bug } = {}) {
  const hunts: { plant: string; round: number; listener: Listener; isStopped: boolean }[] = [];
  const part = document.createElement('lab-hunt');
  Object.assign(part, {
    bug: chosen,
    experiment: isPlanted ? { ...experiment, rules: { ...experiment.rules, plant: bug!.name } } : experiment,
  });
  part.start = (plant, round, listener) => {
    const one = { plant, round, listener, isStopped: false };
    hunts.push(one);
    return () => (one.isStopped = true);
  };
  root().append(part);
  await part.updateComplete;
  return { part, hunts };
}
const button = (name: string | RegExp) => page.getByRole('button', { name });

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test('of the list, of one bug, and of what was found', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    const { part, hunts } = await open();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await userEvent.click(button('Let the machine hunt'));
    hunts[0]!.listener.found(found);
    await expect.element(page.getByRole('heading', { name: 'Found after 41 plays' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    part.bug = undefined;
    await part.updateComplete;
    expect(page.getByRole('link').elements()).toHaveLength(bugs.length);
    expect(await faultsInTheme(scheme)).toEqual([]);
  });
});

test('the switch takes the bug out, and plants it again', { tags: 'rest' }, async () => {
  const { part } = await open();
  const chosen: unknown[] = [];
  part.addEventListener('rules-chosen', ({ detail }) => chosen.push(detail));
  const planted = page.getByRole('switch', { name: 'Planted in all devices' });
  await expect.element(planted).toHaveAttribute('aria-checked', 'true');
  await userEvent.click(planted);
  expect(chosen).toEqual([experiment.rules]);
  part.experiment = experiment;
  await part.updateComplete;
  await userEvent.click(planted);
  expect(chosen.at(-1)).toEqual({ ...experiment.rules, plant: bug!.name });
});

test(
  'a bug search shows its progress, can be stopped, and shows the smallest failing schedule that it found',
  { tags: 'rest' },
  async () => {
    const { part, hunts } = await open();
    const shown: Found[] = [];
    const moments: number[] = [];
    part.addEventListener('schedule-found', ({ detail }) => shown.push(detail));
    part.addEventListener('moment-dragged', ({ detail }) => moments.push(detail));

    await userEvent.click(button('Let the machine hunt'));
    hunts[0]!.listener.went({ plays: 12, steps: undefined });
    await expect.element(page.getByText('12 schedules played')).toBeVisible();
    await userEvent.click(button('Stop'));
    expect(hunts[0]!.isStopped).toBe(true);

    await userEvent.click(button('Let the machine hunt'));
    expect(hunts.map(({ plant, round }) => [plant, round])).toEqual([
      [bug!.name, 0],
      [bug!.name, 1],
    ]);
    hunts[1]!.listener.went({ plays: 40, steps: 9 });
    await expect.element(page.getByText(/Found\..*9 steps/)).toBeVisible();
    hunts[1]!.listener.found(found);
    await expect
      .element(page.getByRole('listitem').first())
      .toMatchTextContent(/8\.0 s\s*Partition Ana, Bo from Cleo, Dov, Eli/);
    expect(shown).toEqual([found]);
    await userEvent.click(button('9.2 s'));
    expect(moments).toEqual([9200]);
  },
);

test('going to another bug or another page ends the search', { tags: 'rest' }, async () => {
  const { part, hunts } = await open();
  await userEvent.click(button('Let the machine hunt'));
  part.bug = bugs[1];
  await part.updateComplete;
  expect(hunts[0]!.isStopped).toBe(true);
  await userEvent.click(button('Let the machine hunt'));
  part.remove();
  expect(hunts[1]!.isStopped).toBe(true);
});

test('a failed bug search shows the reason', async () => {
  const { hunts } = await open();
  await userEvent.click(button('Let the machine hunt'));
  hunts[0]!.listener.failed('its code did not load');
  await expect.element(page.getByRole('alert')).toMatchTextContent('its code did not load');
  await expect.element(button('Let the machine hunt')).toBeVisible();
});

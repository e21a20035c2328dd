/** The lesson of docs/guides/teachers.md on a projector of 1280 × 720, and the Raft playground. */
import type { Locator, Page } from '@playwright/test';
import { storyOf } from '../../src/lab/experiments/stories.testing.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const device = (page: Page, name: string): Locator =>
  page.locator('lab-map').getByRole('button', { name: new RegExp(`^${name} `) });
const timeline = (page: Page): Locator => page.locator('lab-loom').getByRole('slider');
const verdict = (page: Page): Locator => page.locator('.verdict');

/** Presses Next until the question appears, lets the class vote, and goes on to the last scene. */
async function teach(page: Page, url: string, id: string): Promise<void> {
  const { setup, explanation, answers, question } = storyOf(id);
  await page.goto(`${url}/lab#/wall/${id}`);
  await expect(page.getByText('Step 1 of')).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(storyOf(id).title);
  for (const _ of setup.slice(1)) await button(page, 'Next').click();
  await expect(page.getByRole('group', { name: question })).toBeInViewport({ ratio: 0.99 });
  await expect(verdict(page)).toHaveText('');
  await button(page, answers.find(({ isRight }) => isRight)!.words).click();
  await expect(page.getByText('Right.')).toBeVisible();
  for (const _ of explanation) await page.keyboard.press('PageDown');
  await expect(timeline(page)).toBeInViewport({ ratio: 0.99 });
}

async function cutOff(page: Page, ...names: readonly string[]): Promise<void> {
  await button(page, 'Partition').click();
  for (const name of names) await page.getByRole('checkbox', { name }).check();
  await button(page, 'Cut').click();
  await button(page, 'Pause').click();
}

test('the lesson can be taught on a projector @rest', async ({ page, server }) => {
  await teach(page, server.url, 'one-sentence');
  await expect(verdict(page)).toContainText('Last-writer-wins has lost what Ana wrote');

  await teach(page, server.url, 'slow-is-not-dead');
  await page.getByLabel('Timeout in ms').selectOption('1500');
  await expect(verdict(page)).toContainText(/Phi: 0 false alarms.*Timeout of 1\.5 s: [1-9]/);

  await teach(page, server.url, 'ten-o-clock');
  await expect(device(page, 'Cleo')).toContainText(/confirmed/i);

  await teach(page, server.url, 'leader-goes-home');
  for (const _ of [1, 2, 3, 4]) await button(page, 'Back').click();
  const events: string[] = [];
  while (!events.some(event => event.includes('committed'))) {
    const before = await timeline(page).getAttribute('aria-valuenow');
    await button(page, 'On to the next event').click();
    expect(Number(before)).toBeLessThan(9);
    events.push(await page.locator('.loom > .sr-only').innerText());
  }
  expect(events.join('\n')).toMatch(
    /candidate in term 3[^]*RequestVote[^]*Cleo leads[^]*AppendEntries[^]*committed at #4/,
  );
});

test('students in pairs cause a double booking, and the projector shows their link @rest', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/lab#/bugs/commits-by-one-too-few`);
  const leader = (await page.locator('lab-map .leader .name').innerText()).trim();
  await cutOff(page, leader);
  for (const name of [leader, leader === 'Bo' ? 'Cleo' : 'Bo']) {
    await device(page, name).click();
    await page
      .getByRole('button', { name: /^Book / })
      .first()
      .click();
    await button(page, 'Pause').click();
  }
  await timeline(page).press('End');
  await expect(verdict(page)).toContainText('Two were told');
  await page.getByRole('link', { name: 'Projector' }).click();
  await page.reload();
  await expect(page.getByRole('link', { name: 'Leave' })).toBeVisible();
  await expect(verdict(page)).toContainText('Two were told');
});

test('in the Raft playground a visitor makes a three-way partition, changes the members, and shares the link @rest', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/lab#/raft-playground`);
  await page.getByLabel('Spare nodes').selectOption('1');
  await expect(device(page, 'S6')).toContainText('not a member');
  for (const _ of [1, 2, 3]) await timeline(page).press('PageUp');
  await device(page, 'S1').click();
  await button(page, 'add S6').click();
  await expect(device(page, 'S6')).toContainText('follower');
  await button(page, 'Pause').click();

  await cutOff(page, 'S1', 'S2');
  await cutOff(page, 'S3', 'S4');
  const split = 'Partition S1, S2 from S3, S4 from S5, S6';
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(split);
  await page.getByRole('link', { name: 'Projector' }).click();
  await expect(page).toHaveURL(/wall/);
  await page.goBack();
  await expect(page.getByRole('link', { name: 'Projector' })).toBeVisible();
  await expect(page).not.toHaveURL(/wall/);
  // A step is listed at once, and is in the address when it has run.
  await expect(page.getByRole('main')).toHaveAttribute('aria-busy', 'false');
  await page.reload();
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(split);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(page.getByRole('list', { name: 'Steps' })).not.toContainText(split);
});

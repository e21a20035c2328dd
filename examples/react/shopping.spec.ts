import type { Page } from '@playwright/test';
import { expect, test } from 'peerloom/playwright';

async function add(page: Page, title: string) {
  await page.getByRole('textbox').fill(title);
  await page.getByRole('button', { name: 'Add' }).click();
}

test('both sides of a partition keep their edits, and one of them gets the claim', async ({ peers }) => {
  const [a, b, c, d] = await peers.open(4, index => `/?name=${'ABCD'.charAt(index)}`);
  await add(a, 'tea');
  await peers.sync();

  await peers.partition([a, b], [c, d]);
  await b.getByLabel('tea').check();
  await add(c, 'milk');
  for (const page of [d, a]) await page.getByRole('button', { name: 'Claim' }).first().click();
  await peers.sync(c, d);
  await expect(d.getByLabel('tea')).not.toBeChecked();

  await peers.heal();
  await peers.sync();
  for (const page of [a, b, c, d]) {
    await expect(page.getByRole('listitem')).toHaveText(['tea A brings it', 'milk Claim']);
    await expect(page.getByLabel('tea')).toBeChecked();
  }
});

test('everybody ends with the same list', async ({ peers }) => {
  await peers.open(3, '/');
  await peers.chaos({
    seed: 1,
    seconds: 15,
    act: async (page, { peer, step, random }) => {
      const boxes = await page.getByRole('checkbox').all();
      const box = boxes[Math.floor(random() * 2 * boxes.length)];
      await (box === undefined ? add(page, `item ${String(peer)}.${String(step)}`) : box.click());
    },
    read: page => page.getByRole('list').ariaSnapshot(),
  });
});

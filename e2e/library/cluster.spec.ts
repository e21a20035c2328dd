/** examples/cluster.html in four browsers, across a partition and a reload. */
import type { Page } from '@playwright/test';
import { useLibrary } from './library.ts';
import { expect, test } from '../support/test.ts';

const library = useLibrary();
const lastLine = (page: Page) => page.getByRole('listitem').first();

/** A call may fail while the others notice a change, and is then repeated. */
async function press(page: Page, name: 'Read' | 'Write'): Promise<string> {
  await expect(async () => {
    await page.getByRole('button', { name }).click();
    await expect(lastLine(page)).toContainText(':');
    expect(await lastLine(page).innerText()).toMatch(/: \w+$/);
  }).toPass();
  return lastLine(page).innerText();
}
async function write(page: Page, value: string): Promise<void> {
  await page.getByLabel('Value').fill(value);
  expect(await press(page, 'Write')).toBe(`Write seat = ${value}: done`);
}

for (const protocol of ['pbft', 'quorum', 'craq'])
  test(
    `${protocol} goes on without member 1, and keeps its data when all reload`,
    { tag: protocol === 'quorum' ? '@rest' : '@slow' },
    async ({ browser }) => {
      const open = async (url: string) => library.openPage(await browser.newContext(), url);
      const one = await open(library.exampleUrl('cluster'));
      await one.getByLabel('Protocol').selectOption(protocol);
      await expect(lastLine(one)).toContainText(`Changed from raft to ${protocol}`);
      await expect(one.locator('#guarantee')).toContainText(
        protocol === 'quorum' ? 'acknowledged' : 'Linearizable',
      );
      const member = async (id: number) =>
        open(
          await one
            .getByRole('link', { name: `Open member ${id}` })
            .evaluate(a => (a as HTMLAnchorElement).href),
        );
      const [two, three, four] = await Promise.all([member(2), member(3), member(4)]);
      const pages = [one, two, three, four];
      const allRead = async (value: string) => {
        for (const page of pages)
          await expect(page.getByRole('status')).toHaveText(`${protocol} reaches members 1, 2, 3, 4.`);
        for (const page of pages) expect(await press(page, 'Read')).toBe(`Read seat: ${value}`);
      };
      await allRead('nothing');
      await expect(two.locator('#roles')).toHaveText(
        /^(?:Member \d: (?:primary|backup|peer|head|middle|tail)\W*){4}$/,
      );
      await write(one, 'Ana');
      await allRead('Ana');

      await one.getByLabel('Network').uncheck();
      await write(two, 'Bo');
      await one.getByRole('button', { name: 'Read' }).click();
      expect(await press(three, 'Read')).toBe('Read seat: Bo');
      await expect(one.getByRole('status')).toHaveText(`${protocol} reaches members 1.`);
      await expect(lastLine(one)).toHaveText(/…$|too few members/);
      await one.getByLabel('Network').check();
      await allRead('Bo');

      await Promise.all(pages.map(page => page.reload()));
      await allRead('Bo');
      await Promise.all(pages.map(page => page.context().close()));
    },
  );

/** Shared tables in real browsers: through reloads, Review and an erasure, and beside tabs of released versions. */
import { commitSeed } from '../../scripts/commit.mjs';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { releasedPath } from '../released/unpack.ts';
import { freePort } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';
import { unfold } from '../access/access-screens.ts';

const costs =
  '# Costs\n\n| Item | Cost | Who |\n| --- | --- | --- |\n| Nets | 120 | Ana |\n| Rope | 15 | Bo |\n| Paint | 40 | Cy |\n\nEnd';
const phone = {
  viewport: { width: 390, height: 700 },
  hasTouch: true,
  isMobile: true,
  colorScheme: 'dark',
} as const;

const button = ({ page }: Writer, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const cell = ({ editor }: Writer, row: number, column: number) =>
  editor.locator('tr').nth(row).locator('th, td').nth(column);
const items = ({ editor }: Writer) => editor.locator('td:first-child');

async function choose({ page }: Writer, name: string): Promise<void> {
  await page.keyboard.press('Alt+F10');
  await page.getByRole('option', { name, exact: true }).click();
}

test('table moves, deleted rows and conflicting values survive reloads, and erasing history asks about them @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.page.keyboard.insertText(costs);
  const bo = await Writer.open(await browser.newContext(phone), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text === costs);
  await cell(bo, 1, 2).tap();
  await cell(ana, 1, 0).click();
  const typing = bo.page.keyboard.type(' ordered them from the shop on Mill Lane today', { delay: 30 });
  await choose(ana, 'Move row down');
  await choose(ana, 'Move row down');
  await typing;
  await expect(cell(ana, 3, 2)).toHaveText('Ana ordered them from the shop on Mill Lane today');
  await expect(ana.page.locator('.cm-peer-caret')).toBeVisible();
  await ana.whole();
  await ana.page.reload();
  await expect(items(ana)).toHaveText(['Rope', 'Paint', 'Nets']);
  await ana.page.keyboard.press('ControlOrMeta+z');
  await expect(items(bo)).toHaveText(['Rope', 'Nets', 'Paint']);

  await ana.switchNetwork(false);
  for (const [writer, amount] of [
    [ana, '150'],
    [bo, '180'],
  ] as const) {
    await cell(writer, 2, 1).click();
    await writer.page.keyboard.press('ControlOrMeta+a');
    await writer.page.keyboard.type(amount);
    await cell(writer, 1, 2).click();
  }
  await choose(ana, 'Delete row');
  await bo.page.keyboard.type(' paid cash');
  await cell(bo, 2, 1).click();
  await ana.switchNetwork(true);
  await expect(cell(ana, 1, 1)).toHaveText(/^1[58]0 \/ 1[58]0$/);
  await cell(ana, 2, 0).click({ modifiers: ['Shift'] });
  await button(bo, 'Review').click();
  await button(bo, 'Restore paid cash').click();
  await expect(ana.editor.locator('tr').nth(1)).toHaveText('Rope15Bo paid cash');

  const { hash } = new URL(ana.page.url());
  await ana.page.evaluate(() => (location.hash = '#/settings'));
  await unfold(ana.page, 'Advanced');
  await button(ana, 'Erase history…').click();
  await expect(ana.page.getByRole('dialog')).toContainText(/1[58]0 \/ 1[58]0/);
  await button(ana, 'Discard the other versions').click();
  await button(ana, 'Erase history').click();
  await expect(ana.page.getByText('You erased the history').first()).toBeVisible({ timeout: 60_000 });
  await ana.page.evaluate(to => (location.hash = to), hash);
  await expect(items(ana)).toHaveText(['Rope', 'Nets', 'Paint']);
  await expect(cell(ana, 2, 1)).toHaveText(/^1[58]0$/);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

const rounds = Number(process.env.PEERLOOM_ROUNDS ?? 3);

for (const [version, commit] of [
  ['1.0', 'c55d35de'],
  ['1.1', 'a7ae960a'],
  ['1.2', 'faf9f73f'],
  ['1.3', '755f7a18'],
] as const)
  test(
    `with a tab of version ${version}, copies converge and both versions’ merge repairs terminate`,
    { tag: '@slow' },
    async ({ browser, startServer }) => {
      test.setTimeout(60_000 * (rounds + 1));
      const port = await freePort();
      const oldPort = await freePort();
      const url = `http://localhost:${String(port)}`;
      const oldUrl = `http://localhost:${String(oldPort)}`;
      await startServer(['--origin', url, '--origin', oldUrl], port);
      const app = await createSignalingServer({
        distDir: releasedPath(commit, 'app'),
        port: oldPort,
        also: [url.replace('http', 'ws')],
      });
      try {
        const old = await Writer.open(await browser.newContext(), oldUrl, 'Old');
        const { hash } = new URL(await old.shareLink());
        const today = await Writer.open(await browser.newContext(), `${url}/s${hash}`, 'Today');
        const writers = [old, today];
        for (const writer of writers) await writer.loaded();
        const random = new SeededRandom(String(commitSeed()));
        for (let round = 0; round < rounds; round++) {
          const start = `- [ ] Fee 120\n- [ ] Cook: \n\n${costs} of round ${String(round)}`;
          await old.editor
            .getByText(/^End|Start writing/)
            .first()
            .click({ force: true });
          await old.page.keyboard.press('ControlOrMeta+a');
          await old.page.keyboard.insertText(start);
          await allEqual(writers, text => text === start);
          await today.switchNetwork(false);
          const story: string[] = [];
          for (const writer of [old, old, old, today, today, today]) {
            const { keyboard } = writer.page;
            const cells = writer.editor.locator('th, td');
            await cells.first().waitFor();
            const index = random.below(await cells.count());
            await cells.nth(index).click();
            const kind = random.below(5);
            let step = kind === 0 ? String(500 + story.length) : ` word${String(story.length)}`;
            if (kind === 0) await keyboard.press('ControlOrMeta+a');
            if (kind < 2) await keyboard.type(step);
            else {
              await keyboard.press('Alt+F10');
              const options = writer.page.getByRole('option', { name: /row|column/ });
              await expect(options.first(), story.join()).toBeVisible();
              const option = options.nth(random.below(await options.count()));
              step = await option.innerText();
              await option.click();
            }
            story.push(`${String(index)}: ${step}`);
          }
          for (const [writer, keys] of [
            [old, 'Backspace 5 ArrowDown End A l'],
            [today, 'Alt+ArrowDown ArrowUp End B o'],
          ] as const)
            for (const key of ['ControlOrMeta+Home', 'End', ...keys.split(' ')])
              await writer.page.keyboard.press(key);
          for (const { page } of writers) {
            await page.keyboard.press('ControlOrMeta+End');
            for (let n = 3 + random.below(6); n > 0; n--) await page.keyboard.press('Shift+ArrowLeft');
            await page.keyboard.press(random.below(2) === 0 ? 'ControlOrMeta+b' : 'ControlOrMeta+i');
          }
          await today.switchNetwork(true);
          const logs = () =>
            Promise.all(
              writers.map(({ page }) => page.evaluate('peerloom.session.replica.delivered.length')),
            );
          // Longer than the pause after which each version looks for something to repair.
          await expect(async () => {
            await allEqual(writers, () => true);
            const before = await logs();
            await today.page.waitForTimeout(4000);
            expect(await logs()).toEqual(before);
          }, story.join(', ')).toPass({ timeout: 45_000 });
        }
        expect([...old.errors, ...today.errors]).toEqual([]);
      } finally {
        await app.close();
      }
    },
  );

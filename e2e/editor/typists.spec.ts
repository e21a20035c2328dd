/** People who type at the same time (docs/testing.md), in browsers of their own and in real time. */
import { runScenario } from '../../src/app/testing/random-user/run-scenario.ts';
import { realPeers } from '../documents/random-user/real-peers.ts';
import { expect, test } from '../support/test.ts';
import { besideRelease } from '../released/beside-release.ts';
import { type Writer, allEqual } from '../support/writer.ts';

for (let seed = 1; seed <= 20; seed++)
  test(
    `what people type at the same time stays whole, with seed ${String(seed)}`,
    { tag: '@slow' },
    async ({ browser, server }) => {
      test.setTimeout(600_000);
      expect(await runScenario(realPeers(browser, server.url), seed)).toBeUndefined();
    },
  );

async function expectRest(old: Writer, today: Writer): Promise<void> {
  const lengths = () =>
    Promise.all(
      [old, today].map(({ page }) => page.evaluate(() => peerloom?.session.replica.delivered.length)),
    );
  await expect(async () => {
    const before = await lengths();
    await today.page.waitForTimeout(5000);
    expect(new Set([...before, ...(await lengths())]).size).toBe(1);
  }).toPass();
  expect(await old.text()).toBe(await today.text());
}

test(
  'with a tab of version 1.2.0, copies converge and merge repairs terminate',
  { tag: '@slow' },
  ({ browser, startServer }) =>
    besideRelease(browser, startServer, 'faf9f73f', 'Pay 120\n\nWho: tbd\n\n- Food', async (old, today) => {
      await today.switchNetwork(false);
      for (const [{ page, editor }, amount, who, end] of [
        [old, '150', 'Ana calls', '\nRope'],
        [today, '180', 'ask Bo', ' for ten'],
      ] as const) {
        for (const [line, words] of [
          ['Pay', amount],
          ['Who', who],
        ] as const) {
          await editor.getByText(line).click();
          for (const key of ['End', 'Backspace', 'Backspace', 'Backspace']) await page.keyboard.press(key);
          await page.keyboard.type(words);
        }
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.type(end);
      }
      await today.switchNetwork(true);
      await allEqual([old, today], now => /^Pay 1[58]0\n/.test(now));
      await expectRest(old, today);
      for (const words of ['150', '180', 'Ana calls', 'ask Bo', 'for ten', 'Rope'])
        await expect(today.editor).toContainText(words);
    }),
);

for (const mover of ['old', 'today'] as const)
  test(
    `with a tab of version 1.3.0, moves by the ${mover} one lose no words, and merge repairs terminate`,
    { tag: '@slow' },
    ({ browser, startServer }) => {
      const lists = ['Nets Rope', 'Oars Tent', 'Maps Food', 'Cake Milk', 'Keys Lamp'];
      const text = lists.map(items => items.replace(/(\w+) ?/g, '- [ ] $1 box\n')).join('\nAnd\n\n');
      return besideRelease(browser, startServer, '755f7a18', `# Trip\n\n${text}\nEnd`, async (old, today) => {
        const [first, second] = mover === 'old' ? [old, today] : [today, old];
        const press = async ({ page, editor }: Writer, item: string, ...keys: string[]): Promise<void> => {
          await editor.getByText(item).click();
          for (const key of ['End', ...keys]) await page.keyboard.press(key);
        };
        await today.switchNetwork(false);
        for (const item of ['Rope', 'Tent', 'Food', 'Milk', 'Lamp']) await press(first, item, 'Alt+ArrowUp');
        await press(second, 'Rope', ...' for all'.split(''));
        await press(second, 'Tent', 'ControlOrMeta+Enter');
        await press(second, 'Food', 'Alt+ArrowUp');
        await press(second, 'Milk', 'Backspace', 'Backspace', 'Backspace', ...'jug'.split(''));
        await press(second, 'Lamp', 'ControlOrMeta+x');
        await today.switchNetwork(true);
        await allEqual([old, today], now => now.includes('for all') && /Tent[^]*Oars/.test(now));
        await expectRest(old, today);
        for (const words of [
          'Nets box',
          'Rope box',
          'for all',
          'Tent box',
          'Food box',
          'Milk',
          'jug',
          'Keys box',
        ])
          await expect(today.editor).toContainText(words);
      });
    },
  );

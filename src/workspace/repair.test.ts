/** Programs repair what concurrent edits have damaged, as the app does. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { eraseAndSync, options, secret } from '../space/erasure/spaces.testing.ts';
import type { Space } from '../space/space.ts';
import type { SpaceText } from '../space/space-text.ts';
import { TestNetwork } from '../space/testing.ts';
import { openWorkspace } from './index.ts';
import { MergeSearch } from './merge/merge-search.ts';

const before = 'Trip\n\n- [ ] Book the bus\n\nPrice: 99 euros\n';
const soon = { timeout: 60_000, interval: 100 };

const ownText = (space: Space): SpaceText => space.document('own').text('notes');

function change(text: SpaceText, price: string): void {
  for (const [from, to] of [
    ['99', price],
    ['[ ]', '[x]'],
  ] as const) {
    const skipped = from === '[ ]' ? 1 : 0;
    const at = text.toString().indexOf(from) + skipped;
    text.delete(at, from.length - 2 * skipped);
    text.insert(at, to.slice(skipped, to.length - skipped));
  }
}

/** Ana and Bo have a page and a text of their own. */
async function twoPrograms(repair: readonly [ana: boolean, bo: boolean]) {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
  const first = (await openWorkspace(ana, { repair: repair[0] })).create('page', 'Trip');
  first.text.set(before);
  ownText(ana).set(before);
  await network.sync(ana, bo);
  const second = (await openWorkspace(bo, { repair: repair[1] })).open('page', 'Trip');
  const changeApart = async (): Promise<void> => {
    network.partition(['Ana'], ['Bo']);
    for (const text of [first.text, ownText(ana)]) change(text, '150');
    for (const text of [second.text, ownText(bo)]) change(text, '180');
    network.heal();
    await network.sync(ana, bo);
  };
  return { network, ana, bo, first, second, changeApart };
}

test('two programs that tick one box and set one price get one tick and both prices, and their own text stays', async () => {
  const { ana, first, second, changeApart } = await twoPrograms([true, true]);
  await changeApart();
  for (const page of [first, second])
    await vi.waitFor(
      () => expect(page.toMarkdown()).toMatch(/- \[x\] Book the bus\n\nPrice: (150 \/ 180|180 \/ 150) euros/),
      soon,
    );
  expect(ownText(ana).toString()).toMatch(/\[xx\][^]*(150180|180150)/);
});

test(
  'no repair runs before a concurrent edit, or in a program that has turned it off',
  { tags: 'rest' },
  async () => {
    const tick = vi.spyOn(MergeSearch.prototype, 'tick');
    onTestFinished(() => tick.mockRestore());
    const { network, ana, bo, first, second, changeApart } = await twoPrograms([false, true]);
    for (const page of [first, second, first]) {
      page.text.insert(page.text.length, 'In turn. ');
      await network.sync(ana, bo);
    }
    let ticks = 0;
    bo.internals.runtime.use({ tick: () => ticks++ });
    await vi.waitFor(() => expect(ticks).toBeGreaterThan(4), soon);
    expect(tick).not.toHaveBeenCalled();
    await changeApart();
    await vi.waitFor(() => expect(first.toMarkdown()).toContain('- [x] Book'), soon);
    expect(new Set(tick.mock.contexts).size).toBe(1);
    await expect(openWorkspace(ana, { repair: 'no' } as never)).rejects.toThrow('true or false as repair');
  },
);

test.for([
  ['99', '150', '180'],
  ['120', '150', '180'],
] as const)(
  '[ERASE6] %s, changed to %s and %s across an erasure, shows both numbers',
  { tags: 'rest' },
  async ([old, hers, his]) => {
    const { network, ana, bo, first, second } = await twoPrograms([true, true]);
    first.text.set(secret);
    first.text.set(`Price: ${old} euros`);
    await network.sync(ana, bo);
    network.partition(['Bo']);
    first.text.set(`Price: ${hers} euros`);
    second.text.set(`Price: ${his} euros`);
    await bo.token();
    await eraseAndSync(network, ana, bo);
    await vi.waitFor(() => expect(first.toMarkdown()).toBe(`Price: ${hers} ${his} euros`), soon);
  },
);

test(
  'a program’s row stays under its headings, and its moved line takes a tick along',
  { tags: 'rest' },
  async () => {
    const { network, ana, bo, first, second } = await twoPrograms([true, true]);
    const head = '| Name | Owes | Paid |\n| --- | --- | --- |\n| Kim | 0 | 0 |\n';
    first.text.set(`- [ ] Nets\n- [ ] Rope\n- [ ] Oars\n\nFees\n\n${head}`);
    await network.sync(ana, bo);
    network.partition(['Ana'], ['Bo']);
    const narrow = '| Name | Paid |\n| --- | --- |\n| Kim | 0 |\n';
    first.text.set(`- [ ] Oars\n- [ ] Nets\n- [ ] Rope\n\nFees\n\n${narrow}`);
    second.text.set(`- [ ] Nets\n- [ ] Rope\n- [x] Oars\n\nFees\n\n${head}| Pia | 40 | 5 |\n`);
    network.heal();
    await network.sync(ana, bo);
    await vi.waitFor(
      () =>
        expect(first.toMarkdown()).toBe(
          `- [x] Oars\n- [ ] Nets\n- [ ] Rope\n\nFees\n\n${narrow}| Pia | 5 |\n`,
        ),
      soon,
    );
  },
);

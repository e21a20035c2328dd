/**
 * Five peers, split 2 | 3, who edit each kind of document on both sides: once healed all of it is
 * the same on every screen, and so is its cloth.
 */
import { allTheSame, clothOf, everything, tabOf } from '../support/tab.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

const names = ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli'];
const small = { viewport: { width: 960, height: 600 } };

test(
  'five people’s edits to each kind of document on both sides of a partition converge',
  { tag: '@slow', lock: '-exclusive-' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(small), server.url, 'Ana');
    await ana.type('Start. ');
    const { page } = ana;
    const make = async (kind: string, name: string): Promise<void> => {
      await page.getByRole('button', { name: 'New document' }).click();
      await page.getByRole('menuitem', { name: kind, exact: true }).click();
      await page.getByRole('textbox', { name: `Name of the ${kind.toLowerCase()}` }).fill(name);
      await page.keyboard.press('Enter');
    };
    await make('Poll', 'Which harbour?');
    for (const answer of ['North', 'South']) {
      await page.getByRole('textbox', { name: 'Add an answer' }).fill(answer);
      await page.keyboard.press('Enter');
    }
    await make('Board', 'Who brings what');
    for (const card of ['Lantern', 'Rope']) {
      await page.getByRole('textbox', { name: 'Add a card to To do' }).fill(card);
      await page.keyboard.press('Enter');
    }
    await page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name: 'Start.' }).click();
    const link = await ana.shareLink();
    const others = await Promise.all(
      names.slice(1).map(async name => Writer.open(await browser.newContext(small), link, name)),
    );
    const writers = [ana, ...others];
    await Promise.all(writers.map(writer => writer.connectedTo(4)));
    const settled = async (some: readonly Writer[]): Promise<number> =>
      new Set(await Promise.all(some.map(one => everything(tabOf(one))))).size;
    await expect.poll(() => settled(writers)).toBe(1);

    const [minority, majority] = [writers.slice(0, 2), writers.slice(2)];
    const switchLinks = async (on: boolean): Promise<void> => {
      for (const writer of minority) await writer.switchLinks(names.slice(2), on);
    };
    await switchLinks(false);

    // Everybody on the page, then a comment, a card, a move, an answer and a ballot on each side.
    // One after the other on each side: a person who sets out behind half of another's words
    // writes into them.
    for (const side of [minority, majority])
      for (const writer of side) {
        const words = `${names[writers.indexOf(writer)] ?? ''} was here. `;
        await writer.append(words);
        for (const reader of side) await expect(reader.editor).toContainText(words.trim());
      }
    for (const writer of [minority[1], majority[1]]) {
      if (writer === undefined) throw new Error('nobody');
      const { page } = writer;
      await page.keyboard.press('ControlOrMeta+Home');
      await page.keyboard.press('Shift+F2');
      await page.getByRole('textbox', { name: 'Your comment' }).fill('From my side.');
      await page.keyboard.press('ControlOrMeta+Enter');
      const rail = page.getByRole('navigation', { name: 'Documents' });
      await rail.getByRole('link', { name: 'Who brings what' }).click();
      await page.getByRole('textbox', { name: 'Add a card to Done' }).fill('Another');
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name: 'Lantern', exact: true }).click();
      await page
        .getByRole('combobox', { name: 'Column' })
        .selectOption(writer === minority[1] ? 'Doing' : 'Done');
      await page.keyboard.press('Escape');
      await rail.getByRole('link', { name: 'Which harbour?' }).click();
      if (writer !== ana) await page.getByRole('button', { name: 'Edit', exact: true }).click();
      await page.getByRole('textbox', { name: 'Add an answer' }).fill('Neither');
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name: writer === minority[1] ? /^North, / : /^South, / }).click();
    }
    await expect.poll(() => settled(minority)).toBe(1);
    await expect.poll(() => settled(majority)).toBe(1);
    expect(await settled([...minority, ...majority])).toBe(2);

    await switchLinks(true);
    await expect.poll(() => settled(writers)).toBe(1);
    await allEqual(writers, text => names.every(name => text.includes(`${name} was here.`)));
    const all = await everything(tabOf(ana));
    // The card is one card, and both ballots count.
    expect(all.split('"Lantern"').length - 1).toBe(1);
    expect(all.split('From my side.').length - 1).toBe(2);
    for (const writer of writers) await writer.openNetworkView();
    await allTheSame(writers.map(tabOf), clothOf);
    expect(writers.flatMap(({ errors }) => errors)).toEqual([]);
  },
);

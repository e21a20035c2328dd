/**
 * Three devices type unique words into random fields, delete, go offline, reload and merge. Nobody
 * removes a word, so afterwards each must be on the screen, in Review or under Deleted on all three.
 * The test finds fields and menus by role, so a new line in kinds.ts is all that a kind needs.
 */
import type { Locator, Page } from '@playwright/test';
import { commitSeed } from '../../scripts/commit.mjs';
import { kindStrings as kinds } from '../../src/app/documents/kind-strings.ts';
import { knownKinds } from '../../src/base/document-kinds.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const seed = String(commitSeed());
const rounds = Number(process.env.PEERLOOM_ROUNDS ?? 3);
/** A page is slotted into `main`, so it is not among its descendants. */
const main = (page: Page) => page.locator('main, ws-page');
const dialog = (page: Page) => page.getByRole('dialog');
/** Items that open in a dialog, such as cards. */
const openable = (page: Page) => main(page).locator('[role=button][aria-roledescription]');
const menus = (page: Page) => main(page).getByRole('button', { name: /: more$/ });

class Session {
  readonly typed: string[] = [];
  readonly #random: SeededRandom;

  constructor(name: string) {
    this.#random = new SeededRandom(`${seed} ${name}`);
  }
  below(count: number): number {
    return this.#random.below(count);
  }

  /** `choice` is shared by all devices in a round, so that they often pick the same thing. */
  async #pick(all: Locator, choice: number): Promise<Locator | undefined> {
    const count = await all.count();
    return count === 0 ? undefined : all.nth((this.below(4) === 0 ? this.below(count) : choice) % count);
  }

  /** Appends a word. Now and then the page reloads in the middle. */
  async type(writer: Writer, field: Locator, mayReload = false): Promise<void> {
    const { page } = writer;
    const word = `w${String(this.typed.length).padStart(3, '0')}x`;
    this.typed.push(word);
    const label = (await field.getAttribute('aria-label')) ?? '';
    const isLine = await field.evaluate(element => element.localName === 'textarea');
    await field.focus();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type(` ${word}`);
    if (mayReload && this.below(3) === 0) {
      await reload(writer);
      const again = main(page).getByRole('textbox', { name: label, exact: true });
      if (!label.startsWith('Add ')) return;
      await again.first().focus();
    }
    if (isLine) await page.keyboard.press('Enter');
  }

  async typeSomewhere(writer: Writer, choice: number): Promise<void> {
    const field = await this.#pick(main(writer.page).getByRole('textbox'), choice);
    if (field !== undefined) await this.type(writer, field, true);
  }

  async editItem(writer: Writer, choice: number): Promise<void> {
    const { page } = writer;
    const item = await this.#pick(openable(page), choice);
    if (item === undefined) {
      if (await this.#choose(page, /^Rename/, choice))
        await this.type(writer, main(page).locator('textarea:focus'));
      return;
    }
    await item.click();
    // The title is first, and Enter in it closes the dialog.
    const fields = dialog(page).getByRole('textbox').and(page.locator(':not([type=date])'));
    for (const field of (await fields.all()).reverse()) await this.type(writer, field);
    await expect(dialog(page)).toBeHidden();
  }

  async deleteItem({ page }: Writer, choice: number): Promise<void> {
    const item = this.below(2) === 0 ? await this.#pick(openable(page), choice) : undefined;
    if (item === undefined) await this.#choose(page, /^Delete/, choice);
    else {
      await item.click();
      await dialog(page)
        .getByRole('button', { name: /^Delete/ })
        .click();
    }
  }

  async #choose(page: Page, name: RegExp, choice: number): Promise<boolean> {
    const menu = await this.#pick(menus(page), choice);
    if (menu === undefined) return false;
    await menu.click();
    await page.getByRole('menuitem').first().waitFor();
    const item = page.getByRole('menuitem', { name });
    const isThere = (await item.count()) > 0;
    await (isThere ? item.click() : page.keyboard.press('Escape'));
    return isThere;
  }
}

const setNetwork = ({ page }: Writer, on: boolean) =>
  page.evaluate(on => {
    sessionStorage.setItem('test-offline', on ? '' : 'yes');
    dispatchEvent(new Event(on ? 'online' : 'offline'));
  }, on);

async function reload(writer: Writer): Promise<void> {
  await writer.kept();
  await writer.page.reload();
  await main(writer.page).getByRole('textbox').first().waitFor();
}

async function merged(writers: readonly Writer[]): Promise<void> {
  for (const writer of writers) await setNetwork(writer, true);
  const clockOf = ({ page }: Writer) =>
    page.evaluate(() => [...(globalThis.peerloom?.session.replica.clock ?? [])].sort().join());
  for (const writer of writers) await writer.kept();
  await expect.poll(async () => new Set(await Promise.all(writers.map(clockOf))).size).toBe(1);
}

/** The document, its deleted items and Review, as a person finds them. */
async function readable(page: Page): Promise<string> {
  const deleted = main(page).locator('details:not([open]) > summary', { hasText: /^Deleted/ });
  if (await deleted.isVisible()) await deleted.press('Enter');
  const read = async () =>
    `${await page.getByRole('main').ariaSnapshot()} ${(await openable(page).or(main(page).getByRole('textbox')).allTextContents()).join(' ')}`;
  let text = await read();
  // Comments are only in the opened item.
  for (const item of await openable(page).all()) {
    await item.press('Enter');
    text += await dialog(page).ariaSnapshot();
    await page.keyboard.press('Escape');
    await expect(dialog(page)).toBeHidden();
  }
  const review = main(page).getByRole('button', { name: 'Review', exact: true });
  if (await review.isVisible()) {
    await review.click();
    await main(page).getByRole('region', { name: 'What was merged' }).waitFor();
    text += await read();
    await page.keyboard.press('Escape');
  }
  return text;
}

for (const kind of knownKinds)
  test(`no word typed into a ${kind} document is lost @slow`, async ({ browser, server }) => {
    test.info().annotations.push({ type: 'seed', description: `PEERLOOM_SEED=${seed}` });
    const open = async (url: string, name: string): Promise<Writer> => {
      const context = await browser.newContext();
      // The app's own switch ends with the page. This one lasts through a reload.
      await context.addInitScript(() => {
        Object.defineProperty(navigator, 'onLine', {
          get: () => sessionStorage.getItem('test-offline') !== 'yes',
        });
      });
      return Writer.open(context, url, name);
    };
    const ana = await open(server.url, 'Ana');
    await ana.type('# Start');
    const link = await ana.shareLink();
    const writers = [ana, await open(link, 'Bo'), await open(link, 'Cleo')];
    const session = new Session(kind);
    await ana.page.getByRole('button', { name: 'New document' }).click();
    await ana.page.getByRole('menuitem', { name: kinds[kind].name, exact: true }).click();
    await expect(ana.page).toHaveTitle(new RegExp(`^${kinds[kind].untitled}`));
    await main(ana.page).getByRole('textbox').first().waitFor();
    const adders = await main(ana.page).getByRole('textbox', { name: /^Add / }).all();
    for (const field of [...adders.slice(0, 1), ...adders.slice(0, 2)]) await session.type(ana, field);
    await merged(writers);
    const { hash } = new URL(ana.page.url());
    for (const { page } of writers) {
      await page.evaluate(hash => (location.hash = hash), hash);
      await expect(page).toHaveTitle(await ana.page.title());
      await main(page).getByRole('textbox').first().waitFor();
      const edit = main(page).getByRole('button', { name: 'Edit', exact: true, pressed: false });
      if (await edit.isVisible()) await edit.click();
    }

    for (let round = 0; round < rounds; round++) {
      const [item, field] = [session.below(60), round === 0 ? 0 : session.below(60)];
      // At most one stays online, so nothing changes under the pointer.
      for (const writer of writers.slice(session.below(2))) await setNetwork(writer, false);
      for (const writer of writers) {
        await session.editItem(writer, item);
        await session.typeSomewhere(writer, field);
        if (round > 0 && session.below(3) === 0) await session.deleteItem(writer, item);
      }
      await merged(writers);
    }

    for (const writer of writers) {
      await reload(writer);
      const missing = async () => {
        const text = await readable(writer.page);
        return session.typed.filter(word => !text.includes(word));
      };
      await expect.poll(missing, { message: `words that are lost with PEERLOOM_SEED=${seed}` }).toEqual([]);
      expect(writer.errors).toEqual([]);
    }
  });

test('no word typed into one table cell, or one folder’s name, on two devices apart is lost @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.editor.focus();
  await ana.page.keyboard.insertText('# Plan\n\n| Who | What |\n| --- | --- |\n| Ana | Oars |\n\nEnd');
  const nameFolder = async (page: Page, menu: string, item: RegExp, name: string): Promise<void> => {
    await page.getByRole('button', { name: menu }).press('Enter');
    await page.getByRole('menuitem', { name: item }).press('Enter');
    await page.getByRole('textbox', { name: 'Name of the folder' }).fill(name);
    await page.keyboard.press('Enter');
  };
  await nameFolder(ana.page, 'New document', /^New folder/, 'Club');
  const writers = [ana, await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo')];
  await merged(writers);
  for (const writer of writers) await writer.switchNetwork(false);
  for (const [at, { page }] of writers.entries()) {
    await page.locator('.md-table-box td').last().click();
    await page.keyboard.press('End');
    await page.keyboard.type(` cell${String(at)}x`);
    await nameFolder(page, 'Club: more', /^Rename/, `folder${String(at)}x`);
  }
  for (const writer of writers) await writer.switchNetwork(true);
  await merged(writers);
  for (const writer of writers) {
    await reload(writer);
    const missing = async () => {
      const text =
        (await writer.page.getByRole('navigation').first().ariaSnapshot()) + (await readable(writer.page));
      return ['cell0x', 'cell1x', 'folder0x', 'folder1x'].filter(word => !text.includes(word));
    };
    await expect.poll(missing).toEqual([]);
  }
});

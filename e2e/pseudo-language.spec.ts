/**
 * The screens in a longer, accented pseudo-language have no untranslated or clipped text, and those in
 * German no clipped text. With PEERLOOM_SHOTS=DIR each screen is saved there.
 */
import type { Locator, Page } from '@playwright/test';
import { inGerman, inPseudo, languageFaultsOf, pseudo, servePseudoLanguage } from './pseudo-language.ts';
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

type Role = Parameters<Page['getByRole']>[0];

/** Finds controls by their English, with `*` for a parameter. */
class Tour {
  readonly page: Page;
  readonly faults = new Map<string, string>();
  readonly #isPseudo: boolean;

  constructor(page: Page, isPseudo: boolean) {
    this.page = page;
    this.#isPseudo = isPseudo;
  }
  own = (text: string): string => (this.#isPseudo ? pseudo(text) : text);
  label = (english: string): RegExp => (this.#isPseudo ? inPseudo : inGerman)(english);
  find = (role: Role, english: string): Locator =>
    this.page.getByRole(role, { name: this.label(english) }).last();
  press = (english: string, role: Role = 'button') => this.find(role, english).click();
  key = (key: string) => this.page.keyboard.press(key);
  get dialog(): Locator {
    return this.page.getByRole('dialog').or(this.page.getByRole('alertdialog')).last();
  }

  async enter(field: string, text: string): Promise<void> {
    await this.find('textbox', field).fill(this.own(text));
    await this.key('Enter');
  }
  async look(screen: string, shown?: Locator): Promise<void> {
    await shown?.waitFor();
    // A screen's parts load lazily, and nothing says when the last one is there.
    await this.page.waitForTimeout(500);
    for (const fault of await languageFaultsOf(this.page))
      if (!this.faults.has(fault) && (this.#isPseudo || fault.startsWith('clipped')))
        this.faults.set(fault, screen);
    const folder = process.env.PEERLOOM_SHOTS;
    const name = `${this.#isPseudo ? 'pseudo' : 'de'}-${String(this.page.viewportSize()?.width)}-${screen}`;
    if (folder !== undefined) await this.page.screenshot({ path: `${folder}/${name}.png` });
  }
  async unfold(within: Locator): Promise<void> {
    await within
      .locator('details')
      .evaluateAll(folds => folds.forEach(fold => fold.setAttribute('open', '')));
  }
  /** Looks at the dialog, if there is one, and leaves it. */
  async lookAndLeave(screen: string, shown?: Locator): Promise<void> {
    await this.look(screen, shown);
    if (await this.dialog.locator('details').first().isVisible()) {
      await this.unfold(this.dialog);
      await this.look(`${screen}-unfolded`);
    }
    await this.key('Escape');
  }
  /** The menu, and what each of its entries with an ellipsis opens. */
  async menu(screen: string, open: () => Promise<void>): Promise<void> {
    const entries = this.page.getByRole('menuitem', { name: /…$/, disabled: false });
    await open();
    await this.look(screen, this.page.getByRole('menu'));
    const names = await entries.allInnerTexts();
    await this.key('Escape');
    for (const [n, name] of names.entries()) {
      await open();
      await entries.filter({ hasText: name }).first().click();
      await this.lookAndLeave(`${screen}-${String(n)}`);
    }
  }
  async rail(): Promise<void> {
    // On a phone, Escape may be about to close it.
    await this.page.waitForTimeout(500);
    if (!(await this.find('button', 'New document').isVisible()))
      await this.page.getByRole('banner').getByRole('button').first().click();
  }
  async add(kind: string, field: string, name: string): Promise<void> {
    await this.rail();
    await this.press('New document');
    await this.look('new-document');
    await this.press(kind, 'menuitem');
    await this.look(`empty-${kind}`, this.find('textbox', field));
    await this.enter(field, name);
  }
  async command(english: string): Promise<void> {
    await this.key('ControlOrMeta+k');
    await this.page.getByRole('option').getByText(this.label(english)).click();
  }
  async beside(tab: string): Promise<void> {
    await expect(async () => {
      if (!(await this.find('tab', tab).isVisible()))
        await this.page
          .getByRole('button', { name: new RegExp(`${this.label('People').source.slice(0, -1)}, `) })
          .click();
      await this.find('tab', tab).click({ timeout: 3000 });
    }).toPass();
  }
}

type Journey = (tour: Tour, openGuest: (link: string) => Promise<Tour>) => Promise<void>;

const writing: Journey = async tour => {
  const { page } = tour;
  await tour.look('start', tour.find('region', 'Getting started'));
  await page.keyboard.insertText(tour.own('# Sommerfest\n\nUm **neun** am Steg.\n\n- [ ] Zelte\n\n'));
  await tour.key('/');
  await tour.look('insert', page.getByRole('listbox'));
  await page.getByRole('option').getByText(tour.label('Table')).click();
  await tour.look('table', page.getByRole('table'));
  await page.getByText(tour.own('neun')).dblclick();
  await tour.look('selection', tour.find('toolbar', 'Selected text'));
  await tour.key('ControlOrMeta+k');
  await tour.lookAndLeave('link', tour.find('textbox', 'Address of the link'));
  await tour.key('ControlOrMeta+f');
  await tour.press('Replace');
  await tour.lookAndLeave('find');
  await tour.press('Read');
  await tour.look('reading', page.getByRole('article'));
  await tour.press('Write');
  await page.getByText(tour.own('neun')).click();
  await tour.key('ControlOrMeta+k');
  await tour.lookAndLeave('commands', tour.dialog);
  for (const command of ['Keyboard shortcuts', 'Export…', 'Files']) {
    await tour.command(command);
    await tour.lookAndLeave(command, tour.dialog);
  }
  await page.getByText(tour.own('neun')).click();
  await tour.key('Shift+F2');
  await tour.find('textbox', 'Your comment').fill(tour.own('Welcher Steg?'));
  await tour.look('new-comment');
  await tour.key('ControlOrMeta+Enter');
  await tour.look('comments');
  await tour.beside('History');
  await tour.press('Name this version');
  await tour.look('history');
  await tour.enter('Name of this version', 'Entwurf');
  await page.getByRole('button', { name: new RegExp(`^${tour.own('Entwurf')}`) }).click();
  await tour.look('version', tour.find('button', 'Close this version'));
  await tour.command('Search all documents');
  await page.getByRole('searchbox').fill(tour.own('Steg'));
  await tour.look('search', page.getByRole('search').getByRole('link').first());
};

async function guestLink(tour: Tour): Promise<string> {
  await tour.press('Share');
  await tour.press('Guest link…');
  await tour.look('guest-link', tour.find('button', 'Make a guest link'));
  await tour.press('Make a guest link');
  const link = await tour.find('textbox', 'Guest link').inputValue();
  await tour.lookAndLeave('guest-link-made');
  return link;
}

const planning: Journey = async (tour, openGuest) => {
  const { page } = tour;
  await tour.add('Board', 'Name of the board', 'Aufgaben');
  await tour.enter('Add a card to *', 'Kuchen');
  await tour.look('board');
  await page.getByRole('button', { name: tour.own('Kuchen'), exact: true }).click();
  await tour.lookAndLeave('card', tour.dialog);
  await tour.add('Poll', 'Name of the poll', 'Ausflug');
  await tour.enter('Add an answer', 'Zoo');
  await tour.menu('poll-options', () => tour.press('Poll options'));
  const guest = await openGuest(await guestLink(tour));
  await guest.find('textbox', 'Your name').fill(tour.own('Pia'));
  await guest.page.getByLabel(tour.own('Zoo')).check();
  await guest.press('Send');
  await tour.look('poll', page.getByRole('button', { name: tour.own('Pia') }).first());
  await guest.look('guest-poll');
  await tour.menu('document-menu', async () => {
    await tour.rail();
    await page
      .getByRole('navigation')
      .getByRole('button', { name: `${tour.own('Ausflug')}:` })
      .click();
  });
};

const booking: Journey = async (tour, openGuest) => {
  const { page } = tour;
  await tour.add('Bookings', 'Name of the booking sheet', 'Elternabend');
  await tour.press('Dates…');
  await tour.dialog.locator('[type=date]').first().fill('2038-03-16');
  await tour.dialog.locator('[type=time]').first().fill('16:00');
  await tour.dialog.locator('[type=time]').last().fill('17:00');
  await page.getByLabel(tour.label('Length of each (minutes)')).fill('20');
  await tour.look('dates');
  await tour.dialog.locator('.primary').click();
  await page
    .locator('.bookable')
    .first()
    .getByRole('button', { name: tour.label('Book *') })
    .click();
  await tour.look('sheet', page.getByText(tour.label('Confirmed')));
  const guest = await openGuest(await guestLink(tour));
  await guest.find('textbox', 'Your name').fill(tour.own('Pia'));
  await guest.page.getByRole('button', { name: /16:20/ }).click();
  await guest.look('guest-sheet', guest.find('button', 'Add to calendar'));
  await tour.menu('slot-menu', () => page.locator('.bookable ws-menu').last().getByRole('button').click());
  await tour.menu('sheet-options', () => tour.press('Sheet options'));
  await tour.press('Week');
  await tour.look('week');
  await tour.rail();
  await tour.look('rail');
  for (const list of ['What’s new', 'Coming up']) {
    await tour.rail();
    await page
      .locator('ws-news')
      .getByRole('button', { name: new RegExp(tour.label(list).source.slice(0, -1)) })
      .click();
    await tour.lookAndLeave(list);
  }
};

const together: Journey = async tour => {
  const { page } = tour;
  const pill = page.locator('ws-pill').getByRole('button').first();
  await page.keyboard.insertText(tour.own('Kosten 120'));
  await tour.press('Share');
  const link = await tour.find('textbox', 'Invitation link').inputValue();
  await tour.look('share');
  await tour.press('Can read', 'radio');
  await tour.lookAndLeave('share-reading');
  const bo = await Writer.open(await page.context().browser()!.newContext(), link, tour.own('Bo'));
  await bo.connectedTo(1);
  await bo.shows(tour.own('Kosten 120'));
  await pill.click();
  await tour.look('status', tour.dialog);
  await tour.press('Network', 'switch');
  await tour.lookAndLeave('offline');
  for (const [n, writer] of [page, bo.page].entries()) {
    await writer.locator('.cm-content').press('ControlOrMeta+End');
    await writer.keyboard.press('Shift+ArrowLeft');
    await writer.keyboard.type(String(n + 5));
  }
  await bo.connectedTo(0);
  await pill.click();
  await tour.press('Network', 'switch');
  await tour.key('Escape');
  await tour.look('merged', page.locator('.cm-conflict').first());
  await tour.press('Review');
  await tour.look('review');
  await tour.press('Back to the page');
  await pill.click();
  await tour.press('Network view');
  const view = tour.find('region', 'Network view');
  await tour.look('network', view);
  for (const [n, tab] of (await view.getByRole('tab').all()).entries()) {
    await tab.click();
    await tour.look(`network-${String(n)}`);
  }
  await tour.press('Close the network view');
  await tour.menu('person', async () => {
    await tour.beside('People');
    await page.getByRole('button', { name: `${tour.own('Bo')}:` }).click();
  });
};

const settings: Journey = async tour => {
  const { page } = tour;
  await page.keyboard.insertText(tour.own('Verein'));
  await page.evaluate(() => (location.hash = '#/home'));
  await tour.look('spaces', page.locator('ws-home'));
  await page.evaluate(() => (location.hash = '#/settings'));
  await tour.look('settings', tour.find('combobox', 'Language'));
  await tour.unfold(page.locator('ws-settings'));
  await tour.look('advanced', tour.find('region', 'Connection doctor'));
  const openers = page.locator('ws-settings').getByRole('button', { name: /…$/, disabled: false });
  for (const [n, name] of (await openers.allInnerTexts()).entries()) {
    await openers.filter({ hasText: name }).first().click();
    await tour.lookAndLeave(`settings-${String(n)}`);
  }
  await tour.press('Make a recovery code');
  await tour.look('recovery-code', tour.find('status', 'Your recovery code'));
};

for (const { isPseudo, width, tag } of [
  { isPseudo: true, width: 390, tag: '@rest' },
  { isPseudo: true, width: 1280, tag: '@slow' },
  { isPseudo: false, width: 390, tag: '@slow' },
])
  for (const [name, journey] of Object.entries({ writing, planning, booking, together, settings }))
    test(
      `${name}, ${isPseudo ? 'pseudo-language' : 'German'}, ${String(width)} px`,
      { tag },
      async ({ browser, plainServer }) => {
        const tours: Tour[] = [];
        const open = async (url: string): Promise<Tour> => {
          const context = await browser.newContext({
            locale: 'de-DE',
            timezoneId: 'Europe/Berlin',
            reducedMotion: 'reduce',
            viewport: { width, height: 800 },
            hasTouch: width < 700,
          });
          if (isPseudo) await servePseudoLanguage(context);
          const tour = new Tour(await context.newPage(), isPseudo);
          tours.push(tour);
          await tour.page.goto(url);
          return tour;
        };
        const tour = await open(plainServer.url);
        await tour.page.evaluate(() => customElements.whenDefined('ws-tools').then(() => undefined));
        await tour.find('textbox', 'Page').focus();
        await journey(tour, open).finally(() =>
          expect
            .soft(tours.flatMap(({ faults }) => [...faults].map(([fault, screen]) => `${screen}: ${fault}`)))
            .toEqual([]),
        );
      },
    );

/** One browser that goes through screens in a language, and notes what is wrong with their text. */
import {
  expect,
  type Browser,
  type BrowserContextOptions,
  type Locator,
  type Page,
  type Request,
} from '@playwright/test';
import { atRest } from '../../../src/app/testing/at-rest.ts';
import { Writer } from '../../support/writer.ts';
import { fieldFaults } from './field-faults.ts';
import { layoutFaults } from './layout-faults.ts';
import { inLanguage, pseudo, servePseudoLanguage } from './pseudo-language.ts';
import { readScreen } from './read-screen.ts';

type Role = Parameters<Page['getByRole']>[0];

/** What the browsers of one test share. */
export interface Run {
  readonly browser: Browser;
  readonly url: string;
  /** The code of a catalogue, or `pseudo`. */
  readonly language: string;
  readonly width: number;
  /** Each with the first screen that had it. */
  readonly faults: Map<string, string>;
  /** The custom elements whose text was read. */
  readonly components: Set<string>;
}

/** Finds controls by their English, with `*` for a parameter. */
export class Tour {
  readonly page: Page;
  readonly run: Run;
  readonly #loading = new Set<Request>();

  private constructor(page: Page, run: Run) {
    this.page = page;
    this.run = run;
    page.on('request', request => {
      if (/script|font/.test(request.resourceType()) && !request.url().includes('worker'))
        this.#loading.add(request);
    });
    page.on('requestfinished', request => this.#loading.delete(request));
    page.on('requestfailed', request => this.#loading.delete(request));
    page.on('domcontentloaded', () => this.#loading.clear());
  }

  static async open(run: Run, url: string, options?: BrowserContextOptions): Promise<Tour> {
    const { browser, language, width } = run;
    const context = await browser.newContext({
      locale: language === 'pseudo' ? 'de' : language,
      timezoneId: 'Europe/Berlin',
      reducedMotion: 'reduce',
      viewport: { width, height: width < 700 ? 844 : 660 },
      hasTouch: width < 700,
      ...options,
    });
    if (language === 'pseudo') await servePseudoLanguage(context);
    const tour = new Tour(await context.newPage(), run);
    await tour.page.goto(url);
    return tour;
  }
  /** Another browser in the same language. */
  another = (url: string, options?: BrowserContextOptions) => Tour.open(this.run, url, options);
  /** A member whose own screens are English, and are not read. */
  member = async (link: string, name: string) =>
    Writer.open(await this.run.browser.newContext(), link, this.own(name));

  /** Text that a person enters. */
  own = (text: string): string => (this.run.language === 'pseudo' ? pseudo(text) : text);
  label = (english: string): RegExp => inLanguage(this.run.language, english);
  /** Matches a text that has this message in it. */
  part = (english: string): RegExp => new RegExp(this.label(english).source.slice(1, -1));
  text = (english: string): Locator =>
    this.page.getByText(this.part(english)).filter({ visible: true }).last();
  written = (text: string): Locator => this.find('textbox', 'Page').filter({ hasText: this.own(text) });
  /** The first visible content of a component. */
  inside = (component: string): Locator =>
    this.page.locator(`${component} *`).filter({ visible: true }).first();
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
  /** Waits until the app is loaded, and appends to the page. */
  async write(text: string): Promise<void> {
    await this.page.waitForFunction(() => customElements.get('ws-tools') !== undefined);
    await this.find('textbox', 'Page').press('ControlOrMeta+End');
    await this.page.keyboard.insertText(this.own(text));
  }
  async rename(name: string): Promise<void> {
    await this.page.evaluate(name => {
      const { session } = globalThis.peerloom!;
      session.setProfile({ ...session.profile(), name });
    }, this.own(name));
  }
  async shareLink(): Promise<string> {
    await this.press('Share');
    await this.press('Can edit', 'radio');
    await this.find('textbox', 'Invitation link').press('ControlOrMeta+c');
    const link = await this.find('textbox', 'Invitation link').inputValue();
    await this.lookAndLeave('share');
    return link;
  }
  async settings(): Promise<void> {
    await this.command('Settings');
    await this.look('settings', this.find('combobox', 'Language'));
    await this.unfold(this.page.locator('ws-settings'));
  }
  /** A screen's parts load lazily. This waits for three frames in a row without a script under way. */
  async #settle(): Promise<void> {
    let quietFrames = 0;
    while (quietFrames < 3) {
      await this.page.evaluate(() => new Promise(requestAnimationFrame));
      quietFrames = this.#loading.size === 0 ? quietFrames + 1 : 0;
    }
  }
  async look(screen: string, shown?: Locator): Promise<void> {
    const { language, width, faults, components } = this.run;
    await shown?.waitFor();
    await this.#settle();
    await this.page.evaluate(atRest);
    const read = await readScreen(this.page);
    const found = [
      ...(language === 'pseudo' ? read.untranslated.map(text => `untranslated: ${text.trim()}`) : []),
      ...read.clipped.map(text => `clipped: ${text}`),
      ...(await layoutFaults(this.page)),
      ...(await fieldFaults(this.page)),
    ];
    for (const fault of found) if (!faults.has(fault)) faults.set(fault, screen);
    for (const name of read.components) components.add(name);
    const folder = process.env.PEERLOOM_SHOTS;
    if (folder === undefined) return;
    for (const colorScheme of ['dark', 'light'] as const) {
      await this.page.emulateMedia({ colorScheme });
      await this.page.screenshot({
        path: `${folder}/${language}-${String(width)}-${colorScheme}-${screen}.png`,
      });
    }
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
      await this.lookAndLeave(`${screen}-${String(n)}`, this.dialog);
    }
  }
  async rail(): Promise<void> {
    // On a phone, Escape may be about to close it.
    await this.#settle();
    if (!(await this.find('button', 'New document').isVisible()))
      await this.page.getByRole('banner').getByRole('button').first().click();
  }
  async add(kind: string, field: string, name: string): Promise<void> {
    await this.rail();
    await this.press('New document');
    await this.look('new-document', this.page.getByRole('menu'));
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

export type Journey = (tour: Tour) => Promise<void>;

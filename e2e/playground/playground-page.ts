/** The playground, as its user sees it. */
import type { BrowserContext, Frame, FrameLocator, Locator, Page } from '@playwright/test';
import { expect } from '../support/test.ts';

export const wideScreen = { viewport: { width: 1440, height: 800 } };
/** It starts with three devices. */
export const narrowScreen = { viewport: { width: 1000, height: 900 } };

export class PlaygroundPage {
  readonly page: Page;
  readonly story: Locator;
  readonly events: Locator;
  readonly verdicts: Locator;

  constructor(page: Page) {
    this.page = page;
    this.story = page.getByRole('complementary', { name: 'Things to try' });
    this.events = page.getByRole('region', { name: 'Events' });
    this.verdicts = page.getByRole('contentinfo');
  }

  static async open(context: BrowserContext, root: string, path = 'playground'): Promise<PlaygroundPage> {
    const playground = new PlaygroundPage(await context.newPage());
    await playground.page.goto(`${root.replace(/\/$/, '')}/${path}`);
    await playground.ready();
    return playground;
  }
  async ready(): Promise<void> {
    await expect(this.events).toContainText('ready after');
  }

  async press(name: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).click();
  }
  /** In a device's menu. */
  async choose(device: string, item: string): Promise<void> {
    await this.press(`Faults of ${device}`);
    await this.page
      .getByRole('group', { name: `Faults of ${device}` })
      .getByRole('button', { name: item })
      .click();
    await this.page.keyboard.press('Escape');
  }
  device(name: string): Locator {
    return this.page.getByRole('article', { name, includeHidden: true });
  }
  status(name: string): Locator {
    return this.device(name).locator('.status');
  }
  app(name: string): FrameLocator {
    return this.page.frameLocator(`iframe[title="${name}"]`);
  }
  async frame(name: string): Promise<Frame> {
    const frame = await (await this.page.locator(`iframe[title="${name}"]`).elementHandle()).contentFrame();
    if (!frame) throw new Error(`${name} has no frame.`);
    return frame;
  }
  editor(name: string): Locator {
    return this.app(name).locator('.cm-content');
  }
  async type(name: string, text: string): Promise<void> {
    await this.editor(name).click();
    await this.page.keyboard.press('Control+End');
    await this.page.keyboard.type(text);
  }

  async begin(title: string): Promise<void> {
    await this.story.getByRole('button', { name: /things to try/i }).click();
    await this.page.getByRole('button', { name: title }).click();
  }
  /** Has every step done. */
  async play(title: string, steps: number): Promise<void> {
    await this.begin(title);
    await this.finish(1, steps);
  }
  /** Has the steps from `first` on done. */
  async finish(first: number, steps: number): Promise<void> {
    for (let step = first; step <= steps; step++) {
      await expect(this.story).toContainText(`${String(step)} of ${String(steps)}`);
      await this.press('Do it for me');
    }
    await expect(this.story.getByRole('button', { name: 'Do it for me' })).toBeHidden();
  }
  async isSound(copies: number): Promise<void> {
    await expect(this.verdicts.locator('.safe')).toHaveText([
      new RegExp(`All ${String(copies)} running copies are equal`),
      /No place is confirmed twice/,
      /One leader in each term/,
    ]);
  }
}

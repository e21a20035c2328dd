/** The random user's driver for real peers: the built app in a browser context each, with WebRTC and IndexedDB. */
import { readFile } from 'node:fs/promises';
import type { EditorView, KeyBinding } from '@codemirror/view';
import { expect, type Browser, type JSHandle, type Locator, type Page } from '@playwright/test';
import { build } from 'vite';
import { drawnIn } from '../../../src/app/testing/random-user/drawn.ts';
import {
  selectors,
  type CellAddress,
  type Control,
  type Device,
  type Snapshot,
  type OpenDriver,
  type PasteSource,
  type Views,
} from '../../../src/app/testing/random-user/driver.ts';
import { htmlOfExport } from '../../../src/app/testing/random-user/exported.ts';
import type * as Probe from '../../../src/app/testing/random-user/probe.ts';
import { Writer, allEqual } from '../../support/writer.ts';
import { installTurns } from './turns.ts';
import { unfold } from '../../access/access-screens.ts';

declare global {
  var probe: typeof Probe;
}

/** Longer than the pause in typing that a repair waits for. */
const restMs = 4000;

class RealPeer implements Device {
  readonly writer: Writer;
  readonly #page: Page;
  #view: JSHandle<EditorView> | undefined;
  #clipboard: Probe.Copied = {};
  #isOnline = true;
  #hasTurn = false;

  constructor(writer: Writer) {
    this.writer = writer;
    this.#page = writer.page;
    this.#page.setDefaultTimeout(30_000);
    this.#page.on('dialog', dialog => void dialog.accept());
    this.#page.on('filechooser', () => undefined);
  }

  #button(name: string): Locator {
    return this.#page.getByRole('button', { name, exact: true });
  }

  /** With the chunks that bring its menus and its clipboard. */
  async #editor(): Promise<JSHandle<EditorView>> {
    if (this.#view !== undefined) return this.#view;
    await this.writer.loaded();
    this.#view = await this.writer.editor.evaluateHandle(
      content => (content as unknown as { cmTile: { view: EditorView } }).cmTile.view,
    );
    await expect.poll(() => this.keys()).toContain('Alt-F10');
    return this.#view;
  }

  async endTurn(): Promise<void> {
    if (this.#hasTurn) await this.#page.evaluate(() => turns.end());
    this.#hasTurn = false;
  }

  async focus(): Promise<void> {
    this.#hasTurn = true;
    // A key may have opened a dialog.
    if (await this.#page.locator('dialog:modal').count()) await this.press('Escape');
    await (
      await this.#editor()
    ).evaluate(async view => {
      turns.begin();
      if (!view.contentDOM.contains(view.root.activeElement)) view.focus();
      await new Promise(resolve => setTimeout(resolve));
    });
  }

  async snapshot(): Promise<Snapshot> {
    return (await this.#editor()).evaluate(async view => {
      await new Promise(resolve => requestAnimationFrame(resolve));
      if (peerloom === undefined) throw new Error('no session');
      return probe.snapshotOf(view, peerloom.session);
    });
  }

  async views(): Promise<Views> {
    const page = this.#page;
    // The editor shows the syntax around its caret.
    const at =
      /^$|(?<=\p{L})(?=\p{L})/mu.exec(
        (await this.snapshot()).source.replace(/^.*[|*_~`[\\].*$/gm, line => '.'.repeat(line.length)),
      )?.index ?? 0;
    await this.select(at, at);
    await this.endTurn();
    await this.press('Mod-k');
    await page.getByRole('combobox', { name: 'Command or document' }).fill('export');
    await this.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Export' });
    await dialog.getByRole('radio', { name: 'Markdown' }).check();
    const editor = await (await this.#editor()).evaluate(view => probe.drawnIn(view.contentDOM));
    const save = dialog.getByRole('button', { name: 'Save', exact: true });
    const [file] = await Promise.all([page.waitForEvent('download'), save.press('Enter')]);
    const html = htmlOfExport(await readFile(await file.path(), 'utf8'));
    // A narrow page hides the button while it is scrolled.
    await (await this.#editor()).evaluate(view => view.scrollDOM.scrollTo(0, 0));
    await this.#button('Read').click();
    const reading = await page.locator('ws-reading article').evaluate(drawnIn);
    await page.goto('about:blank');
    await page.setContent(html);
    return { editor, reading, export: await page.locator('body').evaluate(drawnIn) };
  }

  async select(anchor: number, head: number): Promise<void> {
    await (
      await this.#editor()
    ).evaluate((view, selection) => view.dispatch({ selection, userEvent: 'select.pointer' }), {
      anchor,
      head,
    });
  }

  async openCell({ table, row, column }: CellAddress, where: 'start' | 'end' | 'all'): Promise<void> {
    const cells = this.#page.locator('.cm-content table').nth(table).locator('tr').nth(row).locator('th, td');
    // The formatting bar may lie over it.
    await cells.nth(column).dispatchEvent('mousedown');
    await this.#page.evaluate(place => probe.selectInField(place), where);
  }

  /** The built app does not export its keymap facet, so this looks for bindings in the values of all facets. */
  async keys(): Promise<string[]> {
    return (await this.#editor()).evaluate(({ state }) => {
      const { values, config } = state as unknown as {
        values: unknown[];
        config: { staticValues: unknown[] };
      };
      const all = [...values, ...config.staticValues].flat(2);
      return probe.keysIn(all.filter((one): one is KeyBinding => one instanceof Object && 'run' in one));
    });
  }

  press(key: string): Promise<void> {
    const name = key.replace('Mod-', 'ControlOrMeta-').replace('Ctrl-', 'Control-');
    return this.#page.keyboard.press(
      name.replace(/(?<=-)[a-z]$/, letter => `Key${letter.toUpperCase()}`).replace(/-(?!$)/g, '+'),
    );
  }
  type(text: string): Promise<void> {
    return this.#page.keyboard.type(text);
  }

  async copy(isCut: boolean): Promise<string> {
    this.#clipboard = await this.#page.evaluate(cuts => probe.copy(cuts), isCut);
    return this.#clipboard['text/plain'] ?? '';
  }
  paste(text?: string, source?: PasteSource): Promise<void> {
    return text === undefined
      ? this.#page.evaluate(copied => probe.paste(copied), this.#clipboard)
      : this.#page.evaluate(given => probe.pasteText(given.text, given.source), { text, source });
  }

  async compose(word: string): Promise<void> {
    const devtools = await this.#page.context().newCDPSession(this.#page);
    for (let end = 1; end <= word.length; end++)
      await devtools.send('Input.imeSetComposition', {
        text: word.slice(0, end),
        selectionStart: end,
        selectionEnd: end,
      });
    await devtools.send('Input.insertText', { text: word });
    await devtools.detach();
  }

  async find(text: string, replacement?: string): ReturnType<Device['find']> {
    await this.press('Mod-f');
    await this.#page.getByRole('search', { name: 'Find on this page' }).waitFor();
    return (await this.#editor()).evaluate((view, given) => probe.find(view, given.text, given.replacement), {
      text,
      replacement,
    });
  }

  async drag(to: number): Promise<string> {
    return (await this.#editor()).evaluate((view, at) => probe.drag(view, at), to);
  }

  async erase(): Promise<void> {
    await this.#page.getByRole('link', { name: 'Settings' }).click();
    await unfold(this.#page, 'Advanced');
    await this.#button('Erase history…').click();
    await this.#button('Erase history').click();
    await this.#page.getByText('You erased the history').first().waitFor({ timeout: 120_000 });
    await this.#page.getByRole('navigation', { name: 'Documents' }).getByRole('link').first().click();
  }

  /** Waits until it writes a log other than `before`, and opens the page anew. */
  async moved(before: string | undefined): Promise<void> {
    await this.#page.waitForFunction(
      old => (globalThis.peerloom?.session.replica.replicaId ?? old) !== old,
      before,
      { timeout: 120_000 },
    );
    await this.reload();
    await this.endTurn();
  }

  #controls(control: Control): Locator {
    return control === 'review'
      ? this.#page.locator('ws-merged').locator('li.conflict, ws-review-list').getByRole('button')
      : this.#page.locator('.cm-editor').locator(selectors[control]);
  }

  /** Review stays open for the click that follows. */
  async actionIds(control: Control): Promise<string[]> {
    const { conflicts, quoted } = await this.snapshot();
    if (control === 'review' && conflicts.length + quoted.length > 0) {
      await this.#button('Review').click();
      await this.#controls(control).first().waitFor();
    }
    return this.#controls(control).evaluateAll(all =>
      all.map(one => one.dataset.action ?? one.textContent.trim()),
    );
  }

  async click(control: Control, index: number): Promise<void> {
    const before = await this.snapshot();
    await this.#controls(control).nth(index).dispatchEvent('click');
    if (control !== 'review') return;
    await expect.poll(() => this.snapshot()).not.toEqual(before);
    await this.#button('Back to the page').click();
  }

  async submitLink(address: string, words: string): Promise<void> {
    const [addressField, textField] = await this.#page.locator('.cm-bar input').all();
    if (!addressField || !textField) return;
    await addressField.fill(address);
    if ((await textField.inputValue()).trim() === '') await textField.fill(words);
    await this.press('Enter');
  }

  async setOnline(isOnline: boolean): Promise<void> {
    await this.endTurn();
    if (isOnline !== this.#isOnline) await this.writer.switchNetwork(isOnline);
    this.#isOnline = isOnline;
  }

  async reload(): Promise<void> {
    await this.endTurn();
    await this.writer.kept();
    await this.#page.reload();
    this.#view = undefined;
    await this.focus();
  }
}

async function probeScript(): Promise<string> {
  const lib = { entry: 'src/app/testing/random-user/probe.ts', name: 'probe', formats: ['iife' as const] };
  const [result] = [
    await build({ configFile: false, logLevel: 'error', build: { lib, write: false } }),
  ].flat();
  if (result === undefined || !('output' in result)) throw new Error('the probe was not bundled');
  return `${result.output[0].code}; globalThis.probe = probe;`;
}
let bundled: Promise<string> | undefined;

export const realPeers =
  (browser: Browser, url: string): OpenDriver =>
  async (count, text) => {
    const script = await (bundled ??= probeScript());
    const open = async (address: string): Promise<Writer> => {
      // CodeMirror draws only what is near the viewport.
      const context = await browser.newContext({
        viewport: { width: 800, height: 1100 },
        reducedMotion: 'reduce',
      });
      await context.addInitScript(script);
      await context.addInitScript(installTurns);
      // A key follows links.
      await context.addInitScript(() => (window.open = () => null));
      return Writer.open(context, address);
    };
    const founder = await open(url);
    await founder.page.evaluate(start => peerloom?.session.page.insertUntracked(0, start), text);
    const link = await founder.shareLink();
    const writers = [founder];
    while (writers.length < count) writers.push(await open(link));
    await allEqual(writers, shown => shown === text);
    const devices = writers.map(writer => new RealPeer(writer));
    for (const device of devices) await device.select(text.length, text.length);

    const wait = async (forMs: number): Promise<void> => {
      for (const device of devices) await device.endTurn();
      await new Promise(resolve => setTimeout(resolve, forMs));
    };
    const lengths = () =>
      Promise.all(writers.map(({ page }) => page.evaluate(() => peerloom?.session.replica.delivered.length)));
    const settle = async (): Promise<void> => {
      for (const device of devices) await device.focus().then(() => device.setOnline(true));
      await expect(async () => {
        const before = await lengths();
        await wait(restMs);
        expect(new Set([...before, ...(await lengths())]).size).toBe(1);
      }, 'repairs come to rest').toPass({ timeout: 90_000 });
      expect(writers.flatMap(({ errors }) => errors)).toEqual([]);
    };
    return {
      devices,
      sharesFocus: false,
      async setDelay(delayMs) {
        for (const { page } of writers.slice(1))
          await page.evaluate(ms => {
            const session = peerloom?.session;
            for (const { replicaId } of session?.status().peers ?? [])
              session?.network.setDelay(replicaId, ms);
          }, delayMs);
      },
      wait,
      settle,
      async erase() {
        await wait(0);
        const logs = await Promise.all(
          writers.map(({ page }) => page.evaluate(() => peerloom?.session.replica.replicaId)),
        );
        await devices[0]?.erase();
        for (const [n, device] of devices.entries()) await device.moved(logs[n]);
        await settle();
      },
      async close() {
        for (const { page } of writers) await page.context().close();
      },
    };
  };

/**
 * Follows docs/guides/developers.md outside the checkout. Files and commands are read from the guide;
 * only its ports are replaced. Step 1 needs the network, so it runs when `npm run package` passes a
 * tarball. Otherwise the package is installed offline, and the others are linked.
 */
import { exec, spawn, type ChildProcess } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { killTree } from '../../scripts/kill-tree.mjs';
import { installPackage } from '../../scripts/package/install.ts';
import { ROOT } from '../../scripts/run.mjs';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, test } from '../support/test.ts';

/** A reader's terminals and editor, in a new folder. */
class Reader {
  readonly #folder = mkdtempSync(join(tmpdir(), 'peerloom-guide-'));
  readonly #project = join(this.#folder, 'trip');
  readonly #servers: ChildProcess[] = [];
  /** The numbered sections that are still to do. */
  readonly steps: string[];

  constructor(guide: string) {
    this.steps = guide.split(/^## /m).filter(section => /^\d/.test(section));
  }

  async install(tarball: string | undefined): Promise<void> {
    if (tarball !== undefined) {
      cpSync(tarball, join(this.#project, basename(tarball)));
      await this.followStep();
      return;
    }
    this.steps.shift();
    await installPackage(this.#folder, this.#project);
    for (const name of ['vite', '.bin/vite', 'classic-level', 'node-datachannel'])
      symlinkSync(join(ROOT, 'node_modules', name), join(this.#project, 'node_modules', name));
  }

  /** Returns what the next step's commands print. */
  async followStep(): Promise<string> {
    let output = '';
    for (const [, file, code = ''] of this.steps
      .shift()!
      .matchAll(/(?:`(\S+)`:\n\n)?^```\w+\n(.*?)^```/gms)) {
      if (file !== undefined) appendFileSync(join(this.#project, file), code);
      else for (const command of code.trim().split('\n')) output += await this.#run(command);
    }
    return output;
  }

  /** A command with a port is a server, which keeps running. */
  async #run(command: string): Promise<string> {
    const cwd = this.#project;
    const port = /--port (\d+)/.exec(command)?.[1];
    if (port === undefined) return (await promisify(exec)(command, { cwd })).stdout;
    this.#servers.push(
      spawn(command, { cwd, shell: true, detached: true, stdio: ['pipe', 'ignore', 'inherit'] }),
    );
    await expect(() => fetch(`http://localhost:${port}`)).toPass();
    return '';
  }

  close(): void {
    for (const server of this.#servers) killTree(server);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

async function submit(page: Page, field: string, text: string): Promise<void> {
  await page.getByLabel(field).fill(text);
  await page.getByLabel(field).press('Enter');
}

let reader: Reader;
test.afterEach(() => reader.close());

test('the guide for developers gives what it says at each step @slow', async ({ browser }) => {
  const ports: Record<string, number> = { 5173: await freePort(), 8090: await freePort() };
  const guide = readFileSync(join(ROOT, 'docs/guides/developers.md'), 'utf8').replace(/5173|8090/g, port =>
    String(ports[port]),
  );
  reader = new Reader(guide);
  await reader.install(process.env.PEERLOOM_TARBALL);

  const ana = await browser.newPage();
  const bo = await browser.newPage();
  const both = [ana, bo];
  const errors: string[] = [];
  for (const page of both) page.on('pageerror', error => errors.push(error.message));
  const expectText = async (text: string, pages = both) => {
    expect(guide).toContain(`*${text}*`);
    for (const page of pages) await expect(page.locator('body')).toContainText(text);
  };
  const followAndReload = async () => {
    await Promise.all([...both.map(page => page.waitForEvent('load')), reader.followStep()]);
    await expectText('Others here: 1');
  };
  const items = (page: Page) => page.getByRole('listitem');

  const press = (page: Page, item: string, name: string) =>
    items(page).filter({ hasText: item }).getByRole('button', { name }).click();

  await test.step('open a space', async () => {
    await reader.followStep();
    await ana.goto(/Open <(.*?)>/.exec(guide)![1]!);
    await ana.waitForURL(/#./);
    await bo.goto(ana.url());
    await expectText('Others here: 1');
  });
  await test.step('share a list', async () => {
    await followAndReload();
    await submit(ana, 'Item', 'Tent');
    await expect(items(bo)).toHaveText([/^Tent/]);
    await ana.reload();
    await expect(items(ana)).toHaveText([/^Tent/]);
    await submit(bo, 'Item', 'Rop');
    ana.once('dialog', dialog => void dialog.accept('Rope'));
    await press(ana, 'Rop', 'Edit');
    await press(bo, 'Rope', 'Up');
    await expect(items(ana)).toHaveText([/^Rope/, /^Tent/]);
    await press(ana, 'Rope', 'Delete');
    await expect(items(bo)).toHaveText([/^Tent/]);
  });
  await test.step('go offline', async () => {
    await followAndReload();
    await bo.getByLabel('Online').uncheck();
    await submit(ana, 'Item', 'Map');
    await submit(bo, 'Item', 'Stove');
    await expect(items(ana)).toHaveText([/^Tent/, /^Map/]);
    await expect(items(bo)).toHaveText([/^Tent/, /^Stove/]);
    await bo.getByLabel('Online').check();
    await expect(items(ana)).toHaveCount(3);
    await expect(items(bo)).toHaveText(await items(ana).allTextContents());
  });
  await test.step('book a seat once', async () => {
    await followAndReload();
    await expectText('Free');
    await bo.getByLabel('Online').uncheck();
    await submit(bo, 'Name', 'Bo');
    await submit(ana, 'Name', 'Ana');
    await expectText('It is yours.', [ana]);
    await expectText('Requested…', [bo]);
    await bo.getByLabel('Online').check();
    await expectText('It is already taken.', [bo]);
    await expectText('Booked by Ana');
  });
  await test.step('test the race', async () => {
    expect(await reader.followStep()).toContain('pass 1');
  });
  expect(reader.steps).toEqual([]);
  expect(errors).toEqual([]);
});

/** The installed package: with `--lan`, and as the recipe for a public server runs it. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { button, takeLink } from '../access/access-screens.ts';
import { Booker } from '../bookings/booking.ts';
import { Cables, whyNoCables } from '../network/cables.ts';
import { packedProject } from '../library/packed-project.ts';
import { Proxy } from './proxies.ts';
import { press, toSettings } from '../access/recovery-screens.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, needs, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const phone = {
  viewport: { width: 390, height: 760 },
  isMobile: true,
  hasTouch: true,
  ignoreHTTPSErrors: true,
};
let project: Awaited<ReturnType<typeof packedProject>>;
let running: ChildProcess | undefined;

test.beforeAll(async () => {
  project = await packedProject(undefined, [], { withServer: true });
});
test.afterEach(() => void running?.kill('SIGKILL'));
test.afterAll(() => rmSync(project.folder, { recursive: true, force: true }));

/** In place of the one that is running. Resolves with what it prints. */
async function peerloom(port: number, ...args: string[]): Promise<string> {
  if (running?.kill('SIGKILL') === true) await once(running, 'exit');
  const env = { ...process.env, HOME: project.folder, PORT: String(port) };
  running = spawn(join(project.root, 'node_modules/.bin/peerloom'), args, {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return String(await once(running.stdout!, 'data'));
}

async function phoneJoinsAndBooks(ana: Writer, browser: Browser, origin: string): Promise<void> {
  const { page } = ana;
  const organiser = new Booker(ana, 'Ana');
  const atOrigin = new RegExp(`^${origin}/`);
  await button(ana, 'Share').click();
  await expect(page.getByRole('textbox', { name: 'Invitation link' })).toHaveValue(atOrigin);
  const bo = await Writer.open(await browser.newContext(phone), await takeLink(ana));
  await bo.shows('Club');
  await bo.append(' notes');
  await ana.shows('Club notes');
  await bo.page.close();

  await organiser.makeSheet('Shifts');
  await organiser.offer('Grill');
  await press(page, 'Shifts: more');
  await page.getByRole('menuitem', { name: 'Guest link…' }).click();
  await press(page, 'Copy guest link');
  await expect(page.getByRole('dialog')).toContainText('Guests see the latest version');
  const pia = await browser.newPage(phone);
  await pia.goto(await page.getByRole('textbox', { name: 'Guest link' }).inputValue());
  await press(pia, 'Book: Grill, Free');
  await pia.getByLabel('Your name').fill('Pia');
  await press(pia, 'Request this place');
  await expect(pia.getByRole('main')).toContainText('Confirmed');

  await page.keyboard.press('Escape');
  await toSettings(page);
  await press(page, 'Add a device…');
  await press(page, 'Show the link');
  await expect(page.getByRole('textbox', { name: 'Link for the new device' })).toHaveValue(atOrigin);
}

test(
  'a space from localhost stays with --lan, and a phone in another network namespace joins and books @rest',
  { lock: '-exclusive-' },
  async ({ browser }) => {
    const without = whyNoCables();
    test.skip(without !== undefined, without);
    const port = await freePort();
    expect(await peerloom(port)).toMatch(/--lan[^]*Mailboxes are off/);
    const ana = await Writer.open(
      await browser.newContext({ serviceWorkers: 'allow' }),
      `http://localhost:${String(port)}`,
      'Ana',
    );
    await ana.type('Club');
    await ana.page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    // Chromium aborts its requests when the machine gets an address, so no page may be loading now.
    const cables = new Cables();
    try {
      const origin = `https://${cables.address}:${String(port)}`;
      const host = await cables.host(origin);
      const printed = await peerloom(port, '--lan', '--host', cables.address);
      expect(printed).toContain(origin);
      expect(await peerloom(port, '--lan', '--host', cables.address)).toContain(
        /(?:\w\w:){31}/.exec(printed)![0],
      );
      await ana.page.reload();
      await phoneJoinsAndBooks(ana, host.browser, origin);
    } finally {
      await cables.close();
    }
  },
);

test(
  'the public recipe’s unit is valid, and its command works behind its Caddyfile',
  { tag: '@slow' },
  async ({ browser }) => {
    needs('caddy', 'systemd');
    const unit = join(project.root, 'node_modules/peerloom/examples/hosting/public/peerloom.service');
    expect(spawnSync('systemd-analyze', ['verify', unit], { encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
    const text = readFileSync(unit, 'utf8').replaceAll('%S', project.folder);
    const args = /^ExecStart=.* peerloom (.*)/m.exec(text)![1]!;
    const store = /^Environment=PEERLOOM_MAILBOXES=(.*)/m.exec(text)![1]!;
    const port = await freePort();
    // The option would override a host's own PEERLOOM_MAILBOXES.
    expect(args).not.toContain('--mailboxes');
    await peerloom(port, ...args.split(' '), '--mailboxes', store);
    const proxy = await Proxy.start('caddy', { behind: port, example: 'public/Caddyfile' });
    try {
      const context = await browser.newContext({ ignoreHTTPSErrors: true });
      await expect(async () => expect(await context.request.get(`${proxy.url}/readyz`)).toBeOK()).toPass();
      const ana = await Writer.open(context, proxy.url, 'Ana');
      await ana.type('Club');
      await phoneJoinsAndBooks(ana, browser, proxy.url);
    } finally {
      await proxy.stop();
    }
  },
);

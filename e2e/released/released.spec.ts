/** What 0.1.0 has stored opens whole. README.md describes the archives. */
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext } from '@playwright/test';
import { startLeashedPeer } from '../../headless/leashed.testing.ts';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { chromium } from '../support/browsers.ts';
import { releasedPath } from './unpack.ts';
import { everything, tabOf } from '../support/tab.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const released = releasedPath('a15199c');
/** A browser keeps what it stores by address. */
const profilePort = 18190;
const ferryNotes = '#/56544b04118c/d94e905f355d0296d28a50a3c96557d7';

let folder: string;
let fragment: string;
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-released-'));
  fragment = new URL((await readFile(join(released, 'link.txt'), 'utf8')).trim()).hash;
});
test.afterEach(async () => {
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

const written = [
  '**9:20** from the *north pier*. Grüße, 東京, שלום 🟢👩‍👩‍👧.',
  '| Friday | 11:42 |',
  '- [x] Book the boat',
  'Bo brings the lanterns.',
  'Is that the summer timetable?',
  'Long table cloth',
  'Two lanterns',
  'North',
  'South',
];
async function hasAll(writer: Writer): Promise<void> {
  await expect
    .poll(async () => {
      const all = await everything(tabOf(writer));
      return written.filter(words => !all.includes(words));
    })
    .toEqual([]);
}

async function expectFree(port: number): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const probe = createServer();
    probe.once('error', () => {
      reject(
        new Error(
          `Port ${String(port)} is taken, and what is stored in the released profile is of that address.`,
        ),
      );
    });
    probe.listen(port, () => probe.close(() => resolve()));
  });
}

/** A browser with a copy of the released profile. */
async function openProfile(name: string): Promise<BrowserContext> {
  const profile = join(folder, name);
  await cp(join(released, 'browser-profile'), profile, { recursive: true });
  return chromium.launchPersistentContext(profile, {
    executablePath: findChromium() ?? chromium.executablePath(),
    args: launchArgs(),
    serviceWorkers: 'block',
  });
}

test('a browser profile opens with its text, comment, cards, ballot and confirmed booking @rest', async ({
  startServer,
}) => {
  await expectFree(profilePort);
  const server = await startServer([], profilePort);
  const context = await openProfile('one');
  try {
    const fern = await Writer.open(context, `${server.url}/${ferryNotes}`);
    const { page } = fern;
    await hasAll(fern);
    const open = async (name: string) => {
      await page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
      return page.getByRole('main');
    };
    await expect((await open('Who brings what')).getByRole('button', { name: 'Two lanterns' })).toBeVisible();
    await expect(
      (await open('Which harbour?')).getByRole('button', { pressed: true, name: /vote/ }),
    ).toContainText('North');
    const booked = (await open('Boat and cabins'))
      .getByRole('listitem')
      .filter({ hasText: 'Dinghy on Friday' });
    await expect(booked).toContainText('Confirmed');
    await open('Ferry notes');
    await fern.append(' And on it goes.');
    await fern.kept();
    expect(fern.errors).toEqual([]);
  } finally {
    await context.close();
  }
});

test(
  'two browsers with clones of one profile soon get separate replica ids, and each receives the other’s edits',
  { tag: '@slow' },
  async ({ startServer }) => {
    await expectFree(profilePort);
    const server = await startServer([], profilePort);
    const contexts = await Promise.all([openProfile('one'), openProfile('another')]);
    try {
      const [one, another] = (await Promise.all(
        contexts.map(context => Writer.open(context, `${server.url}/${ferryNotes}`)),
      )) as [Writer, Writer];
      const linked = ({ page }: Writer) =>
        page
          .evaluate(() => globalThis.peerloom?.session.status().peers.map(({ state }) => state))
          // It is being opened anew.
          .catch(() => []);
      for (const writer of [one, another]) await expect.poll(() => linked(writer)).toContain('connected');
      await one.append(' From one.');
      await expect(another.editor).toContainText('From one.');
      await another.append(' From another.');
      await expect(one.editor).toContainText('From another.');
      expect(await one.replicaId()).not.toBe(await another.replicaId());
    } finally {
      await Promise.all(contexts.map(context => context.close()));
    }
  },
);

test('the folder of an always-on replica opens, and hands everything to a new device; an encrypted backup brings the same @rest', async ({
  browser,
  server,
}) => {
  const link = `${server.url}/s${fragment}`;
  await cp(join(released, 'always-on'), folder, { recursive: true });
  const peer = await startLeashedPeer(link, folder);
  try {
    const guest = await Writer.open(await browser.newContext(), link, 'Guest');
    await hasAll(guest);
    expect(await peer.end('SIGTERM')).toBe(0);
    await guest.page.context().close();

    const reader = await Writer.open(await browser.newContext(), link, 'Reader');
    await reader.page.goto(`${server.url}/#/settings`);
    await reader.page.getByLabel('Restore from a file').setInputFiles(join(released, 'space.peerloom'));
    await hasAll(reader);
    expect([...guest.errors, ...reader.errors]).toEqual([]);
  } finally {
    await peer.end('SIGKILL');
  }
});

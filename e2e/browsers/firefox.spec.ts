/**
 * Firefox beside Chromium: what the workspace has to show first (a cold load, what is kept, an
 * invitation, no meeting point, levers, a split), and in one room with Chromium, whichever of the
 * two dials, and whichever of them has begun the page.
 */
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'puppeteer-core';
import type { DocumentId } from '../../src/base/ids.ts';
import { decodeLinkFragment } from '../../src/base/space-keys.ts';
import { Booker } from '../bookings/booking.ts';
import { networkEvent, pull } from '../network/levers.ts';
import { allowPageError } from '../support/page-errors.ts';
import { PuppetWriter, startFirefox } from '../support/puppets.ts';
import { allTheSame, clothOf, connectedOf, everything, tabOf } from '../support/tab.ts';
import { expect, needs, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

/** Firefox reports a request that fails as an error of the page. */
const serverIsDown = /can’t establish a connection to the server|Failed to load ‘\S+\/icon-192\.png’/;

let firefox: Browser | undefined;
test.beforeEach(async () => {
  needs('firefox-esr');
  firefox = await startFirefox();
});
test.afterEach(async () => {
  await firefox?.close();
  firefox = undefined;
});

async function bothShow(ana: Writer, bo: PuppetWriter, text: string): Promise<void> {
  await expect.poll(() => bo.text()).toBe(text);
  await expect.poll(() => ana.text()).toBe(text);
}

test(
  'Firefox and Chromium write one page together, whichever of them dials',
  { tag: '@slow' },
  async ({ browser, server }) => {
    if (firefox === undefined) throw new Error('no Firefox');
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('From Chromium.');
    const bo = await PuppetWriter.open(firefox, await ana.shareLink());
    await bothShow(ana, bo, 'From Chromium.');
    const dialled = new Set<string>();
    let text = 'From Chromium.';
    // A page draws its session's id anew each time, and the greater one dials.
    for (let round = 0; round < 16 && dialled.size < 2; round++) {
      if (round > 0) {
        await ana.page.reload();
        await ana.ready();
        await bo.reload();
      }
      await expect.poll(() => bo.connected()).toBe(1);
      const session = await ana.page.evaluate(() => globalThis.peerloom?.session.mesh.self ?? '');
      dialled.add((await bo.session()) > session ? 'Firefox' : 'Chromium');
      await bo.append(` ${String(round)} from Firefox.`);
      text += ` ${String(round)} from Firefox.`;
      await bothShow(ana, bo, text);
      await ana.append(` ${String(round)} from Chromium.`);
      text += ` ${String(round)} from Chromium.`;
      await bothShow(ana, bo, text);
    }
    expect([...dialled].sort()).toEqual(['Chromium', 'Firefox']);
    expect([...ana.errors, ...bo.errors]).toEqual([]);
  },
);

test('a page that Firefox has begun is kept there, and Chromium joins it @slow', async ({
  browser,
  server,
}) => {
  if (firefox === undefined) throw new Error('no Firefox');
  const bo = await PuppetWriter.open(firefox, server.url);
  await bo.append('Begun in Firefox.');
  await expect
    .poll(() => bo.page.evaluate(() => globalThis.peerloom?.session.status().keeping.type))
    .toBe('kept');
  await bo.reload();
  expect(await bo.text()).toBe('Begun in Firefox.');
  const ana = await Writer.open(await browser.newContext(), await bo.shareLink(), 'Ana');
  await bothShow(ana, bo, 'Begun in Firefox.');
  await ana.append(' Joined from Chromium.');
  await bothShow(ana, bo, 'Begun in Firefox. Joined from Chromium.');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

const kept = ({ page }: PuppetWriter) =>
  expect.poll(() => page.evaluate(() => globalThis.peerloom?.session.status().keeping.type)).toBe('kept');

test('a cold load in Firefox: a caret in an editable page, no dialog, no other origin @slow', async ({
  server,
}) => {
  if (firefox === undefined) throw new Error('no Firefox');
  const asked = new Set<string>();
  const ana = await PuppetWriter.open(firefox, server.url, page => {
    page.on('request', request => asked.add(new URL(request.url()).origin));
    page.on('dialog', () => asked.add('a dialog of the browser'));
    return Promise.resolve();
  });
  await ana.page.waitForSelector('>>> .cm-content:focus');
  await ana.page.keyboard.type('At once');
  await expect.poll(() => ana.text()).toBe('At once');
  const seen = await ana.page.evaluate(
    () =>
      new Promise<{ paintMs: number; dialogs: number }>(resolve => {
        const dialogs = document.querySelectorAll('dialog[open]').length;
        new PerformanceObserver(list =>
          resolve({ dialogs, paintMs: list.getEntries().at(-1)?.startTime ?? NaN }),
        ).observe({ type: 'largest-contentful-paint', buffered: true });
      }),
  );
  expect(seen.dialogs).toBe(0);
  // Chromium's is held to its budget in pages.spec.ts; the first page of a Firefox that has just
  // started waits for Firefox.
  test.info().annotations.push({ type: 'largest paint, ms', description: String(seen.paintMs) });
  expect([...asked]).toEqual([server.url]);
  expect(ana.errors).toEqual([]);
});

test(
  'Firefox killed after “Kept on this device”, the server stopped, reopened: intact',
  { tag: '@slow' },
  async ({ server }) => {
    allowPageError(serverIsDown);
    const profile = await mkdtemp(join(tmpdir(), 'peerloom-firefox-'));
    let mine: Browser | undefined;
    try {
      mine = await startFirefox(profile);
      const ana = await PuppetWriter.open(mine, server.url);
      await ana.page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
      await ana.append('Kept, and then the lights went out.');
      await kept(ana);
      await ana.says('Saved on this device');
      const process = mine.process();
      if (process === null) throw new Error('no process');
      process.kill('SIGKILL');
      await once(process, 'exit');
      await server.stop();
      mine = await startFirefox(profile);
      const again = await PuppetWriter.open(mine, server.url);
      expect(await again.text()).toBe('Kept, and then the lights went out.');
      await again.append(' On.');
      await kept(again);
    } finally {
      await mine?.close();
      await rm(profile, { recursive: true, force: true, maxRetries: 5 });
    }
  },
);

test(
  'an invitation into Firefox brings names, carets and text; the key is in no request and no signaling frame',
  { tag: '@slow' },
  async ({ browser, server }) => {
    if (firefox === undefined) throw new Error('no Firefox');
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('The ferry leaves at nine.');
    const link = await ana.shareLink();
    const wire: string[] = [];
    const bo = await PuppetWriter.open(firefox, link, async page => {
      // Addresses are reported with their fragment here, which no browser sends.
      page.on('request', request =>
        wire.push(request.method(), request.url().replace(/#.*/, ''), JSON.stringify(request.headers())),
      );
      // No protocol reports Firefox's frames and bodies, so the page's own sockets and `fetch` do.
      await page.evaluateOnNewDocument(() => {
        const frames: string[] = [];
        const bodies: unknown[] = [];
        Object.assign(globalThis, { frames, bodies });
        const note = (data: unknown): void => {
          if (typeof data === 'string') frames.push(data);
          else if (data instanceof ArrayBuffer || ArrayBuffer.isView(data)) {
            const bytes = ArrayBuffer.isView(data) ? new Uint8Array(data.buffer) : new Uint8Array(data);
            frames.push(new TextDecoder('latin1').decode(bytes));
          }
        };
        const send = fetch;
        globalThis.fetch = (url, options) => {
          if (options?.body !== undefined) bodies.push(options.body);
          note(options?.body);
          return send(url, options);
        };
        globalThis.WebSocket = class extends WebSocket {
          constructor(url: string | URL, protocols?: string | string[]) {
            super(url, protocols);
            frames.push(String(url));
            this.addEventListener('message', ({ data }) => note(data));
          }
          override send(data: string | ArrayBufferLike | Blob | ArrayBufferView<ArrayBuffer>): void {
            note(data);
            super.send(data as string);
          }
        };
      });
    });
    await bo.rename('Bo');
    await bothShow(ana, bo, 'The ferry leaves at nine.');
    await bo.append(' Sharp.');
    await bothShow(ana, bo, 'The ferry leaves at nine. Sharp.');
    await expect(ana.page.getByRole('complementary')).toContainText('Bo');
    await expect(ana.editor.locator('..').locator('.cm-peer-name')).toHaveText('Bo');
    await bo.says('Ana');
    const fragment = new URL(link).hash.slice(1);
    expect(bo.page.url()).not.toContain(fragment);
    // The page asks whether the server has a mailbox. Every body must be among those that were noted.
    const posts = () => wire.filter(text => text === 'POST' || text === 'PUT').length;
    await expect.poll(posts).toBeGreaterThan(0);
    await expect.poll(async () => (await bo.page.evaluate('bodies.length')) === posts()).toBe(true);
    const frames = await bo.page.evaluate(() => (globalThis as unknown as { frames: string[] }).frames);
    expect(frames.length).toBeGreaterThan(4);
    const decoded = decodeLinkFragment(fragment);
    if (!decoded.ok) throw new Error('no link');
    const secret = Buffer.from(decoded.secret);
    for (const form of [
      fragment,
      secret.toString('hex'),
      secret.toString('base64url'),
      secret.toString('base64').replace(/=+$/, ''),
      secret.toString('latin1'),
    ])
      expect([...wire, ...frames].filter(text => text.includes(form))).toEqual([]);
    expect([...ana.errors, ...bo.errors]).toEqual([]);
  },
);

test(
  'signaling stopped: edits flow between Firefox and Chromium, Firefox says so, and it recovers',
  { tag: '@slow' },
  async ({ browser, server }) => {
    allowPageError(serverIsDown);
    if (firefox === undefined) throw new Error('no Firefox');
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('Before.');
    const bo = await PuppetWriter.open(firefox, await ana.shareLink());
    await bothShow(ana, bo, 'Before.');
    const signaling = () => bo.page.evaluate(() => globalThis.peerloom?.session.status().signaling);
    await bo.whole();
    await server.stop();
    await expect.poll(signaling).toBe('unreachable');
    await bo.click('ws-pill >>> button');
    await bo.says('The server doesn’t answer; trying again.');
    await bo.page.keyboard.press('Escape');
    await bo.append(' From Firefox.');
    await ana.append(' From Chromium.');
    await bothShow(ana, bo, 'Before. From Firefox. From Chromium.');
    await server.start();
    await expect.poll(signaling).toBe('connected');
  },
);

for (const lever of ['the app’s switch', 'an `offline` event'] as const)
  test(
    `in Firefox ${lever} stops delivery within 200 ms, is seen and heals within five seconds each`,
    { tag: '@slow', lock: '-exclusive-' },
    async ({ browser, server }) => {
      if (firefox === undefined) throw new Error('no Firefox');
      const bo = await Writer.open(await browser.newContext(), server.url, 'Bo');
      await bo.type('Together.');
      const ana = await PuppetWriter.open(firefox, await bo.shareLink());
      await bothShow(bo, ana, 'Together.');
      await bo.connectedTo(1);
      const press = async (on: boolean): Promise<void> => {
        // The pill stays open: a second press would shut it.
        if (!on) await ana.click('ws-pill >>> .pill');
        await ana.click('ws-evidence >>> [role=switch]');
      };
      const tab = tabOf(ana);
      await pull(tab, tabOf(bo), lever === 'the app’s switch' ? press : on => networkEvent(tab, on));
      expect([...ana.errors, ...bo.errors]).toEqual([]);
    },
  );

test(
  'five peers, two of them in Firefox, split 2 | 3 and edit each kind of document: after healing, contents and fingerprints are equal',
  { tag: '@slow' },
  async ({ browser, server }) => {
    if (firefox === undefined) throw new Error('no Firefox');
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('Start. ');
    const link = await ana.shareLink();
    const bo = await Writer.open(await browser.newContext(), link, 'Bo');
    const cleo = await Writer.open(await browser.newContext(), link, 'Cleo');
    // Wide enough for People beside the page.
    const wide = (page: Page): Promise<unknown> => page.setViewport({ width: 1280, height: 800 });
    const dev = await PuppetWriter.open(await firefox.createBrowserContext(), link, wide);
    const eli = await PuppetWriter.open(await firefox.createBrowserContext(), link, wide);
    const chromiums = [ana, bo, cleo];
    const foxes = [dev, eli];
    const tabs = [...chromiums, ...foxes].map(tabOf);
    for (const tab of tabs) await expect.poll(() => connectedOf(tab)).toBe(4);

    const ids = [1, 2, 3].map(n => String(n).repeat(32) as DocumentId);
    /** A board, a poll and a page as this side has them, with its own `mark` in each. */
    const edit = (tab: (typeof tabs)[number], mark: string): Promise<void> =>
      tab.evaluate(
        ([mark, [board, poll, notes]]) => {
          const session = globalThis.peerloom?.session;
          if (session === undefined || board === undefined || poll === undefined || notes === undefined)
            throw new Error('no session');
          session.catalogue.transact(document => {
            for (const [id, kind] of [
              [board, 'board'],
              [poll, 'poll'],
              [notes, 'page'],
            ] as const)
              document.map('documents').map(id).set('kind', kind);
          });
          session.valuesOf(board).transact(document => {
            document.tree('board').create({ parent: 'root', index: 0 }, { title: mark });
          });
          session.valuesOf(poll).transact(document => {
            document.tree('answers').create({ parent: 'root', index: 0 }, { title: mark });
            document.map('ballots').orSet(mark).add(mark);
            const comment = document.map('comments').map(mark);
            comment.set('quote', mark);
            comment.list('words').insert(0, mark);
          });
          session.pageOf(notes).edit([{ from: 0, to: 0, insert: `${mark} was here. ` }]);
        },
        [mark, ids] as const,
      );
    for (const [n, tab] of tabs.entries()) await edit(tab, `before ${String(n)}`);
    await allTheSame(tabs, everything);

    const others = await Promise.all(chromiums.map(one => one.replicaId()));
    const apart = (on: boolean): Promise<unknown> =>
      Promise.all(
        foxes.map(({ page }) =>
          page.evaluate(
            (on, others) => {
              for (const id of others)
                globalThis.peerloom?.session.setLink(
                  id as Parameters<typeof globalThis.peerloom.session.setLink>[0],
                  on,
                );
            },
            on,
            others,
          ),
        ),
      );
    await apart(false);
    for (const [n, tab] of tabs.entries()) await edit(tab, `apart ${String(n)}`);
    const sides = [tabs.slice(0, 3), tabs.slice(3)] as const;
    const [there, here] = await Promise.all(sides.map(side => allTheSame(side, everything)));
    expect(there).not.toBe(here);
    for (const n of [0, 1, 2]) expect(here).not.toContain(`apart ${String(n)}`);
    await apart(true);
    const all = await allTheSame(tabs, everything);
    for (const n of [0, 1, 2, 3, 4])
      expect(all.split(`apart ${String(n)}`).length - 1).toBeGreaterThanOrEqual(4);
    for (const one of chromiums) await one.openNetworkView();
    for (const fox of foxes) {
      // A tab behind another draws nothing.
      await fox.page.bringToFront();
      await fox.click('ws-pill >>> .pill');
      await fox.click('ws-evidence >>> .more button');
      await allTheSame([...tabs.slice(0, 3), tabOf(fox)], clothOf);
    }
    await allEqual(chromiums, text => text === 'Start. ');
    expect([...chromiums, ...foxes].flatMap(({ errors }) => errors)).toEqual([]);
  },
);

test('the main path in Firefox: write, share, go offline, merge, book @slow', async ({ browser, server }) => {
  if (firefox === undefined) throw new Error('no Firefox');
  const bo = await PuppetWriter.open(firefox, server.url, page =>
    page.setViewport({ width: 1280, height: 800 }),
  );
  await bo.append('Begun.');
  const ana = await Writer.open(await browser.newContext(), await bo.shareLink(), 'Ana');
  await bothShow(ana, bo, 'Begun.');
  await networkEvent(tabOf(bo), false);
  await expect.poll(() => bo.connected()).toBe(0);
  await bo.append(' Offline.');
  await ana.editor.focus();
  await ana.page.keyboard.press('ControlOrMeta+Home');
  await ana.type('Meanwhile. ');
  expect(await bo.text()).toBe('Begun. Offline.');
  await networkEvent(tabOf(bo), true);
  await bothShow(ana, bo, 'Meanwhile. Begun. Offline.');
  const host = new Booker(ana, 'Ana');
  await host.makeSheet('Hall');
  await host.offer('Monday');
  await bo.click('nav a::-p-text(Hall)');
  await bo.click('button[aria-label^="Book Monday"]');
  await bo.says('Confirmed');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

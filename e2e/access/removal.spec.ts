/** Somebody is removed, in real browsers and with the real always-on command. */
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from '@playwright/test';
import { startLeashedPeer } from '../../headless/leashed.testing.ts';
import { chromium } from '../support/browsers.ts';
import { linkOf, accessStateOf, lockWithout, worksUnder } from './rotation.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';
import { Nearby } from '../network/nearby.ts';

declare global {
  var openedAs: string | undefined;
}

let folder: string;
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-e2e-locks-'));
});
test.afterEach(async () => {
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

const has =
  (...words: string[]) =>
  (text: string) =>
    words.every(word => text.includes(word));

/** A reader, or a guest who is left out, has no editor to wait for. */
async function arrive(context: BrowserContext, link: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(link);
  return page;
}
const textOf = (page: Page) => page.evaluate(() => globalThis.peerloom?.session.page.text());

/** Appends as many letters, each in a batch of its own. */
async function writeBatches({ page }: Writer, count: number): Promise<void> {
  await page.evaluate(async count => {
    const { session } = globalThis.peerloom ?? {};
    for (let n = 0; session !== undefined && n < count; n++) {
      const at = session.page.text().length;
      session.page.replace(at, at, 'x');
      while (session.status().keeping.type !== 'kept') await new Promise(resolve => setTimeout(resolve));
    }
  }, count);
}

/** A browser whose profile is a folder, so that it can be copied. */
function withProfile(name: string) {
  return chromium.launchPersistentContext(join(folder, name), test.info().project.use.launchOptions);
}

test('[LOCK2] [LOCK3] [LOCK5] Eli is removed while Cy is offline: Cy’s words arrive, and Eli reads and adds nothing @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.append('Ana begins. ');
  const link = await ana.shareLink();
  const invited = async (name: string) => Writer.open(await browser.newContext(), link, name);
  let profile = await withProfile('eli');
  const [bo, cy, dee] = [await invited('Bo'), await invited('Cy'), await invited('Dee')];
  let copy = await startLeashedPeer(link, join(folder, 'copy'));
  try {
    let eli = await Writer.open(profile, link, 'Eli');
    await eli.shows(await ana.text());
    await eli.append('Eli was here. ');
    await allEqual([ana, bo, cy, dee, eli], has('Eli was here.'));
    await eli.whole();
    // Last week's profile.
    await profile.close();
    await cp(join(folder, 'eli'), join(folder, 'eli-copied'), { recursive: true });
    profile = await withProfile('eli');
    eli = await Writer.open(profile, server.url);
    await expect.poll(async () => (await ana.status()).copies).toMatchObject({ holding: 6, known: 6 });

    await cy.switchNetwork(false);
    const lockMs = await lockWithout(ana, [eli]);
    await cy.append('Cy writes under the old key. ');
    for (const writer of [bo, dee]) await worksUnder(writer, lockMs);
    const missing = async () => (await accessStateOf(ana))?.lock?.devices.map(one => one.hasLock).sort();
    await expect.poll(missing).toEqual([false, true, true, true, true]);
    await bo.append('Since the lock. ');

    // In the old room, and by the old link.
    const told = { leftOut: { name: 'Ana', wallMs: lockMs }, isMoving: false };
    await expect.poll(() => accessStateOf(eli)).toMatchObject(told);
    await eli.append('INTRUDER in the old room. ');
    await eli.kept();
    await eli.page.goto('about:blank');
    await eli.page.goto(link);
    await expect.poll(() => accessStateOf(eli)).toMatchObject(told);

    // Eli waits there when Cy comes back, whose links have all run out.
    await expect
      .poll(() => cy.status().then(({ peers }) => peers.filter(peer => peer.roundTripMs !== undefined)))
      .toEqual([]);
    await cy.switchNetwork(true);
    await worksUnder(cy, lockMs);
    expect(await eli.text()).not.toMatch(/Cy writes|Since the lock/);
    await profile.close();
    await expect.poll(missing).toEqual([true, true, true, true, true]);

    // By a copied profile, and by a second browser.
    profile = await withProfile('eli-copied');
    const [copied, second] = [
      await Writer.open(profile, server.url),
      await (await browser.newContext()).newPage(),
    ];
    await second.goto(link);
    await expect.poll(() => accessStateOf(copied)).toMatchObject(told);
    await expect
      .poll(() => second.evaluate(() => globalThis.peerloom?.session.lockState()))
      .toMatchObject(told);
    await copied.append('INTRUDER by a copy. ');
    await second.evaluate(() => globalThis.peerloom?.session.page.replace(0, 0, 'INTRUDER '));
    await expect.poll(() => copied.text()).toContain('INTRUDER ');

    await dee.append('Dee ends.');
    const stay = [ana, bo, cy, dee];
    const text = await allEqual(
      stay,
      has('Eli was here.', 'Cy writes under', 'Since the lock.', 'Dee ends.'),
    );
    expect(text).not.toContain('INTRUDER');
    for (const writer of stay) await writer.connectedTo(4);
    await expect.poll(async () => (await ana.status()).copies).toMatchObject({ holding: 5, known: 5 });
    const seen = [await copied.text(), await second.evaluate(() => globalThis.peerloom?.session.page.text())];
    expect(seen.join()).not.toMatch(/Cy writes|Since the lock|Dee ends/);

    // The always-on copy has kept its key, although it is started with the old link.
    const newLink = await linkOf(bo, 'edit');
    await expect.poll(async () => (await bo.status()).copies.holding).toBe(5);
    expect(stay.flatMap(writer => writer.errors)).toEqual([]);
    for (const writer of stay) await writer.page.context().close();
    await copy.end('SIGKILL');
    copy = await startLeashedPeer(link, join(folder, 'copy'));
    const fay = await Writer.open(await browser.newContext(), newLink, 'Fay');
    await fay.shows(text);
    await expect.poll(() => accessStateOf(fay)).toMatchObject({ role: 'writer' });
  } finally {
    await profile.close();
    await copy.end('SIGKILL');
  }
});

test(
  '[LOCK8] a reader with a changed client changes nothing, also among readers alone',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.append('Signed words. ');
    // Enough batches for a preview, were there no access list.
    await writeBatches(ana, 300);
    await lockWithout(ana, [], true);
    const text = await ana.text();
    const link = await linkOf(ana, 'read');
    const changed = await arrive(await browser.newContext(), link);
    await expect.poll(() => textOf(changed)).toBe(text);
    await changed.evaluate(() => {
      const { session } = globalThis.peerloom ?? {};
      Object.assign((session?.replica as unknown as { gate: object }).gate, { isReader: false });
      session?.page.replace(0, 0, 'MADE UP ');
    });
    await expect.poll(() => textOf(changed)).toBe(`MADE UP ${text}`);
    // It has come to Ana, who holds it aside.
    const forged = await changed.evaluate(() => globalThis.peerloom?.session.replica.replicaId ?? '');
    const hasHeard = (page: Page) =>
      page.evaluate(
        id =>
          (
            globalThis.peerloom?.session.replica as unknown as { gate: { keyOf(id: string): unknown } }
          ).gate.keyOf(id) !== undefined,
        forged,
      );
    await expect.poll(() => hasHeard(ana.page)).toBe(true);
    await ana.append('More.');
    await expect.poll(() => textOf(changed)).toContain('More.');
    expect([await ana.text(), await ana.clockOf(forged)]).toEqual([`${text}More.`, 0]);
    await expect.poll(() => changed.evaluate(() => globalThis.peerloom?.session.status().whole)).toBe(true);
    await ana.page.context().close();

    const honest = await arrive(await browser.newContext(), link);
    await expect.poll(() => textOf(honest)).toBe(`${text}More.`);
    await expect.poll(() => hasHeard(honest)).toBe(true);
    expect(await textOf(honest)).toBe(`${text}More.`);
    expect(await honest.evaluate(() => globalThis.peerloom?.session.replica.clock.size)).toBe(1);
  },
);

test(
  '[LOCK10] two tabs follow a key rotation while one of them is typed in, and open from a snapshot afterwards',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.append('Ana begins. ');
    const link = await ana.shareLink();
    const eli = await Writer.open(await browser.newContext(), link, 'Eli');
    const bo = await Writer.open(await browser.newContext(), link, 'Bo');
    const other = await Writer.open(bo.page.context(), link);
    await allEqual([ana, bo, other, eli], has('Ana begins.'));
    await writeBatches(eli, 100);
    await allEqual([bo, eli], has('x'.repeat(100)));
    const typing = bo.page.evaluate(async () => {
      const { session } = globalThis.peerloom ?? {};
      let typed = '';
      // A tab reconnects in a pause, and on a busy machine 50 ms are none.
      const hasHeard = () =>
        session?.lockState()?.isMoving === true || session?.lockState()?.lock !== undefined;
      for (let after = 0; session !== undefined && after < 10; after += Number(hasHeard())) {
        const at = session.page.text().length;
        session.page.replace(at, at, 'b');
        typed += 'b';
        await new Promise(resolve => setTimeout(resolve, 50));
      }
      return typed;
    });
    const lockMs = await lockWithout(ana, [eli]);
    const typed = await typing;
    for (const writer of [bo, other]) await worksUnder(writer, lockMs);
    const text = await allEqual([ana, bo, other], has('x'.repeat(100), typed));

    await ana.page.addInitScript(() => {
      Object.defineProperty(globalThis, 'peerloom', {
        configurable: true,
        set(value: typeof globalThis.peerloom) {
          Object.defineProperty(globalThis, 'peerloom', { value });
          globalThis.openedAs = (value?.session.replica.delivered.heldFrom ?? 0) > 0 ? 'checkpoint' : 'log';
        },
      });
    });
    // A checkpoint is made in a quiet moment, so there is one between two tries.
    const reloaded = async () => {
      await ana.page.reload();
      await ana.ready();
      return ana.page.evaluate(() => globalThis.openedAs);
    };
    await expect.poll(reloaded, { intervals: [4000] }).toBe('checkpoint');
    await expect.poll(async () => (await ana.status()).verification.type).toBe('verified');
    expect([await ana.text(), await ana.refused('replica')]).toEqual([text, 0]);
  },
);

test(
  'a device that has missed a key rotation gets it by pasted texts, without a server',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.append('Ana begins. ');
    const context = await browser.newContext();
    const cy = await Writer.open(context, await ana.shareLink(), 'Cy');
    await expect.poll(async () => (await ana.status()).copies).toMatchObject({ holding: 2, known: 2 });
    await cy.page.goto('about:blank');
    await context.routeWebSocket(/signal/, socket => socket.close());
    const lockMs = await lockWithout(ana, []);
    await ana.append('Since the lock.');
    await cy.page.goto(server.url);
    await cy.ready();
    const [atAna, atCy] = [new Nearby(ana), new Nearby(cy)];
    const exchangeCodes = async (reply: string) => {
      await atAna.paste(await atCy.copy());
      await expect(atAna.dialog).toContainText(reply);
      await atCy.paste(await atAna.copy());
    };
    for (const at of [atAna, atCy]) await at.open();
    await exchangeCodes('Their device has missed a change of access.');
    await worksUnder(cy, lockMs);
    for (const at of [atAna, atCy]) await at.tap('Start again');
    await exchangeCodes('Now let them scan this code.');
    await allEqual([ana, cy], has('Since the lock.'));
  },
);

/** Somebody is removed, in real browsers and with the real always-on command. */
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { chromium } from '@playwright/test';
import { startLeashedPeer } from '../headless/leashed.model.ts';
import { linkOf, lockStateOf, lockWithout, worksUnder } from './locked.ts';
import { AppServer } from './server.ts';
import { expect, test } from './test.ts';
import { allEqual, Writer } from './writer.ts';

let server: AppServer;
let folder: string;
test.beforeEach(async () => {
  server = await AppServer.start();
  folder = await mkdtemp(join(tmpdir(), 'peerloom-e2e-locks-'));
});
test.afterEach(async () => {
  await server.stop();
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

const has =
  (...words: string[]) =>
  (text: string) =>
    words.every(word => text.includes(word));

/** A browser whose profile is a folder, so that it can be copied. */
function withProfile(name: string) {
  const executablePath = process.env['PEERLOOM_CHROMIUM'] ?? '';
  return chromium.launchPersistentContext(join(folder, name), {
    ...test.info().project.use.launchOptions,
    executablePath,
  });
}

test('[LOCK2] [LOCK3] [LOCK5] Eli is removed while Cy is offline: Cy’s words arrive, and Eli reads and adds nothing', async ({
  browser,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.append('Ana begins. ');
  const link = await ana.shareLink();
  const arrive = async (name: string) => Writer.open(await browser.newContext(), link, name);
  let profile = await withProfile('eli');
  const [bo, cy, dee] = [await arrive('Bo'), await arrive('Cy'), await arrive('Dee')];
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
    const missing = async () => (await lockStateOf(ana))?.lock?.devices.map(one => one.hasLock).sort();
    await expect.poll(missing).toEqual([false, true, true, true, true]);
    await bo.append('Since the lock. ');

    // In the old room, and by the old link.
    const told = { leftOut: { name: 'Ana', wallMs: lockMs }, isMoving: false };
    await expect.poll(() => lockStateOf(eli)).toMatchObject(told);
    await eli.append('INTRUDER in the old room. ');
    await eli.kept();
    await eli.page.goto('about:blank');
    await eli.page.goto(link);
    await expect.poll(() => lockStateOf(eli)).toMatchObject(told);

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
    await expect.poll(() => lockStateOf(copied)).toMatchObject(told);
    await expect
      .poll(() => second.evaluate(() => globalThis.peerloom?.session.lockState()))
      .toMatchObject(told);
    await copied.append('INTRUDER by a copy. ');
    await second.evaluate(() =>
      globalThis.peerloom?.session.page.edit([{ from: 0, to: 0, insert: 'INTRUDER ' }]),
    );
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
    await expect.poll(() => lockStateOf(fay)).toMatchObject({ role: 'writer' });
  } finally {
    await profile.close();
    await copy.end('SIGKILL');
  }
});

/** Packs in real tabs: on one database, on links, and beside a version without them. */
import { fill } from '../../bench/age/fill.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { releasedPath } from '../released/unpack.ts';
import { freePort } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { unfold } from '../access/access-screens.ts';

const distDir = releasedPath('c81ba9bf', 'app');
const text = 'word '.repeat(230);

/** One batch a key. */
const typeQuickly = ({ page }: Writer) =>
  page.evaluate(`(async () => {
    const { page, driver, replica } = peerloom.session;
    for (const [at, insert] of [...'${text}'].entries()) {
      page.edit([{ from: at, to: at, insert }]);
      await new Promise(done => { const stop = driver.subscribe(() => replica.status().keeping.type === 'kept' && done(stop())); });
    }
  })()`);
const history = ({ page }: Writer, call: string) =>
  page.evaluate(`peerloom.session.runtime.history().then(history => history.${call})`);
const textOf = ({ page }: Writer) => page.evaluate('globalThis.peerloom?.session.page.text()');

test('a tab of release c81ba9bf gets a space’s whole compressed history from a new device, and is told once it is compacted @slow', async ({
  browser,
  startServer,
}) => {
  test.slow();
  const [port, earlierPort] = [await freePort(), await freePort()];
  const [url, earlierUrl] = [`http://localhost:${String(port)}`, `http://localhost:${String(earlierPort)}`];
  await startServer(['--origin', url, '--origin', earlierUrl], port);
  const app = await createSignalingServer({ distDir, port: earlierPort, also: [url.replace('http', 'ws')] });
  const soon = { timeout: 60_000 };
  try {
    const profile = await browser.newContext();
    const first = await Writer.open(profile, url, 'Ana');
    const link = await first.shareLink();
    await typeQuickly(first);
    const second = await Writer.open(profile, link);
    await expect.poll(() => history(first, 'log.directory.packs.size'), soon).toBeGreaterThan(0);
    await first.page.close();

    const guest = await Writer.open(await browser.newContext(), link, 'Bo');
    await expect.poll(async () => (await second.status()).pill, soon).toMatchObject({ holding: 2, known: 2 });
    await expect.poll(() => history(guest, 'log.directory.unsigned.size'), soon).toBe(0);
    await second.page.close();
    await guest.page.reload();
    await guest.ready();
    expect(await history(guest, 'log.directory.packs.size')).toBeGreaterThan(0);

    const before = await Writer.open(
      await browser.newContext(),
      `${earlierUrl}/s${new URL(link).hash}`,
      'Cy',
    );
    await expect
      .poll(async () => (await before.status()).peers, soon)
      .toMatchObject([{ ahead: 0, behind: 0 }]);
    expect(await textOf(before)).toBe(text);

    const founder = await Writer.open(profile, link);
    await history(founder, 'compact()');
    await expect(before.page.getByText('Reload to update: this space was compacted')).toBeVisible(soon);
    await before.append('end');
    await expect.poll(() => textOf(founder), soon).toBe(`${text}end`);
    await Promise.all([before.page.close(), guest.page.close()]);

    await founder.page.reload();
    await founder.ready();
    const late = await (await browser.newContext()).newPage();
    await late.goto(`${earlierUrl}/s${new URL(link).hash}`);
    await expect.poll(() => late.locator('body').ariaSnapshot(), soon).toContain('Reload to update');
    expect([...founder.errors, ...guest.errors]).toEqual([]);
  } finally {
    await app.close();
  }
});

test(
  'a profile of c81ba9bf is packed, and its tab that is still open asks to be reloaded',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const port = await freePort();
    const url = `http://localhost:${String(port)}`;
    const profile = await browser.newContext({ serviceWorkers: 'block' });
    const app = await createSignalingServer({ distDir, port });
    const before = await Writer.open(profile, url);
    await before.page.evaluate(`(async () => {
    const { session } = peerloom;
    for (const [at, insert] of [...'${text}'].entries()) {
      session.page.edit([{ from: at, to: at, insert }]);
      while (session.status().keeping.type !== 'kept') await new Promise(done => setTimeout(done));
    }
  })()`);
    await app.close();
    await startServer([], port);
    const now = await Writer.open(profile, url);
    await now.shows(text);
    await expect.poll(() => history(now, 'log.directory.packs.size')).toBeGreaterThan(0);
    await before.append('!');
    await expect(before.page.getByText('A newer version of Peerloom is open in another tab')).toBeVisible();
    await now.page.reload();
    await now.shows(text);
  },
);

test('a founder compacts in Settings, and guests get a long history without anybody reading it back @slow', async ({
  browser,
  startServer,
}, info) => {
  test.slow();
  const { url } = await startServer(['--mailboxes', info.outputPath('mailboxes')]);
  const ana = await Writer.open(await browser.newContext(), url);
  const keys = Array.from('one line of many\n'.repeat(1900), (insert, at) => ({ from: at, to: at, insert }));
  const typed = await fill(ana.page, keys, 1, false);
  const link = await ana.page.evaluate<string>('peerloom.session.shareLink()');
  await ana.page.evaluate("location.hash = '#/settings'");
  await unfold(ana.page, 'Storage and more');
  await ana.page.getByRole('button', { name: 'Compact this space' }).click();
  await expect(ana.page.getByText('Compacted. The other devices follow')).toBeVisible();

  const holdsOnlyTheEnd = async ({ page }: Writer): Promise<void> => {
    // The search for Review is the last thing that follows a meeting.
    const searched = "localStorage['peerloom/searched/' + peerloom.session.spaceId]";
    await expect
      .poll(() =>
        page.evaluate(`[...peerloom.session.replica.frontier].every(id => ${searched}?.includes(id))`),
      )
      .toBe(true);
    expect(await page.evaluate('peerloom.session.replica.delivered.heldFrom')).toBeGreaterThan(
      keys.length - 5000,
    );
  };
  const bo = await Writer.open(await browser.newContext(), link);
  await bo.shows(typed);
  for (const one of [bo, ana]) await holdsOnlyTheEnd(one);
  await bo.page.close();

  // A second tab opens from the same checkpoint and index blocks, and both write.
  const second = await Writer.open(ana.page.context(), link);
  await expect.poll(() => history(second, 'index.blocks.length')).toBeGreaterThan(0);
  await second.page.evaluate("peerloom.session.page.edit([{ from: 0, to: 0, insert: '!' }])");
  await expect.poll(() => textOf(ana)).toBe(`!${typed}`);
  await ana.page.evaluate("peerloom.session.page.edit([{ from: 0, to: 1, insert: '' }])");
  await expect.poll(() => textOf(second)).toBe(typed);
  await second.page.close();

  await ana.page.evaluate('peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))');
  await expect.poll(() => ana.page.evaluate('peerloom.session.mailbox.status.isCurrent')).toBe(true);
  await ana.page.close();
  const cy = await Writer.open(await browser.newContext(), link);
  await cy.shows(typed);
  await cy.append('end');
  await expect(cy.pill).toContainText('and on the server');
  expect(await cy.text()).toBe(`${typed}end`);
  await holdsOnlyTheEnd(cy);
  expect([ana, second, bo, cy].flatMap(({ errors }) => errors)).toEqual([]);
});

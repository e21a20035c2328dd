/** Packs in real tabs: on one database and on links. */
import { fill } from '../../bench/age/fill.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { releasedPath } from '../released/unpack.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const distDir = releasedPath('c81ba9bf', 'app');
const text = 'word '.repeat(230);

const history = ({ page }: Writer, call: string) =>
  page.evaluate(`peerloom.session.runtime.history().then(history => history.${call})`);
const textOf = ({ page }: Writer) => page.evaluate('globalThis.peerloom?.session.page.text()');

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

test('guests get a long history without anybody reading it back @slow', async ({
  browser,
  startServer,
}, info) => {
  test.slow();
  const { url } = await startServer(['--mailboxes', info.outputPath('mailboxes')]);
  const ana = await Writer.open(await browser.newContext(), url);
  const keys = Array.from('one line of many\n'.repeat(1900), (insert, at) => ({ from: at, to: at, insert }));
  const typed = await fill(ana.page, keys);
  const link = await ana.page.evaluate<string>('peerloom.session.shareLink()');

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

  // A second tab opens from the same checkpoint, and both write.
  const second = await Writer.open(ana.page.context(), link);
  await expect.poll(() => history(second, 'index.knownFrom')).toBeGreaterThan(0);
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

/** Three packaged processes without a folder, behind the example's balancer, with real NATS and PostgreSQL. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import { PostgresServer } from '../../signaling-server/mailboxes/postgres-server.testing.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';
import { NatsServer } from '../../signaling-server/nats/nats-server.testing.ts';
import { ask, comesToSay, look, main, makeLink, member, phone } from '../guests/guest-screens.ts';
import { expect, needs, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { Balancer } from './proxies.ts';

const uploadsMax = 5000;
const links = ['--notice', 'https://example.org/legal', '--contact', 'mailto:abuse@example.org'];

test('three processes on PostgreSQL lose nothing while each is killed and the database crashes, and block a link @rest', async ({
  browser,
  startServer,
}) => {
  needs('postgresql', 'nats-server', 'caddy');
  test.slow();
  const [postgres, nats] = await Promise.all([PostgresServer.start(), NatsServer.start()]);
  const store = await postgres.newDatabase();
  const args = ['--no-stun', '--trusted-hops', '1', '--nats', nats.url, '--mailboxes', store, ...links];
  const servers = await Promise.all([startServer(args), startServer(args), startServer(args)]);
  const balancer = await Balancer.start(servers.map(({ port }) => port));
  const done = new AbortController();
  try {
    const ana = await member(browser, balancer.url, 'Ana');
    await ana.writer.type('Minutes.');
    const invitation = await ana.writer.shareLink();
    await ana.makeSheet('Boat');
    for (const title of ['Friday', 'Saturday', 'Sunday']) {
      await ana.page.getByRole('textbox', { name: /^Add what can/ }).fill(title);
      await ana.page.keyboard.press('Enter');
    }
    const link = await makeLink(ana.page, 'Boat');
    const pia = await phone(browser, link);
    const uwe = await phone(browser, link, 'de-DE');
    await expect(uwe.getByRole('link', { name: 'Impressum' })).toBeVisible();
    await look(uwe, 'guest-footer-de');
    await uwe.close();

    const uploader = new Uploader(balancer.port);
    const acknowledged: string[] = [];
    const uploading = (async () => {
      for (let count = 0; count < uploadsMax && !done.signal.aborted; count++) {
        const bytes = randomBytes(200);
        if ((await uploader.put(bytes)) === 'stored') acknowledged.push(uploader.idOf(bytes));
        await new Promise(resolve => setTimeout(resolve, 20));
      }
    })();

    for (const [at, title] of ['Friday', 'Saturday'].entries()) {
      await servers[at]!.stop();
      await ask(pia, 'Pia', title);
      await servers[at]!.start();
    }
    await servers[2].stop();
    await postgres.crash();
    await ask(pia, 'Pia', 'Sunday');
    await expect(main(pia)).toContainText('The server can’t save your answer right now');
    await look(pia, 'guest-not-saved');
    await servers[2].start();
    await postgres.start();
    await expect(pia.locator('.booking', { hasText: 'Confirmed' })).toHaveCount(3, { timeout: 90_000 });
    const before = acknowledged.length;
    await expect.poll(() => acknowledged.length).toBeGreaterThan(before);
    done.abort();
    await uploading;
    for (const { port } of servers)
      expect(await uploader.at(port).ids()).toEqual(expect.arrayContaining(acknowledged));

    const laptop = ana.page.context();
    await ana.page.close();
    const bo = await Writer.open(await browser.newContext(), invitation);
    await bo.shows('Minutes.');
    await bo.page.close();

    const block = (reported: string) =>
      promisify(execFile)(process.execPath, [
        'dist-node/mailboxes.js',
        'mailboxes',
        'block',
        reported,
        '--mailboxes',
        store,
      ]);
    expect((await block(link)).stdout).toContain('Parts deleted');
    await comesToSay(pia, 'has blocked this link');
    await expect(pia.getByRole('link', { name: 'Report this page' })).toHaveAttribute(
      'href',
      'mailto:abuse@example.org',
    );
    await look(pia, 'guest-blocked');
    const back = await laptop.newPage();
    await back.goto(balancer.url);
    await expect(back.getByText('has blocked this link')).toBeVisible();
    await back.goto(`${balancer.url}/#/settings`);
    await expect(back.getByRole('link', { name: 'Legal notice' })).toHaveAttribute(
      'href',
      'https://example.org/legal',
    );
    await back.getByRole('link', { name: 'Legal notice' }).scrollIntoViewIfNeeded();
    await look(back, 'settings-host');
    await back.close();

    await block(invitation);
    const late = await phone(browser, invitation);
    await expect(late.getByText('copy of this space is blocked')).toBeVisible();
    await look(late, 'joiner-blocked');
  } finally {
    done.abort();
    await Promise.all([balancer.stop(), nats.kill(), postgres.remove()]);
  }
});

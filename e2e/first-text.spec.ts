/** What a guest's first text waits for, counted in requests. `npm run bench -- lines` has the times. */
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

/** Everything else stays unanswered. */
const needed =
  /\/(?:s|mailbox|(?:first|rolldown-runtime|shell|document-engine|links|peer-network|editor|common|tab-history|local-mailbox|courier\.worker)-[\w-]{8}\.\w+)$/;

test('a guest reads the mailbox’s text with thirteen of the app’s files, and fetches it before the shell has loaded', async ({
  browser,
  context,
  startServer,
}, info) => {
  const server = await startServer(['--mailboxes', info.outputPath('mailboxes')]);
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Bring boots.');
  await expect.poll(() => ana.page.evaluate('peerloom.session.mailbox?.status.isFirstFetchDone')).toBe(true);
  await ana.page.evaluate('peerloom.session.mailbox.setOn(true)');
  await expect.poll(() => ana.page.evaluate('peerloom.session.mailbox.status.isCurrent')).toBe(true);
  const link = await ana.page.evaluate<string>('peerloom.session.shareLink()');
  await ana.page.context().close();

  const files = new Set<string>();
  let fetches = 0;
  await context.route('**/*', async route => {
    const { pathname } = new URL(route.request().url());
    if (!needed.test(pathname)) return;
    if (pathname === '/mailbox') fetches++;
    else files.add(pathname);
    if (pathname.includes('/shell-')) await expect.poll(() => fetches).toBeGreaterThanOrEqual(2);
    await route.continue();
  });
  const page = await context.newPage();
  await page.goto(link, { waitUntil: 'commit' });
  await expect(page.getByRole('textbox', { name: 'Page' })).toContainText('Bring boots.');
  expect(files.size).toBeLessThanOrEqual(13);
});

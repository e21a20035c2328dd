/** What a guest's first text waits for, counted in requests. `npm run bench -- lines` has the times. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** Everything else stays unanswered. */
const needed =
  /\/(?:s|mailbox|(?:first|rolldown-runtime|shell|document-engine|links|peer-network|editor|common|tab-history|local-mailbox|commit\.worker)-[\w-]{8}\.\w+)$/;

async function fillMailbox({ page }: Writer): Promise<void> {
  await expect.poll(() => page.evaluate('peerloom.session.mailbox?.status.isFirstFetchDone')).toBe(true);
  await page.evaluate('peerloom.session.mailbox.setOn(true)');
  await expect.poll(() => page.evaluate('peerloom.session.mailbox.status.isCurrent')).toBe(true);
}

test('a guest reads the mailbox’s text with thirteen of the app’s files, and fetches it before the shell has loaded', async ({
  browser,
  context,
  startServer,
}, info) => {
  const server = await startServer(['--mailboxes', info.outputPath('mailboxes')]);
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Bring boots.');
  await fillMailbox(ana);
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

for (const hasMailbox of [true, false])
  test(`no lazy feature is requested before a guest’s text shows, ${hasMailbox ? 'from the mailbox' : 'from a peer'}`, async ({
    browser,
    context,
    startServer,
  }, info) => {
    const server = await startServer(['--mailboxes', info.outputPath('mailboxes')]);
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('Bring boots.');
    if (hasMailbox) await fillMailbox(ana);
    const link = await ana.page.evaluate<string>('peerloom.session.shareLink()');
    if (hasMailbox) await ana.page.context().close();

    // The text comes later than every short timeout of the page, as on a slow device.
    const lateMs = 4000;
    const page = await context.newPage();
    await page.addInitScript(delayFirstText, { lateMs, hasMailbox });
    await page.goto(link, { waitUntil: 'commit' });
    await expect(page.getByRole('textbox', { name: 'Page' })).toContainText('Bring boots.');
    await page.waitForFunction(() => customElements.get('ws-rail') !== undefined);
    const { shownMs, requests } = await page.evaluate(() => ({
      shownMs: performance.getEntriesByName('text-shown')[0]?.startTime ?? Infinity,
      requests: performance.getEntriesByType('resource').map(({ name, startTime }) => ({ name, startTime })),
    }));
    const mayBeEarly = (name: string) =>
      needed.test(new URL(name).pathname) || /\/(?:icon\.svg|manifest)/.test(name);
    const lazy = requests.filter(({ name }) => !mayBeEarly(name));
    expect(lazy.map(({ name }) => name).join()).toContain('/beside-');
    expect(lazy.filter(({ startTime }) => startTime < shownMs)).toEqual([]);
  });

/** Runs in the page. It holds back the mailbox's answers, or else all links, and marks when the text is in the editor. */
function delayFirstText({ lateMs, hasMailbox }: { lateMs: number; hasMailbox: boolean }): void {
  const late = new Promise(resolve => setTimeout(resolve, lateMs));
  if (hasMailbox) {
    const send = fetch.bind(globalThis);
    globalThis.fetch = (...request) => late.then(() => send(...request));
  } else {
    globalThis.WebSocket = class extends WebSocket {
      hasJoined = false;
      override send(data: string): void {
        if (this.hasJoined) void late.then(() => super.send(data));
        else super.send(data);
        this.hasJoined = true;
      }
    };
  }
  new MutationObserver((_, observer) => {
    if (document.querySelector('.cm-content')?.textContent.includes('Bring boots.') !== true) return;
    performance.mark('text-shown');
    observer.disconnect();
  }).observe(document, { childList: true, subtree: true, characterData: true });
}

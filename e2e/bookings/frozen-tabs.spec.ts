/** Real tabs that are hidden and then frozen, as on a phone. */
import { once } from 'node:events';
import type { BrowserContext, ConnectOverCDPTransport, Page } from '@playwright/test';
import { Booker } from './booking.ts';
import { chromium } from '../support/browsers.ts';
import { startChromium } from '../support/puppets.ts';
import { expect, test as base } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** Playwright emulates the focus in every page, which then counts as visible. This connection turns that off. */
async function withRealFocus(url: string): Promise<ConnectOverCDPTransport> {
  const socket = new WebSocket(url);
  const transport: ConnectOverCDPTransport = {
    send(message: { method?: string }) {
      const isEmulation = message.method === 'Emulation.setFocusEmulationEnabled';
      socket.send(JSON.stringify(isEmulation ? { ...message, params: { enabled: false } } : message));
    },
    close: () => socket.close(),
  };
  socket.addEventListener('message', ({ data }) =>
    transport.onmessage?.(JSON.parse(data as string) as object),
  );
  socket.addEventListener('close', () => transport.onclose?.());
  await once(socket, 'open');
  return transport;
}

const test = base.extend<{ phone: BrowserContext }>({
  // A visible page cannot be frozen.
  phone: async ({}, use) => {
    const started = await startChromium();
    const browser = await chromium.connectOverCDP(await withRealFocus(started.wsEndpoint()), {
      noDefaults: true,
    });
    await use(browser.contexts()[0]!);
    await started.close();
  },
});

/** Returns the function that thaws it. */
async function freeze(page: Page): Promise<() => Promise<void>> {
  await page.evaluate(`document.addEventListener('freeze', () => console.log('frozen'), { once: true })`);
  const frozen = page.waitForEvent('console', message => message.text() === 'frozen');
  const session = await page.context().newCDPSession(page);
  await (await page.context().newPage()).bringToFront();
  await page.waitForTimeout(3000);
  await session.send('Page.setWebLifecycleState', { state: 'frozen' });
  await frozen;
  return async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' });
    await page.bringToFront();
  };
}
async function tab(phone: BrowserContext, url: string): Promise<Booker> {
  const writer = await Writer.open(phone, url);
  await writer.page.setViewportSize({ width: 1200, height: 800 });
  return new Booker(writer, 'Ana');
}
async function confirms(booker: Booker, slot: string): Promise<void> {
  await booker.book(slot);
  await expect(booker.wish(slot)).toContainText('Confirmed');
}
async function withSheet(phone: BrowserContext, url: string): Promise<Booker> {
  const first = await tab(phone, url);
  await first.writer.rename('Ana');
  await first.makeSheet('Hall');
  for (const slot of ['Boat', 'Grill', 'Tent']) await first.offer(slot);
  await confirms(first, 'Boat');
  return first;
}

test('[AGREE35] [AGREE38] two tabs take their device’s Raft vote from each other, and the frozen one keeps its last edit @rest', async ({
  phone,
  server,
}) => {
  const first = await withSheet(phone, server.url);
  // A frozen page still gets broadcasts, but its Worker cannot save. So this edit is certain to be unsaved.
  await first.page.evaluate(`void (new BroadcastChannel('edit').onmessage = ({ data }) =>
    peerloom.session.page.edit([{ from: 0, to: 0, insert: data }]))`);
  const thaw = await freeze(first.page);
  const second = await tab(phone, first.page.url());
  await second.page.evaluate(`new BroadcastChannel('edit').postMessage('Last words')`);
  await confirms(second, 'Grill');
  await thaw();
  await expect.poll(() => second.writer.text()).toBe('Last words');
  await expect(first.wish('Grill')).toContainText('Confirmed');
  await freeze(second.page);
  await first.page.bringToFront();
  await confirms(first, 'Tent');
  expect([...first.writer.errors, ...second.writer.errors]).toEqual([]);
});

// Chromium aborts a frozen tab's transaction that blocks another, so this one is stopped in the debugger.
test(
  '[AGREE39] a stalled database transaction is reported in an open tab and in a new one',
  { tag: '@slow' },
  async ({ context, server }) => {
    const first = await withSheet(context, server.url);
    const second = await tab(context, first.page.url());
    await second.decides(1);
    const session = await context.newCDPSession(first.page);
    await session.send('Debugger.enable');
    await first.page.evaluate(`void setTimeout(() => {
    indexedDB.open('peerloom-space-' + peerloom.session.spaceId).onsuccess = ({ target: { result } }) => {
      result.transaction('agreement', 'readwrite').objectStore('agreement').count().onsuccess = () => { debugger };
    };
  }, 200)`);
    await expect(second.page.getByText('Close the background tab')).toBeVisible();
    const third = await context.newPage();
    await third.goto(first.page.url());
    await expect(third.getByText('Switch to that tab once, or close it')).toBeVisible();
    await first.page.close();
    await confirms(second, 'Grill');
    await expect(third.getByRole('button', { name: 'Book Tent' })).toBeVisible();
  },
);

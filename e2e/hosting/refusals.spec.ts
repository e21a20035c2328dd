/** What a person sees when a limit or a push service says no. The browser's subscription is a stand-in, and the service a mock on loopback. */
import type { Page } from '@playwright/test';
import { alice, Harness } from '../../signaling-server/harness.ts';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { startPushService } from '../../signaling-server/push/push-service.testing.ts';
import { Ringer } from '../../signaling-server/push/ringer.ts';
import { Booker } from '../bookings/booking.ts';
import { press } from '../access/recovery-screens.ts';
import { expect, test } from '../support/test.ts';
import { openShareOptions, Writer } from '../support/writer.ts';

const harness = new Harness({ distDir: 'dist' });
test.afterEach(() => harness.stop());

test('a tab that is refused by a server limit says so, until there is room @rest', async ({ page }) => {
  const server = await harness.started({ limits: { socketsPerAddress: 1 } });
  const other = await harness.joined(server, alice);
  await page.goto(`http://127.0.0.1:${String(server.port)}`);
  const notice = page.getByRole('region', { name: 'The server is full' });
  await expect(notice).toBeVisible();
  other.socket.close();
  await expect(notice).toBeHidden();
});

/** Without an endpoint, the browser refuses. */
const subscribeAt = (page: Page, address?: string) =>
  page.evaluate(async endpoint => {
    const { publicKey } = await crypto.subtle.generateKey({ name: 'ECDH', namedCurve: 'P-256' }, true, [
      'deriveBits',
    ]);
    const point = btoa(
      String.fromCharCode(...new Uint8Array(await crypto.subtle.exportKey('raw', publicKey))),
    );
    const keys = {
      p256dh: point.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
      auth: 'A'.repeat(22),
    };
    Object.defineProperty(Notification, 'permission', { value: 'granted', configurable: true });
    Notification.requestPermission = () => Promise.resolve('granted');
    PushManager.prototype.getSubscription = () => Promise.resolve(null);
    PushManager.prototype.subscribe = () =>
      endpoint === undefined
        ? Promise.reject(new DOMException('no push service', 'AbortError'))
        : Promise.resolve({ endpoint, toJSON: () => ({ keys }) } as unknown as PushSubscription);
  }, address);

test('[PUSH5] [PUSH6] a refused subscription unticks the switch and says why, and a test reports its outcome @rest', async ({
  browser,
}, info) => {
  const folder = info.outputPath('mailboxes');
  const service = await startPushService();
  const { port } = await harness.started({
    openMailboxes: parts => Mailboxes.open(folder, parts),
    openPush: parts =>
      Ringer.open({
        ...parts,
        contact: 'mailto:ana@club.test',
        isAllowed: ({ href }) => href === `${service.origin}/ana`,
      }),
  });
  try {
    const context = await browser.newContext({ serviceWorkers: 'allow' });
    const ana = new Booker(await Writer.open(context, `http://127.0.0.1:${String(port)}`, 'Ana'), 'Ana');
    const { page } = ana;
    await ana.makeSheet('Shifts');
    await ana.offer('Grill');
    await press(page, 'Shifts: more');
    await page.getByRole('menuitem', { name: 'Guest link…' }).click();
    await press(page, 'Copy guest link');
    await openShareOptions(page);
    const box = page.getByLabel('tab closed');
    const status = page.locator('ws-share ws-notify-switch').getByRole('status');
    for (const [endpoint, reason] of [
      [undefined, 'is switched off'],
      [`${service.origin}/unlisted`, 'doesn’t work with'],
    ] as const) {
      await subscribeAt(page, endpoint);
      await box.click();
      await expect(status).toContainText(reason);
      await expect(box).not.toBeChecked();
    }
    await subscribeAt(page, `${service.origin}/ana`);
    await box.click();
    for (const [code, sentence] of [
      [201, 'Sent.'],
      [429, 'is busy'],
      [403, 'refuses this server'],
    ] as const) {
      service.answers.push([code]);
      await press(page, 'Send a test notification');
      await expect(status).toContainText(sentence);
    }
    expect(service.received).toHaveLength(3);

    // The browser ends the subscription later, and gives no new one.
    await page.keyboard.press('Escape');
    await subscribeAt(page);
    await context
      .serviceWorkers()[0]!
      .evaluate("dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil() {} }))");
    await expect(page.getByRole('region', { name: 'You get no notifications' })).toBeVisible();
  } finally {
    service.close();
  }
});

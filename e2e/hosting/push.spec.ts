/** Web Push in Firefox, whose push service is a mock on loopback. Subscription and decryption are the browser's own. */
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { startPushService } from '../../signaling-server/push/push-service.testing.ts';
import { Ringer } from '../../signaling-server/push/ringer.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { come } from '../access/access-screens.ts';
import { Booker } from '../bookings/booking.ts';
import { PuppetWriter, startFirefox } from '../support/puppets.ts';
import { press } from '../access/recovery-screens.ts';
import { expect, needs, test } from '../support/test.ts';

/** As on a slow line: the tab has written its bells, and still waits for the server when it closes. */
const stallUploads = ({ page }: PuppetWriter) =>
  page.evaluate(async () => {
    const { session } = globalThis.peerloom!;
    await session.loadMailbox();
    session.mailbox!.sync = () => new Promise(() => undefined);
  });

test('with no tab open, a guest’s request and a mention notify the organiser, and an ended link ends her push notifications @rest', async ({
  browser,
}, info) => {
  needs('firefox-esr');
  const folder = info.outputPath('mailboxes');
  const service = await startPushService();
  const server = await createSignalingServer({
    distDir: 'dist',
    port: 0,
    openMailboxes: parts => Mailboxes.open(folder, parts),
    openPush: parts =>
      Ringer.open({
        ...parts,
        contact: 'mailto:ana@club.test',
        isAllowed: ({ origin }) => origin === service.origin,
      }),
  });
  const url = `http://localhost:${String(server.port)}`;
  const firefox = await startFirefox(undefined, {
    'dom.push.serverURL': service.origin.replace('http', 'ws'),
    'dom.push.testing.allowInsecureServerURL': true,
    'dom.push.connection.enabled': true,
    'permissions.default.desktop-notification': 1,
    'alerts.useSystemBackend': false,
  });
  /** A page without scripts asks, once the service has passed on this many messages. */
  const notified = async (count: number, title: string): Promise<string> => {
    await expect.poll(() => service.received.length).toBe(count);
    const page = await firefox.newPage();
    await page.goto(`${url}/readyz`);
    const route = () =>
      page.evaluate(async wanted => {
        const shown = await (await navigator.serviceWorker.ready).getNotifications();
        return String(shown.find(one => one.title === wanted)?.data ?? shown.map(one => one.title));
      }, title);
    await expect.poll(route).toMatch(/^#\//);
    return route().finally(() => page.close());
  };
  try {
    const ana = await PuppetWriter.open(firefox, url, page => page.setViewport({ width: 1280, height: 900 }));
    await ana.rename('Ana');
    await ana.append('Club');
    const bo = new Booker(await come(browser, await ana.shareLink(), 'Bo'), 'Bo');
    await bo.makeSheet('Shifts');
    await bo.offer('Grill');
    await press(bo.page, 'Shifts: more');
    await bo.page.getByRole('menuitem', { name: 'Guest link…' }).click();
    await press(bo.page, 'Copy guest link');
    const link = await bo.page.getByRole('textbox', { name: 'Guest link' }).inputValue();
    await bo.page.keyboard.press('Escape');
    await ana.click('ws-rail >>> a ::-p-text(Shifts)');
    await ana.click('ws-guest-bar >>> button');
    await stallUploads(ana);
    await ana.click('ws-share >>> ws-notify-switch >>> input');
    const bell = () =>
      bo.page.evaluate(() => {
        const bells = globalThis.peerloom!.session.catalogue.document.map('bells');
        return bells
          .keys()
          .map(device => bells.map(device).get('request') as string)
          .join();
      });
    await expect.poll(bell).not.toBe('');
    await ana.page.close();
    await bo.page.evaluate('peerloom.session.guests().then(guests => guests.sync())');

    const pia = await browser.newPage();
    await pia.goto(link);
    await press(pia, 'Book: Grill, Free');
    await pia.getByLabel('Your name').fill('Pia');
    await press(pia, 'Request this place');
    const route = await notified(1, 'A booking request is waiting in Club');
    await bo.writer.connectedTo(0);
    // On a slow line, people write before the code that notifies has loaded.
    await bo.go('Club');
    await bo.writer.kept();
    let loadRinging = (): void => undefined;
    const written = new Promise<void>(resolve => (loadRinging = resolve));
    await bo.page.route('**/ringing-*.js', route => written.then(() => route.continue()));
    await bo.page.reload();
    await bo.writer.append('\nWe need @Ana today');
    await bo.writer.kept();
    loadRinging();
    await notified(2, 'You were mentioned in Club');
    expect(service.received.map(({ body }) => String(body)).join()).not.toContain('Club');
    await expect(pia.getByRole('main')).not.toContainText('Confirmed');
    const unfinished = await bell();
    const back = await PuppetWriter.open(firefox, `${url}/${route}`);
    await expect(pia.getByRole('main')).toContainText('Confirmed');
    await expect.poll(bell).not.toBe(unfinished);

    await stallUploads(back);
    const before = await bell();
    const documentId = await bo.page.evaluate(async () => {
      const guests = await globalThis.peerloom!.session.guests();
      const link = guests.links[0]!;
      guests.end(link);
      return link.documentId;
    });
    await expect.poll(bell).not.toBe(before);
    expect(service.channels).not.toContain(service.received[0]!.path.slice(1));

    // The tab closes before it has finished with its new bells, and another link ends while she is away.
    const [channel] = service.channels;
    await back.page.close();
    await bo.page.evaluate(async documentId => {
      const guests = await globalThis.peerloom!.session.guests();
      const link = await guests.create(documentId, {});
      if (typeof link === 'string') throw new Error(link);
      guests.end(link);
    }, documentId);
    expect(service.channels).toContain(channel);
    await PuppetWriter.open(firefox, `${url}/${route}`);
    await expect.poll(() => service.channels).not.toContain(channel);
  } finally {
    await firefox.close();
    await server.close();
    service.close();
  }
});

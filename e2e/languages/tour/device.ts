/** Journeys through a device's settings, and through what can go wrong on it. */
import { randomBytes } from 'node:crypto';
import { encodeLinkFragment } from '../../../src/base/space-keys.ts';
import type { Journey } from './tour.ts';

export const settings: Journey = async tour => {
  const { page } = tour;
  await page.keyboard.insertText(tour.own('Verein'));
  await page.evaluate(() => (location.hash = '#/home'));
  await tour.look('spaces', page.locator('ws-home'));
  await tour.settings();
  await tour.look('advanced', tour.find('region', 'Connection doctor'));
  const openers = page.locator('ws-settings').getByRole('button', { name: /…$/, disabled: false });
  for (const [n, name] of (await openers.allInnerTexts()).entries()) {
    await openers.filter({ hasText: name }).first().click();
    await tour.lookAndLeave(`settings-${String(n)}`);
  }
  await tour.press('Set up a vault');
  await tour.look('vault', tour.find('button', 'Save both links'));
  await tour.press('Make a recovery code');
  await tour.look('recovery-code', tour.find('status', 'Your recovery code'));
};

export const secondDevice: Journey = async tour => {
  await tour.write('Verein');
  await tour.settings();
  await tour.press('Add a device…');
  await tour.press('Show the link');
  const link = await tour.find('textbox', 'Link for the new device').inputValue();
  await tour.look('pairing-link', tour.inside('ws-qr'));
  const phone = await tour.another(link);
  for (const one of [phone, tour]) {
    await one.look('pairing', one.find('button', 'Connect my two devices'));
    await one.press('Connect my two devices');
  }
  await phone.look('paired-phone', phone.dialog.getByRole('link'));
  await tour.lookAndLeave('paired', tour.text('The device is added.'));
  await tour.press('I lost a device…');
  await tour.look('lost-device', tour.find('button', 'Remove it everywhere'));
};

export const arriving: Journey = async tour => {
  const { page } = tour;
  const { url } = tour.run;
  const invitation = `${url}/s#${encodeLinkFragment(randomBytes(32))}`;
  await tour.write('Verein');
  await tour.add('Poll', 'Name of the poll', 'Ausflug');
  await tour.shareLink();
  for (const [screen, path] of Object.entries({
    'cut-link': '/s#AQEabc',
    nowhere: '/#/0123',
    elsewhere: `/#/${'a'.repeat(12)}/${'b'.repeat(32)}`,
  })) {
    await page.goto('about:blank');
    await page.goto(url + path);
    await tour.look(screen, tour.inside('ws-failed'));
  }
  await page.goto(invitation);
  await tour.text('I had this space before').click();
  await tour.text('Fetch from a vault…').click();
  await tour.enter('Keep link of the vault', 'Falsch');
  await tour.look('waiting', tour.inside('ws-vault-fetch'));
  await tour.rail();
  await tour.look('other-spaces', tour.inside('ws-other-spaces'));
  await tour.add('Poll', 'Name of the poll', 'Termin');
  await tour.beside('People');
  await tour.look('joining', tour.inside('ws-joining'));

  const chat = await tour.another(invitation, { userAgent: 'Mozilla/5.0 (iPhone) Mobile Instagram 380.0' });
  await chat.look('in-another-app', chat.inside('ws-failed'));
  await page.addInitScript(
    'globalThis.isSecureContext && Object.defineProperty(globalThis, "isSecureContext", { value: false })',
  );
  await page.reload();
  await tour.look('insecure', tour.inside('ws-insecure'));
};

export const iPhone: Journey = async ({ another, run }) => {
  const tour = await another(`${run.url}/icon.svg`, {
    userAgent: 'Mozilla/5.0 (iPhone) Safari/604.1',
    hasTouch: true,
  });
  await tour.page.addInitScript(
    `Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' })`,
  );
  await tour.page.goto(run.url);
  await tour.look('safari', tour.inside('ws-notice'));
  await tour.write('Verein');
  await tour.page.route('**/commit.worker-*', route => route.abort());
  await tour.page.reload();
  await tour.write(' Hallo');
  await tour.look('keep-open', tour.inside('ws-keep-open'));
};

export const failing: Journey = async tour => {
  const { page } = tour;
  const { url } = tour.run;
  await tour.write('Verein');
  await tour.shareLink();
  await page.route('**/commit.worker-*', route => route.abort());
  await page.reload();
  await tour.write(' Hallo');
  await tour.look('not-saved', tour.inside('ws-not-kept'));
  await page.unroute('**/commit.worker-*');
  await page.locator('ws-not-kept').waitFor({ state: 'detached' });

  await page.goto(`${url}/icon.svg`);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin: url, storageTypes: 'indexeddb' });
  await page.route(/\/raft-group-/, route =>
    route.request().resourceType() === 'script' ? route.abort() : route.continue(),
  );
  await page.goto(url);
  await tour.look('lost-copy', tour.inside('ws-arrears'));
  await tour.look('part-missing', tour.inside('ws-update'));
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('Internal error opening the backing store.', 'UnknownError');
    };
  });
  await page.reload();
  await tour.text('Details').click();
  await tour.look('no-storage', tour.inside('ws-failed'));
};

/** A notice that takes megabytes of edits to bring about. Only its text matters here, so it is staged. */
export const heavyUse: Journey = async tour => {
  const { page } = tour;
  await tour.write('Verein');
  await page.locator('ws-topbar').evaluate(bar => bar.after(document.createElement('ws-slowed')));
  await tour.look('slowed', tour.inside('ws-slowed'));
};

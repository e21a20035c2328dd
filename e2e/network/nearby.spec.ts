/** Two phones with no server and no internet. */
import type { Browser } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';
import { addFakeCamera, Nearby } from './nearby.ts';

test.use({ serviceWorkers: 'allow' });

async function phoneOf(browser: Browser, url: string, name: string): Promise<Writer> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    reducedMotion: 'reduce',
  });
  await addFakeCamera(context);
  return Writer.open(context, url, name);
}

/** Playwright's offline mode would take the hotspot away too. */
const loseInternet = ({ page }: Writer): Promise<void> =>
  page.evaluate(() => {
    Object.defineProperty(navigator, 'onLine', { value: false });
    dispatchEvent(new Event('offline'));
  });

const pastePhoto = ({ editor }: Writer): Promise<void> =>
  editor.evaluate(async editor => {
    const canvas = new OffscreenCanvas(400, 300);
    const noise = Uint8ClampedArray.from({ length: 400 * 300 * 4 }, () => 256 * Math.random());
    canvas.getContext('2d')!.putImageData(new ImageData(noise, 400), 0, 0);
    const clipboardData = new DataTransfer();
    const blob = await canvas.convertToBlob({ type: 'image/jpeg' });
    clipboardData.items.add(new File([blob], 'Weir.jpg', { type: blob.type }));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });

test('two phones scan each other’s screens, and exchange an edit and a photo in four taps each', async ({
  browser,
  server,
}) => {
  const ana = await phoneOf(browser, server.url, 'Ana');
  await ana.type('Survey');
  const bo = await phoneOf(browser, await ana.shareLink(), 'Bo');
  const arrival = bo.page.getByRole('region', { name: 'Your invitation' });
  await expect(arrival).toContainText('You joined “Survey”. Ana is in it.');
  await Promise.all([
    ana.installed(),
    bo.installed(),
    expect(arrival).toContainText('Ready for use offline.'),
  ]);
  await server.stop();
  for (const writer of [ana, bo]) await loseInternet(writer);
  await ana.append('\nLevel 12 cm.');
  await bo.append('\n\n');
  await pastePhoto(bo);
  await expect(bo.editor.getByRole('img', { name: 'Weir' })).toBeVisible();
  await expect(ana.pill).toContainText('Offline');
  expect(await bo.text()).not.toContain('Level');

  const [atAna, atBo] = [new Nearby(ana), new Nearby(bo)];
  await Promise.all([atAna.open(), atBo.open()]);
  await atBo.scan(atAna);
  await expect(atBo.dialog).toContainText('Now let them scan this code.');
  await atAna.scan(atBo);
  await expect(atAna.dialog).toContainText(/Synced with Bo Sent \d+ changes?\. Received \d+ changes?\./);
  await expect(atBo.dialog).toContainText('Synced with Ana');
  for (const at of [atAna, atBo]) await at.tap('Done');
  expect([atAna.taps, atBo.taps]).toEqual([4, 4]);
  await allEqual([ana, bo], text => text.includes('Level 12 cm.') && text.includes('Weir'));
  await expect(ana.editor.getByRole('img', { name: 'Weir' })).toHaveJSProperty('naturalWidth', 400);

  await ana.switchNetwork(false);
  await bo.connectedTo(0);
  const holders = ana.page.getByRole('list', { name: 'Who has your changes' });
  await ana.openPill();
  await expect(holders).toHaveText(/Bo\s+Has all your changes/);
  await ana.page.keyboard.press('Escape');
  await ana.append(' Rising.');
  await ana.kept();
  await ana.page.reload();
  await ana.openPill();
  await expect(holders).toHaveText(/Bo\s+Had your changes up to/);
  expect(await bo.text()).not.toContain('Rising');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

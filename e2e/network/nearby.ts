/** *Sync with a device nearby* as a person uses it: with a camera that films another page, or with texts. */
import { expect, type BrowserContext, type Locator } from '@playwright/test';
import type { Writer } from '../support/writer.ts';

declare global {
  /** What the fake camera has before it. */
  var cameraSight: ImageBitmap | undefined;
}

const label = 'Sync with a device nearby';

/** The camera films `cameraSight`, small and askew. It needs the permission, and a policy that allows it. */
export async function addFakeCamera(context: BrowserContext): Promise<void> {
  await context.grantPermissions(['camera']);
  await context.addInitScript(() => {
    if (!isSecureContext) return;
    navigator.mediaDevices.getUserMedia = async () => {
      const { state } = await navigator.permissions.query({ name: 'camera' });
      if (state !== 'granted') throw new DOMException('Permission denied', 'NotAllowedError');
      const canvas = Object.assign(document.createElement('canvas'), { width: 720, height: 1280 });
      const film = canvas.getContext('2d')!;
      const stream = canvas.captureStream();
      const timer = setInterval(() => {
        if (!stream.active) clearInterval(timer);
        film.reset();
        film.fillStyle = 'dimgray';
        film.fillRect(0, 0, canvas.width, canvas.height);
        film.setTransform(1.3, 0.1, -0.1, 1.3, 150, 60);
        film.filter = 'blur(0.5px) contrast(0.7)';
        if (globalThis.cameraSight) film.drawImage(globalThis.cameraSight, 0, 0);
      }, 200);
      return stream;
    };
  });
}

export class Nearby {
  taps = 0;
  readonly writer: Writer;
  readonly dialog: Locator;

  constructor(writer: Writer) {
    this.writer = writer;
    this.dialog = writer.page.getByRole('dialog', { name: label });
  }

  get code(): Locator {
    return this.dialog.getByRole('img', { name: 'Your code, as a QR code' });
  }
  async #tap(button: Locator): Promise<void> {
    this.taps++;
    await button.click();
  }
  tap(name: string): Promise<void> {
    return this.#tap(this.dialog.getByRole('button', { name, exact: true }));
  }

  async open(): Promise<void> {
    await this.#tap(this.writer.pill.getByRole('button').first());
    await this.#tap(this.writer.pill.getByRole('button', { name: label }));
    await expect(this.code).toBeVisible();
  }

  /** Points the camera at the other's screen. */
  async scan(other: Nearby): Promise<void> {
    await this.tap('Scan their code');
    const screen = (await other.writer.page.screenshot()).toString('base64');
    await this.writer.page.evaluate(async screen => {
      const bytes = Uint8Array.from(atob(screen), char => char.charCodeAt(0));
      globalThis.cameraSight = await createImageBitmap(new Blob([bytes]));
    }, screen);
  }

  async copy(): Promise<string> {
    const { page } = this.writer;
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await this.tap('Copy as text');
    await expect(this.dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  }
  async paste(text: string): Promise<void> {
    const field = this.dialog.getByRole('textbox', { name: 'Their code' });
    if (!(await field.isVisible())) await this.tap('Paste their code');
    await field.fill(text);
    await this.tap('Use this code');
  }
}

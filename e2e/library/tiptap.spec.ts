/** Tiptap over the built `peerloom/yjs`, bundled by Vite as an app would be. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { bundleLibraries } from '../../scripts/build-package.mjs';
import { copyOrBuild } from '../../scripts/test/libraries.mjs';
import { expect, test } from '../support/test.ts';
import { serveApp } from '../hosting/y-webrtc/app.ts';

declare global {
  var editor: { getText(): string; commands: { focus(at: 'start' | 'end'): void } } | undefined;
}

let built: string;
let app: Awaited<ReturnType<typeof serveApp>>;
test.beforeAll(async () => {
  built = await mkdtemp(join(tmpdir(), 'peerloom-tiptap-'));
  await copyOrBuild(built, bundleLibraries);
  app = await serveApp(new URL('tiptap', import.meta.url), {
    alias: { 'peerloom/space': join(built, 'space/index.js'), 'peerloom/yjs': join(built, 'space/yjs.js') },
    dedupe: ['yjs', 'y-protocols'],
  });
});
test.afterAll(async () => {
  await app.close();
  await rm(built, { recursive: true, force: true });
});

const expectText = (page: Page, text: string) =>
  expect.poll(() => page.evaluate(() => globalThis.editor?.getText())).toBe(text);

async function type(page: Page, at: 'start' | 'end', text: string): Promise<void> {
  await page.bringToFront();
  await page.evaluate(place => globalThis.editor?.commands.focus(place), at);
  await expect(page.getByRole('textbox')).toBeFocused();
  await page.keyboard.type(text);
  await page.evaluate(() => globalThis.space?.token());
}

test('two browsers with Tiptap edit offline, reload and converge @rest', async ({ browser, startServer }) => {
  const server = await startServer(['--origin', new URL(app.url).origin]);
  const online = `&signaling=ws://localhost:${String(server.port)}/signal`;
  const [ana, bo] = [await browser.newPage(), await browser.newPage()];
  const errors: string[] = [];
  for (const page of [ana, bo]) page.on('pageerror', error => errors.push(error.message));
  await ana.goto(`${app.url}?name=Ana${online}`);
  await ana.waitForURL(/#./);
  const { hash } = new URL(ana.url());
  await type(ana, 'end', 'Shared.');
  await bo.goto(`${app.url}?name=Bo${online}${hash}`);
  await expect(bo.getByRole('status')).toHaveText('Synced');
  await expectText(bo, 'Shared.');
  await type(ana, 'end', '.');
  await expectText(bo, 'Shared..');
  await expect(bo.locator('.collaboration-carets__label')).toHaveText('Ana');
  // A peer's change is shown before it is on disk, and Bo is about to lose Ana.
  await expect
    .poll(() => ana.evaluate(() => globalThis.space?.status.copies))
    .toEqual({ holding: 2, known: 2 });

  await ana.goto(`${app.url}?name=Ana${hash}`);
  await bo.goto(`${app.url}?name=Bo${hash}`);
  for (const page of [ana, bo]) await expectText(page, 'Shared..');
  await type(ana, 'start', 'Ana: ');
  await type(bo, 'end', ' Bo too.');
  for (const page of [ana, bo]) await page.reload();
  await expectText(ana, 'Ana: Shared..');
  await expectText(bo, 'Shared.. Bo too.');

  await ana.goto(`${app.url}?name=Ana${online}${hash}`);
  await bo.goto(`${app.url}?name=Bo${online}${hash}`);
  for (const page of [ana, bo]) await expectText(page, 'Ana: Shared.. Bo too.');
  expect(errors).toEqual([]);
  await Promise.all([ana.close(), bo.close()]);
});

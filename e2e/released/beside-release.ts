import type { Browser } from '@playwright/test';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { freePort } from '../support/server.ts';
import { expect } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';
import { releasedPath } from './unpack.ts';

/** A tab of the released app in `archive` and one of today's, on one page with this text. */
export async function besideRelease(
  browser: Browser,
  startServer: (flags: string[], port: number) => Promise<unknown>,
  archive: string,
  text: string,
  run: (old: Writer, today: Writer) => Promise<void>,
): Promise<void> {
  const port = await freePort();
  const oldPort = await freePort();
  const url = `http://localhost:${String(port)}`;
  const oldUrl = `http://localhost:${String(oldPort)}`;
  await startServer(['--origin', url, '--origin', oldUrl], port);
  const app = await createSignalingServer({
    distDir: releasedPath(archive, 'app'),
    port: oldPort,
    also: [url.replace('http', 'ws')],
  });
  try {
    const old = await Writer.open(await browser.newContext(), oldUrl, 'Ana');
    await old.page.keyboard.insertText(text);
    const { hash } = new URL(await old.shareLink());
    const today = await Writer.open(await browser.newContext(), `${url}/s${hash}`, 'Bo');
    await allEqual([old, today], now => now === text);
    await run(old, today);
    expect([...old.errors, ...today.errors]).toEqual([]);
  } finally {
    await app.close();
  }
}

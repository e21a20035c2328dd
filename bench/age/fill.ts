/** Gives an open page of the app a generated history. */
import type { Page } from 'playwright';
import { spaceKeysOf } from '../../src/base/space-keys.ts';
import { invitationOf } from '../../src/space/link.ts';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import type { SpaceRuntime } from '../../src/space/runtime/space-runtime.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { generate, type Keystroke } from './history.ts';

export interface App {
  readonly peerloom: { readonly session: SpaceSession & { readonly runtime: SpaceRuntime } };
}

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

/** Returns the text of the first page. */
export async function fill(page: Page, changes: readonly Keystroke[], writers = 1): Promise<string> {
  await page.waitForFunction(() => 'peerloom' in globalThis);
  const link = await page.evaluate(() => (globalThis as unknown as App).peerloom.session.shareLink());
  const { packs, text } = generate(spaceKeysOf(nobleCrypto, invitationOf(link).secret), changes, writers);
  for (const { bytes } of packs)
    await page.evaluate(async encoded => {
      const pack = (Uint8Array as unknown as { fromBase64(text: string): Uint8Array }).fromBase64(encoded);
      const history = await (globalThis as unknown as App).peerloom.session.runtime.history();
      if ((await history.ingestPack(pack)) === undefined) throw new Error('the page refuses a pack');
    }, base64(bytes));
  await checkpointed(page);
  await page.reload();
  await page.waitForFunction(() => 'peerloom' in globalThis);
  return text;
}

/** Resolves once the page's disk has everything, and a checkpoint of it. */
export async function checkpointed(page: Page): Promise<void> {
  const atRest = () =>
    page.waitForFunction(
      () => (globalThis as unknown as App).peerloom.session.runtime.driver.isAtRest,
      null,
      { polling: 100 },
    );
  await atRest();
  await page.evaluate("peerloom.session.runtime.driver.step({ type: 'closing' })");
  await atRest();
}

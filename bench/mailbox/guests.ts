/**
 * Spaces with the same history. Each has a mailbox and nobody online, or an open tab and no mailbox.
 * Guests with new profiles follow a link to each in turn.
 */
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser, Page } from 'playwright';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { editorFinder, launchBrowser } from '../browser.ts';
import { Letter } from '../letter.ts';
import { patienceMs } from '../server.ts';
import { prose } from '../typing/prose.ts';

interface Source {
  readonly url: string;
  readonly hasMailbox: boolean;
}

interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
  findEditor(): (HTMLElement & { cmTile?: { root?: { view: { state: EditorState } } } }) | undefined;
  arrived: Promise<number>;
}
interface EditorState {
  readonly doc: { readonly length: number };
  readonly readOnly: boolean;
}

const charactersPerBatch = 1;
/** What a guest loads after its text is over by then. */
const settleMs = 500;

/** Milliseconds from each guest's navigation. The first guest of each space is a warm-up. */
export async function timeGuests<Name extends string>(
  named: Readonly<Record<Name, Source>>,
  batches: number,
  runs: number,
): Promise<Record<Name, number[]>> {
  const [browser, letter] = [await launchBrowser(), await Letter.open()];
  const text = prose(batches).slice(0, batches * charactersPerBatch);
  const times = {} as Record<Name, number[]>;
  const links = {} as Record<Name, string>;
  const sources = Object.keys(named) as Name[];
  try {
    for (const source of sources) {
      times[source] = [];
      links[source] = await write(browser, named[source].url, text, named[source].hasMailbox);
    }
    for (let run = 0; run <= runs; run++)
      for (const source of run % 2 === 0 ? sources : sources.toReversed()) {
        const ms = await welcome(browser, letter, links[source], text);
        if (run > 0) times[source].push(ms);
        process.stderr.write(
          `${String(batches)} batches, run ${String(run)}, ${source}: ${ms.toFixed(0)} ms\n`,
        );
      }
    return times;
  } finally {
    await browser.close();
    await letter.close();
  }
}

async function newPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  await context.addInitScript({ path: editorFinder });
  context.setDefaultTimeout(patienceMs);
  return context.newPage();
}

/** Returns the link. With a mailbox, the tab closes once everything is there. */
async function write(browser: Browser, url: string, text: string, hasMailbox: boolean): Promise<string> {
  const page = await newPage(browser);
  await page.goto(url);
  await page.locator('.cm-content').waitFor();
  const link = await page.evaluate(
    async ({ text, step, hasMailbox }) => {
      const session = (globalThis as unknown as InPage).peerloom?.session;
      if (session === undefined) throw new Error('the page has no session');
      await session.loadMailbox();
      session.mailbox?.setOn(hasMailbox);
      for (let at = 0; at < text.length; at += step) {
        session.page.edit([{ from: at, to: at, insert: text.slice(at, at + step) }]);
        while (session.status().keeping.type !== 'kept') await new Promise(resolve => setTimeout(resolve));
      }
      // The device's name is written a moment after the switch.
      await new Promise(resolve => setTimeout(resolve, 1000));
      if ((await session.mailbox?.sync())?.isCurrent !== hasMailbox) throw new Error('the upload has failed');
      return session.shareLink();
    },
    { text, step: charactersPerBatch, hasMailbox },
  );
  if (hasMailbox) await page.context().close();
  return link;
}

async function welcome(browser: Browser, letter: Letter, link: string, text: string): Promise<number> {
  const page = await newPage(browser);
  try {
    await page.addInitScript(length => {
      const inPage = globalThis as unknown as InPage;
      inPage.arrived = new Promise(resolve => {
        const looking = setInterval(() => {
          const state = inPage.findEditor()?.cmTile?.root?.view.state;
          if (state?.doc.length !== length || state.readOnly) return;
          if (inPage.peerloom?.session.status().verification.type !== 'verified') return;
          clearInterval(looking);
          resolve(performance.now());
        }, 10);
      });
    }, text.length);
    await letter.follow(page, link);
    const ms = await Promise.race([
      page.evaluate(() => (globalThis as unknown as InPage).arrived),
      wait(patienceMs, NaN, { ref: false }),
    ]);
    const read = await page.evaluate(() => (globalThis as unknown as InPage).peerloom?.session.page.text());
    if (Number.isNaN(ms) || read !== text) throw new Error('the guest has not got the text');
    await wait(settleMs);
    return ms;
  } finally {
    await page.context().close();
  }
}

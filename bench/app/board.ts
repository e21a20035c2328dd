/** A board of many cards on the real screen: cards move while the page's frames are timed. */
import type { Browser, Page } from 'playwright';
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { until } from '../browser.ts';
import { patienceMs } from '../server.ts';

/** Ten a second: two people who drag, and what comes from others. */
const moveEveryMs = 100;
const columns = 5;

interface InPage {
  readonly peerloom?: { readonly session: SpaceSession };
}

/** A board of `cards`; then `seconds` of moves from column to column. Returns the frames' lengths, in ms. */
export async function moveCards(
  browser: Browser,
  url: string,
  cards: number,
  seconds: number,
): Promise<readonly number[]> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(patienceMs);
    await page.goto(url);
    await page.locator('.cm-content').waitFor();
    await page.getByRole('button', { name: 'New document' }).click();
    await page.getByRole('menuitem', { name: 'Board' }).click();
    await page.getByRole('textbox', { name: 'Name of the board' }).waitFor();
    await fill(page, cards);
    const shown = page.locator('ws-board .card');
    await until('the cards are there', async () => (await shown.count()) === cards);
    const frames = await move(page, seconds);
    if ((await shown.count()) !== cards) throw new Error(`${cards} cards were there, and are not any more`);
    return frames;
  } finally {
    await context.close();
  }
}

/** Straight into the document, in as many transactions as it has columns. */
async function fill(page: Page, cards: number): Promise<void> {
  await page.evaluate(
    ({ cards, columns }) => {
      const session = (globalThis as InPage).peerloom?.session;
      const values = session?.valuesOf(
        location.hash.split('/')[2] as Parameters<SpaceSession['valuesOf']>[0],
      );
      values?.transact(document => {
        const tree = document.tree('board');
        while (tree.children().length < columns)
          tree.create({ parent: 'root', index: tree.children().length }, { title: 'More' });
      });
      for (let column = 0; column < columns; column++)
        values?.transact(document => {
          const tree = document.tree('board');
          const parent = tree.children()[column];
          if (parent === undefined) throw new Error('no column');
          for (let card = 0; card < cards / columns; card++)
            tree.create(
              { parent, index: card },
              { title: `Card ${String(card)} of column ${String(column)}` },
            );
        });
    },
    { cards, columns },
  );
}

async function move(page: Page, seconds: number): Promise<readonly number[]> {
  return page.evaluate(
    async ({ seconds, moveEveryMs }) => {
      const session = (globalThis as InPage).peerloom?.session;
      const values = session?.valuesOf(
        location.hash.split('/')[2] as Parameters<SpaceSession['valuesOf']>[0],
      );
      // A method: of a function with a name the compiler of the benches asks for a helper that no
      // page has.
      const meter = {
        frames: [] as number[],
        last: undefined as number | undefined,
        done: false,
        frame(now: number): void {
          if (meter.last !== undefined) meter.frames.push(now - meter.last);
          meter.last = now;
          if (!meter.done) requestAnimationFrame(next => meter.frame(next));
        },
      };
      requestAnimationFrame(now => meter.frame(now));
      for (let step = 0; step < (seconds * 1000) / moveEveryMs; step++) {
        values?.transact(document => {
          const tree = document.tree('board');
          const from = tree.children()[step % tree.children().length];
          const to = tree.children()[(step + 1) % tree.children().length];
          const card = from === undefined ? undefined : tree.children(from)[step % 3];
          if (card !== undefined && to !== undefined) tree.move(card, { parent: to, index: 1 });
        });
        await new Promise(resolve => setTimeout(resolve, moveEveryMs));
      }
      meter.done = true;
      return meter.frames;
    },
    { seconds, moveEveryMs },
  );
}

/** The space of a swarm, as one peer uses and reads it: through the screens. */
import { expect, type Page } from '@playwright/test';
import type { Operation, Screens } from './history.ts';
import { stuckAfterMs } from '../../src/playwright/chaos/run.ts';
import { answers, cards, columns, counters } from './schedule.ts';

const titles = { board: 'Jobs', poll: 'Harbour', counters: 'Fruit', sheet: 'Boats' } as const;
type Shown = keyof typeof titles | 'page';

const rail = (page: Page) => page.getByRole('navigation', { name: 'Documents' });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Page' });
const ballot = (page: Page, answer: string) => page.locator('ws-poll .ballot').filter({ hasText: answer });
const slotRow = (page: Page, slot: string) => page.locator('ws-bookings .bookable').filter({ hasText: slot });

async function show(page: Page, shown: Shown): Promise<void> {
  const links = rail(page).getByRole('link');
  // The page is named after its first line, which changes.
  const link = shown === 'page' ? links.first() : links.filter({ hasText: titles[shown] });
  if ((await link.getAttribute('aria-current')) === null) await link.click();
  const marks = {
    page: editor(page),
    board: page.locator('ws-board .card').first(),
    poll: ballot(page, answers[0] ?? ''),
    counters: page.getByRole('status', { name: counters[0] ?? '' }),
    sheet: page.locator('ws-bookings .bookable').first(),
  };
  await marks[shown].waitFor();
}

export async function createDocuments(page: Page, slots: readonly string[]): Promise<void> {
  const create = async (
    kind: string,
    field: string,
    title: string,
    adder: string,
    items: readonly string[],
  ): Promise<void> => {
    await rail(page).getByRole('button', { name: 'New document' }).click();
    await page.getByRole('menuitem', { name: kind, exact: true }).click();
    const name = page.getByRole('textbox', { name: `Name of the ${field}` });
    // Until then it may be the field of the document before.
    await expect(name).toHaveValue('', { timeout: stuckAfterMs });
    await name.fill(title);
    await page.keyboard.press('Enter');
    for (const item of items) {
      await page.getByRole('textbox', { name: adder }).fill(item);
      await page.keyboard.press('Enter');
    }
  };
  await editor(page).focus();
  await page.keyboard.insertText('Swarm ');
  await create('Board', 'board', titles.board, 'Add a card to To do', cards);
  await create('Poll', 'poll', titles.poll, 'Add an answer', answers);
  await create('Poll', 'poll', titles.counters, 'Add an answer', counters);
  await page.getByRole('button', { name: 'Poll options' }).click();
  await page.getByRole('menuitem', { name: 'Use counters' }).click();
  await create('Bookings', 'booking sheet', titles.sheet, 'Add what can be booked', slots);
  await show(page, 'page');
}

/** Returns false if there was nothing to do. */
export async function perform(page: Page, operation: Operation): Promise<boolean> {
  const { action } = operation;
  switch (action.type) {
    case 'type':
      await show(page, 'page');
      await editor(page).focus();
      await page.keyboard.press(`ControlOrMeta+${action.at}`);
      await page.keyboard.insertText(`${action.word} `);
      return true;
    case 'move':
    case 'tag':
      await show(page, 'board');
      await page
        .locator('ws-board')
        .getByRole('button', { name: new RegExp(`^${action.card}(,|$)`) })
        .click();
      if (action.type === 'move')
        await page.getByRole('combobox', { name: 'Column' }).selectOption(action.column);
      else await page.getByRole('textbox', { name: 'Tags' }).fill(action.tags);
      await page.keyboard.press('Escape');
      return true;
    case 'vote': {
      await show(page, 'poll');
      const button = ballot(page, action.answer);
      operation.chosen = (await button.getAttribute('aria-pressed')) === 'true' ? undefined : action.answer;
      await button.click();
      return true;
    }
    case 'count':
      await show(page, 'counters');
      await page
        .getByRole('button', { name: `One ${action.amount > 0 ? 'more' : 'less'}: ${action.counter}` })
        .click();
      return true;
    case 'book':
      await show(page, 'sheet');
      // The button goes as soon as somebody has the place, so it is looked for and pressed in one step.
      return slotRow(page, action.slot).evaluate((row, label) => {
        const button = row.querySelector<HTMLButtonElement>(`button[aria-label="${label}"]`);
        button?.click();
        return button !== null;
      }, `Book ${action.slot}`);
  }
}

async function byName<Value>(
  names: readonly string[],
  read: (name: string) => Promise<Value>,
): Promise<Record<string, Value>> {
  return Object.fromEntries(await Promise.all(names.map(async name => [name, await read(name)] as const)));
}

/** `ownName`: a sheet names other owners, and says *Confirmed* of one's own place. */
export async function readScreens(page: Page, ownName: string, slots: readonly string[]): Promise<Screens> {
  await show(page, 'page');
  // The editor draws only the lines that are in view.
  const text = await editor(page).evaluate(content =>
    (
      content as unknown as { cmTile: { view: { state: { doc: { toString(): string } } } } }
    ).cmTile.view.state.doc.toString(),
  );
  await show(page, 'board');
  const board = await byName(columns, column =>
    page
      .locator('ws-board')
      .getByRole('region', { name: column })
      .locator('.card')
      .evaluateAll(all =>
        all.map(
          card =>
            (card.matches('[aria-label]') ? card : card.querySelector('[aria-label]'))?.ariaLabel ??
            card.textContent.trim(),
        ),
      ),
  );
  await show(page, 'poll');
  const votes = await byName(answers, async answer =>
    Number(/, (\d+) vote/.exec((await ballot(page, answer).getAttribute('aria-label')) ?? '')?.[1]),
  );
  const pressed = await byName(answers, answer => ballot(page, answer).getAttribute('aria-pressed'));
  await show(page, 'counters');
  // A list with `content-visibility: auto` has no `innerText` before its first frame.
  const counts = await byName(counters, async name =>
    Number.parseInt((await page.getByRole('status', { name }).textContent()) ?? '', 10),
  );
  await show(page, 'sheet');
  await expect(page.locator('ws-bookings .bookable')).toHaveCount(slots.length);
  const requests = await byName(slots, async slot =>
    (await slotRow(page, slot).locator('.wish .words').allInnerTexts()).join(),
  );
  const owners = await byName(slots, async slot =>
    requests[slot]?.startsWith('Confirmed')
      ? ownName
      : (/Peer \d+/.exec(await slotRow(page, slot).innerText())?.[0] ?? ''),
  );
  return {
    text,
    board,
    votes,
    counts,
    owners,
    own: { vote: answers.find(answer => pressed[answer] === 'true'), requests },
  };
}

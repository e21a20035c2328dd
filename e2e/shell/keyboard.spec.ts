/**
 * Every journey of a space by keyboard alone: nothing here points, clicks, or puts the focus
 * anywhere but by Tab, arrows, Enter, Escape and the shortcuts that the sheet lists. After whatever
 * opens and closes the focus is where one was.
 */
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

test('by keyboard: write a first page, open its sync details, copy and follow an invitation, and set a name @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const ana = await Writer.open(context, server.url);
  const keys = new Keys(ana.page);
  const { page } = ana;
  await ana.type('# Ferry\n\nLeaves at nine.');
  const pill = ana.pill.getByRole('button');
  await keys.back(pill);
  await keys.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Where your work is' })).toContainText('device');
  await keys.press('Escape');
  await expect(page.getByRole('dialog', { name: 'Where your work is' })).toBeHidden();
  await expect(pill).toBeFocused();

  await keys.to(ana.editor);
  await keys.command('share');
  const share = page.getByRole('dialog', { name: 'Share', exact: true });
  await expect(share.getByRole('button', { name: 'Copy link' })).toBeFocused();
  await keys.press('Enter');
  await expect(share.getByText('Link copied')).toBeAttached();
  await keys.press('Escape');
  await expect(share).toBeHidden();
  await expect(ana.editor).toBeFocused();

  const bo = await Writer.open(
    await browser.newContext(),
    await page.evaluate(() => navigator.clipboard.readText()),
  );
  await expect(bo.editor).toBeFocused();
  await allEqual([ana, bo], text => text.endsWith('at nine.'));
  const boKeys = new Keys(bo.page);
  await boKeys.press('ControlOrMeta+End');
  await boKeys.type(' Bo comes.');
  await allEqual([ana, bo], text => text.endsWith('Bo comes.'));

  const name = bo.page.getByRole('textbox', { name: 'Your name' });
  await boKeys.to(name);
  await boKeys.press('ControlOrMeta+a');
  await boKeys.type('Bo');
  await boKeys.press('Enter');
  await expect(page.getByRole('region', { name: 'People' })).toContainText('Bo');
  const colour = bo.page.getByRole('button', { name: /your colour$/ });
  await boKeys.back(colour);
  await boKeys.press('Enter', 'Tab', 'Tab');
  await boKeys.press('ArrowRight');
  await expect(bo.page.getByRole('radio', { checked: true })).toBeFocused();

  // Follow, and one's own way again.
  const follow = page.getByRole('region', { name: 'People' }).getByRole('button', { name: 'Follow Bo' });
  await keys.use(follow);
  await expect(follow).toHaveAttribute('aria-pressed', 'true');
  await keys.back(page.getByRole('button', { name: 'Stop' }));
  await keys.press('Enter');
  await expect(follow).toHaveAttribute('aria-pressed', 'false');
  await expect(ana.editor).toBeFocused();
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test(
  'by keyboard: add, answer and resolve a comment; view, name and restore a version',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    const keys = new Keys(ana.page);
    const { page } = ana;
    // Two moments at least, however quickly one types.
    await ana.type('The ferry');
    await ana.kept();
    await ana.type(' leaves at nine.');
    await ana.kept();
    for (let letter = 0; letter < 5; letter++) await keys.press('Shift+ArrowLeft');
    await keys.shortcut('Shift+F2');
    await expect(page.getByRole('textbox', { name: 'Your comment' })).toBeFocused();
    await keys.type('Summer or winter?');
    await keys.press('ControlOrMeta+Enter');
    await expect(ana.editor).toBeFocused();

    const panel = page.getByRole('tabpanel');
    await keys.to(page.getByRole('tab', { name: 'Comments' }));
    await keys.to(panel.getByRole('textbox', { name: 'Reply' }));
    await keys.type('Winter.');
    await keys.press('ControlOrMeta+Enter');
    await expect(panel.getByRole('listitem').first()).toContainText('Winter.');
    await keys.use(panel.getByRole('button', { name: 'Resolve' }));
    await expect(panel.getByText('1 resolved comment')).toBeVisible();
    await expect(panel.locator('summary')).toBeFocused();
    await keys.press('Enter');
    await keys.use(panel.getByRole('button', { name: 'Reopen' }));
    await expect(panel.getByRole('button', { name: 'Resolve' })).toBeVisible();

    await keys.back(page.getByRole('tab', { name: 'Comments' }));
    await keys.press('ArrowRight');
    await expect(page.getByRole('tab', { name: 'History' })).toBeFocused();
    await keys.to(panel.getByRole('slider'));
    const asItWas = page.getByRole('region', { name: 'The page as it was' });
    await keys.press('Home');
    await expect(asItWas).toBeVisible();
    await keys.press('ArrowRight', 'ArrowLeft');
    await expect(asItWas).toBeVisible();
    const then = (await asItWas.locator('.cm-line').innerText()).length;
    expect(then).toBeLessThan('The ferry leaves at nine.'.length);
    await keys.use(panel.getByRole('button', { name: 'Name this version' }));
    await expect(panel.getByRole('textbox', { name: 'Name of this version' })).toBeFocused();
    await keys.type('Early');
    await keys.press('Enter');
    const named = panel.getByRole('list', { name: 'Named moments' }).getByRole('button', { name: /^Early/ });
    await expect(named).toBeVisible();
    await expect(panel.getByRole('button', { name: 'Name this version' })).toBeFocused();
    await keys.use(named);
    await expect(asItWas).toContainText('Version “Early”');
    await keys.back(asItWas.getByRole('button', { name: 'Restore this version' }));
    await keys.press('Enter');
    await expect(asItWas).toHaveCount(0);
    await expect(ana.editor).toBeFocused();
    await expect.poll(async () => (await ana.text()).length).toBe(then);
    expect(ana.errors).toEqual([]);
  },
);

test(
  'by keyboard: go offline and online again, then review each merged passage',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('holds the table. Supper at eight.');
    const keys = new Keys(ana.page);
    await keys.command('share');
    const link = await ana.page.getByRole('textbox', { name: 'Invitation link' }).inputValue();
    await ana.page.keyboard.press('Escape');
    const bo = await Writer.open(await browser.newContext(), link, 'Bo');
    await allEqual([ana, bo], text => text.endsWith('eight.'));
    await ana.connectedTo(1);
    const boKeys = new Keys(bo.page);
    await keys.command('network on');
    await expect(ana.pill).toContainText('Offline');
    const behind = async (by: Keys, count: number): Promise<void> => {
      await by.press('ControlOrMeta+Home');
      for (let n = 0; n < count; n++) await by.press('ArrowRight');
    };
    await behind(keys, 'holds the '.length);
    await keys.type('round ');
    await behind(boKeys, 'holds the '.length);
    await boKeys.type('long ');
    await bo.connectedTo(0);
    // An offline period counts only if it is longer than a hiccup.
    await ana.page.waitForTimeout(4500);
    await keys.back(ana.pill.getByRole('button'));
    await keys.press('Enter');
    const network = ana.page.getByRole('switch', { name: 'Network', exact: true });
    await keys.use(network, 'Space');
    await expect(network).toHaveAttribute('aria-checked', 'true');
    await keys.press('Escape');
    await allEqual([ana, bo], text => text.includes('round ') && text.includes('long '));

    const view = ana.page.getByRole('region', { name: 'What was merged' });
    await keys.use(ana.page.getByRole('button', { name: 'Review' }));
    await expect(view.getByRole('heading', { name: /^Back together at/ })).toBeFocused();
    const place = view.getByRole('listitem').first();
    await keys.use(place.getByRole('button', { name: 'Keep only mine' }));
    await expect(place).toContainText('Bo’s words removed.');
    await expect(place).toBeFocused();
    await keys.press('Escape');
    await expect(view).toHaveCount(0);
    await expect(ana.editor).toBeFocused();
    await allEqual([ana, bo], text => text === 'holds the round table. Supper at eight.');
    await expect(ana.page.getByText('Back online.')).toHaveCount(0);
    expect([...ana.errors, ...bo.errors]).toEqual([]);
  },
);

test(
  'by keyboard: cards that are made, opened and moved; votes; a place that is booked and given back',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    const { page } = ana;
    const keys = new Keys(page);
    // Out of the menu of the list, as who does not know the palette.
    await keys.back(page.getByRole('button', { name: 'New document' }));
    await keys.press('Enter');
    await expect(page.getByRole('menuitem', { name: 'Page', exact: true })).toBeFocused();
    await keys.press('ArrowDown', 'Enter');
    await expect(page.getByRole('textbox', { name: 'Name of the board' })).toBeFocused();
    await keys.type('Who brings what');
    await keys.to(page.getByRole('textbox', { name: 'Add a card to To do' }));
    await keys.type('Lanterns');
    await keys.press('Enter');
    await keys.type('Charts');
    await keys.press('Enter');
    const lanterns = page.getByRole('button', { name: 'Lanterns', exact: true });
    await keys.back(lanterns);
    await keys.press('Space', 'ArrowRight');
    await expect(
      page.getByRole('region', { name: 'Doing' }).getByRole('button', { name: 'Lanterns', exact: true }),
    ).toBeFocused();
    await keys.press('Space');
    await expect(page.getByText('Dropped Lanterns in Doing, 1 of 1.')).toBeAttached();
    await keys.press('Enter');
    const card = page.getByRole('dialog', { name: 'Card' });
    await expect(card.getByRole('textbox', { name: 'Title' })).toBeFocused();
    await keys.use(card.getByRole('checkbox', { name: 'Assign to me' }), 'Space');
    await keys.press('Escape');
    await expect(card).toBeHidden();
    await expect(page.getByRole('button', { name: 'Lanterns, Ana' })).toBeFocused();

    await keys.command('new poll');
    await expect(page.getByRole('textbox', { name: 'Name of the poll' })).toBeFocused();
    await keys.type('Which harbour?');
    await keys.to(page.getByRole('textbox', { name: 'Add an answer' }));
    for (const answer of ['North', 'South']) {
      await keys.type(answer);
      await keys.press('Enter');
    }
    await keys.back(page.getByRole('button', { name: /^North, 0 votes/ }));
    await keys.press('Space');
    await expect(page.getByRole('button', { name: /^North, 1 vote: Ana/ })).toBeFocused();
    await keys.use(page.getByRole('button', { name: 'North: more' }));
    await expect(page.getByRole('menuitem', { name: 'Rename' })).toBeFocused();
    await keys.press('ArrowDown', 'ArrowDown');
    await expect(page.getByRole('menuitem', { name: 'Delete' })).toBeFocused();
    await keys.press('Enter');
    await expect(page.getByRole('button', { name: /^South, / })).toBeFocused();

    await keys.command('new booking');
    await expect(page.getByRole('textbox', { name: 'Name of the booking sheet' })).toBeFocused();
    await keys.type('Boat house');
    await keys.to(page.getByRole('textbox', { name: 'Add what can be booked' }));
    await keys.type('Saturday');
    await keys.press('Enter');
    await keys.back(page.getByRole('button', { name: 'Book Saturday' }));
    await keys.press('Enter');
    await keys.use(page.getByRole('button', { name: 'Cancel: Saturday' }));
    await expect(page.getByRole('button', { name: 'Book Saturday' })).toBeVisible();
    // Not thrown to the top of the page.
    await expect(page.locator('ws-bookings')).toBeFocused();
    expect(ana.errors).toEqual([]);
  },
);

test(
  'by keyboard: cut and slow a link, and use settings, the connection check, export and home',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    const { page } = ana;
    const keys = new Keys(page);
    await ana.type('# Harbour');
    await keys.command('share');
    const link = await page.getByRole('textbox', { name: 'Invitation link' }).inputValue();
    await keys.press('Escape');
    const bo = await Writer.open(await browser.newContext(), link, 'Bo');
    await ana.connectedTo(1);
    await keys.command('network view');
    const view = page.getByRole('region', { name: 'Network view' });
    await expect(view).toBeVisible();
    const delay = view.getByRole('combobox', { name: 'Delay to and from Bo' });
    await keys.to(delay);
    await keys.press('ArrowDown');
    await expect(delay).not.toHaveValue('0');
    await keys.press('ArrowUp');
    const cut = view.getByRole('switch', { name: 'Link to Bo' });
    await keys.use(cut, 'Space');
    await expect(cut).toHaveAttribute('aria-checked', 'false');
    await bo.connectedTo(0);
    // The same, in words and figures.
    await expect(
      view.getByRole('table', { name: 'Links of this tab' }).getByRole('row').last(),
    ).toContainText('Bo');
    await keys.press('Space');
    await ana.connectedTo(1);
    await keys.press('Escape');
    await expect(view).toHaveCount(0);
    await expect(ana.pill.getByRole('button')).toBeFocused();

    await keys.shortcut('ControlOrMeta+,');
    await expect(page.getByRole('heading', { name: 'Settings', level: 2 })).toBeVisible();
    const look = page.getByRole('radio', { name: 'Dark' });
    await keys.to(
      page.getByRole('radio', { name: 'System' }).or(page.getByRole('radio', { checked: true }).last()),
    );
    await keys.press('ArrowLeft');
    await expect(look).toBeChecked();
    await keys.use(page.getByText('Advanced'));
    await keys.use(page.getByRole('button', { name: 'Check again' }));
    await expect(
      page.getByRole('region', { name: 'Connection doctor' }).getByRole('listitem').first(),
    ).toContainText('works');

    await keys.use(page.getByRole('link', { name: 'Harbour' }).first());
    await expect(ana.editor).toBeVisible();
    await keys.command('export');
    const sheet = page.getByRole('dialog', { name: 'Export' });
    await expect(sheet).toBeVisible();
    await keys.to(sheet.getByRole('radio', { name: /^Markdown/ }));
    await keys.press('ArrowDown');
    const file = page.waitForEvent('download');
    await keys.use(sheet.getByRole('button', { name: 'Save' }));
    expect((await file).suggestedFilename()).toMatch(/\.html$/);
    await expect(sheet).toBeHidden();

    await keys.use(page.locator('ws-rail').getByRole('link', { name: 'Spaces' }));
    await expect(page.getByRole('heading', { name: 'Spaces', level: 2 })).toBeVisible();
    await keys.use(page.getByRole('button', { name: /Packing list/ }));
    await expect(ana.editor).toContainText('Rain jacket');
    expect([...ana.errors, ...bo.errors]).toEqual([]);
  },
);

/** Palette, shortcuts, export, settings and search. */
import { LitElement } from 'lit';
import { beforeEach, describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { newDocumentId } from '../../base/ids.ts';
import { load } from '../chunks.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { showSpace } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';

const root = screenForEach();
let session: TestSession;

beforeEach(async () => {
  session = await openSession('# Plan for Saturday\n\nThe ferry leaves at nine.');
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, newDocumentId(new Uint8Array(16).fill(2)), 'poll', 'Which harbour?');
  });
  showSpace(root(), session);
  await load.tools();
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
});

const field = () => page.getByRole('combobox', { name: 'Command or document' });
async function command(words: string): Promise<void> {
  await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
  await expectFocus(field());
  await userEvent.keyboard(`${words}{Enter}`);
}
/**
 * The app ignores its keys while a dialog is open, and a busy machine takes a while to close one.
 */
async function dismiss(): Promise<void> {
  await userEvent.keyboard('{Escape}');
  await expect.element(page.getByRole('dialog')).not.toBeInTheDocument();
}

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([1280, 390])(
    'of everything that opens, %d px wide, without sideways scroll',
    { tags: 'slow' },
    async width => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      await page.viewport(width, 780);
      const clean = async (): Promise<void> => {
        expect(await faultsInTheme(scheme)).toEqual([]);
        expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
      };
      await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
      await expectFocus(field());
      await clean();
      await dismiss();
      await command('shortcuts');
      await expect.element(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
      await clean();
      await dismiss();
      await command('export');
      await expect.element(page.getByRole('dialog', { name: 'Export' })).toBeVisible();
      await clean();
      await dismiss();
      await command('search all');
      const search = page.getByRole('searchbox', { name: 'Search all documents' });
      await expectFocus(search);
      await userEvent.keyboard('ferry');
      await expect.element(page.getByRole('link', { name: /The ferry leaves/ })).toBeVisible();
      await clean();
      await dismiss();
      await command('settings');
      await expect.element(page.getByRole('heading', { name: 'Settings', level: 2 })).toBeVisible();
      await clean();
    },
  );
});

test(
  'Enter opens the first result, even for people who are quicker than the search',
  { tags: 'rest' },
  async () => {
    const clicked: string[] = [];
    const note = (event: Event) => clicked.push((event.composedPath()[0] as HTMLElement).innerText);
    addEventListener('click', note);
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expectFocus(field());
    await userEvent.keyboard('search all{Enter}');
    await expectFocus(page.getByRole('searchbox', { name: 'Search all documents' }));
    await userEvent.keyboard('ferry{Enter}');
    await expect.poll(() => clicked.at(-1)).toContain('The ferry leaves');
    removeEventListener('click', note);
  },
);

test(
  'keyboard: the palette goes up and down, finds by parts of words, runs, and closes by its own keys',
  { tags: 'rest' },
  async () => {
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expectFocus(field());
    const chosen = () => page.getByRole('option', { selected: true });
    await expect.element(chosen()).toMatchTextContent('Plan for Saturday');
    await userEvent.keyboard('{ArrowDown}');
    await expect.element(chosen()).toMatchTextContent('Which harbour?');
    await userEvent.keyboard('{ArrowUp}');
    await expect.element(chosen()).toMatchTextContent('Plan for Saturday');
    await userEvent.keyboard('{ArrowUp}');
    await expect.element(chosen()).toMatchTextContent('Keyboard shortcuts');
    // What comes meanwhile does not move what is chosen.
    session.catalogue.transact(catalogue => {
      addDocument(catalogue, newDocumentId(new Uint8Array(16).fill(3)), 'board', 'Another');
    });
    const rail = page.getByRole('link', { name: 'Another', includeHidden: true });
    await expect.element(rail).toBeInTheDocument();
    await expect.element(chosen()).toMatchTextContent('Keyboard shortcuts');
    await userEvent.keyboard('netw off');
    await expect.element(chosen()).toMatchTextContent('Network on or off');
    await userEvent.keyboard('{Enter}');
    expect(session.calls).toContain('network off');
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expectFocus(field());
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expect.element(page.getByRole('dialog', { name: 'Commands' })).not.toBeInTheDocument();
  },
);

test(
  'keys work if letters are Cyrillic, and former ones if they type nothing',
  { tags: 'rest' },
  async () => {
    const press = (key: string, code: string, held: KeyboardEventInit): boolean =>
      dispatchEvent(new KeyboardEvent('keydown', { key, code, ctrlKey: true, cancelable: true, ...held }));
    expect(press('ó', 'KeyO', { altKey: true, modifierAltGraph: true })).toBe(true);
    expect(press('ó', 'KeyO', { altKey: true })).toBe(true);
    expect(session.calls).toEqual([]);
    expect(press('o', 'KeyO', { altKey: true })).toBe(false);
    expect(session.calls).toEqual(['network off']);
    expect(press('т', 'KeyN', {})).toBe(true);
    expect(press('л', 'KeyK', {})).toBe(false);
    await expectFocus(field());
  },
);

test('a shortcut works in the editor, also where its letter has the key of another', async () => {
  // On a Colemak keyboard, E is where others have K.
  const key = { key: 'e', code: 'KeyK', ctrlKey: true, bubbles: true, composed: true, cancelable: true };
  const editor = page.getByRole('textbox', { name: 'Page' });
  expect(editor.element().dispatchEvent(new KeyboardEvent('keydown', key))).toBe(false);
  await expect.element(page.getByRole('article')).toMatchTextContent('The ferry leaves at nine.');
});

test('a command that does not apply here is not listed', { tags: 'rest' }, async () => {
  await command('settings');
  await expect.element(page.getByRole('heading', { name: 'Settings', level: 2 })).toBeVisible();
  await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
  await expectFocus(field());
  await userEvent.keyboard('print');
  await expect.element(page.getByRole('option', { name: /^Print/ })).not.toBeInTheDocument();
  await expect.element(page.getByRole('option', { name: /Search for “print”/ })).toBeVisible();
});

test(
  'Advanced stays open if the settings are drawn before the browser tells of the click',
  { tags: 'rest' },
  async () => {
    await command('settings');
    await expect.element(page.getByText('Advanced')).toBeVisible();
    const summary = page.getByText('Advanced').element() as HTMLElement;
    const settings = (summary.getRootNode() as ShadowRoot).host;
    if (!(settings instanceof LitElement)) throw new Error('no settings');
    summary.click();
    settings.requestUpdate();
    await settings.updateComplete;
    expect(summary.closest('details')?.open).toBe(true);
  },
);

test('settings change name, colour and network', { tags: 'rest' }, async () => {
  await command('settings');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Mika');
  await userEvent.keyboard('{Enter}');
  await page.getByRole('radio', { name: 'Plum' }).click();
  await page.getByText('Advanced').click();
  await page.getByRole('switch', { name: 'Network of this tab' }).click();
  expect(session.calls).toEqual(['profile Mika 1', 'profile Mika 4', 'network off']);
});

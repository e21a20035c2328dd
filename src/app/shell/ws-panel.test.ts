import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { faultsInTheme } from '../testing/axe.ts';
import { focused } from '../testing/focus.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';

const ana = { name: 'Ana', colour: 2 };
const root = screenForEach();
let session: TestSession;
let first: PlainPage;

async function open(): Promise<void> {
  session = await openSession();
  first = new PlainPage();
  session.showPage(first);
  const { history } = first;
  history.note('One.', ana, false, 1_000_000);
  history.note('One. Two.', ana, false, 1_030_000);
  history.note('One. Three.', { name: 'Yoko', colour: 1 }, true, 2_000_000);
  showSpace(root(), session);
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
  await page.getByRole('button', { name: 'People' }).click();
}
const history = () => page.getByRole('tab', { name: 'History' });
const lines = () => page.getByRole('tabpanel').getByRole('listitem');
const slider = () => page.getByRole('slider');
const asItWas = () => page.getByRole('region', { name: 'The page as it was' });

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test('of the history and of the page as it was', { tags: 'slow' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await open();
    await history().click();
    await lines().nth(1).getByRole('button').click();
    await expect.element(asItWas()).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
  });

  test('of the history on a phone, beside the page it is about', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(390, 780);
    await open();
    await history().click();
    await lines().nth(1).getByRole('button').click();
    await expect.element(asItWas()).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  });
});

describe('keyboard', () => {
  test('arrows go from tab to tab', { tags: 'rest' }, async () => {
    await open();
    (page.getByRole('tab', { name: 'People' }).element() as HTMLElement).focus();
    await userEvent.keyboard('{ArrowLeft}');
    await expect.element(history()).toHaveAttribute('aria-selected', 'true');
    await expect.poll(focused).toBe(history().element());
    await userEvent.keyboard('{ArrowRight}');
    await expect.poll(focused).toBe(page.getByRole('tab', { name: 'People' }).element());
    await userEvent.keyboard('{ArrowRight}');
    await expect.poll(focused).toBe(page.getByRole('tab', { name: 'Comments' }).element());
  });

  test('the history slider steps through the versions and announces each', { tags: 'rest' }, async () => {
    await open();
    await history().click();
    await expect.element(slider()).toHaveValue('3');
    (slider().element() as HTMLElement).focus();
    await userEvent.keyboard('{ArrowLeft}');
    await expect
      .poll(() => slider().element().getAttribute('aria-valuetext'))
      .toMatch(/^Ana, .*, change 2 of 3$/);
    await expect.element(asItWas()).toMatchTextContent('One. Two.');
    await userEvent.keyboard('{ArrowRight}');
    await expect.element(asItWas()).not.toBeInTheDocument();
  });
});

describe('behaviour', () => {
  test('what one person wrote in one go is one line, and shows what it put there', async () => {
    await open();
    await history().click();
    await expect.element(page.getByRole('button', { name: /9 characters written/ })).toBeVisible();
    await expect.element(lines().nth(0)).toMatchTextContent('You');
    expect(lines().elements()).toHaveLength(2);
    await lines().nth(0).getByRole('button').click();
    // The newest opens like any other.
    await expect.element(asItWas()).toBeVisible();
    await lines().nth(1).getByRole('button').click();
    await expect.element(asItWas()).toMatchTextContent('by Ana');
    // All of the first version is new.
    await expect.element(asItWas()).toMatchTextContent('One. Two.');
    expect(asItWas().element().querySelector('ins')).toBeNull();
    expect(root().querySelector('ws-page')?.inert).toBe(true);
  });

  test(
    'the page as it was is drawn as the page is, with what that step changed',
    { tags: 'rest' },
    async () => {
      await open();
      first.history.note('# One\n\nTwo **words**', ana, false, 3_000_000);
      first.history.note('# One\n\nThree **words**', { name: 'Yoko', colour: 1 }, true, 4_000_000);
      first.history.note('# One', ana, false, 5_000_000);
      await history().click();
      await lines().nth(1).getByRole('button').click();
      await expect.element(asItWas()).toBeVisible();
      const shown = asItWas().element();
      expect([...shown.querySelectorAll('.cm-line')].map(line => line.textContent)).toEqual([
        'One',
        '',
        'TwoPut backThree words',
      ]);
      expect(shown.querySelector('ins')?.textContent).toBe('Three');
      expect(shown.querySelector('del')?.textContent).toBe('Two');
    },
  );

  test(
    'a restore requests the selected version, and returns to the current page',
    { tags: 'rest' },
    async () => {
      await open();
      await history().click();
      await lines().nth(1).getByRole('button').click();
      await page.getByRole('button', { name: 'Restore this version' }).click();
      expect(first.history.restored).toBe(2);
      await expect.element(asItWas()).not.toBeInTheDocument();
    },
  );

  test('switching back to People returns to the current version', { tags: 'rest' }, async () => {
    await open();
    await history().click();
    await lines().nth(1).getByRole('button').click();
    await expect.element(asItWas()).toBeVisible();
    await page.getByRole('tab', { name: 'People' }).click();
    await expect.element(asItWas()).not.toBeInTheDocument();
    expect(root().querySelector('ws-page')?.inert).toBe(false);
  });
});

import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { faultsInTheme } from '../testing/axe.ts';
import { fromHex } from '../../base/bytes.ts';
import { wordsOf } from '../network/fingerprint.ts';
import { expectFocus } from '../testing/focus.ts';
import { PlainSession } from '../testing/plain-session.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';

const root = screenForEach();

async function open(): Promise<void> {
  showSpace(root(), new PlainSession('words'), { joining: false });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('Options').click();
  await page.getByText('Trouble connecting?').click();
}
const box = (name: string) => page.getByRole('textbox', { name });

test.each(['light', 'dark'])(
  'accessibility, %s: both sides, a made offer and a refused text',
  { tags: 'rest' },
  async scheme => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(390, 780);
    await open();
    await page.getByRole('button', { name: 'Create a code' }).click();
    await box('Code you were sent').fill('nothing of ours');
    await page.getByRole('button', { name: 'Reply with a code' }).click();
    await expect.element(page.getByRole('alert')).toHaveTextContent('This code is incomplete');
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  },
);

test(
  'keyboard: it opens, makes an offer and takes an answer without a pointer',
  { tags: 'rest' },
  async () => {
    await page.viewport(1280, 800);
    showSpace(root(), new PlainSession('words'), { joining: false });
    await page.getByRole('button', { name: 'Share' }).click();
    await expectFocus(page.getByRole('button', { name: 'Copy link' }));
    await userEvent.keyboard('{Shift>}{Tab}{Tab}{/Shift}{Enter}');
    await expect.element(page.getByText('Trouble connecting?')).toBeVisible();
    await userEvent.keyboard('{Tab}{Tab}{Enter}{Tab}{Enter}');
    await expect.element(box('Code to send')).toHaveValue('an offer');
    (box('Code they replied with').element() as HTMLElement).focus();
    await userEvent.keyboard('an answer{Tab}{Enter}');
    await expect.element(page.getByRole('button', { name: 'Create a code' })).toBeVisible();
  },
);

describe('what it does', () => {
  test(
    'an offer is shown whole; a wrong answer says why and may be tried again',
    { tags: 'rest' },
    async () => {
      await open();
      await page.getByRole('button', { name: 'Create a code' }).click();
      await expect.element(box('Code to send')).toHaveValue('an offer');
      await box('Code they replied with').fill('something else');
      await page.getByRole('button', { name: 'Connect' }).click();
      await expect.element(page.getByText('This code has been used.')).toBeVisible();
      await box('Code they replied with').fill('an answer');
      await page.getByRole('button', { name: 'Connect' }).click();
      await expect.element(page.getByText('Connecting…')).toBeVisible();
    },
  );

  test('an offer that was pasted is answered', { tags: 'rest' }, async () => {
    await open();
    await box('Code you were sent').fill('an offer');
    await page.getByRole('button', { name: 'Reply with a code' }).click();
    await expect.element(box('Code to reply with')).toHaveValue('an answer');
  });
});

test('people who want to know whether it is the right space compare its words', async () => {
  await open();
  const words = wordsOf(fromHex(new PlainSession().spaceId)).join(' ');
  await expect.element(page.getByText(words)).toBeVisible();
});

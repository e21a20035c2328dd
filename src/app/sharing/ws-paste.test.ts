import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { faultsInTheme } from '../testing/axe.ts';
import { fromHex } from '../../base/bytes.ts';
import { wordsOf } from '../network/fingerprint.ts';
import type { PastedTexts } from '../session/network-session.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';

const root = screenForEach();

/** The other device's offer is `an offer`, and its answer is `an answer`. */
const pasted: PastedTexts = {
  offer: () => Promise.resolve('an offer'),
  answer: offer =>
    Promise.resolve(
      offer === 'an offer' ? { ok: true, text: 'an answer' } : { ok: false, reason: 'malformed' },
    ),
  accept: answer => Promise.resolve(answer === 'an answer' ? { ok: true } : { ok: false, reason: 'used' }),
};
let session: TestSession;

async function show(): Promise<void> {
  session = Object.assign(await openSession('words'), { pasted });
  showSpace(root(), session, { joining: false });
}
async function open(): Promise<void> {
  await show();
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
    await expect.element(page.getByRole('alert')).toMatchTextContent('This code is incomplete');
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  },
);

test(
  'keyboard: it opens, makes an offer and takes an answer without a pointer',
  { tags: 'rest' },
  async () => {
    await page.viewport(1280, 800);
    await show();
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

describe('connecting by pasted offer and answer', () => {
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
  const words = wordsOf(fromHex(session.spaceId)).join(' ');
  await expect.element(page.getByText(words)).toBeVisible();
});

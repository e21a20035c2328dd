import { afterEach, describe, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nobodyAfterMs } from './joiner-timeouts.ts';
import { accessibilityFaults } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { onlyHere, peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';

const root = screenForEach();
const title = page.getByRole('heading', { name: 'Waiting for the space you were invited to' });
const editor = page.getByRole('textbox', { name: 'Page' });
const together = status(
  { type: 'together', holding: 1, known: 2, keeping: false, signaling: 'connected' },
  { peers: [peer(1)] },
);
afterEach(() => vi.useRealTimers());

async function hasCaret(): Promise<void> {
  await expect.element(editor).toBeVisible();
  await expectFocus(editor);
}
/** The page of someone who has waited before, opened again. */
async function comeBack(): Promise<TestSession> {
  const session = await openSession();
  session.invitedWhen = 'earlier';
  showSpace(root(), session);
  return session;
}

describe.each([
  ['light', 1280],
  ['dark', 390],
] as const)('accessibility, %s', (scheme, width) => {
  test('of the waiting screen that replaces the page', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(width, 780);
    const session = await comeBack();
    await expect.element(title).toBeVisible();
    expect(await accessibilityFaults()).toEqual([]);
    session.show(status(onlyHere, { signaling: 'unreachable' }));
    await expect.element(page.getByText('Sync with a device nearby')).toBeVisible();
    expect(await accessibilityFaults()).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
  });
});

test(
  'an invitee sees no page, Share or People until a peer is reached, and then gets a caret',
  { tags: 'rest' },
  async () => {
    const session = await comeBack();
    await expect.element(title).toBeVisible();
    for (const absent of [
      page.getByRole('region', { name: 'People' }),
      editor,
      page.getByRole('button', { name: 'Share' }),
    ])
      await expect.element(absent).not.toBeInTheDocument();
    session.show(together, ['Ana']);
    await hasCaret();
    await expect.element(title).not.toBeInTheDocument();
    await expect.element(page.getByRole('button', { name: 'Share' })).toBeVisible();
    await expect
      .element(page.getByRole('status').filter({ hasText: 'The space you were waiting for is here.' }))
      .toBeVisible();
  },
);

test('people who made the space, or have met the others before, are never kept from the page', async () => {
  const session = await openSession();
  // Opened by their own link.
  showSpace(root(), session, { joining: true });
  await hasCaret();
  await expect.element(title).not.toBeInTheDocument();
});

test('the waiting screen can switch this tab’s network back on', { tags: 'rest' }, async () => {
  const session = await comeBack();
  await expect.element(title).toBeVisible();
  await page.getByRole('button', { name: 'Looking for the others…' }).click();
  await page.getByRole('switch', { name: 'Network' }).click();
  await userEvent.keyboard('{Escape}');
  await page.getByRole('button', { name: 'Turn on the network' }).click();
  expect(session.calls.at(-1)).toBe('network on');
  await expect.element(title).toBeVisible();
});

test.each([
  ['nothing was written, the page gives way', '', false],
  ['something was written, the page stays, and so does the note', 'quick', true],
])(
  'a guest whom nobody has answered for ten seconds: where %s',
  { tags: 'rest' },
  async (_, words, stays) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const session = await openSession();
    session.invitedWhen = 'now';
    showSpace(root(), session, { joining: true });
    const passes = async (ms: number) => {
      await vi.advanceTimersByTimeAsync(ms);
      await new Promise(requestAnimationFrame);
    };
    while (document.activeElement?.getAttribute('aria-label') !== 'Page') await passes(10);
    if (words !== '') await userEvent.keyboard(words);
    expect(session.page.text()).toBe(words);
    await passes(nobodyAfterMs - 1000);
    expect(document.querySelector('ws-page')).not.toBeNull();
    await passes(2000);
    vi.useRealTimers();
    if (stays) await hasCaret();
    else {
      await expect.element(title).toBeVisible();
      await expectFocus(title);
    }
    await expect.element(page.getByRole('button', { name: 'Looking for the others…' })).toBeVisible();
  },
);

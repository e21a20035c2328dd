import { nothing, render } from 'lit';
import { describe, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { accessibilityFaults, faultsInTheme } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { peer, replica, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';
import { dipMs } from '../session/dip.ts';

const together = (changes: Parameters<typeof status>[1] = {}) =>
  status(
    { type: 'together', holding: 2, known: 3, keeping: false, signaling: 'connected' },
    { peers: [peer(1), peer(2, { state: 'gone', silentMs: 41_000, behind: 5 })], ...changes },
  );

const root = screenForEach();
let session: TestSession;

async function open(text = '# Plan\n\nwords', joining = false): Promise<void> {
  session = await openSession(text);
  showSpace(root(), session, { joining });
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
}

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test(
    'of a space with people, its sync details, its colours and its share dialog',
    { tags: 'slow' },
    async () => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      await open();
      session.show(together(), ['Ana', 'Bo']);
      await page.getByRole('button', { name: 'Your colour' }).click();
      await page.getByRole('button', { name: 'Saved' }).click();
      await expect.element(page.getByRole('heading', { name: 'Where your work is' })).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
      await page.getByRole('button', { name: 'Share' }).click({ force: true });
      await expect.element(page.getByRole('dialog', { name: 'Share', exact: true })).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
    },
  );

  test('of a disk that is full, on a phone', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(390, 780);
    await open();
    session.show(status({ type: 'not-kept', reason: 'full', changes: 2 }, { peers: [peer(1)] }), ['Ana']);
    await expect.element(page.getByRole('alert')).toMatchTextContent('Not saved:');
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
    for (const control of [
      page.getByRole('button', { name: 'Copy the text' }),
      page.getByRole('button', { name: 'Not saved' }),
      page.getByRole('button', { name: 'People' }),
    ]) {
      expect(control.element().getBoundingClientRect().height).toBeGreaterThanOrEqual(44);
    }
  });
});

describe.each([
  ['light', 1280],
  ['dark', 390],
] as const)('data that was lost and recovered, or shown and now missing, %s', (scheme, width) => {
  test('is reported in a line under the top bar, and dismissed by its button', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(width, 780);
    await open();
    session.missingNow = 3;
    session.show(together({ takenBack: 2 }), ['Ana', 'Bo']);
    const line = page.getByRole('status').filter({ hasText: 'not back yet' });
    await expect
      .element(line)
      .toMatchTextContent('3 changes you saw here before are not back yet. They’re on their way.');
    expect(await accessibilityFaults()).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
    await page.getByRole('button', { name: 'Continue without them' }).click();
    expect(session.calls).toContain('go on');
    await expect.element(page.getByText('This device had lost 2 changes of yours.')).toBeVisible();
    session.show(together(), ['Ana', 'Bo']);
    await expect.element(page.getByText('This device had lost')).not.toBeInTheDocument();
  });
});

describe('keyboard', () => {
  test(
    'the page has the caret when it opens; Escape closes what was opened and focus comes back',
    { tags: 'rest' },
    async () => {
      await open();
      await expectFocus(page.getByRole('textbox', { name: 'Page' }));
      const share = page.getByRole('button', { name: 'Share' });
      (share.element() as HTMLElement).focus();
      await userEvent.keyboard('{Enter}');
      await expectFocus(page.getByRole('button', { name: 'Copy link' }));
      await userEvent.keyboard('{Escape}');
      await expectFocus(share);
    },
  );

  test('on a phone People covers the page, takes the focus and gives it back', { tags: 'rest' }, async () => {
    await page.viewport(390, 780);
    await open();
    const people = page.getByRole('button', { name: 'People' });
    await people.click();
    await expectFocus(page.getByRole('button', { name: 'Close' }));
    expect(root().querySelector('ws-page')?.inert).toBe(true);
    await userEvent.keyboard('{Escape}');
    await expectFocus(people);
  });
});

describe('behaviour', () => {
  test('the bar names the page as it is written', { tags: 'rest' }, async () => {
    await open('');
    await expect
      .element(page.getByRole('banner').getByRole('heading', { level: 1 }))
      .toMatchTextContent('Untitled');
    await userEvent.keyboard('# Ferry');
    await expect
      .element(page.getByRole('banner').getByRole('heading', { level: 1 }))
      .toMatchTextContent('Ferry');
    expect(document.title).toBe('Ferry · Peerloom');
  });

  test('the network switch cuts and says so', { tags: 'rest' }, async () => {
    await open();
    await page.getByRole('button', { name: 'Saved' }).click();
    await page.getByRole('switch', { name: 'Network' }).click();
    expect(session.calls).toEqual(['network off']);
    await expect.element(page.getByRole('button', { name: 'Offline · 12 changes saved here' })).toBeVisible();
    await expect.element(page.getByRole('status').first()).toMatchTextContent('You’re offline. Keep writing');
    await expect
      .element(page.getByRole('switch', { name: 'Network' }))
      .toHaveAttribute('aria-checked', 'false');
  });

  test(
    'People opens when someone comes for the first time, and is as it was left from then on',
    { tags: 'rest' },
    async () => {
      await open();
      const people = page.getByRole('region', { name: 'People' });
      await expect.element(page.getByRole('button', { name: 'People' })).toBeVisible();
      await expect.element(people).not.toBeInTheDocument();
      session.show(together(), ['Ana', 'Bo']);
      await expect.element(people).toBeVisible();
      await page.getByRole('button', { name: 'Close', exact: true }).click();
      session.show(together({ peers: [peer(1), peer(2)] }), ['Ana', 'Bo']);
      await expect.element(people).not.toBeInTheDocument();
      render(nothing, root());
      await open();
      session.show(together(), ['Ana', 'Bo']);
      await expect.element(page.getByText('on 2 of 3 devices')).toBeVisible();
      await expect.element(people).not.toBeInTheDocument();
    },
  );

  test(
    'an avatar in the bar follows that person, and pressed once more it stops',
    { tags: 'rest' },
    async () => {
      await open();
      session.show(together(), ['Ana', 'Bo']);
      const ana = page.getByRole('button', { name: 'Follow Ana' }).first();
      await ana.click();
      await expect.element(page.getByText('Following Ana')).toBeVisible();
      await expect.element(ana).toHaveAttribute('aria-pressed', 'true');
      await ana.click();
      await expect.element(page.getByText('Following Ana')).not.toBeInTheDocument();
    },
  );

  test('opening something else stops following a person', { tags: 'rest' }, async () => {
    await open();
    session.show(together(), ['Ana', 'Bo']);
    session.carets.set(replica(1), { documentId: session.firstPage, at: 3 });
    await page.getByRole('button', { name: 'Follow Ana' }).first().click();
    await expect.element(page.getByText('Following Ana')).toBeVisible();
    await page.getByRole('button', { name: 'New document' }).click();
    await page.getByRole('menuitem', { name: 'Board' }).click();
    await expect.element(page.getByText('Following Ana')).not.toBeInTheDocument();
    session.show(together(), ['Ana', 'Bo']);
    await expect.element(page.getByRole('textbox', { name: 'Name of the board' })).toBeVisible();
  });

  test('an empty space says what it is, and begins with one press', { tags: 'rest' }, async () => {
    await open('');
    const start = page.getByRole('region', { name: 'Getting started' });
    await expect.element(start).toMatchTextContent('Everything stays on your own devices');
    expect(await accessibilityFaults()).toEqual([]);
    await page.getByRole('button', { name: 'Packing list' }).click();
    await expect.element(page.getByRole('textbox', { name: 'Page' })).toMatchTextContent('Rain jacket');
    await expect.element(start).not.toBeInTheDocument();
    expect(session.page.text()).toContain('# Packing list');
  });

  test('the bar shows the title of a document once its own is out of sight', async () => {
    await open(`# Plan\n${'\nwords'.repeat(200)}`);
    const title = page.getByRole('banner').getByRole('heading', { level: 1 });
    const width = () => title.element().getBoundingClientRect().width;
    expect(width()).toBe(1);
    const scroller = root().querySelector('.cm-scroller')!;
    scroller.scrollTop = 400;
    await expect.poll(width).toBeGreaterThan(10);
    scroller.scrollTop = 0;
    await expect.poll(width).toBe(1);
  });

  test('people change their name and colour in place', { tags: 'rest' }, async () => {
    await open();
    await page.getByRole('button', { name: 'People' }).click();
    const name = page.getByRole('textbox', { name: 'Your name' });
    await name.fill('  Mika ');
    await userEvent.keyboard('{Enter}');
    await page.getByRole('button', { name: 'Your colour' }).click();
    await page.getByRole('radio', { name: 'Plum' }).click();
    await name.fill('');
    await userEvent.keyboard('{Enter}');
    expect(session.calls).toEqual(['profile Mika 1', 'profile Mika 4']);
    await expect.element(name).toHaveValue('Mika');
  });

  test('a name that is half written stays as it is when others come', { tags: 'rest' }, async () => {
    await open();
    await page.getByRole('button', { name: 'People' }).click();
    const name = page.getByRole('textbox', { name: 'Your name' });
    await name.fill('Mik');
    session.show(together(), ['Ana', 'Bo']);
    await expect.element(page.getByRole('listitem').getByText('Bo', { exact: true })).toBeVisible();
    await expect.element(name).toHaveValue('Mik');
  });

  test('a brief “Saving” state is not shown, a longer one is', { tags: 'rest' }, async () => {
    await open();
    session.show(together(), ['Ana', 'Bo']);
    const keeping = together({
      pill: { type: 'together', holding: 1, known: 3, keeping: true, signaling: 'connected' },
      keeping: { type: 'keeping', changes: 1 },
    });
    const button = page.getByRole('button', { name: /Saved|Saving/ });
    await expect.element(button).toMatchTextContent('on 2 of 3 devices');
    const pill = button.element();
    const shows = async (now: ReturnType<typeof status>, words: string): Promise<void> => {
      session.show(now, ['Ana', 'Bo']);
      await new Promise(requestAnimationFrame);
      expect(pill.textContent).toContain(words);
    };
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      await shows(keeping, 'on 2 of 3 devices');
      vi.advanceTimersByTime(dipMs - 1);
      await shows(together(), 'on 2 of 3 devices');
      await shows(keeping, 'on 2 of 3 devices');
      vi.advanceTimersByTime(dipMs - 1);
      await shows(keeping, 'on 2 of 3 devices');
      vi.advanceTimersByTime(1);
      await shows(keeping, 'Saving…');
      await shows(together(), 'on 2 of 3 devices');
    } finally {
      vi.useRealTimers();
    }
  });

  test('a guest reads that the app looks for the others, until one is there', async () => {
    await open('', true);
    await expect.element(page.getByRole('button', { name: 'Looking for the others…' })).toBeVisible();
    session.show(together(), ['Ana', 'Bo']);
    await expect.element(page.getByRole('button', { name: 'Saved' })).toBeVisible();
  });

  test('the invitation is copied', { tags: 'rest' }, async () => {
    const copied = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    await open();
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Copy' }).click();
    expect(copied).toHaveBeenCalledWith(session.link);
    await expect.element(page.getByRole('button', { name: 'Copied' })).toBeVisible();
    copied.mockRestore();
  });
});

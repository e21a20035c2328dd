import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { beginThread, deleteComment, readThreads, setResolved, type CommentThread } from './comments.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { expectFocus, focused } from '../testing/focus.ts';
import { showSpace } from '../shell.ts';

const root = screenForEach();
let session: TestSession;
const ana = { name: 'Ana', colour: 2 };
const plan = 'The ferry leaves at nine. The first there holds the table.';

/** Ana has asked about the ferry. */
async function open(): Promise<void> {
  session = await openSession(plan);
  session.show(
    status(
      { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' },
      { peers: [peer(1)] },
    ),
    ['Ana'],
  );
  await session.receive(ana, theirs =>
    theirs
      .valuesOf(theirs.firstPage)
      .transact(document =>
        beginThread(
          document,
          '01'.repeat(16),
          { anchor: theirs.page.anchorOf(4, 9), quote: 'ferry' },
          { ...ana, wallMs: Date.now(), text: 'Which of the two?' },
        ),
      ),
  );
  expect(threads().length).toBe(1);
  showSpace(root(), session);
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
}
const threads = () => readThreads(session.valuesOf(session.firstPage).document);

test.each(['light', 'dark'])('accessibility, %s, wide and on a phone', { tags: 'rest' }, async scheme => {
  document.documentElement.style.setProperty('color-scheme', scheme);
  await open();
  await page.getByRole('tab', { name: 'Comments' }).click();
  await page.getByRole('button', { name: 'Reply' }).click();
  await expect.poll(() => focused()?.getAttribute('aria-label')).toBe('Reply');
  expect(await faultsInTheme(scheme)).toEqual([]);
  await page.viewport(390, 780);
  expect(await faultsInTheme(scheme)).toEqual([]);
});

describe('by keyboard alone', () => {
  test('a person comments on selected text, and finds the way back to it', { tags: 'rest' }, async () => {
    await open();
    await userEvent.keyboard('{Control>}{End}{/Control}');
    for (let n = 0; n < 6; n++) await userEvent.keyboard('{Shift>}{ArrowLeft}{/Shift}');
    await userEvent.keyboard('{Control>}{Alt>}m{/Alt}{/Control}');
    await expect.poll(() => focused()?.getAttribute('aria-label')).toBe('Your comment');
    await userEvent.keyboard('Ours or theirs?{Control>}{Enter}{/Control}');
    await expect.poll(() => threads().length).toBe(2);
    const mine = threads().find(({ quote }) => quote === 'table.');
    expect(mine?.comments.map(({ text }) => text)).toEqual(['Ours or theirs?']);
    await expect.poll(() => focused()?.getAttribute('aria-label')).toBe('Page');
    await expect.poll(() => root().querySelectorAll('.cm-comment').length).toBe(2);
    expect(root().querySelector('.cm-comment-active')?.textContent).toBe('table.');
  });

  test('a person answers at the caret, and resolves the thread', { tags: 'rest' }, async () => {
    await open();
    await expect.poll(() => root().querySelectorAll('.cm-comment').length).toBe(1);
    await userEvent.keyboard('{Control>}{Home}{/Control}');
    for (let n = 0; n < 6; n++) await userEvent.keyboard('{ArrowRight}');
    await userEvent.keyboard('{Control>}{Alt>}m{/Alt}{/Control}');
    await expect.poll(() => focused()?.getAttribute('aria-label')).toBe('Reply');
    await userEvent.keyboard('The first.{Control>}{Enter}{/Control}{Escape}');
    expect(threads()[0]?.comments.map(({ text }) => text)).toEqual(['Which of the two?', 'The first.']);
    await page.getByRole('button', { name: 'Resolve' }).click();
    expect(threads()[0]?.resolved).toBe(true);
    await expect.poll(() => root().querySelectorAll('.cm-comment').length).toBe(0);
    await expect.element(page.getByText('1 resolved comment')).toBeVisible();
  });
});

test(
  'a mark in the text leads to its thread and back, and moves with what others write',
  { tags: 'slow' },
  async () => {
    await open();
    await expect.poll(() => root().querySelector('.cm-comment')?.textContent).toBe('ferry');
    await userEvent.click(root().querySelector('.cm-comment')!);
    await expect
      .element(page.getByRole('tab', { name: 'Comments' }))
      .toHaveAttribute('aria-selected', 'true');
    await expect.element(page.getByText('Which of the two?')).toBeVisible();
    expect(root().querySelector('.cm-comment-active')).not.toBeNull();
    await session.receive(ana, theirs => theirs.page.replace(0, 0, 'Well: '));
    await expect.poll(() => root().querySelector('.cm-comment')?.textContent).toBe('ferry');
    await session.receive(ana, theirs => theirs.page.replace(6, 20, ''));
    await expect.poll(() => root().querySelector('.cm-comment')).toBeNull();
    await expect.element(page.getByText('(this text is gone)')).toBeVisible();
  },
);

test('undoing a deletion of text restores its comment', { tags: 'rest' }, async () => {
  await open();
  await expect.poll(() => root().querySelector('.cm-comment')?.textContent).toBe('ferry');
  await userEvent.keyboard('{Control>}a{/Control}{Backspace}');
  expect(session.page.text()).toBe('');
  await expect.poll(() => root().querySelector('.cm-comment')).toBeNull();
  await userEvent.keyboard('{Control>}z{/Control}');
  expect(session.page.text()).toBe(plan);
  await expect.poll(() => root().querySelector('.cm-comment')?.textContent).toBe('ferry');
});

test('a device that has synced reads the same threads', async () => {
  await open();
  let read: unknown;
  await session.receive(ana, theirs => (read = readThreads(theirs.valuesOf(theirs.firstPage).document)));
  expect(read).toEqual(threads());
});

describe('an unsent text', () => {
  const reload = (): void => {
    const fresh = Object.assign(document.createElement('ws-space'), { session });
    root().querySelector('ws-space')?.replaceWith(fresh);
  };

  test('of a new comment is back after a reload, on the same words', { tags: 'rest' }, async () => {
    await open();
    await userEvent.keyboard('{Control>}{End}{/Control}{Shift>}{ArrowLeft>6/}{F2}{/Shift}');
    await page.getByRole('textbox', { name: 'Your comment' }).fill('Ours or theirs?');
    reload();
    await expect.element(page.getByRole('textbox', { name: 'Your comment' })).toHaveValue('Ours or theirs?');
    await page.getByRole('button', { name: 'Comment', exact: true }).click();
    expect(threads().find(({ quote }) => quote === 'table.')?.comments[0]?.text).toBe('Ours or theirs?');
  });

  test(
    'of a reply stays when someone resolves the thread or deletes its comment, and after a reload',
    { tags: 'rest' },
    async () => {
      await open();
      await page.getByRole('tab', { name: 'Comments' }).click();
      await page.getByRole('button', { name: 'Reply' }).click();
      const reply = page.getByRole('textbox', { name: 'Reply' });
      await expectFocus(reply);
      await userEvent.keyboard('The early');
      const [{ id, comments }] = threads() as [CommentThread];
      const values = session.valuesOf(session.firstPage);
      values.transact(document => setResolved(document, id, true));
      await userEvent.keyboard(' one');
      values.transact(document => deleteComment(document, id, comments[0]!.id));
      reload();
      await expect.element(reply).toHaveValue('The early one');
      await page.getByRole('button', { name: 'Send' }).click();
      expect(threads()).toMatchObject([{ resolved: false, comments: [{ text: 'The early one' }] }]);
    },
  );
});

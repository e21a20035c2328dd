/** Documents that are opened by their address but are in no list. */
import { beforeEach, describe, expect, test } from 'vitest';
import { page } from 'vitest/browser';
import type { DocumentId } from '../../base/ids.ts';
import { addDocument, removeDocument } from '../../workspace/model/catalogue.ts';
import { documentHref } from '../session/route.ts';
import { showSpace } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';

const root = screenForEach();
const menu = 'ab'.repeat(16) as DocumentId;
const remover = { name: 'A name that proves nothing', wallMs: Date.now() };
const editor = page.getByRole('textbox', { name: 'Page' });
let session: TestSession;

beforeEach(async () => {
  session = await openSession('# Ferry notes');
  session.pageOf(menu).edit([{ from: 0, to: 0, insert: '# Menu' }]);
});
const add = () => session.catalogue.transact(document => addDocument(document, menu, 'page', ''));
const remove = () => session.catalogue.transact(document => removeDocument(document, menu, remover));
function open(): void {
  location.hash = documentHref(session.spaceId, menu);
  showSpace(root(), session);
}

describe.each(['light', 'dark'])('%s', scheme => {
  beforeEach(() => {
    document.documentElement.style.setProperty('color-scheme', scheme);
  });

  test('an unknown page is waited for, and opens when it arrives', { tags: 'rest' }, async () => {
    open();
    await expect.element(page.getByRole('heading', { name: 'This page isn’t here yet' })).toBeVisible();
    await expect.element(page.getByRole('link', { name: 'Go to Ferry notes' })).toBeVisible();
    expect(editor.query()).toBeNull();
    expect(await faultsInTheme(scheme)).toEqual([]);
    add();
    await expect.element(editor).toMatchTextContent('Menu');
    expect(session.positions.map(place => place.lastDocument)).toEqual([session.firstPage, menu]);
  });

  test('a deleted document says who deleted it and when, and can be restored', { tags: 'rest' }, async () => {
    add();
    remove();
    open();
    await expect.element(page.getByRole('heading', { name: '“Menu” was deleted' })).toBeVisible();
    await expect.element(page.getByText('Yoko deleted it today.')).toBeVisible();
    expect(editor.query()).toBeNull();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.getByRole('button', { name: 'Restore', exact: true }).click();
    await expect.element(editor).toMatchTextContent('Menu');
  });
});

test(
  'people who are reading it when it is deleted can read on, and restore it',
  { tags: 'rest' },
  async () => {
    add();
    open();
    await expect.element(editor).toMatchTextContent('Menu');
    remove();
    const line = page.getByRole('status').filter({ hasText: 'Yoko deleted it today' });
    await expect.element(line).toBeVisible();
    await expect.element(editor).toMatchTextContent('Menu');
    await line.getByRole('button', { name: 'Restore' }).click();
    await expect.element(line).not.toBeInTheDocument();
  },
);

test('the address names the page that is shown, once there are words on it', async () => {
  session = await openSession();
  showSpace(root(), session);
  await expect.element(editor).toBeVisible();
  await new Promise(resolve => requestIdleCallback(resolve));
  expect(location.hash).toBe('');
  session.page.replace(0, 0, '# Plan');
  session.show(session.status());
  await expect.poll(() => location.hash).toBe(documentHref(session.spaceId, session.firstPage));
});

test(
  'going back from the first new document leads to the page that was there before',
  { tags: 'rest' },
  async () => {
    session = await openSession();
    showSpace(root(), session);
    await expect.element(editor).toBeVisible();
    add();
    location.hash = documentHref(session.spaceId, menu);
    session.pageOf(menu).replace(0, 0, '# Menu');
    await expect.element(editor).toMatchTextContent('Menu');
    history.back();
    await expect.element(editor).not.toMatchTextContent('Menu');
  },
);

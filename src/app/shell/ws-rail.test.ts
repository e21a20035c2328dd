/**
 * A long list of documents: only its visible part is drawn, people who use the keyboard or a screen
 * reader have it whole, and it leaves people who write alone.
 */
import { beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { addDocument, readCatalogue, renameDocument } from '../../workspace/model/catalogue.ts';
import { showSpace } from '../shell.ts';
import { accessibilityFaults } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';

const count = 1000;
const idOf = (n: number): DocumentId =>
  newDocumentId(Uint8Array.from({ length: 16 }, (_, at) => (at < 2 ? n >> (8 * at) : 7)));

const root = screenForEach();
let session: TestSession;
const rail = () => root().querySelector('ws-space')?.shadowRoot?.querySelector('ws-rail')?.shadowRoot;
const rows = () => [...(rail()?.querySelectorAll('.documents > li') ?? [])];
const link = (n: number) => page.getByRole('link', { name: `Document ${String(n)}`, exact: true });

beforeEach(async () => {
  session = await openSession('# Plan for Saturday\n\nThe ferry leaves at nine.');
  session.catalogue.transact(catalogue => {
    for (let n = 2; n <= count; n++) addDocument(catalogue, idOf(n), 'page', `Document ${String(n)}`);
  });
  showSpace(root(), session);
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
  await expect.element(link(2)).toBeVisible();
});

test(
  'accessibility: each row says which it is of how many, though few are drawn',
  { tags: 'rest' },
  async () => {
    expect(await accessibilityFaults()).toEqual([]);
    expect(rows().length).toBeLessThan(100);
    const said = rows().map(row => [row.ariaPosInSet, row.ariaSetSize]);
    expect(said[0]).toEqual(['1', String(count)]);
    expect(said.at(-1)).toEqual([String(count), String(count)]);
  },
);

test(
  'keyboard: arrows go from row to row, and the way back remains after scrolling away',
  { tags: 'slow' },
  async () => {
    (link(2).element() as HTMLElement).focus();
    for (let n = 3; n <= 60; n++) {
      await userEvent.keyboard('{ArrowDown}');
      await expectFocus(link(n));
    }
    rail()?.querySelector('nav')?.scrollTo(0, 20_000);
    await expect.element(link(630)).toBeVisible();
    await userEvent.keyboard('{ArrowUp}');
    await expectFocus(link(59));
    await userEvent.keyboard('{Tab}{Tab}');
    await expectFocus(link(60));
  },
);

test(
  'a row stands where it would if all rows were drawn, and moves to where it is dropped',
  { tags: 'rest' },
  async () => {
    const nav = rail()?.querySelector('nav');
    const list = rail()?.querySelector('.documents');
    nav?.scrollTo(0, 16_000);
    await expect.element(link(500)).toBeVisible();
    const [row] = rows();
    const height = row?.getBoundingClientRect().height ?? 0;
    const top = list?.getBoundingClientRect().top ?? 0;
    expect(link(500).element().getBoundingClientRect().top - top).toBeCloseTo(499 * height, 0);
    expect(list?.getBoundingClientRect().height).toBeCloseTo(count * height, 0);
    await userEvent.dragAndDrop(link(500), link(505));
    const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
    const at = documents.findIndex(({ documentId }) => documentId === idOf(500));
    expect([503, 504]).toContain(at);
  },
);

test(
  'writing below the first line leaves the list as it is; another first line changes one row',
  { tags: 'slow' },
  async () => {
    const redrawn = new Set<Element | null>();
    const watch = new MutationObserver(changes => {
      for (const { target } of changes)
        redrawn.add(
          target instanceof Element ? target.closest('li') : (target.parentElement?.closest('li') ?? null),
        );
    });
    const list = rail()?.querySelector('.documents');
    if (list) watch.observe(list, { subtree: true, childList: true, characterData: true, attributes: true });
    await page.getByRole('textbox', { name: 'Page' }).click();
    await userEvent.keyboard('{ControlOrMeta>}{End}{/ControlOrMeta} And again at ten.');
    await expect.element(page.getByText('And again at ten.')).toBeVisible();
    session.show(session.status());
    expect(redrawn.size).toBe(0);
    await userEvent.keyboard('{ControlOrMeta>}{Home}{/ControlOrMeta}{End} 7');
    await expect.element(page.getByRole('link', { name: 'Plan for Saturday 7' })).toBeVisible();
    expect([...redrawn]).toEqual([rows()[0]]);
  },
);

test(
  'what others did to many documents is read once, and of each document what has changed',
  { tags: 'rest' },
  async () => {
    const read = vi.spyOn(session.catalogue.document, 'list');
    await session.receive({ name: 'Bo', colour: 2 }, ({ catalogue }) => {
      for (let n = 2; n <= count; n++)
        catalogue.transact(document => renameDocument(document, idOf(n), `Song ${String(n)}`));
    });
    await expect.element(page.getByRole('link', { name: 'Song 2', exact: true })).toBeVisible();
    expect(read.mock.calls.length).toBeLessThan(10);
  },
);

test('a menu asks what it can do when it opens', { tags: 'rest' }, async () => {
  expect(
    rail()?.querySelector('.documents ws-menu')?.shadowRoot?.querySelector('[role=menuitem]'),
  ).toBeNull();
  await page.getByRole('button', { name: 'Document 3: more' }).click();
  await expect.element(page.getByRole('menuitem', { name: 'Move up' })).toBeEnabled();
  await userEvent.keyboard('{Escape}');
  await expectFocus(page.getByRole('button', { name: 'Document 3: more' }));
});

test(
  'the palette shows the first of many that are found, and says how many there are',
  { tags: 'slow' },
  async () => {
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expectFocus(page.getByRole('combobox', { name: 'Command or document' }));
    await userEvent.keyboard('document');
    await expect.element(page.getByText('Documents, 50 of 999')).toBeVisible();
  },
);

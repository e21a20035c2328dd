import { beforeEach, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { removeDocument } from '../../workspace/model/catalogue.ts';
import { showSpace } from '../shell.ts';
import { writtenApart, type ApartEdit } from '../testing/apart.ts';
import { accessibilityFaults } from '../testing/axe.ts';
import { expectFocus, focused } from '../testing/focus.ts';
import type { PlainPage } from '../testing/plain-page.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { peer, replica, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';

const root = screenForEach();
let session: TestSession;
let first: PlainPage;

const before = 'Supper at eight.\n\nBring knives.\n\nThe end';
const yoko = ' Yoko brings the table.';
const ana = ' Ana brings the lanterns.';
/** Both wrote at one position; Ana alone deleted something further down. */
const usual = [
  [{ at: 16, remove: 0, insert: yoko }],
  [
    { at: 18, remove: 13, insert: '' },
    { at: 16, remove: 0, insert: ana },
  ],
];

const view = page.getByRole('region', { name: 'What was merged' });
const places = view.getByRole('listitem');
const button = (name: string) => view.getByRole('button', { name, exact: true });

/** `names`: who wrote; the first is Yoko, who looks at the page. */
async function open(names: readonly string[], edits: readonly (readonly ApartEdit[])[]): Promise<void> {
  const written = writtenApart(before, ...edits);
  first = written.page;
  session.showPage(first);
  const peers = names.map((_name, n) => peer(n + 1));
  session.mergedOn = [{ documentId: session.firstPage, text: written.text }];
  const bead = (n: number) => ({
    self: n === 0,
    profile: { name: names[n - 1] ?? 'Yoko', colour: n + 1 },
    wallMs: 30_000,
  });
  session.merged = {
    mine: 1,
    theirs: names.length,
    others: 0,
    partitionedMs: 0,
    joinedMs: 60_000,
    beads: [replica(0), ...names].map((_one, n) => bead(n)),
  };
  const pill = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
  session.show(status(pill, { peers }), names);
  showSpace(root(), session);
  await page.getByRole('button', { name: 'Review' }).click();
  await expect.element(view).toBeVisible();
}

beforeEach(async () => {
  session = await openSession();
});

test.each([
  ['light', 1280],
  ['dark', 390],
])('accessibility, %s, %i px wide, before and after a press', { tags: 'slow' }, async (scheme, width) => {
  document.documentElement.style.setProperty('color-scheme', scheme);
  await page.viewport(width, 780);
  await open(['Ana'], usual);
  expect(await accessibilityFaults()).toEqual([]);
  await button('Keep only mine').click();
  expect(await accessibilityFaults()).toEqual([]);
});

test(
  'by keyboard: whose words are removed is announced before and after, the passage keeps the focus, and undo restores them',
  { tags: 'rest' },
  async () => {
    await open(['Ana'], usual);
    const whole = session.page.text();
    await expect.element(view).toMatchTextContent('Nothing was lost.');
    await expect
      .element(places.first())
      .toMatchTextContent(/Yoko brings the table\..*Keep both Keep only mine Keep only Ana’s/);
    (button('Keep only mine').element() as HTMLElement).focus();
    await userEvent.keyboard('{Enter}');
    await expectFocus(places.first());
    expect(session.page.text()).toBe(whole.replace(ana, ''));
    await expect.element(places.first()).toMatchTextContent('Ana’s sentence removed. Undo');
    await expect.element(places.first()).not.toMatchTextContent('lanterns');
    await expect.element(view).not.toMatchTextContent('Nothing was lost');
    await userEvent.keyboard('{Tab}');
    await expect.poll(() => focused()?.textContent.trim()).toBe('Undo');
    await userEvent.keyboard('{Enter}');
    await expectFocus(places.first());
    expect(session.page.text()).toBe(whole);
    await expect.element(view).toMatchTextContent('Nothing was lost.');
    await userEvent.keyboard('{Escape}');
    await expect.element(view).not.toBeInTheDocument();
  },
);

test('“Keep both” changes no text, and the user can choose again', { tags: 'rest' }, async () => {
  await open(['Ana'], usual);
  const whole = session.page.text();
  await button('Keep both').click();
  await expect.element(places.first()).toMatchTextContent('Both kept.');
  await button('Choose again').click();
  await button('Keep only Ana’s').click();
  await expect.element(places.first()).toMatchTextContent('Your sentence removed. Undo');
  expect(session.page.text()).toBe(whole.replace(yoko, ''));
});

test('what only one side deleted can be brought back by name', { tags: 'rest' }, async () => {
  await open(['Ana'], usual);
  await expect.element(places.last()).toMatchTextContent('Bring knives.');
  await button('Bring back what Ana deleted').click();
  await expect.element(places.last()).toMatchTextContent('Bring knives. What Ana deleted is back. Undo');
  expect(session.page.text()).toContain('\n\nBring knives.\n\n');
  await button('Undo').click();
  expect(session.page.text()).not.toContain('knives');
});

test(
  'another device’s choice for a merged passage, or a later edit, is shown at once, and can be undone here',
  { tags: 'rest' },
  async () => {
    await open(['Ana'], usual);
    const at = session.page.text().indexOf('table');
    first.receive([{ from: at, to: at, insert: 'LONG ' }], { name: 'Ana', colour: 2 });
    await expect.element(places.first()).toMatchTextContent('Yoko brings the LONG table.');
    // Ana keeps only her text, on her device.
    const from = session.page.text().indexOf(' Yoko');
    const long = session.page.text().indexOf('LONG');
    first.receive([
      { from: long + 5, to: long + 11, insert: '' },
      { from, to: long, insert: '' },
    ]);
    await expect.element(places.first()).toMatchTextContent('Your sentence removed. Undo');
    await expect.element(view).toMatchTextContent('Some of it has been removed since.');
    await button('Undo').click();
    expect(session.page.text()).toContain('Yoko brings the LONG table.');
  },
);

test('several others are “theirs”, and nothing can be done to a page that was deleted', async () => {
  const [mine = [], theirs = []] = usual;
  await open(['Ana', 'Bo'], [mine, theirs, [{ at: 16, remove: 0, insert: ' Bo sings.' }]]);
  await expect.element(button('Keep only theirs')).toBeVisible();
  session.catalogue.transact(document =>
    removeDocument(document, session.firstPage, { name: 'Bo', wallMs: 0 }),
  );
  await expect.element(view.getByRole('heading', { name: 'A page that was deleted' })).toBeVisible();
  await expect.element(button('Keep only theirs')).not.toBeInTheDocument();
  await expect.element(view).not.toMatchTextContent('Nothing was lost');
});

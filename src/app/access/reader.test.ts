/** A reader's screens offer nothing that writes. Each test lists every control that there is. */
import { beforeEach, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { DocumentId } from '../../base/ids.ts';
import { beginThread } from '../comments/comments.ts';
import { addCard, addColumn } from '../../workspace/model/board.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { asMarkdown, asTables } from '../documents/bookings/content.ts';
import { addDocument, removeDocument } from '../../workspace/model/catalogue.ts';
import { beginPoll, readPoll } from '../../workspace/model/poll.ts';
import { showSpace } from '../shell.ts';
import { accessibilityFaults } from '../testing/axe.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { device, peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { documentHref } from '../session/route.ts';

const root = screenForEach();
let session: TestSession;
const id = 'e'.repeat(32) as DocumentId;

beforeEach(async () => {
  session = await openSession('# Plan\n\n- [ ] Book the boat');
  session.plainAccess.show({ role: 'reader', isFounder: false });
  const pill = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
  session.show(status(pill, { peers: [peer(1)] }), ['Ana']);
});

/** The names of what can be pressed or typed in, through all shadow roots. */
function controlsIn(parent: Element): string[] {
  const children = [...(parent.shadowRoot?.children ?? []), ...parent.children];
  const isControl =
    parent.matches(
      'button, select, input[type=checkbox], input[type=range], :read-write, [draggable=true]',
    ) &&
    !parent.matches(':disabled, [aria-disabled=true]') &&
    parent.checkVisibility();
  const name = parent.ariaLabel ?? parent.textContent.replace(/\s+/g, ' ').trim();
  return [...(isControl ? [name] : []), ...children.flatMap(controlsIn)];
}
const controlsOf = (selector: string): string[] => {
  const space = root().querySelector('ws-space');
  const part = space?.shadowRoot?.querySelector(selector) ?? space?.querySelector(selector);
  if (part === null || part === undefined) throw new Error(`no ${selector}`);
  return controlsIn(part);
};
function openOn(kind: 'board' | 'poll' | 'bookings'): void {
  session.catalogue.transact(catalogue => addDocument(catalogue, id, kind, 'Saturday'));
  location.hash = documentHref(session.spaceId, id);
  showSpace(root(), session);
}

test('a reader sees a page read-only, with an indicator in the top bar', { tags: 'rest' }, async () => {
  showSpace(root(), session);
  await expect.element(page.getByRole('article').getByRole('heading', { name: 'Plan' })).toBeVisible();
  await expect.element(page.getByRole('button', { name: 'You can read' })).toBeVisible();
  await userEvent.keyboard('{Escape}{Control>}e{/Control}');
  expect(controlsOf('ws-page')).toEqual([]);
  await expect.element(page.getByRole('article')).toBeVisible();
  expect(await accessibilityFaults()).toEqual([]);
});

test(
  'a reader’s sidebar, People panel and command palette offer nothing that writes',
  { tags: 'rest' },
  async () => {
    session.catalogue.transact(catalogue => {
      addDocument(catalogue, id, 'poll', 'Old');
      removeDocument(catalogue, id, { name: 'Ana', wallMs: 0 });
    });
    showSpace(root(), session);
    await expect.element(page.getByRole('button', { name: 'Plan: more' })).toBeInTheDocument();
    await expect.element(page.getByText('Deleted')).not.toBeInTheDocument();
    expect(controlsOf('ws-rail')).toEqual([
      'Search all documents',
      expect.stringContaining('Commands'),
      'Plan: more',
      'Files',
    ]);
    expect(controlsOf('ws-panel')).not.toContain('Ana: more');
    await page.getByRole('button', { name: 'Plan: more' }).click();
    await expect.element(page.getByRole('menu')).toMatchTextContent(/^Print Pin Export…$/);
    await userEvent.keyboard('{Escape}');
    await page.getByRole('button', { name: 'Commands' }).click();
    await expect.element(page.getByRole('option', { name: 'Export…' })).toBeInTheDocument();
    const options = page
      .getByRole('option')
      .elements()
      .map(({ textContent }) => textContent);
    expect(options.join()).not.toMatch(/New |from |Rename|Duplicate|Delete|Move|write|Meeting/);
  },
);

test('comments can be read, and the one that is chosen marks its place', { tags: 'rest' }, async () => {
  const draft = { anchor: session.page.anchorOf(2, 6), quote: 'Plan' };
  const said = { name: 'Ana', colour: 2, wallMs: 0, text: 'Which one?' };
  session.valuesOf(session.firstPage).transact(values => beginThread(values, 'a'.repeat(32), draft, said));
  showSpace(root(), session);
  await page.getByRole('tab', { name: 'Comments' }).click();
  await page.getByRole('button', { name: 'On Plan' }).click();
  await expect.element(page.getByRole('article').getByRole('heading')).toHaveClass('marked');
  expect(controlsOf('ws-panel')).toEqual(['People', 'Comments', 'Close', 'On Plan']);
});

test('Share gives the reading link alone', { tags: 'rest' }, async () => {
  showSpace(root(), session);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect.element(page.getByText('Anyone with the link can read everything')).toBeVisible();
  await expect
    .element(page.getByRole('textbox', { name: 'Invitation link' }))
    .toHaveValue(session.plainAccess.readingLink);
  await expect.element(page.getByRole('radio')).not.toBeInTheDocument();
  await expect.element(page.getByText('Manage links')).not.toBeInTheDocument();
});

test('a card opens, and cannot be changed or moved', { tags: 'rest' }, async () => {
  session.valuesOf(id).transact(board => void addCard(board, addColumn(board, 'To do'), 'Lanterns'));
  openOn('board');
  await page.getByRole('button', { name: 'Lanterns' }).click();
  await expect.element(page.getByRole('dialog', { name: 'Card' })).toBeVisible();
  expect(controlsOf('ws-board')).toEqual(['Table', 'Board', 'Close']);
  expect(await accessibilityFaults()).toEqual([]);
});

test.each(['votes', 'tally'] as const)('a poll by %s shows its counts and takes none', async by => {
  session.valuesOf(id).transact(poll => beginPoll(poll, by, ['North']));
  const before = readPoll(session.valuesOf(id).document);
  openOn('poll');
  await page.getByText('North').click({ force: true });
  expect(controlsOf('ws-poll')).toEqual([]);
  expect(readPoll(session.valuesOf(id).document)).toEqual(before);
});

test('a booking sheet shows requests, and who has booked what', { tags: 'slow' }, async () => {
  session.valuesOf(id).transact(sheet => {
    addSlotNode(sheet, { title: 'Dinghy', kind: 'seats', places: 4 });
    for (const slot of readBookings(sheet, id).slots)
      addRequest(sheet, {
        deviceId: device(1),
        who: 'Ana',
        colour: 2,
        slot,
        place: 3,
        random: new Uint8Array(8),
      });
  });
  openOn('bookings');
  await expect.element(page.getByText('Seat 3: Ana asked')).toBeVisible();
  expect(controlsOf('ws-bookings')).toEqual([]);
  expect(asMarkdown(session, id, 'Saturday')).toContain('- Dinghy: Seat 3: Ana asked');
  const rowsOf = (name: string) => asTables(session, id).find(table => table.name === name)?.rows;
  expect(rowsOf('Requests')).toEqual([['Dinghy', 3, 'Ana', undefined]]);
  const [request] = readBookings(session.valuesOf(id).document, id).requests;
  session.group.requests.set(request!.name, { type: 'confirmed', place: 3 });
  session.group.placesOf.set(request!.resource, new Map([[3, request!.name]]));
  await expect.element(page.getByText('Seat 3: Ana, confirmed')).toBeVisible();
  await expect.element(page.getByText('3 of 4 free')).toBeVisible();
  expect(rowsOf('Requests')).toEqual([]);
  expect(rowsOf('Bookings')).toEqual([['Dinghy', 3, 'Ana', 'Confirmed', undefined]]);
  expect(await accessibilityFaults()).toEqual([]);
});

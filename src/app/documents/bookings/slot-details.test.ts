/** Follows each descriptive field of a slot, and a sample one, to every place where slots go. */
import '../../../services/bookings/sample-slot-value.testing.ts';
import { beforeEach, describe, expect, test } from 'vitest';
import { page } from 'vitest/browser';
import type { DocumentId } from '../../../base/ids.ts';
import { readBookings } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../../services/bookings/dated-slots.ts';
import { slotValueOf, slotValues } from '../../../services/bookings/slot-values.ts';
import { showSheet } from '../../../guests/members/sheet.ts';
import { addDocument } from '../../../workspace/model/catalogue.ts';
import { registerFields } from '../../../workspace/model/fields.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { documentHref } from '../../session/route.ts';
import { showSpace } from '../../shell.ts';
import { openSession, type TestSession } from '../../testing/session.ts';
import { screenForEach } from '../../testing/screen.ts';
import { writeContent } from '../document-writer.ts';
import { editingOf } from '../editing.ts';
import { readExported } from '../exported-data.ts';
import { slotReader } from '../slot-table/reader.ts';
import { addSlotItems } from '../slot-table/writer.ts';
import * as content from './content.ts';

const [sheetId, otherId] = ['e'.repeat(32), 'f'.repeat(32)] as [DocumentId, DocumentId];
const when = { startMs: 4e12, endMs: 4e12 + 3.6e6, zone: 'UTC', isAllDay: false, label: 'Canoe' };
const root = screenForEach();
let session: TestSession;

describe.each(slotValues)('the field $key of a slot', ({ key, label, isForGuests }) => {
  const slotsOf = (id: DocumentId) => readBookings(session.valuesOf(id).document, id).slots;
  const textsOf = (id: DocumentId) =>
    slotsOf(id)
      .map(slot => slotValueOf(slot, key))
      .sort();

  beforeEach(async () => {
    session = await openSession();
    session.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Boats'));
    const values = session.valuesOf(sheetId);
    values.transact(document =>
      addSlotNode(document, { title: 'Dinghy', kind: 'tickets', places: 4, [key]: 'Jetty' }),
    );
    for (const edit of slotEdits([{ ...when, values: { [key]: 'Shed' } }], 1, true)) values.transact(edit);
  });

  test('is shown, edited with fewer places, and undone in one step', { tags: 'rest' }, async () => {
    history.replaceState(null, '', `${location.pathname}${documentHref(session.spaceId, sheetId)}`);
    showSpace(root(), session);
    await expect.element(page.getByText(`${label}: Jetty`)).toBeVisible();
    await page.getByRole('button', { name: 'Dinghy: more' }).click();
    await page.getByRole('menuitem', { name: /^Edit/ }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: label }).fill('Slipway');
    // A new slot replaces this one.
    await dialog.getByRole('spinbutton').fill('2');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect.poll(() => textsOf(sheetId)).toEqual(['Shed', 'Slipway']);
    editingOf(session, sheetId, content.items).revert('undo');
    expect(textsOf(sheetId)).toEqual(['Jetty', 'Shed']);
  });

  test('is searched, printed, exported and reviewed', () => {
    const outputs = {
      search: content.partsOf(session, sheetId),
      paper: content.asPaper(session, sheetId, ''),
      markdown: content.asMarkdown(session, sheetId, ''),
      tables: content.asTables(session, sheetId),
      deleted: slotsOf(sheetId).map(({ id }) => content.items.contents(session, sheetId, id)),
    };
    for (const [name, output] of Object.entries(outputs))
      for (const text of ['Jetty', 'Shed']) expect(JSON.stringify(output), name).toContain(text);
    expect(registerFields).toContain(key);
  });

  test('is copied, also in a pool', () => {
    content.copy(session, sheetId, otherId);
    expect(textsOf(otherId)).toEqual(['Jetty', 'Shed']);
  });

  test('comes back from JSON', async () => {
    const read = readExported({
      peerloom: 'document',
      version: 1,
      kind: 'bookings',
      ...content.asJson(session, sheetId),
    });
    const sheet = read.ok ? read.documents[0]?.content : undefined;
    if (typeof sheet === 'object' && sheet.kind === 'bookings') await writeContent(session, otherId, sheet);
    expect(textsOf(otherId)).toEqual(['Jetty', 'Shed']);
  });

  test('is imported from the column with its label', async () => {
    const reader = slotReader('bookings');
    const rows = [
      ['Title', 'Places', label],
      ['Skiff', '2', 'Buoy'],
      ['Punt', '3', ''],
    ];
    const { items } = reader.read({ rows, strayQuotes: [] }, reader.guess(rows));
    await addSlotItems({ session, documentId: otherId }, items);
    expect(textsOf(otherId)).toEqual(['', 'Buoy']);
  });

  test('reaches guests only if it is for them', () => {
    const link = { documentId: sheetId, showsNames: true };
    const [shown] = showSheet(
      session.valuesOf(sheetId).document,
      link,
      [],
      new Directory(),
      session.group,
      0,
    );
    expect(JSON.stringify(shown?.content)).toContain('Dinghy');
    expect(JSON.stringify(shown?.content).includes('Jetty')).toBe(isForGuests);
  });
});

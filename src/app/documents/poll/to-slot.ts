/** Turns a date of a poll into a slot of a booking sheet. */
import { html } from 'lit';
import { toHex, utf8 } from '../../../base/bytes.ts';
import type { DocumentId } from '../../../base/ids.ts';
import { placesMax } from '../../../services/bookings/booking-sheet.ts';
import { setOfflineSignUp } from '../../../services/bookings/held-tickets.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import { askFor } from '../../../ui/ask.ts';
import { spanText, type Dated } from '../../../base/time-span.ts';
import { documentHref } from '../../session/route.ts';
import { addSlots } from '../bookings/add-slots.ts';
import { items } from '../bookings/items.ts';
import { kinds } from '../by-kind.ts';
import { addDocument, readCatalogue, restoreDocument } from '../../../workspace/model/catalogue.ts';
import { editingOf, type Editing } from '../editing.ts';
import { strings } from './strings.ts';
import { withLocalDates } from '../../../ui/wall-dates.ts';

export async function makeSlot(poll: Editing, when: Dated): Promise<void> {
  const { session } = poll;
  const { documents, removed } = readCatalogue(session.catalogue.document, session.firstPage);
  const sheets = documents.filter(({ kind }) => kind === 'bookings');
  // Derived, so that two people who do this concurrently make one sheet.
  const newId = toHex(nobleCrypto.sha256(utf8(`sheet of ${poll.documentId}`)).subarray(0, 16)) as DocumentId;
  const isListed = (list: typeof documents): boolean => list.some(({ documentId }) => documentId === newId);
  const form = await askFor(
    { ...strings.toSlot.question, text: withLocalDates(spanText(when)) },
    html`<label
        >${strings.toSlot.sheet}<select name="sheet">
          ${sheets.map(({ documentId, title }) => html`<option value=${documentId}>${title || kinds.bookings.untitled}</option>`)}
          ${isListed(sheets) ? '' : html`<option value=${newId}>${strings.toSlot.newSheet}</option>`}
        </select></label
      ><label
        >${strings.toSlot.places}<input
          name="places"
          type="number"
          required
          min="1"
          max=${placesMax}
          value="1"
      /></label>`,
  );
  if (form === undefined) return;
  const sheetId = form.get('sheet') as DocumentId;
  const title = poll.title().read();
  if (sheetId === newId && !isListed([...sheets, ...removed]))
    session.valuesOf(newId).transact(document => setOfflineSignUp(document, false));
  if (sheetId === newId && !isListed(sheets))
    session.catalogue.transact(catalogue =>
      isListed(removed)
        ? restoreDocument(catalogue, newId)
        : addDocument(catalogue, newId, 'bookings', title),
    );
  const label = when.label || (sheetId === newId ? '' : title);
  await addSlots(editingOf(session, sheetId, items), [{ ...when, label }], Number(form.get('places')));
  location.hash = documentHref(session.spaceId, sheetId);
}

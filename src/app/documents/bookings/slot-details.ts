/** Shows and edits the descriptive fields of a slot (src/services/bookings/slot-values.ts). */
import { html, type TemplateResult } from 'lit';
import { sheetTree, type Bookable } from '../../../services/bookings/booking-sheet.ts';
import { slotValueOf, slotValues } from '../../../services/bookings/slot-values.ts';
import { setValue } from '../../../workspace/model/edits.ts';
import { slotValueFields } from '../../../workspace/model/fields.ts';
import type { TextField } from '../dates/edit-dates.ts';
import type { Editing } from '../editing.ts';
import { fieldWords } from '../field-strings.ts';
import { describeShown } from '../shown-fields.ts';

export const slotDetails = (slot: Bookable): TemplateResult[] =>
  describeShown<Bookable>(slotValueFields, slot).map(text => html`<p class="others">${text}</p>`);

/** For the form that edits `slot`. */
export const slotTextFields = (editing: Editing, slot: Bookable): TextField[] =>
  slotValues.map(({ key, label }) => ({
    key,
    label: fieldWords.label(label),
    now: slotValueOf(slot, key),
    set: (id, text) => editing.apply(setValue({ tree: sheetTree, id }, key, text || null)),
  }));

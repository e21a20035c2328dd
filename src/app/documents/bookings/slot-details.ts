/** Shows and edits the descriptive fields of a slot (src/services/bookings/slot-values.ts). */
import { html, type TemplateResult } from 'lit';
import { sheetTree, type SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { slotValueOf, slotValues } from '../../../services/bookings/slot-values.ts';
import { setValue } from '../../../workspace/model/edits.ts';
import { slotValueFields } from '../../../workspace/model/fields.ts';
import type { TextField } from '../dates/edit-dates.ts';
import type { Editing } from '../editing.ts';
import { fieldStrings } from '../field-strings.ts';
import { describeShown } from '../shown-fields.ts';

export const slotDetails = (slot: SheetSlot): TemplateResult[] =>
  describeShown<SheetSlot>(slotValueFields, slot).map(text => html`<p class="others">${text}</p>`);

/** For the form that edits `slot`. */
export const slotTextFields = (editing: Editing, slot: SheetSlot): TextField[] =>
  slotValues.map(({ key, label }) => ({
    key,
    label: fieldStrings.label(label),
    now: slotValueOf(slot, key),
    set: (id, text) => editing.apply(setValue({ tree: sheetTree, id }, key, text || null)),
  }));

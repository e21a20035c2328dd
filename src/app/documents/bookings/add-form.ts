/** The form that adds slots to a booking sheet. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import { storeDraft } from '../../../ui/drafts.ts';
import { areDates } from '../dates/grammar/names-date.ts';
import { tell } from '../../../ui/tell.ts';
import { askSlots, slotRefusal } from './add-slots.ts';
import { takesLists } from '../takes-lists.ts';
import { draftField, submitDraft } from '../../../ui/field.ts';
import type { Editing } from '../editing.ts';
import { strings } from './strings.ts';
import { slotKinds, placesMax, type SlotKind } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';

const placesOffered = 12;

export function addForm(
  host: LitElement,
  editing: Editing,
  kind: SlotKind,
  choose: (kind: SlotKind) => void,
): TemplateResult {
  const usual = kind === 'slot' ? 1 : placesOffered;
  const pasted = takesLists('bookings', async (items, { addSlotItems }, remarks) => {
    const lines = items.map(({ title }) => title);
    const isPlain = kind !== 'seats' && items.every(({ places, when }) => (places ?? when) === undefined);
    if (isPlain && areDates(lines) && (await askSlots(host, editing, usual, { lines })) !== 'text') return;
    await editing.addAll(async () => {
      remarks.push(...(await addSlotItems(editing, items, undefined, { kind, places: usual })));
    });
  });
  const draftId = `${editing.documentId}/new`;
  const add = (title: string, places: number) =>
    editing.add(document => addSlotNode(document, { title, kind, places }));
  /** The typed text stays a draft until slots have been made from it. */
  const addSentence = async (sentence: string, places: number): Promise<void> => {
    const outcome = await askSlots(host, editing, places, { lines: [sentence] });
    if (outcome === 'text') add(sentence, places);
    if (outcome !== undefined) storeDraft(draftId, '');
    host.requestUpdate();
  };
  return html`<form
    class="new"
    @submit=${(event: SubmitEvent) => {
      event.preventDefault();
      const form = event.currentTarget as HTMLFormElement;
      const places = kind === 'slot' ? 1 : Number(new FormData(form).get('places') ?? 1);
      const field = form.querySelector('textarea');
      const text = field?.value.trim() ?? '';
      const refusal = slotRefusal(editing.session);
      if (refusal !== undefined) tell(host, 'remark-made', refusal);
      else if (kind !== 'seats' && areDates([text])) void addSentence(text, places);
      else submitDraft(field, title => add(title, places));
    }}
  >
    ${draftField(draftId, {
      label: strings.add.title,
      className: 'add',
      placeholder: strings.add.placeholder,
      pasted,
    })}
    <select
      aria-label=${strings.add.kind}
      @change=${(event: Event) => choose((event.currentTarget as HTMLSelectElement).value as SlotKind)}
    >
      ${slotKinds.map(one => html`<option value=${one}>${strings.add.kinds[one]}</option>`)}
    </select>
    ${
      kind === 'slot'
        ? nothing
        : html`<input
            class="places"
            name="places"
            type="number"
            aria-label=${strings.add.howMany}
            min="1"
            max=${placesMax}
            value=${placesOffered}
          />`
    }
    <button type="submit" class="button">${strings.add.add}</button>
  </form>`;
}

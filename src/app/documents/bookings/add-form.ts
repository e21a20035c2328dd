/** The line in which one writes what else can be booked, and how. */
import { html, nothing, type TemplateResult } from 'lit';
import { takesLists } from '../takes-lists.ts';
import { draftField, submitDraft } from '../../../ui/field.ts';
import type { Editing } from '../editing.ts';
import { words } from './words.ts';
import { addBookable, bookableKinds, placesMax, type BookableKind } from '../../../bookings/booking-sheet.ts';

const placesOffered = 12;

export function addForm(
  editing: Editing,
  kind: BookableKind,
  choose: (kind: BookableKind) => void,
): TemplateResult {
  const pasted = takesLists((items, { lineOf }) =>
    editing.addAll(() => {
      for (const item of items) {
        const places = item.places ?? (kind === 'slot' ? 1 : placesOffered);
        const bookable = {
          title: lineOf(item),
          kind: kind === 'slot' && places > 1 ? 'tickets' : kind,
          places,
        };
        editing.values.transact(document => void addBookable(document, bookable));
      }
    }),
  );
  return html`<form
    class="new"
    @submit=${(event: SubmitEvent) => {
      event.preventDefault();
      const form = event.currentTarget as HTMLFormElement;
      const places = kind === 'slot' ? 1 : Number(new FormData(form).get('places') ?? 1);
      submitDraft(form.querySelector('textarea'), title =>
        editing.add(document => addBookable(document, { title, kind, places })),
      );
    }}
  >
    ${draftField(`${editing.documentId}/new`, {
      label: words.add.title,
      className: 'add',
      placeholder: words.add.placeholder,
      pasted,
    })}
    <select
      aria-label=${words.add.kind}
      @change=${(event: Event) => choose((event.currentTarget as HTMLSelectElement).value as BookableKind)}
    >
      ${bookableKinds.map(one => html`<option value=${one}>${words.add.kinds[one]}</option>`)}
    </select>
    ${
      kind === 'slot'
        ? nothing
        : html`<input
            class="places"
            name="places"
            type="number"
            aria-label=${words.add.howMany}
            min="1"
            max=${placesMax}
            value=${placesOffered}
          />`
    }
    <button type="submit" class="button">${words.add.add}</button>
  </form>`;
}

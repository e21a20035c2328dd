/** The line in which one writes what else can be booked, and how. */
import { html, nothing, type TemplateResult } from 'lit';
import { takesLists } from '../takes-lists.ts';
import { titleLengthMax } from '../../../ui/values.ts';
import { words } from './words.ts';
import { bookableKinds, placesMax, type BookableKind } from '../../../bookings/booking-sheet.ts';

const placesOffered = 12;

export function addForm(
  kind: BookableKind,
  choose: (kind: BookableKind) => void,
  add: (bookable: { title: string; kind: BookableKind; places: number }) => void,
): TemplateResult {
  const addList = takesLists((items, { lineOf }) => {
    for (const item of items) {
      const places = item.places ?? (kind === 'slot' ? 1 : placesOffered);
      add({ title: lineOf(item), kind: kind === 'slot' && places > 1 ? 'tickets' : kind, places });
    }
  });
  return html`<form
    class="new"
    @submit=${(event: SubmitEvent) => {
      event.preventDefault();
      const form = event.currentTarget as HTMLFormElement;
      const data = new FormData(form);
      const title = data.get('title');
      if (typeof title !== 'string' || title.trim() === '') return;
      const places = kind === 'slot' ? 1 : Number(data.get('places') ?? 1);
      add({ title, kind, places });
      (form.elements.namedItem('title') as HTMLInputElement).value = '';
    }}
  >
    <input
      class="add"
      name="title"
      aria-label=${words.add.title}
      placeholder=${words.add.placeholder}
      maxlength=${titleLengthMax}
      @paste=${addList}
      @drop=${addList}
    />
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

/**
 * Choosing the places of a joint booking (several places, all or none): the selection, its checkboxes and its
 * bar.
 */
import { html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { partsMax } from '../../../services/bookings/together.ts';
import { strings } from './strings.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { fullTitle } from '../dates/local-dates.ts';

export interface Chosen {
  readonly slot: SheetSlot;
  readonly place: number;
}

export const labelOf = ({ slot, place }: Chosen): string =>
  `${fullTitle(slot) || strings.untitled}${slot.kind === 'seats' ? ` (${strings.seat(place)})` : ''}`;

export class Selection {
  readonly #host: ReactiveControllerHost;
  /** In the order of the clicks; undefined while nobody is choosing. */
  #chosen: readonly { readonly key: string; readonly place: number }[] | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  /** The chosen places of one slot; undefined while nobody is choosing. */
  placesOf({ key }: SheetSlot): readonly number[] | undefined {
    return this.#chosen?.filter(one => one.key === key).map(({ place }) => place);
  }
  toggle({ key }: SheetSlot, place: number): void {
    const before = this.#chosen ?? [];
    const others = before.filter(one => one.key !== key || one.place !== place);
    this.#set(others.length < before.length ? others : [...others, { key, place }]);
  }
  end(): void {
    this.#set(undefined);
  }
  #set(chosen: readonly { readonly key: string; readonly place: number }[] | undefined): void {
    this.#chosen = chosen;
    this.#host.requestUpdate();
  }

  checkbox(slot: SheetSlot): TemplateResult {
    return html`<label class="choose"
      ><input
        type="checkbox"
        aria-label=${strings.together.select(fullTitle(slot))}
        .checked=${this.placesOf(slot)?.includes(1) === true}
        @change=${() => this.toggle(slot, 1)}
      />${strings.together.selectShort}</label
    >`;
  }

  /** One button begins and ends the choice, so the focus has a place to return to. `allowed`: by the limit per person. */
  bar(
    slots: readonly SheetSlot[],
    allowed: number,
    book: (chosen: readonly Chosen[]) => void,
  ): TemplateResult | typeof nothing {
    const isChoosing = this.#chosen !== undefined;
    const places = slots.reduce((sum, { kind, places: count }) => sum + (kind === 'tickets' ? 0 : count), 0);
    const most = Math.min(partsMax, allowed);
    if (Math.min(places, most) < 2 && !isChoosing) return nothing;
    const chosen = (this.#chosen ?? []).flatMap(({ key, place }) =>
      slots.filter(slot => slot.key === key).map(slot => ({ slot, place })),
    );
    const isReady = chosen.length >= 2 && chosen.length <= most;
    const { together } = strings;
    const hint = chosen.length < 2 ? together.tooFew : together.tooMany(most);
    const submit = ({ currentTarget }: Event): void => {
      ((currentTarget as HTMLElement).nextElementSibling as HTMLElement).focus();
      this.end();
      book(chosen);
    };
    return html`<div class="together ${isChoosing ? 'choosing' : ''}">
      <span aria-live="polite"
        >${isChoosing ? (isReady ? together.allOrNone(wholeListOf(chosen.map(labelOf))) : hint) : nothing}</span
      >
      ${isChoosing ? html`<button type="button" class="button primary" ?disabled=${!isReady} @click=${submit}>${together.book}</button>` : nothing}
      <button type="button" class="button quiet" @click=${() => this.#set(isChoosing ? undefined : [])}>
        ${isChoosing ? together.stop : together.begin}
      </button>
    </div>`;
  }
}

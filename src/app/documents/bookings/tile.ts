/**
 * A slot as a tile, in the manner of the guests' page: its time, its free places, and at most one action.
 *
 * The action's button covers the tile's face, but does not contain it. So a screen reader reads the face as
 * text, and the button is named by its action and the slot's full title.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';

export interface SlotAction {
  /** Shown after the free places. */
  readonly verb: string;
  /** The button's accessible name. */
  readonly label: string;
  readonly isEnabled: boolean;
  readonly run: () => void;
}

/** `confirmed` and `requested` are about this person. */
export type TileState = 'free' | 'full' | 'confirmed' | 'requested';

export interface Tile {
  readonly state: TileState;
  readonly title: unknown;
  /** Empty if `control` says it all. */
  readonly places: string;
  /** The owner of a single place, or the checkbox that selects it. */
  readonly control?: unknown;
  readonly action?: SlotAction | undefined;
  readonly menu?: TemplateResult;
  readonly details: TemplateResult;
}

const buttonOf = ({ label, isEnabled, run }: SlotAction): TemplateResult =>
  html`<button
    type="button"
    class="book"
    aria-label=${label}
    ?disabled=${!isEnabled}
    @click=${run}
  ></button>`;

export function tileOf({ key, kind }: SheetSlot, tile: Tile): TemplateResult {
  const { state, title, places, control, action, menu, details } = tile;
  const verb = action?.isEnabled
    ? html`<span aria-hidden="true">${places && ' · '}<b class="verb">${action.verb}</b></span>`
    : nothing;
  return html`<li class="bookable" data-state=${state} data-kind=${kind} data-key=${key} tabindex="-1">
    <div class="face">
      ${title} ${control}
      <p class="offer">${places && html`<span class="left">${places}</span>`}${verb}</p>
      ${action && buttonOf(action)}
    </div>
    ${menu}
    <div class="details">${details}</div>
  </li>`;
}

/** A table on a phone: one line for each row, which opens its card. Only the visible rows are drawn. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { truncate } from '../../../../base/shorten.ts';
import { icons } from '../../../../ui/all-icons.ts';
import { base, hues } from '../../../../ui/base.styles.ts';
import { tell } from '../../../../ui/tell.ts';
import { isFile, isPicture, textOfCell } from '../../../../workspace/model/cells.ts';
import { strings as changeStrings } from '../../change-strings.ts';
import { cellStrings } from '../../cell-strings.ts';
import { cellText } from '../../cell-text.ts';
import { strings as boardStrings } from '../strings.ts';
import { cellOf } from '../table-field.ts';
import { RowWindow } from './row-window.ts';
import type { Row } from './rows.ts';
import type { ShownTable } from './shown-table.ts';
import { strings } from './strings.ts';
import '../../../images/ws-photo.ts';
import { exactNumberOf } from '../../../../ui/format.ts';

const rowPx = 64;

@customElement('ws-row-list')
export class WsRowList extends LitElement {
  static override styles = [
    base,
    hues,
    css`
      :host {
        display: block;
        min-height: 0;
      }
      .scroller {
        height: 100%;
        overflow-y: auto;
        overflow-anchor: none;
        border-top: 1px solid var(--line-soft);
        /* The button that adds a row lies over the end. */
        scroll-padding-bottom: 72px;
      }
      button {
        position: relative;
        display: flex;
        align-items: center;
        gap: 12px;
        width: 100%;
        height: ${rowPx}px;
        padding: 0 16px;
        border-bottom: 1px solid var(--line-soft);
        outline-offset: -2px !important;
        text-align: start;
      }
      .unseen {
        box-shadow: inset 3px 0 var(--c);
      }
      .lines {
        flex: 1;
        min-width: 0;
      }
      .lines > * {
        display: block;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      b {
        font-size: 16px;
        font-weight: 600;
      }
      small,
      p {
        color: var(--ink-3);
        font-size: 14px;
        line-height: 20px;
      }
      p {
        padding: 10px 16px 80px;
      }
      ws-photo {
        width: 46px;
        height: 40px;
      }
      .misfit {
        color: var(--waiting);
      }
    `,
  ];

  @property({ attribute: false }) table!: ShownTable;
  /** The key of the row that is drawn wherever it is, so that it can keep the focus. */
  @state() private pinned = '';
  @query('.scroller') private scroller!: HTMLElement;
  readonly #window = new RowWindow(this, rowPx);

  override focus(): void {
    (
      this.renderRoot.querySelector<HTMLElement>('[data-pinned]') ?? this.scroller.querySelector('button')
    )?.focus();
  }

  /** Scrolls to a row. */
  reveal(key: string): void {
    this.pinned = key;
    this.performUpdate();
    this.renderRoot.querySelector('[data-pinned]')?.scrollIntoView({ block: 'nearest' });
  }

  #row({ id, key }: Row, index: number): TemplateResult {
    const { fields, rows, marks, editing } = this.table;
    const [title, ...others] = fields;
    const cells = others.flatMap(field => {
      const cell = cellOf(field, id);
      return cell === undefined ? [] : { field, cell };
    });
    const photo = cells
      .map(({ cell }) => cell.value)
      .filter(isFile)
      .find(isPicture);
    const misfit = cells.find(({ cell }) => !cell.fits);
    const texts = cells
      .filter(({ cell }) => cell.value !== photo)
      .map(({ field, cell }) =>
        cell.value === true ? field.name : truncate(cellText(field.type, cell), 80),
      );
    const mark = marks.get(key);
    return html`<li aria-posinset=${index + 1} aria-setsize=${rows.shown.length}>
      <button
        type="button"
        class=${mark ? `unseen ${mark.hue}` : ''}
        ?data-pinned=${key === this.pinned}
        @focus=${() => (this.pinned = key)}
        @click=${() => tell(this, 'row-opened', (this.pinned = key))}
      >
        <span class="lines">
          <b dir="auto">${textOfCell(title?.read(id) ?? boardStrings.untitled)}</b>
          <small dir="auto">${texts.join(' · ')}</small>
        </span>
        ${
          misfit &&
          html`<span
            class="misfit"
            role="img"
            aria-label=${cellStrings.misfit(textOfCell(misfit.cell.value), misfit.field.type)}
            >${icons.warning}</span
          >`
        }
        ${mark && html`<span class="sr-only">${changeStrings.changed}</span>`}
        ${photo && html`<ws-photo .session=${editing.session} .address=${photo.address}></ws-photo>`}
      </button>
    </li>`;
  }

  override render(): TemplateResult {
    const { rows, fields } = this.table;
    const sums = fields.flatMap(field => {
      const sum = field.type === 'number' ? rows.sumOf(field) : undefined;
      return sum === undefined ? [] : strings.sumOf(field.name, exactNumberOf(sum));
    });
    return html`<div class="scroller" @scroll=${this.#window.scrolled}>
      <ul aria-label=${strings.rows}>
        ${repeat(
          this.#window.piecesOf(rows.shown, rows.indexOf(this.pinned)),
          ({ key }) => key,
          piece =>
            piece.row === undefined
              ? html`<li aria-hidden="true" .style=${`height: ${String(piece.heightPx)}px`}></li>`
              : this.#row(piece.row, piece.index),
        )}
      </ul>
      <p>${[strings.count(rows.shown.length, rows.total), ...sums].join(' · ')}</p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-row-list': WsRowList;
  }
}

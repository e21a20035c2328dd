/** A board as a table: its tools, and its rows as a grid or, on a phone, as a list. Loaded on first use. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { icons } from '../../../../ui/all-icons.ts';
import { base } from '../../../../ui/base.styles.ts';
import { Following } from '../../../../ui/following.ts';
import { MediaController, phone } from '../../../../ui/media-controller.ts';
import { tell } from '../../../../ui/tell.ts';
import { followToday } from '../../../../ui/today.ts';
import { inGroup, type MenuItem } from '../../../../ui/ws-menu.ts';
import type { Fact } from '../../../../workspace/changes/read-changes.ts';
import { isBuiltIn } from '../../../../workspace/model/board-fields.ts';
import { isNoteOf } from '../../../../workspace/model/note-ids.ts';
import { Directory } from '../../../../workspace/model/people.ts';
import type { Editing } from '../../editing.ts';
import { strings as boardStrings } from '../strings.ts';
import type { TableField } from '../table-field.ts';
import { askToAddField, askToEditField, deleteField, movableFields, placeField } from './field-dialog.ts';
import { askForFilter, labelOfFilter } from './filter-dialog.ts';
import { marksOf, type Marks } from './marks.ts';
import { Rows, type Query } from './rows.ts';
import { ShownFields } from './shown-fields.ts';
import type { ShownTable } from './shown-table.ts';
import { strings } from './strings.ts';
import { storedView, storeView, type Filter, type TableView } from './view.ts';
import type { WsGrid } from './ws-grid.ts';
import { styles } from './ws-records.styles.ts';
import type { WsRowForm } from './ws-row-form.ts';
import type { WsRowList } from './ws-row-list.ts';
import './ws-grid.ts';
import './ws-row-form.ts';
import './ws-row-list.ts';

@customElement('ws-records')
export class WsRecords extends LitElement {
  static override styles = [base, styles];

  /** The same for the life of the element. */
  @property({ attribute: false }) editing!: Editing;
  @property({ attribute: false }) directory = new Directory();
  @property({ attribute: false }) isReader = false;
  @property({ attribute: false }) unseen: readonly Fact[] = [];
  @state() private view!: TableView;
  @query('.rows') private body!: WsGrid | WsRowList;
  @query('ws-row-form') private form!: WsRowForm;
  #shownFields!: ShownFields;
  /** With Archived, which is a column only while a filter names it. */
  #allFields: readonly TableField[] = [];
  #query!: Query;
  #marks: Marks = new Map();
  readonly #rows = new Rows();
  readonly #phone = new MediaController(this, phone);
  readonly #changes = new Following<Editing>(this, ({ session, documentId }) => {
    this.requestUpdate();
    return session.subscribeDocuments(changed => {
      if (isNoteOf(changed, documentId)) this.#shownFields.noteChanged();
      else if (changed !== documentId) return;
      this.requestUpdate();
    });
  });

  constructor() {
    super();
    followToday(this);
  }

  override focus(): void {
    this.body.focus();
  }

  /** Scrolls to a row. If the filters hide it, they are dropped, or it would look lost. */
  reveal(key: string): void {
    this.performUpdate();
    if (this.#rows.indexOf(key) === -1 && this.#query.view.filters.length > 0) this.#setView({ filters: [] });
    this.performUpdate();
    this.body.reveal(key);
  }

  protected override willUpdate(changed: PropertyValues): void {
    const { session, documentId, values } = this.editing;
    if (!this.hasUpdated) {
      this.view = storedView(session.spaceId, documentId);
      this.#shownFields = new ShownFields(this.editing);
    }
    this.#changes.follow(this.editing);
    if (changed.has('unseen')) this.#marks = marksOf(session, this.unseen);
    const all = this.#shownFields.read(this.directory);
    const isNewestFirst = this.#phone.matches;
    if (all !== this.#allFields || changed.has('view') || isNewestFirst !== this.#query.isNewestFirst) {
      const filters = this.view.filters.filter(({ field, type }) =>
        all.some(one => one.id === field && one.type === type),
      );
      const fields = all.filter(({ id }) => id !== 'archived' || filters.some(({ field }) => field === id));
      const sort = fields.some(({ id }) => id === this.view.sort?.field) ? this.view.sort : undefined;
      this.#allFields = all;
      this.#query = { fields, view: { sort, filters }, isNewestFirst };
    }
    this.#rows.update(values.document, this.#query);
  }

  #setView(change: Partial<TableView>): void {
    this.view = { ...this.#query.view, ...change };
    storeView(this.editing.session.spaceId, this.editing.documentId, this.view);
  }
  #filtersWithout(id: string): Filter[] {
    return this.#query.view.filters.filter(({ field }) => field !== id);
  }
  async #filterBy(field: TableField): Promise<void> {
    const present = this.#query.view.filters.find(one => one.field === field.id);
    const filter = await askForFilter(this.editing, field, present);
    if (filter !== undefined) this.#setView({ filters: [...this.#filtersWithout(field.id), filter] });
  }

  #sortItem(label: string, field: string, isDescending: boolean): MenuItem {
    return { label, run: () => this.#setView({ sort: { field, isDescending } }) };
  }
  #unsortItems(field = this.#query.view.sort?.field): MenuItem[] {
    const isSorted = field !== undefined && this.#query.view.sort?.field === field;
    return isSorted ? [{ label: strings.unsorted, run: () => this.#setView({ sort: undefined }) }] : [];
  }

  readonly #menuOf = (field: TableField): MenuItem[] => {
    const { editing } = this;
    const { fields } = this.#query;
    const { id, stored } = field;
    const ofRows = inGroup(strings.rows, [
      this.#sortItem(strings.ascending, id, false),
      this.#sortItem(strings.descending, id, true),
      ...this.#unsortItems(id),
      { label: strings.filter.command, run: () => void this.#filterBy(field) },
    ]);
    if (this.isReader || stored === undefined) return ofRows;
    const movable = movableFields(fields);
    const at = movable.indexOf(stored);
    const move = (label: string, to: number): MenuItem => ({
      label,
      disabled: at === -1 || movable[to] === undefined,
      run: () => placeField(editing, fields, id, to),
    });
    const remove = {
      label: strings.field.delete,
      removes: true,
      run: () => void deleteField(editing, stored),
    };
    return [
      ...ofRows,
      ...inGroup(field.name, [
        { label: strings.field.edit, run: () => void askToEditField(editing, fields, field) },
        move(boardStrings.moveLeft, at - 1),
        move(boardStrings.moveRight, at + 1),
        ...(isBuiltIn(stored) ? [] : [remove]),
      ]),
    ];
  };

  /** A list has no headings, so one menu has all that they offer. */
  #phoneMenu(): MenuItem[] {
    const { fields, view } = this.#query;
    const edits = fields
      .filter(({ stored }) => stored !== undefined)
      .map(field => ({
        label: `${field.name}…`,
        run: () => void askToEditField(this.editing, fields, field),
      }));
    const add = { label: strings.field.add, run: () => void askToAddField(this.editing, fields) };
    const sorts = fields.map(({ id, name }) => {
      const isDescending = view.sort?.field === id && !view.sort.isDescending;
      return this.#sortItem(`${name} ${isDescending ? '↓' : '↑'}`, id, isDescending);
    });
    return [
      ...inGroup(strings.rows, [{ label: strings.export, run: () => tell(this, 'export-requested') }]),
      ...inGroup(strings.field.fields, this.isReader ? [] : [add, ...edits]),
      ...inGroup(strings.sortBy, [...this.#unsortItems(), ...sorts]),
    ];
  }

  #chip(filter: Filter): TemplateResult | typeof nothing {
    const field = this.#allFields.find(({ id }) => id === filter.field);
    if (field === undefined) return nothing;
    const label = labelOfFilter(field, filter);
    const remove = (): void => {
      this.#setView({ filters: this.#filtersWithout(field.id) });
      this.renderRoot.querySelector('ws-menu')?.focus();
    };
    return html`<button
      type="button"
      class="chip"
      aria-label=${boardStrings.filter.remove(label)}
      @click=${remove}
    >
      <bdi>${label}</bdi>${icons.close}
    </button>`;
  }

  override render(): TemplateResult {
    const { editing, directory, isReader } = this;
    const { fields, view } = this.#query;
    const rows = this.#rows;
    const table: ShownTable = {
      editing,
      directory,
      isReader,
      fields,
      rows,
      sort: view.sort,
      marks: this.#marks,
    };
    const isPhone = this.#phone.matches;
    const isOwnView = view.sort !== undefined || view.filters.length > 0;
    const filterItems = () =>
      inGroup(
        strings.field.fields,
        this.#allFields.map(field => ({ label: `${field.name}…`, run: () => void this.#filterBy(field) })),
      );
    return html`<div class="bar">
        <slot></slot>
        <ws-menu class="filter" label=${strings.filter.label} .items=${filterItems}
          >${strings.filter.label}</ws-menu
        >
        <div class="view" ?hidden=${!isOwnView}>
          ${view.filters.map(filter => this.#chip(filter))}<span>${strings.onlyYou}</span>
        </div>
        ${
          isPhone
            ? html`<ws-menu label=${strings.options} .items=${() => this.#phoneMenu()}
                >${icons.more}</ws-menu
              >`
            : html`<button type="button" class="button export" @click=${() => tell(this, 'export-requested')}>
                ${strings.export}
              </button>`
        }
        <button type="button" class="button primary add" ?hidden=${isReader} @click=${() => this.form.show()}>
          ${isPhone ? icons.plus : nothing}${strings.addRow}
        </button>
      </div>
      <p class="sr-only" role="status">
        ${view.filters.length > 0 ? strings.count(rows.shown.length, rows.total) : ''}
      </p>
      ${
        isPhone
          ? html`<ws-row-list class="rows" .table=${table}></ws-row-list>`
          : html`<ws-grid
              class="rows"
              .table=${table}
              .menuOf=${this.#menuOf}
              @field-requested=${() => void askToAddField(editing, fields)}
            ></ws-grid>`
      }
      ${
        isReader
          ? nothing
          : html`<ws-row-form
              .table=${table}
              @row-added=${({ detail }: CustomEvent<string>) => this.reveal(detail)}
            ></ws-row-form>`
      }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-records': WsRecords;
  }
  interface HTMLElementEventMap {
    /** For the shown document. */
    'export-requested': CustomEvent<null>;
  }
}

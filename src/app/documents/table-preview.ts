/** Shows how a table will be read, and lets the person choose its header, its rows and its columns. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { cardValues, mapCardValues } from '../../workspace/model/card-values.ts';
import { guessLayout, headerRowMax, type Layout, type Role, type TablePreview } from './table-layout.ts';
import { words } from './table-preview-words.ts';

const roleNames: Readonly<Record<Role, string>> = {
  title: 'Title',
  note: 'Note',
  field: 'Detail',
  group: 'Board column',
  tags: 'Tags',
  people: 'People',
  ...mapCardValues('key', ({ label }) => label),
  places: 'Places',
  skip: 'Leave out',
};
/** Shown below the header. The last rows and the skipped ones are shown too. */
const firstRows = 5;
const skippedMax = 50;

interface Props {
  readonly table: TablePreview;
  readonly layout: Layout;
  /** More documents follow, which may be tables. */
  readonly hasMore: boolean;
  readonly change: (layout: Layout) => void;
  readonly accept: (layout: Layout, isForAll: boolean) => void;
  readonly stop: () => void;
}

const valueOf = ({ target }: Event): string => (target as HTMLSelectElement).value;

function roleChoice({ table, layout, change }: Props, at: number): TemplateResult {
  const choose = (role: Role): void => {
    const isSingle = ['title', 'group', 'places', ...cardValues.map(({ key }) => key)].includes(role);
    const roles = layout.roles.map(other => (isSingle && other === role ? 'field' : other));
    change({ ...layout, roles: roles.with(at, role) });
  };
  const name = (table.rows[layout.header]?.[at] ?? '') || `column ${String(at + 1)}`;
  return html`<th scope="col">
    <select aria-label=${`Meaning of ${name}`} @change=${(event: Event) => choose(valueOf(event) as Role)}>
      ${Object.entries(roleNames).map(
        ([role, text]) =>
          html`<option value=${role} .selected=${live(role === layout.roles[at])}>${text}</option>`,
      )}
    </select>
  </th>`;
}

function row({ table, layout, change }: Props, at: number): TemplateResult {
  const { header, roles, skipped } = layout;
  const isSkipped = skipped.includes(at);
  const toggle = (): void =>
    change({ ...layout, skipped: isSkipped ? skipped.filter(other => other !== at) : [...skipped, at] });
  return html`<tr class=${at === header ? 'header' : ''}>
    <td>
      <label class="choice">
        ${at > header ? html`<input type="checkbox" aria-label=${`Add row ${String(at + 1)}`} .checked=${live(!isSkipped)} @change=${toggle} />` : nothing}
        <span class="quiet">${at > header ? at + 1 : at === header ? 'Header' : 'Title'}</span>
      </label>
    </td>
    ${roles.map(
      (role, column) =>
        html`<td dir="auto" class=${isSkipped || role === 'skip' ? 'unused' : ''}>
          ${table.rows[at]?.[column]?.slice(0, 100)}
        </td>`,
    )}
  </tr>`;
}

export function tablePreview(props: Props): TemplateResult {
  const { table, layout, hasMore, change, accept, stop } = props;
  const { rows } = table;
  const { header, roles, skipped } = layout;
  const flagged = new Set([...table.guess.skipped.slice(0, skippedMax), ...skipped.slice(0, skippedMax)]);
  const shown = [...rows.keys()].filter(
    at => at <= header + firstRows || at >= rows.length - 2 || flagged.has(at),
  );
  const headers = [
    'None',
    ...rows
      .slice(0, headerRowMax)
      .map((cells, at) => `${String(at + 1)}: ${cells.filter(Boolean).join(', ').slice(0, 40)}`),
  ];
  return html`<p class="said" role="status">${words.question(table.name)}</p>
    <label class="choice">
      Header row
      <select @change=${(event: Event) => change(guessLayout(rows, Number(valueOf(event))))}>
        ${headers.map((text, n) => html`<option value=${n - 1} .selected=${live(n - 1 === header)}>${text}</option>`)}
      </select>
    </label>
    <div class="results" tabindex="0" role="group" aria-label="Preview">
      <table>
        <thead>
          <tr>
            <th scope="col">Row</th>
            ${roles.map((_, at) => roleChoice(props, at))}
          </tr>
        </thead>
        <tbody>
          ${shown.map(at => row(props, at))}
        </tbody>
      </table>
    </div>
    <div class="actions">
      <button type="button" class="button quiet" @click=${stop}>${words.stop}</button>
      ${table.canBePage === true && roles.some(role => role !== 'skip') ? html`<button type="button" class="button" @click=${() => accept({ ...layout, isPage: true }, false)}>${words.makePage}</button>` : nothing}
      ${hasMore ? html`<button type="button" class="button" @click=${() => accept(layout, true)}>${words.addAll}</button>` : nothing}
      <button type="button" class="button primary" @click=${() => accept(layout, false)}>
        ${words.add(rows.length - header - 1 - skipped.length)}
      </button>
    </div>`;
}

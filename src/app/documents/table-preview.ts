/** Shows how a table will be read, and lets the person choose its header, its rows and its columns. */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { truncate } from '../../base/shorten.ts';
import { headerRowMax, type ColumnReading, type Layout, type Role } from './table-layout.ts';
import { strings } from './table-preview-strings.ts';
import type { Question, TablePreview } from './table-reader.ts';
import { fullTitle } from './dates/local-dates.ts';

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
    const { singleRoles, spareRole } = table.reader;
    const roles = layout.roles.map(other =>
      singleRoles.includes(role) && other === role ? spareRole : other,
    );
    change({ ...layout, roles: roles.with(at, role) });
  };
  const name = (table.rows[layout.header]?.[at] ?? '') || strings.column(at + 1);
  return html`<th scope="col">
    <select aria-label=${strings.meaning(name)} @change=${(event: Event) => choose(valueOf(event) as Role)}>
      ${Object.entries(table.reader.roles).map(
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
        ${at > header ? html`<input type="checkbox" aria-label=${strings.addRow(at + 1)} .checked=${live(!isSkipped)} @change=${toggle} />` : nothing}
        <span class="quiet">${at > header ? at + 1 : at === header ? strings.header : strings.title}</span>
      </label>
    </td>
    ${roles.map(
      (role, column) =>
        html`<td dir="auto" class=${isSkipped || role === 'skip' ? 'unused' : ''}>
          ${truncate(table.rows[at]?.[column] ?? '', 100)}
        </td>`,
    )}
  </tr>`;
}

const answerTo = (layout: Layout, key: Question['key']): string | undefined =>
  typeof key === 'number' ? layout.readings?.[key] : layout[key];

const withAnswer = (layout: Layout, key: Question['key'], answer: string | undefined): Layout =>
  typeof key === 'number'
    ? { ...layout, readings: { ...layout.readings, [key]: answer as ColumnReading | undefined } }
    : { ...layout, [key]: answer };

function question({ layout, change }: Props, { key, text, choices }: Question): TemplateResult {
  const chosen = answerTo(layout, key) ?? Object.keys(choices)[0];
  return html`<label class="choice question">
    ${text}
    <select @change=${(event: Event) => change(withAnswer(layout, key, valueOf(event) || undefined))}>
      ${Object.entries(choices).map(([value, label]) => html`<option value=${value} .selected=${live(value === chosen)}>${label}</option>`)}
    </select>
  </label>`;
}

export function tablePreview(props: Props): TemplateResult {
  const { table, layout, hasMore, change, accept, stop } = props;
  const { rows, reader } = table;
  const review = reader.review?.(rows, layout);
  const isUndecided =
    review?.questions.some(({ key, choices }) => '' in choices && answerTo(layout, key) === undefined) ===
    true;
  const count =
    review && !isUndecided ? review.items.length : rows.length - layout.header - 1 - layout.skipped.length;
  const isBlocked = isUndecided || review?.items.length === 0;
  const add = (isForAll: boolean) => (): void => {
    if (!isBlocked) accept(layout, isForAll);
  };
  const notes =
    review && !isUndecided
      ? [...review.items.slice(0, 1).map(item => strings.first(fullTitle(item))), ...review.remarks]
      : [];
  const { header, roles, skipped } = layout;
  const flagged = new Set([...table.guess.skipped.slice(0, skippedMax), ...skipped.slice(0, skippedMax)]);
  const shown = [...rows.keys()].filter(
    at => at <= header + firstRows || at >= rows.length - 2 || flagged.has(at),
  );
  const headers = [
    strings.noHeader,
    ...rows
      .slice(0, headerRowMax)
      .map((cells, at) => `${String(at + 1)}: ${truncate(cells.filter(Boolean).join(', '), 40)}`),
  ];
  return html`<p class="said" role="status">${strings.question(table.name)}</p>
    <label class="choice">
      ${strings.headerRow}
      <select @change=${(event: Event) => change(reader.guess(rows, Number(valueOf(event))))}>
        ${headers.map((text, n) => html`<option value=${n - 1} .selected=${live(n - 1 === header)}>${text}</option>`)}
      </select>
    </label>
    <div class="results" tabindex="0" role="group" aria-label=${strings.preview}>
      <table>
        <thead>
          <tr>
            <th scope="col">${strings.row}</th>
            ${roles.map((_, at) => roleChoice(props, at))}
          </tr>
        </thead>
        <tbody>
          ${shown.map(at => row(props, at))}
        </tbody>
      </table>
    </div>
    ${review?.questions.map(one => question(props, one))}
    ${notes.length > 0 ? html`<div class="notes" tabindex="0" role="group" aria-label=${strings.result} aria-live="polite">${notes.map(note => html`<p>${note}</p>`)}</div>` : nothing}
    <div class="actions">
      <button type="button" class="button quiet" @click=${stop}>${strings.stop}</button>
      ${table.canBePage === true && roles.some(role => role !== 'skip') ? html`<button type="button" class="button" @click=${() => accept({ ...layout, isPage: true }, false)}>${strings.makePage}</button>` : nothing}
      ${hasMore && review ? html`<button type="button" class="button" @click=${() => accept({ ...layout, skipped: [...rows.keys()].slice(header + 1) }, false)}>${strings.skip}</button>` : nothing}
      ${hasMore ? html`<button type="button" class="button" aria-disabled=${isBlocked} @click=${add(true)}>${strings.addAll}</button>` : nothing}
      <button type="button" class="button primary" aria-disabled=${isBlocked} @click=${add(false)}>
        ${strings.add(count)}
      </button>
    </div>`;
}

/** Asks which rows to show by one field, and names a filter. */
import { html, type TemplateResult } from 'lit';
import { askFor } from '../../../../ui/ask.ts';
import { inThisCentury } from '../../../../ui/today.ts';
import { dayText } from '../../../../ui/wall-dates.ts';
import type { Editing } from '../../editing.ts';
import { textToEdit, typedNumber } from '../../cell-text.ts';
import { textsInUse, type TableField } from '../table-field.ts';
import { strings as all } from './strings.ts';
import type { Condition, Filter } from './view.ts';
import { exactNumberOf } from '../../../../ui/format.ts';

const strings = all.filter;

export function labelOfFilter({ name }: TableField, condition: Condition): string {
  if (condition.test === 'contains' || condition.test === 'is')
    return strings[condition.test](name, condition.text);
  if (condition.test !== 'between') return strings[condition.test](name);
  const [from, to] = [condition.from, condition.to].map(end =>
    typeof end === 'number' ? exactNumberOf(end) : end && dayText(end),
  );
  if (from === undefined) return `${name} ≤ ${to ?? ''}`;
  if (to === undefined) return `${name} ≥ ${from}`;
  return strings.is(name, from === to ? from : `${from} – ${to}`);
}

interface Form {
  readonly controls: TemplateResult;
  /** Undefined if the form is not complete. */
  conditionOf(textOf: (name: string) => string): Condition | undefined;
}

function textForm(present: Condition | undefined): Form {
  const text = present?.test === 'contains' ? present.text : '';
  return {
    controls: html`<label
      >${strings.text}<input name="text" dir="auto" required autocomplete="off" value=${text}
    /></label>`,
    conditionOf: textOf => ({ test: 'contains', text: textOf('text') }),
  };
}

function rangeForm({ type }: TableField, present: Condition | undefined): Form {
  const input = (name: 'from' | 'to'): TemplateResult => {
    const value = present?.test === 'between' ? textToEdit(present[name]) : '';
    return html`<label
      >${strings[name]}<input
        name=${name}
        type=${type === 'date' ? 'date' : 'text'}
        autocomplete="off"
        value=${value}
    /></label>`;
  };
  return {
    controls: html`${input('from')}${input('to')}`,
    conditionOf: textOf => {
      const texts = [textOf('from'), textOf('to')];
      const ends = texts.map(text =>
        type === 'date' ? inThisCentury(text) || undefined : typedNumber(text),
      );
      const isComplete =
        texts.some(Boolean) && ends.every((end, at) => end !== undefined || texts[at] === '');
      return isComplete ? { test: 'between', from: ends[0], to: ends[1] } : undefined;
    },
  };
}

function listForm(field: TableField, texts: readonly string[], present: Condition | undefined): Form {
  const conditions: Condition[] = [
    ...texts.map(text => ({ test: 'is', text }) as const),
    { test: 'filled' },
    { test: 'empty' },
  ];
  const chosen = present && labelOfFilter(field, present);
  const labels = conditions.map(condition => labelOfFilter(field, condition));
  return {
    controls: html`<label
      >${strings.show}<select name="condition">
        ${labels.map((label, at) => html`<option value=${at} ?selected=${label === chosen}>${label}</option>`)}
      </select></label
    >`,
    conditionOf: textOf => conditions[Number(textOf('condition'))],
  };
}

function formOf(editing: Editing, field: TableField, present: Condition | undefined): Form {
  switch (field.type) {
    case 'text':
      return textForm(present);
    case 'number':
    case 'date':
      return rangeForm(field, present);
    case 'choice':
    case 'person':
      return listForm(field, textsInUse(editing, field), present);
    case 'checkbox':
    case 'file':
      return listForm(field, [], present);
  }
}

/** Undefined: the person cancelled. */
export async function askForFilter(
  editing: Editing,
  field: TableField,
  present: Condition | undefined,
): Promise<Filter | undefined> {
  const form = formOf(editing, field, present);
  const conditionIn = (data: FormData) => form.conditionOf(name => (data.get(name) as string).trim());
  const data = await askFor(
    { title: strings.title(field.name), text: all.onlyYou, no: all.cancel, yes: strings.label },
    form.controls,
    entered => (conditionIn(entered) === undefined ? strings.needsRange : undefined),
  );
  const condition = data && conditionIn(data);
  return condition && { ...condition, field: field.id, type: field.type };
}

import { html, type TemplateResult } from 'lit';
import { saveFile } from '../../ui/save-file.ts';
import { nodeHashOf } from '../answer.ts';
import { calendarOf } from '../calendar.ts';
import type { Item, View } from '../view.ts';
import { words } from './words.ts';

/** Undefined for an item without a time. A slot keeps its UID when it moves, so a calendar can replace it. */
export function calendarButton(
  { subject, title, content }: View,
  { id, label, when }: Item,
): TemplateResult | undefined {
  if (when === undefined) return undefined;
  const save = (): void => {
    const text = calendarOf(
      subject + nodeHashOf(id),
      [title, label].filter(Boolean).join(': '),
      when,
      Date.now(),
      'items' in content ? content.description : '',
    );
    saveFile(`${title || words().untitled}.ics`, new Blob([text], { type: 'text/calendar' }));
  };
  return html`<button type="button" @click=${save}>${words().calendar}</button>`;
}

/** The button that saves a date or a booking as a calendar file. */
import { html, nothing, type TemplateResult } from 'lit';
import { startDownload } from '../../ui/download.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import { calendarOf } from '../calendar.ts';
import type { Item, View } from '../../services/guest-links/view.ts';
import type { GuestClient } from '../client.ts';
import { icons } from './icons.ts';
import { personalLinks, storageRisk } from './personal-links.ts';
import { strings } from './strings.ts';

/**
 * Undefined for an item without a time. A slot keeps its UID when it moves, so a calendar can replace it. The file
 * has no personal link, since calendars get shared (GUEST26).
 */
export function calendarButton(
  client: GuestClient,
  { subject, title, content }: View,
  { id, label, when }: Item,
  person = client.person,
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
    startDownload(`${title || strings().untitled}.ics`, new Blob([text], { type: 'text/calendar' }));
  };
  // A page cannot tell whether its download was dropped. An app's "Open in browser" would leave the guest's key behind.
  return html`<button type="button" class="calendar" @click=${save}>
      ${icons.calendar}${strings().calendar}
    </button>
    ${storageRisk() === 'inApp' ? personalLinks(client, [person], html`${strings().noDownloads}`) : nothing}`;
}

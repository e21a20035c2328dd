/** What sheets and polls use of this folder. Temporal and ical.js are loaded with their first use. */
import type { ReactiveElement } from 'lit';
import { startDownload } from '../../../ui/download.ts';
import { tell } from '../../../ui/tell.ts';
import type {} from '../../status/remark-controller.ts';
import type { CalendarEvent } from './icalendar.ts';
import type { DatesAnswer, DatesRequest } from './ws-dates.ts';
import { scopesOf, type Scheduled } from './scopes.ts';
import type { EditRequest } from './edit-dates.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { frameStrings } from '../../session/frame-strings.ts';
import { strings } from '../editing-strings.ts';
import { holdTyping } from '../../../ui/hold-typing.ts';

export function reportUnloaded(host: HTMLElement, error: unknown): void {
  console.error(error);
  tell(host, 'remark-made', frameStrings.unloaded);
}

/** If the dialog cannot be loaded, typed text stays text. */
export async function chooseDates(host: HTMLElement, request: DatesRequest): Promise<DatesAnswer> {
  try {
    return await holdTyping(import('./ws-dates.ts').then(({ askDates }) => askDates(request)));
  } catch (error) {
    reportUnloaded(host, error);
    return request.lines && 'text';
  }
}

/** A calendar file that is dropped on `host` goes to `add`, instead of being attached. */
export function takeCalendars(host: ReactiveElement, add: (calendar: File) => void): void {
  host.addController({ hostConnected: () => host.toggleAttribute('data-takes-dates', true) });
  host.addEventListener('calendar-dropped', ({ detail }) => add(detail));
}

export function downloadCalendar(host: HTMLElement, name: string, events: readonly CalendarEvent[]): void {
  import('./icalendar.ts').then(
    ({ writeCalendar }) =>
      startDownload(`${name}.ics`, new Blob([writeCalendar(events, Date.now())], { type: 'text/calendar' })),
    (error: unknown) => reportUnloaded(host, error),
  );
}

/** An organiser's menu for a slot or an answer. `renameText`: renames one without a date, in place. */
export function editItems<Item extends Scheduled>(
  host: HTMLElement,
  request: EditRequest<Item>,
  renameText: () => void,
): MenuItem[] {
  const { editing, item, items, places } = request;
  const load = () => import('./edit-dates.ts');
  const failed = (error: unknown): void => reportUnloaded(host, error);
  const edit = (isNameOnly: boolean) => () =>
    void holdTyping(load().then(({ editItem }) => editItem({ ...request, isNameOnly }), failed));
  const endSeries = () =>
    void load().then(({ deleteFollowing }) => deleteFollowing(editing, item, items), failed);
  return [
    ...((item.when ?? places) ? [{ label: strings.menu.edit, run: edit(false) }] : []),
    { label: strings.menu.rename, run: item.when ? edit(true) : renameText },
    {
      label: strings.menu.delete,
      removes: true,
      run: () => void editing.deleteAll([item.id, ...(item.duplicates ?? [])], item.title),
    },
    ...(scopesOf(item, items).length > 1
      ? [{ label: strings.menu.endSeries, removes: true, run: endSeries }]
      : []),
  ];
}

declare global {
  interface HTMLElementEventMap {
    'calendar-dropped': CustomEvent<File>;
  }
}

/** Checks what programs pass in. The models would shorten or ignore a bad value without an error. */
import { datedTitle, decodeSpan, type Dated, type TimeSpan } from '../base/time-span.ts';
import { cleanTitle, titleLengthMax } from '../base/values.ts';

/** The state of the space does not allow a call. Nothing was changed. */
export class WorkspaceError extends Error {
  override readonly name = 'WorkspaceError';
  readonly reason: 'not-found' | 'ambiguous' | 'poll-rules' | 'past' | 'limit' | 'full';

  constructor(reason: WorkspaceError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** The time of a slot or of a poll's answer. */
export interface Time {
  /** ISO 8601 with an offset, such as `2027-06-14T12:00:00Z`. */
  readonly start: string;
  /** Exclusive. */
  readonly end: string;
  /** The IANA zone in which it was planned, such as `Europe/Berlin`. */
  readonly timeZone: string;
  readonly allDay?: boolean;
}

export function checkText(name: string, value: unknown, lengthMax = titleLengthMax): void {
  if (typeof value !== 'string') throw new TypeError(`${name} must be a string; got ${typeof value}`);
  if (value.length > lengthMax)
    throw new RangeError(`${name} may have ${String(lengthMax)} characters; got ${String(value.length)}`);
}

export function checkTexts(name: string, values: unknown): void {
  if (!Array.isArray(values))
    throw new TypeError(`${name} must be an array of strings; got ${typeof values}`);
  for (const value of values) checkText(`each of ${name}`, value);
}

export function checkWhole(name: string, value: number, min: number, max = Infinity): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  const range = max === Infinity ? `${String(min)} or more` : `${String(min)} to ${String(max)}`;
  throw new RangeError(`${name} must be a whole number, ${range}; got ${String(value)}`);
}

export function checkOneOf(name: string, value: unknown, allowed: readonly unknown[]): void {
  if (!allowed.includes(value))
    throw new TypeError(`${name} must be one of ${allowed.map(String).join(', ')}; got ${String(value)}`);
}

export function checkKeys(name: string, options: unknown, allowed: readonly string[]): void {
  if (typeof options !== 'object' || options === null)
    throw new TypeError(`${name} must be an object; got ${String(options)}`);
  for (const key of Object.keys(options)) checkOneOf(`a key of ${name}`, key, allowed);
}

/** `Date.parse` alone accepts 30 February. */
export const isCalendarDay = (day: string): boolean => new Date(day).toJSON() === `${day}T00:00:00.000Z`;

/** `Intl` takes longer to resolve a zone than all else that adds a date. */
let lastZone: { readonly given: string; readonly zone: string } | undefined;

/** Throws a RangeError that names an unknown zone. */
function canonicalZone(given: string): string {
  if (lastZone?.given !== given)
    lastZone = { given, zone: new Intl.DateTimeFormat('en', { timeZone: given }).resolvedOptions().timeZone };
  return lastZone.zone;
}

/** @internal */
export function parseTime(time: Time, label: string): Dated {
  checkKeys('time', time, ['start', 'end', 'timeZone', 'allDay']);
  const { start, end, timeZone, allDay = false } = time;
  checkOneOf('time.allDay', allDay, [true, false]);
  checkText('time.timeZone', timeZone);
  const zone = canonicalZone(timeZone);
  const instants = [start, end].map(text => {
    checkText('time.start and time.end', text);
    return /T.*(?:Z|[+-]\d\d:\d\d)$/.test(text) && isCalendarDay(text.slice(0, 10)) ? Date.parse(text) : NaN;
  });
  const dated = decodeSpan([...instants, zone, allDay], label);
  if (dated === undefined)
    throw new RangeError(
      `time needs a start and a later end, such as 2027-06-14T12:00:00Z; got ${start} and ${end}`,
    );
  if (!datedTitle(dated).startsWith(cleanTitle(label)))
    throw new RangeError(
      `a title and its time may have ${String(titleLengthMax)} characters together; shorten the title`,
    );
  return dated;
}

/** @internal */
export const timeOf = ({ startMs, endMs, zone, isAllDay }: TimeSpan): Time => ({
  start: new Date(startMs).toISOString(),
  end: new Date(endMs).toISOString(),
  timeZone: zone,
  allDay: isAllDay,
});

/** Titles are cleaned when they are stored, and systems differ in how they encode accents. */
export const comparableTitle = (title: string): string => cleanTitle(title).normalize();

/** The one item that has this key, or else this title, or else this title before its time. */
export function pick<
  Item extends {
    readonly key: string;
    readonly title: string;
    readonly when?: { readonly label: string } | undefined;
  },
>(what: string, items: readonly Item[], reference: string): Item {
  checkText(`the id or title of the ${what}`, reference);
  const [first] = items;
  if (first?.key === reference) return first;
  const wanted = comparableTitle(reference);
  const tests: ((item: Item) => boolean)[] = [
    ({ key }) => key === reference,
    ({ title }) => title === reference,
    ({ title }) => comparableTitle(title) === wanted,
    ({ when }) => when !== undefined && comparableTitle(when.label) === wanted,
  ];
  const matches = tests.find(test => items.some(test));
  const [item, second] = matches ? items.filter(matches) : [];
  if (item === undefined)
    throw new WorkspaceError('not-found', `no ${what} has the id or title "${reference}"`);
  if (second !== undefined)
    throw new WorkspaceError('ambiguous', `more than one ${what} is called "${reference}"; use its id`);
  return item;
}

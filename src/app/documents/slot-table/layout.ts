/** Guesses what the columns of a table of slots mean. Guests see titles, so a column in doubt is left out. */
import {
  column,
  guessLayout,
  mostly,
  roleOfName,
  type Layout,
  type Role,
  type Rows,
} from '../table-layout.ts';
import { plainName, slotRoleOfName } from './column-names.ts';
import { isDate, isTime } from './times.ts';
import { slotValues } from '../../../services/bookings/slot-values.ts';

const sampleRows = 20;
/** The roles that a poll lacks. */
const sheetRoles = ['places', ...slotValues.map(({ key }) => key)] as Role[];

export function roleByName(name = ''): Role | undefined {
  const shared = roleOfName(plainName(name));
  return slotRoleOfName(name) ?? (shared === 'title' || shared === 'places' ? shared : undefined);
}

export function guessSlotLayout(rows: Rows, hasPlaces: boolean, chosenHeader?: number): Layout {
  const general = guessLayout(rows, chosenHeader);
  const { header, skipped } = general;
  const head = rows[header] ?? [];
  const body = rows.slice(0, header + sampleRows).filter((_, at) => at > header && !skipped.includes(at));
  const roles = general.roles.map((): Role => 'skip');
  /** Gives the role to the first free column that fits. */
  const add = (role: Role, fits: (at: number) => boolean): void => {
    const at = roles.findIndex((present, index) => present === 'skip' && fits(index));
    if (at >= 0) roles[at] = role;
  };
  const ensure: typeof add = (role, fits) => {
    if (!roles.includes(role)) add(role, fits);
  };
  const named = (role: Role) => (at: number) => roleByName(head[at]) === role;
  const holds = (test: (cell: string) => boolean) => (at: number) => mostly(column(body, at), test);
  const hasDigits = (at: number): boolean => column(body, at).some(cell => /\p{Nd}/u.test(cell));

  ensure('date', at => named('date')(at) && holds(isDate)(at));
  ensure('date', at => named('date')(at) && hasDigits(at));
  ensure('start', named('start'));
  // "End date" may stand beside "End time".
  for (const isDay of [true, false]) add('end', at => named('end')(at) && holds(isDate)(at) === isDay);
  if (hasPlaces) for (const role of sheetRoles) ensure(role, named(role));
  if (!holds(isDate)(roles.indexOf('start'))) ensure('date', holds(isDate));
  if (!roles.includes('start')) for (const role of ['start', 'end'] as const) ensure(role, holds(isTime));

  // Beside "Shift", "Name" is a person.
  ensure('title', at => slotRoleOfName(head[at] ?? '') === 'title');
  ensure('title', named('title'));
  const isText = (at: number): boolean =>
    general.roles[at] !== 'skip' && holds(cell => /\p{L}/u.test(cell))(at);
  const firstMapped = roles.findIndex(role => role !== 'skip');
  if (firstMapped < 0) ensure('title', at => general.roles[at] === 'title');
  else ensure('title', at => isText(at) && !named('date')(at) && (header < 0 || at < firstMapped));
  // Weekdays, in a plan for any week.
  if (!roles.includes('date')) add('title', named('date'));
  return { header, skipped, roles };
}

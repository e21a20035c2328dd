/** The dates that the form of ws-dates.ts describes. */
import type { Dated } from '../../../base/time-span.ts';
import { cleanTitle } from '../../../base/values.ts';
import { DateError, datesMax, expandSeries, hasWeekdays, spanOver, type Series } from './series.ts';
import { strings } from './strings.ts';

export type Form = Series & { readonly label: string; readonly places: number; readonly endDay: string };

interface Choices {
  readonly repeats: boolean;
  /** The days tapped in a month; undefined if the form has date fields instead. */
  readonly picked: readonly string[] | undefined;
  readonly joinsDays: boolean;
  /** The label may list several names. */
  readonly hasNames: boolean;
}

const dayMs = 86_400_000;

/** A sheet gets the same times for each name. */
export function datesOf(form: Form, choices: Choices): Dated[] {
  const { label, minutes } = form;
  if (!Number.isInteger(minutes) || minutes < 0 || minutes > 1440) throw new DateError(strings.errors.length);
  if (minutes > 0 && form.from === '') throw new DateError(strings.errors.lengthWithoutTime);
  const names = choices.hasNames ? namesIn(label) : [label];
  const spans = spansOf(form, choices);
  if (spans.length * names.length > datesMax) throw new DateError(strings.errors.tooMany(datesMax));
  return spans.flatMap(span => names.map(name => ({ ...span, label: name })));
}

function spansOf(form: Form, { repeats, picked, joinsDays }: Choices): ReturnType<typeof expandSeries> {
  if (repeats && hasWeekdays(form) && form.weekdays.length === 0)
    throw new DateError(strings.errors.noWeekdays);
  if (repeats) return expandSeries(form);
  const runs: [string, string][] = picked ? [] : [[form.firstDay, form.endDay || form.firstDay]];
  for (const day of picked?.toSorted() ?? []) {
    const run = runs.at(-1);
    if (joinsDays && run && Date.parse(day) - Date.parse(run[1]) === dayMs) run[1] = day;
    else runs.push([day, day]);
  }
  if (runs.length === 0) throw new DateError(strings.errors.pick);
  // A length divides each day. Without one, a run of days is one span.
  return runs.flatMap(([firstDay, lastDay]) =>
    firstDay === lastDay || form.minutes > 0
      ? expandSeries({ ...form, firstDay, lastDay, repeat: 'weekly', weekdays: [] })
      : spanOver(firstDay, lastDay, form),
  );
}

/** One a line. A single line is divided at its commas. */
function namesIn(text: string): string[] {
  const names = text
    .split(text.includes('\n') ? '\n' : /[,;،、，]/)
    .map(cleanTitle)
    .filter(Boolean);
  return names.length === 0 ? [''] : [...new Set(names)];
}

/** Types a line as a sheet and its dialog take it, without the screen. */
import { datesOf } from '../form-dates.ts';
import { areDates } from '../grammar/names-date.ts';
import { orderIn, parseDates, parseSentence } from '../parse.ts';
import { DateError } from '../series.ts';
import type { Outcome } from './phrases.testing.ts';

export function outcomeOf(line: string, today: string, zone: string): Outcome {
  if (!areDates([line])) return 'text';
  const order = orderIn([line], today);
  if (typeof order !== 'string') return 'asked';
  try {
    const sentence = parseSentence(line, { today, zone, order });
    if (sentence === undefined) {
      const { dates, ambiguous } = parseDates([line], order, zone, today);
      return ambiguous?.suggestsMorning === false ? 'asked' : dates;
    }
    const { form, repeats, remarks, ambiguous } = sentence;
    if (remarks.length > 0 || ambiguous?.suggestsMorning === false) return 'asked';
    return datesOf({ ...form, places: 1 }, { repeats, picked: undefined, joinsDays: false, hasNames: false });
  } catch (error) {
    if (error instanceof DateError) return 'asked';
    throw error;
  }
}

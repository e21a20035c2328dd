/**
 * What a language's table holds. Each entry lists words or phrases, with commas between them. Case, accents,
 * and the apostrophes, hyphens and dots within a phrase do not matter. The names of months and weekdays, and
 * "today" and its neighbours, come from `Intl`; a table has only what `Intl` lacks.
 */

export type Language = 'en' | 'de' | 'fr' | 'es';
export type DayPart = 'am' | 'pm' | 'morning' | 'midday' | 'afternoon' | 'evening' | 'night';
export type Frequency = 'daily' | 'weekly' | 'fortnightly' | 'monthly';
export type Unit = 'minute' | 'hour' | 'longer';

/** Words that have no value of their own. */
export interface Particles {
  /** Before a day: "on the". */
  readonly on: string;
  /** Before a month or a year: "3rd of April". */
  readonly of: string;
  /** Before a time: "at about". */
  readonly at: string;
  readonly from: string;
  readonly to: string;
  readonly between: string;
  readonly and: string;
  /** Before a length: "for 2 hours". */
  readonly lasting: string;
  /** Before a whole month: "in June". */
  readonly within: string;
  /** Before a distance from today: "in two weeks". */
  readonly ahead: string;
  readonly endOf: string;
  readonly every: string;
  /** "Every other". */
  readonly other: string;
  /** After a weekday, for every other one. */
  readonly outOfTwo: string;
  readonly current: string;
  readonly next: string;
  readonly nextWeek: string;
  readonly tonight: string;
  /** After a last day, which is always included. */
  readonly inclusive: string;
  readonly allDay: string;
  readonly ordinalSuffix: string;
  /** After a time, which is then of the 24-hour clock. */
  readonly hourSuffix: string;
  /** After a time, which they leave as it is. */
  readonly timeSuffix: string;
  /** Nothing after such a word is read. */
  readonly except: string;
  /** Directly before or after a date or a time, they change its meaning in a way that is not read. */
  readonly qualifiers: string;
  /** Words of time or repetition that are not read, and are no name either. */
  readonly unsupported: string;
}

/** Words by their value. */
export interface Values {
  /** January is 1. */
  readonly month: number;
  /** Monday is 1. */
  readonly weekday: number;
  readonly shortWeekday: number;
  /** Days from today. */
  readonly relativeDay: number;
  readonly number: number;
  /** -1 is the last. */
  readonly ordinal: number;
  /** The hour that a word names. */
  readonly namedHour: number;
  /** Minutes to add, written before the hour or after it. */
  readonly beforeHour: number;
  readonly afterHour: number;
  /** Wherever it stands, it means a part of the day: "in the evening". */
  readonly dayPart: DayPart;
  /** It may also belong to a name: "evening". */
  readonly dayPartNoun: DayPart;
  readonly frequency: Frequency;
  /** Repeats on the days from the first digit to the second: 15 is Monday to Friday. */
  readonly weekdayRun: number;
  readonly unit: Unit;
  /** Minutes that need no number: "half an hour". */
  readonly length: number;
  /** Minutes between starts that need no "every": "hourly". */
  readonly step: number;
}

export interface Vocabulary {
  /** Where `Intl` is asked for names. */
  readonly locales: readonly [language: Language, ...regions: string[]];
  /** "April 3" is written as well as "3 April". */
  readonly hasMonthFirst: boolean;
  /** "3." is the third. */
  readonly hasOrdinalDot: boolean;
  /** "7:30" is the morning. */
  readonly has24HourClock: boolean;
  readonly particles: Particles;
  readonly values: { readonly [Kind in keyof Values]: Readonly<Partial<Record<Values[Kind], string>>> };
}

/** For a table: the entries of `list`, numbered from 1. A slash separates words of one value. */
export const counted = (list: string): Record<number, string> =>
  Object.fromEntries(list.split(', ').map((words, at) => [at + 1, words.replaceAll('/', ', ')]));

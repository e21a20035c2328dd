/** The syntactic parts of a typed date line, as written. They are not yet resolved against a calendar. */
import type { DayPart, Frequency, Language } from './vocabulary.ts';

export interface WrittenDay {
  /** Absent: the whole month, or a day that is counted from today. */
  readonly day?: number | undefined;
  readonly month?: number | undefined;
  readonly year?: number | undefined;
  /** Monday is 1. */
  readonly weekday?: number | undefined;
  readonly daysAhead?: number;
  /** Such as "in two weeks". */
  readonly distance?: { readonly text: string; readonly language: Language };
  /** As in `3/4`: `day` is the first number and `month` the second, but they may be meant the other way. */
  readonly swappable?: string | undefined;
}

export interface WrittenTime {
  readonly hour: number;
  /** Negative in "quarter to eight". Absent if no minutes are written. */
  readonly minute: number | undefined;
  /** `digits`: 7:30. `suffixed`: 7 Uhr. `padded`: 07:30. `spoken`: at 7, half past seven. `named`: noon. */
  readonly form: 'digits' | 'suffixed' | 'padded' | 'spoken' | 'named';
  readonly dayPart: DayPart | undefined;
  /** An offset such as `+02:00`, or an abbreviation. */
  readonly zone: string | undefined;
}

export interface Weekdays {
  readonly days: readonly number[];
  /** `bare` may mean any week. The next three name one day, and `every` a series. */
  readonly scope: 'bare' | 'current' | 'next' | 'next-week' | 'every';
  /** Which of the month; -1 is the last. */
  readonly ordinal?: number | undefined;
}

/** A line has each at most once. */
export interface Parts {
  /** One day, the first of a range, or a list. */
  readonly days?: readonly WrittenDay[];
  readonly lastDay?: WrittenDay;
  readonly weekdays?: Weekdays;
  readonly frequency?: Frequency;
  readonly start?: WrittenTime;
  readonly end?: WrittenTime;
  readonly dayPart?: DayPart;
  readonly allDay?: true;
  readonly lengthMinutes?: number;
  /** From the start of one slot to that of the next. */
  readonly stepMinutes?: number;
  /** In brackets after the times, as stored titles have it. */
  readonly zone?: string;
}
export type Role = keyof Parts;

/** One way to read the tokens from some position up to `end`. */
export interface Candidate {
  readonly parts: Parts;
  readonly end: number;
  /** It could as well belong to a name, as "10-12" and "in May" could. */
  readonly isWeak?: boolean;
}

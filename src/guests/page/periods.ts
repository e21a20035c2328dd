/** Divides a long sheet into the weeks and days that its page shows one at a time (GUEST25). It is pure. */
import { groupBy } from './group-by.ts';

/** A part with more slots than this is divided further. */
export const slotsAtOnce = 12;
const daysPerWeek = 7;
const dayMs = 86_400_000;

export interface Day<Slot> {
  /** As `2038-07-10`. */
  readonly date: string;
  readonly slots: readonly Slot[];
}
/** Days in their order. There is at least one. */
export type Period<Slot> = readonly Day<Slot>[];

export const slotsIn = <Slot>(period: Period<Slot>): Slot[] => period.flatMap(({ slots }) => slots);

/** Counts weeks that begin with `firstWeekday`, of which Monday is 1. 1 January 1970 was a Thursday. */
const weekOf = (date: string, firstWeekday: number): number =>
  Math.floor((Date.parse(date) / dayMs + 4 - firstWeekday) / daysPerWeek);

/** Up to seven days are one period, even across a weekend. Quiet weeks are joined while they fit one screen. */
export function periodsOf<Slot>(
  slots: readonly Slot[],
  dateOf: (slot: Slot) => string,
  firstWeekday = 1,
): Period<Slot>[] {
  const days = [...groupBy(slots, dateOf)]
    .map(([date, some]) => ({ date, slots: some }))
    .sort((a, b) => (a.date < b.date ? -1 : 1));
  if (days.length <= daysPerWeek) return days.length === 0 ? [] : [days];
  const periods: Day<Slot>[][] = [];
  for (const [, week] of groupBy(days, ({ date }) => weekOf(date, firstWeekday))) {
    const last = periods.at(-1);
    if (last && slotsIn([...last, ...week]).length <= slotsAtOnce) last.push(...week);
    else periods.push(week);
  }
  return periods;
}

/** Whether the period shows one of its days at a time. */
export const isByDay = <Slot>(period: Period<Slot>): boolean =>
  period.length > 1 && slotsIn(period).length > slotsAtOnce;

/** The first day with a free place, or else the first. */
export const openingDay = <Slot>(
  days: Period<Slot>,
  isFree: (slot: Slot) => boolean,
): Day<Slot> | undefined => days.find(({ slots }) => slots.some(isFree)) ?? days[0];

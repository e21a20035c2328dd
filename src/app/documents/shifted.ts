import { datedTitle, wallTime, type Dated } from '../../base/time-span.ts';
import type { DayShift } from './kind.ts';

interface Item {
  readonly title: string;
  readonly when?: Dated | undefined;
}

/** A slot or an answer on its new day. Its title has the time too. */
export function shifted<One extends Item>(item: One, shift: DayShift | undefined): One {
  const when = item.when && shift?.span(item.when);
  return when === undefined || when.startMs === item.when?.startMs
    ? item
    : { ...item, when, title: datedTitle(when) };
}

/** The day on which each begins, where it was planned. */
export const daysAmong = (items: readonly Item[]): readonly string[] =>
  items.flatMap(({ when }) => (when ? wallTime(when.startMs, when.zone).date : []));

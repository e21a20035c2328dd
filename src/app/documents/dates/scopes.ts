/**
 * Which dates an edit can apply to. A series is not stored: it is the later items of the same name, so this
 * also works for imported and older dates.
 */
import type { OpId } from '../../../crdt/context.ts';
import { wallTime, type Dated } from '../../../base/time-span.ts';
import { strings } from './scope-strings.ts';
import { dayText, clockText } from '../../../ui/wall-dates.ts';

export interface Scheduled {
  readonly id: OpId;
  readonly title: string;
  readonly when?: Dated | undefined;
  readonly duplicates?: readonly OpId[] | undefined;
}

/** The item alone, then ever larger series that begin with it. */
export function scopesOf<Item extends Scheduled>(
  item: Item,
  all: readonly Item[],
): { label: string; items: Item[] }[] {
  const { when } = item;
  const scopes = [{ label: strings.one, items: [item] }];
  if (when === undefined) return scopes;
  const wallOf = (one: Item) => wallTime(one.when?.startMs ?? 0, when.zone);
  const { date, day, time } = wallOf(item);
  const named = all.filter(
    one =>
      one.when?.label === when.label &&
      one.when.isAllDay === when.isAllDay &&
      one.when.startMs > when.startMs,
  );
  const timed = named.filter(one => wallOf(one).time === time);
  const at = when.isAllDay ? '' : clockText(time);
  const weekly = timed.filter(one => wallOf(one).day.startsWith(day.slice(0, 3)));
  for (const [label, later] of [
    [strings.weekly(dayText(date, { weekday: 'long' }), at, weekly.length + 1), weekly],
    [strings.following(at, timed.length + 1), timed],
    [strings.anyTime(when.label, named.length + 1), named],
  ] as const)
    if (later.length >= (scopes.at(-1)?.items.length ?? 0)) scopes.push({ label, items: [item, ...later] });
  return scopes;
}

/**
 * What a card, an answer and a slot hold beside their title, as text. Search, print, export and the list of
 * deleted items read these tables. They store nothing: a stored field is declared in `card-values.ts` or
 * src/services/bookings/slot-values.ts, and appears here by itself. CONTRIBUTING.md lists what else it needs.
 */
import type { Card } from './board.ts';
import { cardValues, mapCardValues, type CardValueKey } from './card-values.ts';
import {
  mapSlotValues,
  slotValueOf,
  slotValues,
  type OrSlotValueKey,
  type SlotValues,
} from '../../services/bookings/slot-values.ts';
import { isCellKey } from '../../base/cell-keys.ts';

/** By label: the field as text, which is empty if the item has none. */
export type Fields<Item> = Readonly<Record<string, (item: Item) => string>>;

const yesIf = (isSet: boolean | undefined): string => (isSet === true ? 'yes' : '');

export const cardFields = {
  Note: ({ note }) => note,
  Tags: ({ tags }) => tags.join(', '),
  People: ({ people }) => people.map(({ name }) => name).join(', '),
  ...mapCardValues('label', ({ property }) => (card: Card) => {
    const value = card[property];
    return typeof value === 'string' ? value : yesIf(value);
  }),
  Comments: ({ comments = [] }) => comments.map(({ by, text }) => `${by.name}: ${text}`).join('\n'),
} satisfies Fields<Card>;

export interface AnswerFacts extends Readonly<Record<'yes' | 'maybe' | 'no', readonly string[]>> {
  readonly count: number;
  readonly isWinner: boolean;
}
export const answerFields = {
  Yes: ({ yes }) => yes.join(', '),
  'If need be': ({ maybe }) => maybe.join(', '),
  No: ({ no }) => no.join(', '),
  Counted: ({ count }) => (count === 0 ? '' : String(count)),
  Chosen: ({ isWinner }) => yesIf(isWinner),
} satisfies Fields<AnswerFacts>;

export const slotValueFields = mapSlotValues(
  'label',
  ({ key }) =>
    (slot: SlotValues) =>
      slotValueOf(slot, key),
);

export interface SlotFacts
  extends SlotValues, Readonly<Record<'booked' | 'requested' | 'waiting', readonly string[]>> {
  readonly places: number;
}
export const slotFields = {
  ...slotValueFields,
  Places: ({ places }) => (places === 1 ? '' : String(places)),
  'Booked by': ({ booked }) => booked.join(', '),
  'Requested by': ({ requested }) => requested.join(', '),
  'Waiting list': ({ waiting }) => waiting.join(', '),
} satisfies Fields<SlotFacts>;

/** `Label: text` for each field that the item has. */
export const describe = <Item>(fields: Fields<Item>, item: Item): string[] =>
  Object.entries(fields).flatMap(([label, read]) => (read(item) === '' ? [] : `${label}: ${read(item)}`));

/** The texts without their labels, which every item would match. A flag is its label. */
export const searchable = <Item>(fields: Fields<Item>, item: Item): string[] =>
  Object.entries(fields).flatMap(([label, read]) => (read(item) === 'yes' ? label : read(item) || []));

/** A column for each field that some item has, and for those in `always`. */
export function columnsOf<Item>(
  fields: Fields<Item>,
  items: readonly Item[],
  always: readonly string[] = [],
) {
  const used = Object.entries(fields).filter(
    ([label, read]) => always.includes(label) || items.some(item => read(item) !== ''),
  );
  return {
    head: used.map(([label]) => label),
    cells: (item: Item): string[] => used.map(([, read]) => read(item)),
  };
}

const otherRegisters = ['when', 'places', 'limit', 'description', 'winner'] as const;
export type RegisterKey = OrSlotValueKey<CardValueKey | (typeof otherRegisters)[number]>;

/**
 * The last-writer-wins values of items and of documents, by stored key. src/app/merge/strings.ts names each.
 * Review offers one that lost to a concurrent write, and What's new reports a change.
 */
export const registerFields: ReadonlySet<string> = new Set([
  ...[...cardValues, ...slotValues].map(({ key }) => key),
  ...otherRegisters,
]);

/** One of those, or a card's cell. */
export const isRegisterKey = (key: string): boolean => registerFields.has(key) || isCellKey(key);

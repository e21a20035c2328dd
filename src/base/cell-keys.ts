/**
 * A cell is what a card holds for one of its board's own fields. It is a value of the card's tree node, under a key
 * that names the field. Erasing history needs this too, and may not import the models.
 */
const prefix = 'cell:';

export const cellKeyOf = (fieldId: string): string => prefix + fieldId;

export const isCellKey = (key: string): boolean => key.startsWith(prefix);

/** Undefined for any other key of a card. */
export const fieldIdIn = (key: string): string | undefined =>
  isCellKey(key) ? key.slice(prefix.length) : undefined;

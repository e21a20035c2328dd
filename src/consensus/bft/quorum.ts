/** Quorums among members of whom fewer than a third lie. */

/** Any two such sets have an honest member in common. With 3f + 1 members, that is 2f + 1. */
export const isTwoThirds = (part: number, all: number): boolean => 3 * part > 2 * all;
/** At least one of them is honest. With 3f + 1 members, that is f + 1. */
export const isThird = (part: number, all: number): boolean => 3 * part > all;

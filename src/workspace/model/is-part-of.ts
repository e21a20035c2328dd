import { changesBetween } from '../../replica/documents/changes-between.ts';

/**
 * Whether typing on at one position turns `part` into `whole`. "Green" is not part of "Grey seen", although
 * one insertion does it: the word is gone.
 */
export const isPartOf = (part: string, whole: string): boolean =>
  changesBetween(part, whole).every(
    ({ from, to, insert }) =>
      from === to && (!/\s/.test(insert) || part.split(/\s+/).every(word => whole.includes(word))),
  );

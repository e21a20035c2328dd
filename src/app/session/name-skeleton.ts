/**
 * Names that look alike have the same skeleton, as in Unicode's TS 39. That standard's table is larger than
 * the app's initial bundle, so this has only the Cyrillic and Greek letters and the digits that pass for
 * Latin ones.
 */

const lookAlikes =
  'аАαΑɑ:a ВΒЬ:b сСϲϹ:c ԁ:d еЕΕ:e ɡ:g һНΗ:h јЈ:j кКκΚ:k iIıіІιΙӏӀǀ1|:l мМΜ:m Νո:n оОοΟօ0:o рРρΡ:p ѕЅ:s тТΤ:t υս:u ν:v хХΧχ:x уУΥ:y Ζ:z';
const prototypes = new Map(
  lookAlikes
    .split(' ')
    .flatMap(group => Array.from(group.slice(0, -2), letter => [letter, group.slice(-1)] as const)),
);

/** It ignores case, accents, blanks, punctuation, invisible characters and whatever follows in brackets. */
export function skeletonOf(name: string): string {
  const letters = name
    .normalize('NFKD')
    .replace(/(?<=.)[([].*/su, '')
    .replace(/./gsu, letter => prototypes.get(letter) ?? letter)
    .replace(/[^\p{L}\p{M}\p{N}]|\p{Default_Ignorable_Code_Point}|[\u0300-\u036f]/gu, '');
  return letters.toLowerCase().replaceAll('rn', 'm').replaceAll('vv', 'w') || name.trim();
}

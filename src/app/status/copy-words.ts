/** Says how many devices have every change, and which are behind. Pure. */
import type { FullCopies } from '../../replica/full-copies.ts';
import { nameOf } from '../../ui/names.ts';
import { changesOf } from '../../ui/quantities.ts';
import { listOf } from '../../ui/format.ts';
import type { DeviceView } from '../session/devices.ts';

const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const inWords = (count: number): string => numbers[count] ?? String(count);
const capital = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/**
 * How many devices have everything. `missing`: changes that were shown here before, and that nobody
 * who is online has.
 */
export function copiesWords({ holding, known, coming }: FullCopies, missing: number): string {
  if (missing > 0)
    return `${changesOf(missing)} you saw here before ${missing === 1 ? 'is' : 'are'} missing.`;
  if (coming > 0) return 'Saving the latest changes…';
  if (known === 1) return 'Only on this device so far.';
  if (holding === 0) return `${known === 2 ? 'Neither device' : 'No device'} has everything yet.`;
  if (holding === known)
    return known === 2 ? 'Both devices have everything.' : `All ${inWords(known)} devices have everything.`;
  return `${capital(inWords(holding))} of ${inWords(known)} devices ${holding === 1 ? 'has' : 'have'} everything.`;
}

interface Behind {
  readonly name: string;
  /** Undefined: its disk has not said so since this tab opened. */
  readonly lacks: number | undefined;
}
/** More are counted. */
const behindShown = 4;

export function behindWords(behind: readonly Behind[]): string {
  const known = behind.filter(({ lacks }) => lacks !== undefined);
  const silent = behind.filter(({ lacks }) => lacks === undefined);
  const said = known
    .slice(0, behindShown)
    .map(({ name, lacks = 0 }) => `${nameOf(name)} is ${changesOf(lacks)} behind.`);
  const more = known.length - said.length;
  if (more > 0) said.push(`${String(more)} more ${more === 1 ? 'is' : 'are'} behind.`);
  if (silent.length > 0) {
    const who = listOf(silent.map(({ name }) => nameOf(name)));
    said.push(`${who} ${silent.length === 1 ? 'hasn’t' : 'haven’t'} been online since you opened this tab.`);
  }
  return said.join(' ');
}

/** Of the others' full copies, how many no browser may clear. */
export function protectedWords(others: readonly Pick<DeviceView, 'isProtected' | 'lacks'>[]): string {
  const safe = others.filter(({ isProtected, lacks }) => isProtected && lacks === 0).length;
  if (safe === 0) return '';
  return `${capital(inWords(safe))} other ${safe === 1 ? 'copy is' : 'copies are'} protected from being cleared.`;
}

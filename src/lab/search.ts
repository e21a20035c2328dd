/** Finds experiments by any word of their title, subtitle, module, terms or their aliases. */
import { aliases, modules } from './handbook.ts';
import type { Listing } from './story.ts';

/** "2P-Set", "2p set" and "R+W>N" should all be found, so only letters and digits count. */
const textOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** 0: no match. An exact term beats a match in the title, which beats any other. */
function scoreOf({ title, subtitle, module, terms: own }: Listing, query: readonly string[]): number {
  const terms = own.flatMap(term => [term, ...(aliases[term] ?? [])]);
  const has = (...texts: readonly string[]): boolean => {
    const words = [...texts.flatMap(textOf), ...texts.map(text => textOf(text).join(''))];
    return query.every(part => words.some(word => word.startsWith(part)));
  };
  const isTerm = terms.some(term => textOf(term).join('') === query.join(''));
  const name = modules.find(({ id }) => id === module)?.name ?? '';
  return 4 * Number(isTerm) + 2 * Number(has(title)) + Number(has(title, subtitle, name, ...terms));
}

/** The best match comes first. */
export function search<Found extends Listing>(listings: readonly Found[], text: string): readonly Found[] {
  const query = textOf(text);
  return listings
    .map(listing => ({ listing, score: scoreOf(listing, query) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ listing }) => listing);
}

/**
 * Finds the words that have a typed word inside them, as "Jahreshauptversammlung" has "Versammlung".
 *
 * Indexing every ending of every word would multiply the index. A space has few distinct long words, so
 * they are kept in one string, which `indexOf` searches faster than the index answers.
 */

/** Shorter parts are mostly endings, such as "ung". */
const partLengthMin = 4;
/** Fewer letters before a part are no word: "rain" is no part of "train". */
const headLengthMin = 3;

export class Compounds {
  readonly #known = new Set<string>();
  /** Each word of `#known`, between spaces. A word that has left the space stays here, and finds nothing. */
  #joined = ' ';

  /** `word` is folded. */
  add(word: string): void {
    if (word.length < headLengthMin + partLengthMin || this.#known.has(word)) return;
    this.#known.add(word);
    this.#joined += `${word} `;
  }

  /** The words that have `part` after their beginning. */
  containing(part: string): string[] {
    if (part.length < partLengthMin) return [];
    const joined = this.#joined;
    const found = new Set<string>();
    for (let at = joined.indexOf(part); at >= 0; at = joined.indexOf(part, at + 1)) {
      const start = joined.lastIndexOf(' ', at) + 1;
      if (at - start >= headLengthMin) found.add(joined.slice(start, joined.indexOf(' ', at)));
    }
    return [...found];
  }
}

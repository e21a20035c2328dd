/** Earlier values for what a person is typing. */
import { folded } from './folded.ts';

export class Suggestions {
  /** The most frequent first. */
  readonly all: readonly string[];
  #folded: readonly string[] | undefined;

  constructor(all: readonly string[]) {
    this.all = all;
  }

  /** Those that begin with `typed`, then those with a word that does. */
  matching(typed: string, count: number): string[] {
    const wanted = folded(typed.trim());
    const texts = (this.#folded ??= this.all.map(folded));
    const starting = this.all.filter((_, at) => texts[at]?.startsWith(wanted));
    const inner =
      starting.length >= count ? [] : this.all.filter((_, at) => texts[at]?.includes(` ${wanted}`));
    return [...new Set([...starting.slice(0, count), ...inner])].slice(0, count);
  }
}

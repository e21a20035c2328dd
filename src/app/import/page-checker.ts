/** Finds what an imported page may fail to show, for the summary: links to parts that no heading has, and formulas. */
import { formulaOfNode } from '../../workspace/text/syntax/formulas.ts';
import { headingLike, headingsOf, slugOf, type Heading } from '../../workspace/text/headings.ts';
import { markdownParser } from '../../workspace/text/syntax/parser.ts';
import { decoded } from '../documents/file-names.ts';
import type { Piece } from '../documents/incoming.ts';

export class PageChecker {
  readonly #textOf: (id: string) => string | undefined;
  readonly #pages = new Map<string, { readonly text: string; readonly headings: readonly Heading[] }>();

  /** `textOf`: undefined for a document that is no page. */
  constructor(textOf: (id: string) => string | undefined) {
    this.#textOf = textOf;
  }

  check(id: string, pieces: readonly Piece[]): { formulas: string[]; lostParts: string[] } {
    const text = pieces.map(piece => (typeof piece === 'string' ? piece : '.')).join('');
    const [formulas, lostParts] = [new Set<string>(), new Set<string>()];
    if (/[$]|\]\((?:peerloom:\w+)?#/.test(text))
      markdownParser.parse(text).iterate({
        enter: ({ name, node, from, to }) => {
          if (name === 'Formula') formulas.add(formulaOfNode(node, text.slice(from, to)));
          if (name !== 'URL') return;
          const [, target = id, part] = /^(?:peerloom:(\w+))?#(.+)/.exec(text.slice(from, to)) ?? [];
          if (part !== undefined && !this.#has(target, decoded(part))) lostParts.add(`#${decoded(part)}`);
        },
      });
    return { formulas: [...formulas], lostParts: [...lostParts] };
  }

  #has(id: string, part: string): boolean {
    let page = this.#pages.get(id);
    if (page === undefined) {
      const text = this.#textOf(id);
      if (text === undefined) return true;
      this.#pages.set(id, (page = { text, headings: headingsOf(text) }));
    }
    const { text, headings } = page;
    const slug = slugOf(part);
    return (
      part === 'top' ||
      headings.some(one => one.slug === slug) ||
      headingLike(text, headings, part) !== undefined
    );
  }
}

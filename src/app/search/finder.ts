/**
 * The full-text index of a space, and its queries. MiniSearch finds the matching parts. For the few that are
 * shown, this file builds a snippet around the best hit.
 */
import MiniSearch, { type Query, type SearchResult } from 'minisearch';
import type { DocumentId } from '../../base/ids.ts';
import { fold, wordPattern } from '../../base/text-match.ts';
import type { ShownText } from '../../workspace/text/positions.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { partsOfPage, type Part, type SearchedDocument } from '../documents/search-parts.ts';
import { Compounds } from './compounds.ts';

export interface Found {
  readonly documentId: DocumentId;
  /** The part's key: empty for a page's text, and for a document that was found by its name. */
  readonly key: string;
  /** The first hit, in the text of a page. */
  readonly from: number;
  readonly to: number;
  readonly snippet: string;
  /** The hits, in the snippet. */
  readonly marks: readonly (readonly [from: number, to: number])[];
}

export interface Findings {
  readonly found: readonly Found[];
  /** How many parts match, including those beyond the limit. */
  readonly total: number;
}

/** A document's further results come after those of all others, so that none crowds out the rest. */
const perDocumentFirst = 10;
/** UTF-16 units of a snippet before its first hit, and in all. */
const before = 32;
const snippetUnits = 140;

/** The words as the index has them. */
const wordsOf = (text: string): string[] => (text.match(wordPattern) ?? []).map(fold);

/** `from` counts in the shown text of `page`. */
type IndexedPart = Part & { readonly page?: ShownText };

interface Indexed {
  readonly id: number;
  readonly text: string;
}

export class Finder {
  readonly #compounds = new Compounds();
  readonly #index = new MiniSearch<Indexed>({
    fields: ['text'],
    tokenize: wordsOf,
    processTerm: term => {
      this.#compounds.add(term);
      return term;
    },
    // The words of a query are folded already, and are no words of the space.
    searchOptions: { tokenize: term => [term], processTerm: term => term, maxFuzzy: 2 },
  });
  readonly #parts = new Map<number, { readonly documentId: DocumentId; readonly part: IndexedPart }>();
  readonly #ids = new Map<DocumentId, readonly number[]>();
  #next = 0;

  /** Replaces the document's earlier entry. */
  put({ documentId, parts }: SearchedDocument): void {
    this.drop(documentId);
    const ids = parts.flatMap(indexedParts).map(part => {
      const id = this.#next++;
      this.#parts.set(id, { documentId, part });
      this.#index.add({ id, text: part.text });
      return id;
    });
    this.#ids.set(documentId, ids);
  }

  drop(documentId: DocumentId): void {
    for (const id of this.#ids.get(documentId) ?? []) {
      this.#parts.delete(id);
      this.#index.discard(id);
    }
    this.#ids.delete(documentId);
  }

  /** The best `limit` results. `titled`: the documents whose title is the query, which come first. */
  find(query: string, limit: number, titled: readonly DocumentId[] = []): Findings {
    const typed = wordsOf(query);
    const results = this.#index.search({
      combineWith: 'AND',
      queries: typed.map(word => this.#queryFor(word)),
    });
    // Whole words, then beginnings and typing errors, then parts of compounds. Within each, the index's order stays.
    const tiers: [whole: SearchResult[], near: SearchResult[], inCompound: SearchResult[]] = [[], [], []];
    for (const result of results) {
      if (typed.every(word => result.terms.includes(word))) tiers[0].push(result);
      else tiers[typed.every(word => result.queryTerms.includes(word)) ? 1 : 2].push(result);
    }
    const counts = new Map<DocumentId, number>();
    const ranked = tiers.flatMap((tierResults, tier) =>
      tierResults.flatMap(({ id, terms }) => {
        const known = this.#parts.get(id as number);
        if (known === undefined) return [];
        const count = counts.get(known.documentId) ?? 0;
        counts.set(known.documentId, count + 1);
        const isTitle = count === 0 && titled.includes(known.documentId);
        return [{ known, terms, tier: isTitle ? -1 : tier, turn: Math.floor(count / perDocumentFirst) }];
      }),
    );
    const found = ranked
      .sort((a, b) => a.tier - b.tier || a.turn - b.turn)
      .slice(0, limit)
      .flatMap(({ known: { documentId, part }, terms }) => foundIn(documentId, part, new Set(terms)) ?? []);
    return { found, total: found.length + Math.max(0, ranked.length - limit) };
  }

  #queryFor(word: string): Query {
    const near = { queries: [word], prefix: word.length > 1, fuzzy: word.length > 4 && 0.2 };
    return { combineWith: 'OR', queries: [near, ...this.#compounds.containing(word)] };
  }
}

interface Hit {
  readonly at: number;
  readonly end: number;
  readonly word: string;
}

function foundIn(
  documentId: DocumentId,
  { key, from, text, page }: IndexedPart,
  terms: ReadonlySet<string>,
): Found | undefined {
  const hits: Hit[] = [];
  for (const { 0: word, index } of text.matchAll(wordPattern)) {
    const compared = fold(word);
    if (terms.has(compared)) hits.push({ at: index, end: index + word.length, word: compared });
  }
  const best = bestOf(hits);
  if (best === undefined) return undefined;
  const start = wordStart(text, Math.max(0, best.at - before));
  const end = Math.max(best.end, wordEnd(text, start + snippetUnits));
  const lead = start > 0 ? '… ' : '';
  const upTo = (at: number): string => lead + text.slice(start, at).replace(/\s+/g, ' ').trimStart();
  const range = { from: from + best.at, to: from + best.end };
  return {
    documentId,
    key,
    ...(page?.toStored(range.from, range.to) ?? range),
    snippet: upTo(end) + (end < text.length ? ' …' : ''),
    marks: hits
      .filter(hit => hit.at >= start && hit.end <= end)
      .map(hit => [upTo(hit.at).length, upTo(hit.end).length] as const),
  };
}

function indexedParts(part: Part): IndexedPart[] {
  if (part.view === undefined) return [part];
  const page = shownText(part.text, part.view);
  const headings = new Set<number>();
  let at = 0;
  for (const { from, text } of page.pieces) {
    if (part.text.endsWith('# ', from)) headings.add(at);
    at += text.length;
  }
  return partsOfPage(page.text, headings).map(one => ({ ...one, page }));
}

/** The hit that is followed by the most different words within a snippet. */
function bestOf(hits: readonly Hit[]): Hit | undefined {
  let best: Hit | undefined;
  let most = 0;
  let end = 0;
  const counts = new Map<string, number>();
  for (const hit of hits) {
    for (
      let next = hits[end];
      next !== undefined && next.at < hit.at + snippetUnits - before;
      next = hits[++end]
    )
      counts.set(next.word, (counts.get(next.word) ?? 0) + 1);
    if (counts.size > most) [best, most] = [hit, counts.size];
    const count = counts.get(hit.word) ?? 0;
    if (count > 1) counts.set(hit.word, count - 1);
    else counts.delete(hit.word);
  }
  return best;
}

/** Avoids the middle of a word, if another one has ended shortly before. */
function wordEnd(text: string, at: number): number {
  if (at >= text.length) return text.length;
  const space = text.slice(at - before, at + 1).search(/\s\S*$/);
  return space === -1 ? at : at - before + space;
}
/** Avoids the middle of a word, if another word begins soon. */
function wordStart(text: string, at: number): number {
  if (at === 0) return 0;
  const space = text.slice(at, at + before).search(/\s/);
  return space === -1 ? at : at + space + 1;
}

/**
 * Where a thread is on its page. Its anchor names characters, and a cut and paste or a restored version
 * writes the same text as new characters. Then the thread is found by its quote and the text around it, like
 * a TextQuoteSelector of W3C Web Annotation. The result is never stored, so an undo puts the thread back on
 * its own characters.
 */
import type { PageSession } from '../session/document-session.ts';
import { quoteOf, type CommentThread, type QuoteContext } from './comments.ts';

type Page = Pick<PageSession, 'text' | 'positionOf' | 'anchorOf'>;
type Quoted = Pick<CommentThread, 'anchor' | 'quote'>;

/** UTF-16 units that are stored of the text on each side of a quote. */
const contextLength = 32;
/** Other occurrences that are stored. A quote with more is found only with some of its context. */
const twinsMax = 16;
/** Occurrences that are compared, which bounds the work for a quote of one letter. */
const occurrencesMax = 2000;

/** Two letters in a row, of a script that separates its words by spaces. */
const insideWord =
  /^(?:(?![\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}])[\p{L}\p{N}]){2}$/u;

function occurrences(text: string, quote: string): number[] {
  const found: number[] = [];
  if (quote === '') return found;
  for (
    let at = text.indexOf(quote);
    at !== -1 && found.length < occurrencesMax;
    at = text.indexOf(quote, at + 1)
  )
    found.push(at);
  return found;
}

/** What to store with a new thread, so that its quote can later be distinguished from identical text. */
export function contextOf(page: Page, { anchor, quote: whole }: Quoted): QuoteContext | undefined {
  const from = page.positionOf(anchor)?.from;
  if (from === undefined) return undefined;
  const [text, quote] = [page.text(), quoteOf(whole)];
  const to = from + quote.length;
  const twins = occurrences(text, quote).filter(at => at !== from);
  return {
    before: text.slice(Math.max(0, from - contextLength), from),
    after: text.slice(to, to + contextLength),
    twins: twins.slice(0, twinsMax).map(at => page.anchorOf(at, at + quote.length)),
  };
}

/** Undefined if its quote is not on the page. */
export function positionOfThread(
  page: Page,
  { anchor, quote, context }: Quoted & Pick<CommentThread, 'context'>,
): { readonly from: number; readonly to: number } | undefined {
  const anchored = page.positionOf(anchor);
  if (anchored === undefined || anchored.from < anchored.to) return anchored;
  const text = page.text();
  const { before = '', after = '', twins = [] } = context ?? {};
  // Identical text that was there all along is not what was commented on.
  const taken = new Set(twins.map(twin => page.positionOf(twin)).map(at => at && at.from < at.to && at.from));
  const splitsWord = (at: number): boolean => at > 0 && insideWord.test(text.slice(at - 1, at + 1));
  let best: { readonly from: number; readonly to: number; readonly score: number } | undefined;
  for (const from of occurrences(text, quote)) {
    const to = from + quote.length;
    let [left, right] = [0, 0];
    while (left < before.length && text[from - 1 - left] === before.at(-1 - left)) left++;
    while (right < after.length && text[to + right] === after[right]) right++;
    if (taken.has(from) || (twins.length >= twinsMax && left + right < contextLength / 2)) continue;
    // "rope" is not in "Europe". Only a short quote can be part of another word by chance.
    const isPart = (left === 0 && splitsWord(from)) || (right === 0 && splitsWord(to));
    if (isPart && quote.length < contextLength) continue;
    // The most context wins, and then the nearest to where the quote was.
    const score = left + right - Math.abs(from - anchored.from) / (text.length + 1);
    if (best === undefined || score > best.score) best = { from, to, score };
  }
  return best && { from: best.from, to: best.to };
}

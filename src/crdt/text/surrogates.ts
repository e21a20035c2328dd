/**
 * UTF-16 surrogates. Positions and ids count code units, as JavaScript and CodeMirror do, so one
 * emoji has two ids. The rules here keep the two together, because half a pair cannot be encoded,
 * shown or compared.
 */
import type { Agent } from './agents.ts';

export function isSurrogate(unit: number): boolean {
  return (unit & 0xf800) === 0xd800;
}
function isHigh(unit: number): boolean {
  return (unit & 0xfc00) === 0xd800;
}
export function isLow(unit: number): boolean {
  return (unit & 0xfc00) === 0xdc00;
}

/**
 * Whether `text[at - 1]` and `text[at]` form a pair, so that the text must not be split at `at`.
 */
export function splitsPair(text: string, at: number): boolean {
  return at > 0 && at < text.length && isLow(text.charCodeAt(at)) && isHigh(text.charCodeAt(at - 1));
}

/**
 * Uses the platform's own search: pasted text is long, and compiling a loop for it is not worth the
 * time.
 */
const surrogate = /[\ud800-\udfff]/;

/** The index of the next surrogate at or after `from`, or -1. */
function nextSurrogate(text: string, from: number): number {
  for (let i = from; i < text.length; i++) if (isSurrogate(text.charCodeAt(i))) return i;
  return -1;
}

/** The indexes of the high halves in `text`; `undefined` if a half stands alone. */
export function pairsOf(text: string): readonly number[] | undefined {
  if (text.length === 1 ? !isSurrogate(text.charCodeAt(0)) : !surrogate.test(text)) return noPairs;
  let at = nextSurrogate(text, 0);
  const pairs: number[] = [];
  for (; at >= 0; at = nextSurrogate(text, at + 2)) {
    if (!splitsPair(text, at + 1)) return undefined;
    pairs.push(at);
  }
  return pairs;
}
const noPairs: readonly number[] = [];

/**
 * Records in `agent` (one replica's index of characters) the pairs in its `text`, whose characters begin at
 * `counter`. Returns the text well formed.
 */
export function notePairs(agent: Agent, counter: number, text: string): string {
  // Most typed text is one character.
  if (text.length === 1 && !isSurrogate(text.charCodeAt(0))) return text;
  const pairs = pairsOf(text);
  if (pairs === undefined) return notePairs(agent, counter, text.toWellFormed());
  for (let i = 0; i < pairs.length; i++) agent.addPair(counter + (pairs[i] as number));
  return text;
}

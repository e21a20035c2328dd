import { shorten } from '../../base/shorten.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { andMore } from './example-strings.ts';
import { wholeListOf } from '../../ui/format.ts';

/** The first few of some texts, for a sentence: “a”, “b”, “c” and 2 more. */
export function examples(texts: readonly string[]): string {
  const shown = wholeListOf(
    texts.slice(0, 3).map(text => quoted(shorten(text, 41))),
    'comma',
  );
  return texts.length > 3 ? andMore(shown, texts.length - 3) : shown;
}

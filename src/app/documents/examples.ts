import { quoted } from '../../ui/quote-strings.ts';
import { andMore } from './example-strings.ts';
import { wholeListOf } from '../../ui/format.ts';
const shortened = (text: string): string => text.slice(0, 200).replace(/^(.{40}).+$/su, '$1…');

/** The first few of some texts, for a sentence: “a”, “b”, “c” and 2 more. */
export function examples(texts: readonly string[]): string {
  const shown = wholeListOf(
    texts.slice(0, 3).map(text => quoted(shortened(text))),
    'comma',
  );
  return texts.length > 3 ? andMore(shown, texts.length - 3) : shown;
}

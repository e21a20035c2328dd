const shortened = (text: string): string => text.slice(0, 200).replace(/^(.{40}).+$/su, '$1…');

/** The first few of some texts, for a sentence: “a”, “b”, “c” and 2 more. */
export function examples(texts: readonly string[]): string {
  const shown = texts.slice(0, 3).map(text => `“${shortened(text)}”`);
  return shown.join(', ') + (texts.length > 3 ? ` and ${String(texts.length - 3)} more` : '');
}

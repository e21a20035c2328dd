/** `@Name` in what people write. A mention is plain text, so every version shows it. */
import { html } from 'lit';

const letter = String.raw`[\p{L}\p{N}]`;

/** Where `text` mentions this person, by the whole name or by its first word. An email address mentions nobody. */
export function mentionsOf(name: string, text: string): number[] {
  const [first = ''] = name.trim().split(/\s+/);
  if (first === '' || !text.includes('@')) return [];
  const escaped = first.replace(/[$()*+./?[\\\]^{|}]/g, '\\$&');
  return [...text.matchAll(new RegExp(`(?<!${letter})@${escaped}(?!${letter})`, 'giu'))].map(
    ({ index }) => index,
  );
}

export const withMentions = (text: string): unknown[] =>
  text
    .split(new RegExp(`((?<!${letter})@${letter}+)`, 'u'))
    .map((part, at) => (at % 2 === 0 ? part : html`<b>${part}</b>`));

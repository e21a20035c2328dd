/** Other programs' boxes and tabs as ours. */

const kinds = {
  NOTE: 'note info',
  TIP: 'tip hint success check done',
  IMPORTANT: 'important',
  WARNING: 'warning attention',
  CAUTION: 'caution danger error failure fail missing bug',
};
/** Their own names say nothing that the kind does not. */
const plainWords = /^(?:note|info|tip|hint|important|warning|attention|caution|danger|admonition|details)$/i;

export const bold = (title: string): string =>
  title === '' || title.includes('**') ? title : `**${title}**`;

export function markerOf(word: string): string {
  const found = Object.entries(kinds).find(([, words]) => words.split(' ').includes(word.toLowerCase()));
  return `[!${found?.[0] ?? 'NOTE'}]`;
}

/** What the other program showed for a box without a title, such as "Example". */
export const titleOfWord = (word: string): string =>
  plainWords.test(word) ? '' : word.charAt(0).toUpperCase() + word.slice(1).toLowerCase();

export const paragraphs = (...parts: readonly string[]): string => parts.filter(Boolean).join('\n\n');

/** A page shows all tabs, each below its title. */
export function boxOf(word: string, title: string, body: string): string {
  if (/^(?:tabs?|html|caption|code-group)$/.test(word)) return paragraphs(bold(title), body);
  return [markerOf(word), ...paragraphs(bold(title || titleOfWord(word)), body).split('\n')]
    .map(line => (line === '' ? '>' : `> ${line}`))
    .join('\n');
}

/** Finds experiments by their whole text, and by the other names that courses have for their terms. */
import MiniSearch, { type SearchOptions } from 'minisearch';
import { aliases } from './aliases.ts';
import { modules } from './handbook.ts';
import { scenesOf, type Story } from './story.ts';

/** "2P-Set", "2p set" and "R+W>N" should all be found, so only letters and digits count. */
const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replace(/['’]s\b/g, '')
    .match(/[\p{L}\p{N}]+/gu) ?? [];
const joined = (text: string): string => wordsOf(text).join('');

/** Singular and plural, and British and American spelling, become one word. */
const stemOf = (word: string): string =>
  word
    .replace(/(?<=\p{L}{3})is(?=(?:e[sd]?|ing|ations?|ab(?:le|ility))$)/u, 'iz')
    .replace(/(?<=\p{L}{3})our/u, 'or')
    .replace(/(?<=\p{L}{2})ies$/u, 'y')
    .replace(/(?<=sh|ch|ss)es$|(?<=\p{L}{2}[^s])s$/u, '');

/** Words that a query may have around a name, and that a story need not use. */
const fillers = new Set(
  'a an and the of in on to vs versus what is algorithm protocol theorem problem property rule model rpc phase pattern anomaly guarantee'.split(
    ' ',
  ),
);

const namesOf = ({ terms }: Story): readonly string[] =>
  terms.flatMap(term => [term, ...(aliases[term] ?? [])]);

function textOf(story: Story): string {
  const { subtitle, module, goal, question, answers, concept, tries, questions, controls = [] } = story;
  return [
    ...[subtitle, modules.find(({ id }) => id === module)?.name, goal, question],
    ...[concept.called, concept.paper, concept.differs, concept.usedIn],
    ...scenesOf(story).map(({ text }) => text),
    ...answers.flatMap(({ words, reply }) => [words, reply]),
    ...tries.flatMap(({ title, text }) => [title, text]),
    ...questions.flatMap(({ asks, answer }) => [asks, answer]),
    ...controls.map(({ label }) => label),
  ].join(' ');
}

/** Returns a function that finds stories, the best match first. */
export function searchIn(stories: readonly Story[]): (text: string) => readonly Story[] {
  const index = new MiniSearch({
    fields: ['title', 'names', 'text'],
    tokenize: wordsOf,
    processTerm: stemOf,
  });
  index.addAll(
    stories.map((story, id) => {
      const names = namesOf(story);
      return {
        id,
        title: story.title,
        names: [...names, ...names.map(joined)].join(' '),
        text: textOf(story),
      };
    }),
  );
  const phraseOf = (text: string): string => ` ${wordsOf(text).map(stemOf).join(' ')} `;
  const phrases = stories.map(story => phraseOf([story.title, ...namesOf(story), textOf(story)].join(' ')));
  const options: SearchOptions = { combineWith: 'AND', prefix: true, boost: { title: 3, names: 3 } };

  return text => {
    const words = wordsOf(text);
    const telling = words
      .filter(word => !fillers.has(word.replace(/s$/, '')) && !fillers.has(word))
      .join(' ');
    // As typed; then without fillers; then as one word; then with a typing error; then any of its words.
    const attempts = [
      [text],
      [telling],
      [words.join('')],
      [telling, { fuzzy: 0.15 }],
      [telling, { combineWith: 'OR', prefix: false }],
    ] as const;
    const hits = attempts
      .map(([query, more]) => index.search(query, { ...options, ...more }))
      .find(({ length }) => length > 0);
    const phrase = phraseOf(text);
    return (hits ?? [])
      .flatMap(({ id, score }) => {
        const at = id as number;
        const story = stories[at];
        if (story === undefined) return [];
        const isName = namesOf(story).some(name => joined(phraseOf(name)) === joined(phrase));
        const isInTitle = phraseOf(story.title).includes(phrase);
        // A name beats a title, which beats the words in a row. Stories that share a name keep the course's order.
        const rank =
          4 * Number(isName) + 2 * Number(isInTitle) + Number(isName || phrases[at]?.includes(phrase));
        return { story, rank, score: isName ? -at : score };
      })
      .sort((a, b) => b.rank - a.rank || b.score - a.score)
      .map(({ story }) => story);
  };
}

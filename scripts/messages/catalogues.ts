/** The files in `locales/`, in the JSON format of FormatJS, which Weblate reads. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { problemsOf } from './icu.ts';

/** ICU messages by id. */
export type Messages = Readonly<Record<string, string>>;

const pathOf = (language: string): string => `locales/${language}.json`;

export const translatedLanguages = (): string[] =>
  readdirSync('locales')
    .flatMap(name => /^(?!en\.)([a-z]{2,3})\.json$/.exec(name)?.[1] ?? [])
    .sort();

export function readCatalogue(language: string): Messages {
  const path = pathOf(language);
  try {
    const text = readFileSync(path, 'utf8').replace(/^\uFEFF/, '');
    const entries = Object.entries(JSON.parse(text) as Record<string, { defaultMessage: string }>);
    return Object.fromEntries(entries.map(([id, { defaultMessage }]) => [id, defaultMessage]));
  } catch (cause) {
    throw new Error(`${path} could not be read: ${String(cause)}`, { cause });
  }
}

/** One line for each message, so that changes merge well. */
export function writeCatalogue(language: string, messages: Messages): void {
  const lines = Object.entries(messages).map(
    ([id, message]) => `  ${JSON.stringify(id)}: { "defaultMessage": ${JSON.stringify(message)} }`,
  );
  writeFileSync(pathOf(language), `{\n${lines.join(',\n')}\n}\n`);
}

/** A line for each thing that is wrong. `english`: as extracted from the sources. */
export function checkCatalogue(language: string, messages: Messages, english: Messages): string[] {
  const problemsAt = (id: string): string[] => {
    const message = messages[id];
    const source = english[id];
    if (source === undefined) return ['is not in the sources'];
    if (!message) return ['is missing'];
    if (language === 'en' && message !== source) return ['differs from the sources'];
    return problemsOf(message, source, language);
  };
  return Object.keys({ ...english, ...messages }).flatMap(id =>
    problemsAt(id).map(problem => `${pathOf(language)}: ${id} ${problem}`),
  );
}

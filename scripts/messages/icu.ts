/** Compiles and checks single ICU messages. */
import { parse, TYPE, type MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import type { CompiledMessage } from '../../src/ui/language.ts';

/** With those inside tags, plurals and selects. */
export function allElements(elements: readonly MessageFormatElement[]): MessageFormatElement[] {
  return elements.flatMap(element => {
    const options = 'options' in element ? Object.values(element.options) : [];
    const inner = element.type === TYPE.tag ? element.children : options.flatMap(({ value }) => value);
    return [element, ...allElements(inner)];
  });
}

const sortedSet = (names: readonly string[]): string[] => [...new Set(names)].sort();

/** The names of its values and tags, sorted. */
export const parametersOf = (message: string): string[] =>
  sortedSet(
    allElements(parse(message)).flatMap(element =>
      element.type === TYPE.literal || element.type === TYPE.pound ? [] : element.value,
    ),
  );

export function compile(message: string): CompiledMessage {
  const elements = parse(message);
  const [first] = elements;
  return elements.length === 1 && first?.type === TYPE.literal ? first.value : elements;
}

/** What a translation has to keep besides the parameters: tags, the cases of selects, and exact numbers. */
const structureOf = (message: string): string[] =>
  sortedSet(
    allElements(parse(message)).flatMap(element => {
      if (element.type === TYPE.tag) return `<${element.value}>`;
      if (!('options' in element)) return [];
      return Object.keys(element.options)
        .filter(name => element.type === TYPE.select || name === 'other' || name.startsWith('='))
        .map(name => `the case "${name}" of ${element.value}`);
    }),
  );

const counts = Array.from({ length: 201 }, (_, count) => count);

/** The forms of everyday counts. French and Spanish have another for whole millions, which may use `other`. */
function pluralForms(language: string, type: Intl.PluralRuleType | undefined): string[] {
  const rules = new Intl.PluralRules(language, { type });
  return sortedSet(counts.map(count => rules.select(count)));
}

/** What is wrong with `message` as a translation of `english`. */
export function problemsOf(message: string, english: string, language: string): string[] {
  let elements: MessageFormatElement[];
  try {
    elements = allElements(parse(message));
  } catch (error) {
    return [`is not valid ICU (${String(error)})`];
  }
  const without = (all: string[], some: string[]): string[] => all.filter(name => !some.includes(name));
  const lackingForms = elements.flatMap(element =>
    element.type === TYPE.plural
      ? without(pluralForms(language, element.pluralType), Object.keys(element.options))
      : [],
  );
  const addedTags = without(structureOf(message), structureOf(english)).filter(name => name.startsWith('<'));
  return [
    ...without(parametersOf(english), parametersOf(message)).map(name => `lacks the parameter ${name}`),
    ...without(parametersOf(message), parametersOf(english)).map(name => `has the unknown parameter ${name}`),
    ...addedTags.map(name => `has the unknown tag ${name}`),
    ...without(structureOf(english), structureOf(message)).map(name => `lacks ${name}`),
    ...lackingForms.map(form => `lacks the plural form "${form}"`),
  ];
}

/** A language's table and the names from `Intl`, indexed by the first word of each phrase. */
import { pageLanguage } from '../../../../ui/language.ts';
import { de } from './languages/de.ts';
import { en } from './languages/en.ts';
import { es } from './languages/es.ts';
import { fr } from './languages/fr.ts';
import { isWithinPhrase, tokensOf } from './tokens.ts';
import type { DayPart, Particles, Values, Vocabulary } from './vocabulary.ts';

/** A weekday with what its ending says: "Fridays", "Freitagabend". */
export interface InflectedWeekday {
  readonly weekday: number;
  readonly isPlural: boolean;
  readonly dayPart?: DayPart;
}

/** The kinds of phrase, and the value of each. */
export type Meanings = Values & Record<keyof Particles, true> & { inflectedWeekday: InflectedWeekday };
export type Kind = keyof Meanings;

interface Entry {
  readonly kind: Kind;
  readonly keys: readonly string[];
  readonly value: Meanings[Kind];
}

export interface Lexicon {
  readonly vocabulary: Vocabulary;
  /** The longest phrases come first. */
  readonly entries: ReadonlyMap<string, readonly Entry[]>;
}

type Add = (kind: Kind, value: Meanings[Kind], list: string) => void;

function addIntlNames(add: Add, locale: string): void {
  const namer = (type: 'month' | 'weekday', options: Intl.DateTimeFormatOptions) => {
    const format = new Intl.DateTimeFormat(locale, { ...options, timeZone: 'UTC' });
    return (atMs: number) => format.formatToParts(atMs).find(part => part.type === type)?.value ?? '';
  };
  for (const width of ['long', 'short'] as const) {
    // A month is abbreviated differently beside a day: "Mär" alone, but "3. März".
    for (const monthAt of [
      namer('month', { month: width }),
      namer('month', { month: width, day: 'numeric' }),
    ])
      for (let month = 1; month <= 12; month++) add('month', month, monthAt(Date.UTC(2001, month - 1)));
    const weekdayAt = namer('weekday', { weekday: width });
    // 2001 began on a Monday.
    for (let day = 1; day <= 7; day++)
      add(width === 'long' ? 'weekday' : 'shortWeekday', day, weekdayAt(Date.UTC(2001, 0, day)));
  }
  const relative = new Intl.RelativeTimeFormat(locale, { numeric: 'auto' });
  for (const days of [-1, 0, 1, 2]) add('relativeDay', days, relative.format(days, 'day'));
}

function compile(vocabulary: Vocabulary): Lexicon {
  const all = new Map<string, Entry>();
  const add: Add = (kind, value, list) => {
    // Keyboards without umlauts write "Maerz".
    for (const phrase of `${list}, ${list.replace(/[äöü]/g, '$&e')}`.split(', ')) {
      const keys = tokensOf(phrase).flatMap(token => (isWithinPhrase(token) ? [] : token.key));
      if (keys.length > 0) all.set(`${kind} ${keys.join(' ')}`, { kind, keys, value });
    }
  };
  for (const [kind, list] of Object.entries<string>({ ...vocabulary.particles }))
    add(kind as Kind, true, list);
  for (const [kind, lists] of Object.entries(vocabulary.values))
    for (const [value, list = ''] of Object.entries<string | undefined>(lists))
      add(kind as Kind, /\d/.test(value) ? Number(value) : (value as DayPart), list);
  for (const locale of vocabulary.locales) addIntlNames(add, locale);

  const ofKind = (kind: Kind): Entry[] => [...all.values()].filter(entry => entry.kind === kind);
  const nouns = ofKind('dayPartNoun').map(({ keys, value }) => [keys.join(''), value as DayPart] as const);
  for (const { keys, value } of ofKind('weekday'))
    for (const [noun, dayPart] of [['', undefined] as const, ...nouns])
      for (const plural of ['', 's']) {
        const inflected = { weekday: Number(value), isPlural: plural !== '', ...(dayPart && { dayPart }) };
        add('inflectedWeekday', inflected, keys.join(' ') + noun + plural);
      }

  const entries = new Map<string, Entry[]>();
  for (const entry of [...all.values()].sort((a, b) => b.keys.length - a.keys.length)) {
    const [first = ''] = entry.keys;
    entries.set(first, [...(entries.get(first) ?? []), entry]);
  }
  return { vocabulary, entries };
}

let compiled: readonly Lexicon[] | undefined;

/** The page's language comes first, since it wins a tie. */
export function lexicons(): Lexicon[] {
  compiled ??= [en, de, fr, es].map(compile);
  const isOwn = ({ vocabulary }: Lexicon): boolean => pageLanguage().locale.startsWith(vocabulary.locales[0]);
  return compiled.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
}

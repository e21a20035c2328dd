/** The German vocabulary of the date grammar (../vocabulary.ts). */
import { counted, type Vocabulary } from '../vocabulary.ts';

/** An adjective with its endings. */
const inflected = (...stems: string[]): string =>
  stems.flatMap(stem => ['', 'e', 'er', 'es', 'en'].map(ending => stem + ending)).join(', ');

export const de: Vocabulary = {
  locales: ['de', 'de-AT', 'de-CH'],
  hasMonthFirst: false,
  hasOrdinalDot: true,
  has24HourClock: true,
  particles: {
    on: 'am, den, dem, der, zum, einschließlich',
    of: '',
    at: 'um, gegen, ca, circa, etwa, pünktlich, beginn, start',
    from: 'von, vom, ab, erstmals',
    to: 'bis, ende',
    between: 'zwischen',
    and: 'und, u, sowie',
    lasting: 'für, dauer',
    within: 'im, in',
    ahead: 'in',
    endOf: 'ende',
    every: 'jeden, jede, jeder, jedem, alle, immer',
    other: '',
    outOfTwo: '',
    current: 'diesen, dieser, diesem, kommenden, kommender',
    next: 'nächsten, nächster, nächste, nächstes',
    nextWeek: 'nächste woche, nächster woche, kommende woche, kommender woche',
    tonight: '',
    inclusive: 'einschließlich, inklusive',
    allDay: 'ganztägig, ganztags, den ganzen tag, ganzer tag',
    ordinalSuffix: 'ten',
    hourSuffix: 'uhr, h',
    timeSuffix: 's.t., open end, bis open end',
    except: 'außer, ausgenommen, nicht am, nicht in',
    qualifiers: 'oder, bzw, vor, nach, nicht, seit, spätestens, frühestens, anfang, mitte, viertel, c.t.',
    unsupported:
      'uhr, zweimal, dreimal, viermal, mehrmals, jährlich, vierteljährlich, zweimonatlich, regelmäßig, übernächsten, übernächste, werktags',
  },
  values: {
    month: { 2: 'feber', 3: 'mrz' },
    weekday: { 6: 'sonnabend' },
    shortWeekday: {},
    relativeDay: {},
    number: counted(
      'eins/ein/eine, zwei, drei, vier, fünf, sechs, sieben, acht, neun, zehn, elf, zwölf, dreizehn, vierzehn, fünfzehn, sechzehn, siebzehn, achtzehn, neunzehn, zwanzig, einundzwanzig, zweiundzwanzig, dreiundzwanzig',
    ),
    ordinal: {
      ...counted('ersten/erster, zweiten/zweiter, dritten/dritter, vierten/vierter'),
      [-1]: 'letzten, letzter',
    },
    namedHour: { 24: 'mitternacht' },
    beforeHour: {
      5: 'fünf nach',
      10: 'zehn nach',
      15: 'viertel nach',
      20: 'zwanzig nach',
      [-5]: 'fünf vor',
      [-10]: 'zehn vor',
      [-15]: 'viertel vor, dreiviertel, drei viertel',
      [-20]: 'zwanzig vor',
      [-30]: 'halb',
    },
    afterHour: { 15: 'fünfzehn', 30: 'dreißig', 45: 'fünfundvierzig' },
    dayPart: {
      morning: 'morgens, vormittags, am morgen, am vormittag, in der früh',
      midday: 'mittags, am mittag, zu mittag',
      afternoon: 'nachmittags, am nachmittag',
      evening: 'abends, am abend',
      night: 'nachts, in der nacht',
    },
    dayPartNoun: {
      morning: 'morgen, früh, vormittag',
      midday: 'mittag',
      afternoon: 'nachmittag',
      evening: 'abend',
      night: 'nacht',
    },
    frequency: {
      daily: `${inflected('täglich')}, tgl, jeden tag, jeweils`,
      weekly: `${inflected('wöchentlich')}, jede woche, einmal pro woche, einmal die woche`,
      fortnightly: `${inflected('zweiwöchentlich', 'vierzehntägig', 'vierzehntäglich', '14-tägig', '14-täglich')}, alle zwei wochen, alle 2 wochen, alle 14 tage, alle vierzehn tage, jede zweite woche, jede 2. woche`,
      monthly: `${inflected('monatlich')}, jeden monat, im monat, des monats, jedes monats, jeden monats, eines monats, einmal im monat`,
    },
    weekdayRun: { 15: 'wochentags, unter der woche', 67: 'jedes wochenende, an den wochenenden' },
    unit: {
      minute: 'minute, minuten, min',
      hour: 'stunde, stunden, std, h',
      longer: 'tag, tage, tagen, woche, wochen, wochenende, monat, monate, monaten, jahr, mal, x',
    },
    length: {
      30: 'eine halbe stunde, halbe stunde',
      60: 'stunde',
      90: 'anderthalb stunden, eineinhalb stunden',
    },
    step: { 30: 'halbstündlich', 60: 'stündlich' },
  },
};

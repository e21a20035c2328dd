/** The Spanish vocabulary of the date grammar (../vocabulary.ts). */
import { counted, type Vocabulary } from '../vocabulary.ts';

export const es: Vocabulary = {
  locales: ['es', 'es-MX'],
  hasMonthFirst: true,
  hasOrdinalDot: false,
  has24HourClock: false,
  particles: {
    on: 'el, los, día, días',
    of: 'de, del',
    at: 'a, al, las, la, el, sobre, hacia, a eso de, alrededor de, inicio',
    from: 'de, del, desde, a partir de, a partir del, empezando',
    to: 'a, al, hasta',
    between: 'entre',
    and: 'y',
    lasting: 'durante, por, duración',
    within: 'en, de, durante',
    ahead: 'en, dentro de',
    endOf: 'finales de, final de, fin de, fines de',
    every: 'cada, todos los, todas las, los',
    other: 'dos',
    outOfTwo: 'alternos',
    current: 'este, esta',
    next: 'próximo, próxima, que viene',
    nextWeek: 'la próxima semana, de la próxima semana, la semana que viene, de la semana que viene',
    tonight: '',
    inclusive: 'inclusive, incluido, ambos inclusive, ambos incluidos',
    allDay: 'todo el día',
    ordinalSuffix: 'º, °, ro, ero, er, do',
    hourSuffix: 'h, hs, hr, hrs, horas',
    timeSuffix: 'en punto, en adelante',
    except: 'excepto, salvo, menos el, menos los, menos en',
    qualifiers:
      'o, antes, antes de, antes del, después, después de, después del, no, menos, mediados de, principios de, pasado',
    unsupported:
      'veces, vez, anualmente, bimestral, trimestral, cada año, todos los años, primera hora, última hora, hora peninsular, hora del centro',
  },
  values: {
    month: { 9: 'setiembre, set' },
    weekday: {},
    shortWeekday: { 3: 'mier' },
    relativeDay: {},
    number: counted(
      'una/uno, dos, tres, cuatro, cinco, seis, siete, ocho, nueve, diez, once, doce, trece, catorce, quince, dieciséis, diecisiete, dieciocho, diecinueve, veinte, veintiuna/veintiuno, veintidós, veintitrés',
    ),
    ordinal: {
      ...counted('primer/primero/primeros, segundo/segundos, tercer/terceros, cuarto/cuartos'),
      [-1]: 'último, últimos',
    },
    namedHour: { 12: 'mediodía, medio día', 24: 'medianoche, media noche' },
    beforeHour: { [-15]: 'cuarto para las, un cuarto para las' },
    afterHour: {
      10: 'y diez',
      15: 'y cuarto, y quince',
      20: 'y veinte',
      30: 'y media, y treinta',
      [-5]: 'menos cinco',
      [-10]: 'menos diez',
      [-15]: 'menos cuarto',
      [-20]: 'menos veinte',
    },
    dayPart: {
      am: 'am, a. m., de la madrugada, de madrugada',
      pm: 'pm, p. m.',
      morning: 'de la mañana, por la mañana, en la mañana, a la mañana, por las mañanas',
      midday: 'del mediodía, del medio día, del día',
      afternoon: 'de la tarde, por la tarde, en la tarde, a la tarde, por las tardes',
      night: 'de la noche, por la noche, en la noche, a la noche, por las noches',
    },
    dayPartNoun: { morning: 'mañana', afternoon: 'tarde', night: 'noche' },
    frequency: {
      daily: 'todos los días, cada día, a diario, diario, diaria, diarios, diarias, diariamente, ambos días',
      weekly:
        'cada semana, todas las semanas, semanal, semanales, semanalmente, una vez por semana, una vez a la semana',
      fortnightly:
        'cada dos semanas, cada 2 semanas, cada quince días, cada 15 días, quincenal, quincenalmente, en semanas alternas',
      monthly:
        'cada mes, todos los meses, de cada mes, del mes, de mes, mensual, mensuales, mensualmente, una vez al mes',
    },
    weekdayRun: {
      15: 'entre semana',
      67: 'los fines de semana, todos los fines de semana, cada fin de semana',
    },
    unit: {
      minute: 'minuto, minutos, min',
      hour: 'hora, horas, h',
      longer: 'día, días, semana, semanas, fin de semana, mes, meses, año',
    },
    length: { 30: 'media hora', 60: 'hora', 90: 'hora y media, una hora y media' },
    step: {},
  },
};

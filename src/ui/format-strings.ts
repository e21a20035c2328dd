/** UI strings within dates, times, sizes and lists. */
import { t } from './messages.ts';

export const strings = {
  today: () => t('format.today', 'today'),
  yesterday: () => t('format.yesterday', 'yesterday'),
  onWeekday: (weekday: string) => t('format.onWeekday', 'on {weekday}', { weekday }),
  onDate: (date: string) => t('format.onDate', 'on {date}', { date }),
  dayAndTime: (day: string, time: string) => t('format.dayAndTime', '{day} {time}', { day, time }),
  dateAndTime: (date: string, time: string) => t('format.dateAndTime', '{date}, {time}', { date, time }),

  milliseconds: (amount: string) => t('format.milliseconds', '{amount} ms', { amount }),
  seconds: (amount: string) => t('format.seconds', '{amount} s', { amount }),
  minutes: (amount: string) => t('format.minutes', '{amount} min', { amount }),
  hours: (amount: string) => t('format.hours', '{amount} h', { amount }),
  days: (count: number) => t('format.days', '{count, plural, one {# day} other {# days}}', { count }),
  years: (count: number) => t('format.years', '{count, plural, one {# year} other {# years}}', { count }),
  bytes: (count: number) => t('format.bytes', '{count, plural, one {# byte} other {# bytes}}', { count }),
  others: (count: number) => t('format.others', '{count, plural, one {# other} other {# others}}', { count }),
};

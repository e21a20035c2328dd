/**
 * UI strings for the dates of a series that an edit applies to. A `count` is at least 2; whole days have an
 * empty `time`.
 */
import { t } from '../../../ui/messages.ts';

export const strings = {
  one: t('dates.scope.one', 'Only this date'),
  weekly: (weekday: string, time: string, count: number) =>
    time === ''
      ? t('dates.scope.weekly', 'This and every following {weekday} ({count} dates)', { weekday, count })
      : t('dates.scope.weeklyAt', 'This and every following {weekday} at {time} ({count} dates)', {
          weekday,
          time,
          count,
        }),
  following: (time: string, count: number) =>
    time === ''
      ? t('dates.scope.following', 'This and all following ({count} dates)', { count })
      : t('dates.scope.followingAt', 'This and all following at {time} ({count} dates)', { time, count }),
  anyTime: (name: string, count: number) =>
    name === ''
      ? t('dates.scope.anyTime', 'This and all following, at any time ({count} dates)', { count })
      : t('dates.scope.anyTimeNamed', 'This and all following of {name}, at any time ({count} dates)', {
          name,
          count,
        }),
};

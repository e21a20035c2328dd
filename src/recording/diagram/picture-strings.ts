/** The diagram's labels that the app's network view shows too. */
import { t } from '../../ui/messages.ts';

export const pictureStrings = {
  kilobytes: (amount: string): string => t('loom.kilobytes', '{amount} kB', { amount }),
  lost: (message: string): string => t('loom.lost', '{message}, lost', { message }),
  andMore: (fault: string, count: number): string =>
    t('loom.andMore', '{fault}, and {count} more', { fault, count }),
  enlarged: (span: string): string => t('loom.enlarged', '{span}, enlarged', { span }),
  leader: t('loom.leader', 'leader'),
  candidate: t('loom.candidate', 'candidate'),
  moment: t('loom.moment', 'The moment shown'),
  momentOf: (moment: string, end: string): string => t('loom.momentOf', '{moment} of {end}', { moment, end }),
  columns: {
    time: t('loom.columns.time', 'Time'),
    where: t('loom.columns.where', 'Where'),
    what: t('loom.columns.what', 'What'),
    inWords: t('loom.columns.inWords', 'In words'),
  },
  kinds: {
    message: t('loom.kinds.message', 'message'),
    knot: t('loom.kinds.knot', 'event'),
    booking: t('loom.kinds.booking', 'booking'),
    fault: t('loom.kinds.fault', 'fault'),
  },
};

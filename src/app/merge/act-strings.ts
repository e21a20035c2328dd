/**
 * UI strings for the buttons at a merge site, a passage that was edited during a partition (merges.ts).
 * Before and after a press, they say whose text stays and whose goes.
 */
import { t } from '../../ui/messages.ts';

export type Thing = 'sentence' | 'words' | 'change' | 'deletion';

export const strings = {
  undo: t('merge.act.undo', 'Undo'),
  kept: t('merge.act.kept', 'Kept.'),
  bothKept: t('merge.act.bothKept', 'Both kept.'),
  chooseAgain: t('merge.act.chooseAgain', 'Choose again'),
  keep: t('merge.act.keep', 'Keep'),
  keepDeleted: t('merge.act.keepDeleted', 'Keep it deleted'),
  keepBoth: t('merge.act.keepBoth', 'Keep both'),
  keepAll: t('merge.act.keepAll', 'Keep all'),
  keepMine: t('merge.act.keepMine', 'Keep only mine'),
  keepTheirs: t('merge.act.keepTheirs', 'Keep only theirs'),
  keepNamed: (name: string): string => t('merge.act.keepNamed', 'Keep only {name}’s', { name }),
  takeBack: {
    mine: (thing: Thing): string =>
      t(
        'merge.act.takeBack.mine',
        '{thing, select, sentence {Remove my sentence} words {Remove my words} deletion {Bring back what I deleted} other {Remove my change}}',
        { thing },
      ),
    theirs: (thing: Thing): string =>
      t(
        'merge.act.takeBack.theirs',
        '{thing, select, sentence {Remove their sentence} words {Remove their words} deletion {Bring back what they deleted} other {Remove their change}}',
        { thing },
      ),
    named: (thing: Thing, name: string): string =>
      t(
        'merge.act.takeBack.named',
        '{thing, select, sentence {Remove {name}’s sentence} words {Remove {name}’s words} deletion {Bring back what {name} deleted} other {Remove {name}’s change}}',
        { thing, name },
      ),
    deletedByBoth: t('merge.act.takeBack.deletedByBoth', 'Bring back what you both deleted'),
  },
  takenBack: {
    mine: (thing: Thing): string =>
      t(
        'merge.act.takenBack.mine',
        '{thing, select, sentence {Your sentence removed.} words {Your words removed.} deletion {What you deleted is back.} other {Your change removed.}}',
        { thing },
      ),
    theirs: (thing: Thing): string =>
      t(
        'merge.act.takenBack.theirs',
        '{thing, select, sentence {Their sentence removed.} words {Their words removed.} deletion {What they deleted is back.} other {Their change removed.}}',
        { thing },
      ),
    named: (thing: Thing, name: string): string =>
      t(
        'merge.act.takenBack.named',
        '{thing, select, sentence {{name}’s sentence removed.} words {{name}’s words removed.} deletion {What {name} deleted is back.} other {{name}’s change removed.}}',
        { thing, name },
      ),
    deletedByBoth: t('merge.act.takenBack.deletedByBoth', 'What you both deleted is back.'),
  },
};

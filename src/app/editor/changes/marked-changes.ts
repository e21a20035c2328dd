/** Turns the changes of a page into the marks that passage-marks.ts draws. */
import { textsIn } from '../../../space/tables/syntax.ts';
import { textOfPieces } from '../../../workspace/changes/pages/passages.ts';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import type { Mark, PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import type { TextRange } from '../../../workspace/text/positions.ts';
import { strings } from '../../documents/change-strings.ts';
import type { MarkedPassage } from './passage-marks.ts';

interface Context extends Pick<MarkedPassage, 'label' | 'putBack'> {
  /** In the text that is shown: where its removed text stood, and where its added text is. */
  placeOf(mark: Mark): { readonly at: number; readonly added: readonly TextRange[] };
}

const cellsOf = (rows: string): string[][] =>
  rows
    .split('\n')
    .filter(row => row !== '')
    .map(row => textsIn(row).map(cell => shownInline(cell).text));

export function markedOf(change: PageChange, context: Context): MarkedPassage[] {
  const { kind, marks } = change;
  const { label } = context;
  const name = kind === 'deletedPicture' ? strings.picture : kind === 'deletedDivider' ? strings.divider : '';
  return marks.map((mark, n) => {
    const { at, added } = context.placeOf(mark);
    const [before, after] = added.length === 0 ? [0, 0] : mark.within;
    const stored = textOfPieces(mark.removed);
    const isHidden = kind === 'hidden' && stored !== '' && added.length === 0;
    return {
      at: Math.max(0, at - before),
      removed: mark.struck.trim() === '' && (name || isHidden) ? name || strings.hiddenText : mark.struck,
      breaks: { before: stored.startsWith('\n'), after: stored.endsWith('\n') },
      added: added.map(({ from, to }, index) => ({
        from: index === 0 ? Math.max(0, from - before) : from,
        to: index === added.length - 1 ? to + after : to,
      })),
      kind,
      cells:
        kind === 'deletedRow' || kind === 'deletedColumn'
          ? cellsOf(kind === 'deletedRow' ? stored : `${stored}|`)
          : [],
      label,
      putBack: n === 0 ? context.putBack : undefined,
    };
  });
}

/**
 * The actions for a merge site, a passage that was edited during a partition (merges.ts), with their labels.
 * Before and after a press, the labels say whose text stays and whose goes.
 */
import { nameOf } from '../../ui/names.ts';
import { strings, type Thing } from './act-strings.ts';
import { stands, type MergeSite, type MergeSide, type PageNow, type SideEdit } from './merges.ts';
import type { Profile } from '../../replica/peers/profile.ts';

export interface MergeAct {
  /** A status line, if there is more to know than the text shows. */
  readonly status?: string;
  readonly label: string;
  /** `turn`: reverts what the side did here, or restores it. */
  readonly press:
    | { readonly type: 'keep' | 'ask-again' }
    | { readonly type: 'turn'; readonly side: MergeSide };
}

/** `other`: as `otherName` returns it. `isKept`: someone here has chosen to keep it. */
export function actsOf(
  { sides }: MergeSite,
  page: PageNow,
  other: string | undefined,
  isKept: boolean,
): readonly MergeAct[] {
  const turn = (side: MergeSide): MergeAct['press'] => ({ type: 'turn', side });
  const gone = [...sides].filter(([, edit]) => !stands(edit, page));
  if (gone.length > 0)
    return gone.map(([side, edit]) => ({
      status: aboutEdit(strings.takenBack, side, edit, other),
      label: strings.undo,
      press: turn(side),
    }));
  if (isKept)
    return [
      {
        status: sides.size > 1 ? strings.bothKept : strings.kept,
        label: strings.chooseAgain,
        press: { type: 'ask-again' },
      },
    ];
  if (sides.size > 1)
    return [
      { label: strings.keepBoth, press: { type: 'keep' } },
      { label: strings.keepMine, press: turn('theirs') },
      { label: other === undefined ? strings.keepTheirs : strings.keepNamed(other), press: turn('mine') },
    ];
  return [...sides].flatMap(([side, edit]): MergeAct[] => [
    { label: edit.inserted.length > 0 ? strings.keep : strings.keepDeleted, press: { type: 'keep' } },
    { label: aboutEdit(strings.takeBack, side, edit, other), press: turn(side) },
  ]);
}

/**
 * What the others are called: their name, if it is one person with a name that differs from ours.
 */
export function otherName(writers: readonly Profile[], own: Profile): string | undefined {
  const names = new Set(writers.map(({ name }) => name.trim()));
  const [name = ''] = names;
  return names.size === 1 && name !== '' && name !== own.name.trim() ? nameOf(name) : undefined;
}

/** A text that ends like a sentence and is more than a word. */
const isSentence = (text: string): boolean =>
  /[。！？।؟]$/u.test(text) || (/\s/.test(text) && /^[^.!?]+[.!?]["”’)]*$/u.test(text));

function thingOf({ inserted, deleted }: SideEdit): Thing {
  if (inserted.length === 0) return 'deletion';
  const text = inserted.map(one => one.text).join('');
  if (deleted.length > 0 || text.trim() === '') return 'change';
  return isSentence(text.trim()) ? 'sentence' : 'words';
}

/** Picks the message that names whose edit it is. */
function aboutEdit(
  messages: typeof strings.takeBack,
  side: MergeSide,
  edit: SideEdit,
  other: string | undefined,
): string {
  const thing = thingOf(edit);
  if (side === 'mine') return messages.mine(thing);
  if (side === 'together' && thing === 'deletion') return messages.deletedByBoth;
  return other === undefined ? messages.theirs(thing) : messages.named(thing, other);
}

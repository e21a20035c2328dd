/**
 * What people can do about a place of a merge, in words. Before and after a press, the words say
 * whose text stays and whose goes.
 */
import { assertNever } from '../../base/assert.ts';
import { stands, type MergePlace, type MergeSide, type PageNow, type SideEdit } from './merges.ts';
import type { Profile } from '../../replica/peers/profile.ts';

export interface MergeAct {
  /** What is true, if that is more than the text shows. */
  readonly said?: string;
  readonly label: string;
  /** `turn`: takes back what the side did here, or brings it back. */
  readonly press:
    | { readonly type: 'keep' | 'ask-again' }
    | { readonly type: 'turn'; readonly side: MergeSide };
}

/** `other`: as `otherName` returns it. `isKept`: someone here has said that it is to stay. */
export function actsOf(
  { sides }: MergePlace,
  page: PageNow,
  other: string | undefined,
  isKept: boolean,
): readonly MergeAct[] {
  const turn = (side: MergeSide): MergeAct['press'] => ({ type: 'turn', side });
  const gone = [...sides].filter(([, edit]) => !stands(edit, page));
  if (gone.length > 0)
    return gone.map(([side, edit]) => ({
      said: takenBackWords(side, edit, other),
      label: 'Undo',
      press: turn(side),
    }));
  if (isKept)
    return [
      { said: sides.size > 1 ? 'Both kept.' : 'Kept.', label: 'Choose again', press: { type: 'ask-again' } },
    ];
  if (sides.size > 1)
    return [
      { label: 'Keep both', press: { type: 'keep' } },
      { label: 'Keep only mine', press: turn('theirs') },
      { label: `Keep only ${other === undefined ? 'theirs' : `${other}’s`}`, press: turn('mine') },
    ];
  return [...sides].flatMap(([side, edit]): MergeAct[] => [
    { label: edit.inserted.length > 0 ? 'Keep' : 'Keep it deleted', press: { type: 'keep' } },
    { label: takeBackWords(side, edit, other), press: turn(side) },
  ]);
}

/**
 * What the others are called: their name, if it is one person with a name that differs from ours.
 */
export function otherName(writers: readonly Profile[], own: Profile): string | undefined {
  const names = new Set(writers.map(({ name }) => name.trim()));
  const [name = ''] = names;
  return names.size === 1 && name !== '' && name !== own.name.trim() ? name : undefined;
}

/** A text that ends like a sentence and is more than a word. */
const isSentence = (text: string): boolean =>
  /[。！？।؟]$/u.test(text) || (/\s/.test(text) && /^[^.!?]+[.!?]["”’)]*$/u.test(text));

function thingOf({ inserted, deleted }: SideEdit): 'sentence' | 'words' | 'change' | 'deletion' {
  if (inserted.length === 0) return 'deletion';
  const text = inserted.map(one => one.text).join('');
  if (deleted.length > 0 || text.trim() === '') return 'change';
  return isSentence(text.trim()) ? 'sentence' : 'words';
}

/** The label of the button that takes back what one side alone did. */
function takeBackWords(side: MergeSide, edit: SideEdit, other: string | undefined): string {
  const thing = thingOf(edit);
  const whose = side === 'mine' ? 'my' : other === undefined ? 'their' : `${other}’s`;
  return thing === 'deletion'
    ? `Bring back what ${deleter(side, other, 'I')} deleted`
    : `Remove ${whose} ${thing}`;
}

/** What happened to a place when a side's edit there was taken back. */
function takenBackWords(side: MergeSide, edit: SideEdit, other: string | undefined): string {
  const thing = thingOf(edit);
  const whose = side === 'mine' ? 'Your' : other === undefined ? 'Their' : `${other}’s`;
  return thing === 'deletion'
    ? `What ${deleter(side, other, 'you')} deleted is back.`
    : `${whose} ${thing} removed.`;
}

function deleter(side: MergeSide, other: string | undefined, self: string): string {
  switch (side) {
    case 'mine':
      return self;
    case 'theirs':
      return other ?? 'they';
    case 'together':
      return 'you both';
    default:
      return assertNever(side);
  }
}

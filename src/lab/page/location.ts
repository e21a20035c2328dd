/** Writes the fragment of the Lab's address. `address.ts` parses it, and loads before the links' codec does. */
import { linkTo, type Linked } from '../../recording/link.ts';

/** A scene of a story, counted from 0, or a moment of any run. */
export type Location = { readonly story: string; readonly scene: number } | Linked;

export function fragmentOf(location: Location, isOnWall: boolean): string {
  if (!('scene' in location)) return `${isOnWall ? '/wall/link/' : ''}${linkTo(location)}`;
  return `${isOnWall ? '/wall' : ''}/${location.story}${location.scene === 0 ? '' : `/${location.scene + 1}`}`;
}

/**
 * Which characters of a text stand for one another. A move and an undo both write copies, and record that in the
 * text. Unlike text/lineage.ts this reads no log, so it knows nothing of who saw what.
 */
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Text } from '../../crdt/text/text.ts';
import { recentMovesOf } from '../../space/pages/moves.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { restoredAs } from './characters.ts';

/** It is valid until the text changes. */
export class Copies {
  readonly #text: Text;
  #moved: Map<string, OpId[]> | undefined;

  constructor(text: Text) {
    this.#text = text;
  }

  /** By the key of each moved character: it and its copies, in one array for all of them. */
  get #families(): Map<string, OpId[]> {
    if (this.#moved !== undefined) return this.#moved;
    const families = new Map<string, OpId[]>();
    const familyOf = (id: OpId): OpId[] => {
      const current = restoredAs(this.#text, id);
      const family = families.get(opKey(current)) ?? [current];
      families.set(opKey(current), family);
      return family;
    };
    for (const { chars } of recentMovesOf(this.#text).flatMap(({ lines }) => lines))
      for (const { source, copy } of chars) {
        if (source === undefined) continue;
        const [family, other] = [familyOf(source), familyOf(copy)];
        for (const member of family === other ? [] : other) {
          family.push(member);
          families.set(opKey(member), family);
        }
      }
    return (this.#moved = families);
  }

  /** Equal for a character and all its copies. */
  readonly keyOf = (id: OpId): string => {
    const current = restoredAs(this.#text, id);
    return opKey(this.#families.get(opKey(current))?.[0] ?? current);
  };

  /** Where the character or one of its copies is shown. Undefined if none is. */
  positionOf(id: OpId): number | undefined {
    const current = restoredAs(this.#text, id);
    const own = positionOfCharacter(this.#text, current);
    if (own?.isShown === true) return own.at;
    return (this.#families.get(opKey(current)) ?? [])
      .map(member => positionOfCharacter(this.#text, member))
      .findLast(position => position?.isShown)?.at;
  }
}

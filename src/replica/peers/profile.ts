/** A member's name and colour. Peers show them as they arrive, so both sides clean them. */
import { nameLengthMax } from '../../base/limits.ts';
import { plainLine } from '../../base/plain-line.ts';

/** The name and colour that others see of a member. */
export interface Profile {
  readonly name: string;
  /** One of the twelve peer hues, 1–12. */
  readonly colour: number;
}

/**
 * Removes control characters and characters that change the direction of writing: they could make
 * one name read as another.
 */
export function cleanName(name: string): string {
  return Array.from(plainLine(name)).slice(0, nameLengthMax).join('') || 'Someone';
}

/**
 * Markdown decides from its neighbours whether a character is markup, so any edit or merge can turn markup
 * into text, and text into markup. This folder records each character's role before that happens, and
 * afterwards makes the text parse accordingly. A character without a role is content, and is never deleted.
 */

/**
 * One UTF-16 code unit. Units are compared by object identity, so a unit keeps its role when positions shift.
 */
export interface Unit {
  readonly text: string;
}

/** From the outermost to the innermost. */
export const kinds = ['Link', 'Strikethrough', 'StrongEmphasis', 'Emphasis', 'InlineCode'] as const;
export type Kind = (typeof kinds)[number];

/** The closing delimiter of each style that a character has. An empty one is no style. */
export type Styles = Readonly<Partial<Record<Kind, string>>>;

/** A pair of delimiters, and what was between them when it was read. */
export interface Span {
  readonly kind: Kind;
  readonly open: readonly Unit[];
  readonly content: readonly Unit[];
  readonly close: readonly Unit[];
}

/** All `units` of one piece of markup share one role object. */
export type Role = { readonly units: readonly Unit[] } & (
  | { readonly type: 'open' | 'close'; readonly span: Span }
  /** `## `, `> - [x] `. It is `isInert` where the lines above keep Markdown from reading it. */
  | { readonly type: 'prefix'; readonly isInert: boolean }
  | { readonly type: 'rule' | 'opening-fence' | 'closing-fence' | 'escape' | 'definition' }
);
export type Roles = Map<Unit | undefined, Role>;

export const unitsOf = (text: string): Unit[] => text.split('').map(unit => ({ text: unit }));
export const textOf = (units: readonly Unit[]): string => units.reduce((all, { text }) => all + text, '');
export const isBlank = ({ text }: Unit): boolean => text.trim() === '';
export const spanOf = (role: Role | undefined): Span | undefined =>
  role && 'span' in role ? role.span : undefined;

export function assign(roles: Roles, role: Role): readonly Unit[] {
  for (const unit of role.units) roles.set(unit, role);
  return role.units;
}

export const newEscape = (roles: Roles): readonly Unit[] =>
  assign(roles, { type: 'escape', units: unitsOf('\\') });

/** Splits a list wherever `continues` is false for two neighbours. */
export function runsOf<T>(
  all: readonly T[],
  continues: (last: T, next: T, run: readonly T[]) => boolean,
): T[][] {
  const runs: T[][] = [];
  for (const next of all) {
    const run = runs.at(-1);
    const last = run?.at(-1);
    if (run && last !== undefined && continues(last, next, run)) run.push(next);
    else runs.push([next]);
  }
  return runs;
}

/** Each with its line break. */
export const linesOf = <T extends Unit>(units: readonly T[]): T[][] =>
  runsOf(units, ({ text }) => text !== '\n');
